package io.delayline.relay.drain;

import java.time.Duration;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;

/**
 * Counts the failed bundles that this replica has released with a visibility timeout. They count
 * toward the SQS quota of 120,000 in-flight messages. Beyond this replica's share, failed bundles
 * are requeued with a delay instead, because delayed messages do not count. Thread-safe.
 */
final class FailedBundleQuota {
  private static final int MAX_PER_REPLICA = 10_000;

  /** Failed bundles return at up to this rate, so that they leave the receivers to the others. */
  private static final int RETRIES_PER_SECOND = 500;

  private static final int MIN_BACKOFF_LIMIT_SECONDS = 5;

  private final PriorityQueue<Long> visibleAtNanos = new PriorityQueue<>();
  private final LongSupplier nanos;

  FailedBundleQuota(LongSupplier nanos) {
    this.nanos = nanos;
  }

  synchronized void add(Duration visibility) {
    visibleAtNanos.add(nanos.getAsLong() + visibility.toNanos());
  }

  /**
   * @param postponed the number of {@link PostponedBundles}, which are in flight too
   */
  boolean atLimit(int postponed) {
    return count() + postponed >= MAX_PER_REPLICA;
  }

  /**
   * Returns the longest backoff for a failed bundle: 5 s while few bundles have failed, rising to
   * 20 s at the quota's limit. Records must arrive within 30 s of the end of an outage, and a
   * record that is retried while a circuit breaker is probing backs off a second time. With many
   * failed bundles, retries are so frequent that the breakers close at once.
   */
  Duration maxBackoff() {
    return Duration.ofSeconds(Math.max(MIN_BACKOFF_LIMIT_SECONDS, count() / RETRIES_PER_SECOND));
  }

  private synchronized int count() {
    long now = nanos.getAsLong();
    while (!visibleAtNanos.isEmpty() && visibleAtNanos.element() - now <= 0) {
      visibleAtNanos.remove();
    }
    return visibleAtNanos.size();
  }
}
