package io.delayline.ops.source;

import io.delayline.adapter.aws.sqs.SqsClients;
import io.delayline.config.Config;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the counts of the queues. It connects on first use, so missing credentials fail only a
 * read.
 */
public final class QueueDepthReader implements AutoCloseable {
  private static final int CHECK_SECONDS = 3;

  private final Config config;
  private @Nullable SqsClients clients;

  public QueueDepthReader(Config config) {
    this.config = config;
  }

  /** Reads {@link QueueDepth#lateness} in the background. An unreadable queue shows nothing. */
  public static CompletableFuture<Optional<Duration>> startLatenessCheck(Config config) {
    return CompletableFuture.supplyAsync(
            () -> {
              try (var reader = new QueueDepthReader(config)) {
                return reader.readDelayQueue().lateness();
              }
            },
            Thread::startVirtualThread)
        .orTimeout(CHECK_SECONDS, TimeUnit.SECONDS)
        .exceptionally(_ -> Optional.empty());
  }

  public QueueDepth readDelayQueue() {
    return read(config.shortDelay().delayQueue());
  }

  /** Returns zeros if no burst queue is configured. */
  public QueueDepth readBurstQueue() {
    return config.burst().queue().map(this::read).orElse(new QueueDepth(0, 0, 0));
  }

  private synchronized QueueDepth read(String queue) {
    if (clients == null) {
      var skew = config.newSkewMonitor();
      clients = SqsClients.create(skew, /* maxPolls= */ 0, /* maxCalls= */ 1);
    }
    return QueueDepth.read(clients, queue);
  }

  @Override
  public synchronized void close() {
    if (clients != null) {
      clients.close();
    }
  }
}
