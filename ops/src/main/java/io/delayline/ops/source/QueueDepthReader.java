package io.delayline.ops.source;

import io.delayline.config.Config;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Reads the counts of an installation's queues.
 *
 * @param depths throws {@link io.delayline.runtime.ConfigurationException} if the queue is missing
 *     or access is denied, and {@link io.delayline.model.ServiceUnavailableException} if SQS is
 *     unavailable
 */
public record QueueDepthReader(Config config, Function<String, QueueDepth> depths) {
  private static final int CHECK_SECONDS = 3;

  /** Reads {@link QueueDepth#lateness} in the background. An unreadable queue shows nothing. */
  public CompletableFuture<Optional<Duration>> startLatenessCheck() {
    return CompletableFuture.supplyAsync(
            () -> readDelayQueue().lateness(), Thread::startVirtualThread)
        .orTimeout(CHECK_SECONDS, TimeUnit.SECONDS)
        .exceptionally(_ -> Optional.empty());
  }

  public QueueDepth readDelayQueue() {
    return depths.apply(config.shortDelay().delayQueue());
  }

  /** Returns zeros if no burst queue is configured. */
  public QueueDepth readBurstQueue() {
    return config.burst().queue().map(depths).orElse(new QueueDepth(0, 0, 0));
  }
}
