package io.delayline.ops.source;

import io.delayline.cli.RelayHttpClient;
import io.delayline.ops.base.Lazy;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reaches the replicas over the network. The HTTP client starts with the first request. */
public final class HttpReplicas implements Replicas, AutoCloseable {
  private final Lazy<RelayHttpClient> http = new Lazy<>(RelayHttpClient::new);

  @Override
  public CompletableFuture<Optional<Response>> get(String address, String path, Duration timeout) {
    return CompletableFuture.completedFuture("http://" + address + path)
        .thenCompose(uri -> http.get().get(URI.create(uri), timeout))
        .thenApply(response -> Optional.of(new Response(response.statusCode(), response.body())))
        .exceptionally(_ -> Optional.empty());
  }

  @Override
  public void close() {
    http.ifPresent(RelayHttpClient::close);
  }
}
