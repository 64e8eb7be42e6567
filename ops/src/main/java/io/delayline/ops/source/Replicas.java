package io.delayline.ops.source;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The HTTP endpoints of the running replicas. Thread-safe. */
public interface Replicas {

  record Response(int status, String body) {}

  /**
   * Sends a GET request. The result is empty if no response arrives in time, and never a failure.
   *
   * @param address one of {@link Cluster#members}
   * @param path with its query, already encoded
   */
  CompletableFuture<Optional<Response>> get(String address, String path, Duration timeout);
}
