package io.delayline.relay.drain;

import java.time.Duration;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;

/**
 * Counts the failed bundles that this replica has released with a visibility timeout. They count
 * toward the SQS quota of 120,000 in-flight messages. Beyond this replica's {@link InFlightShare},
 * failed bundles are requeued with a delay instead, because delayed messages do not count.
 * Thread-safe.
 */
final class FailedBundleQuota {
  /** Beyond this many failed bundles, further ones get the longest delay. */
  private static final int MAX_PROMPT_RETRIES = 10_000;

  /** Failed bundles return at up to this rate, so that they leave the receivers to the others. */
  private static final int RETRIES_PER_SECOND = 500;

  private static final int MIN_BACKOFF_LIMIT_SECONDS = 5;

  private final PriorityQueue<Long> visibleAtNanos = new PriorityQueue<>();
  private final PriorityQueue<Long> requeuedUntilNanos = new PriorityQueue<>();
  private final InFlightShare share;
  private final LongSupplier nanos;

  FailedBundleQuota(InFlightShare share, LongSupplier nanos) {
    this.share = share;
    this.nanos = nanos;
  }

  synchronized void add(Duration visibility) {
    visibleAtNanos.add(nanos.getAsLong() + visibility.toNanos());
  }

  /**
   * @param postponed the number of {@link PostponedBundles}, which are in flight too
   */
  boolean atLimit(int postponed) {
    int used = invisible() + postponed;
    return used >= share.limit(used);
  }

  synchronized int invisible() {
    return count(visibleAtNanos);
  }

  /**
   * Notes a failed bundle that is requeued instead, and returns its delay. That is about the
   * backoff that it would have had, so that it does not matter whose bundles have used the share
   * up. Returns empty if too many bundles have failed.
   *
   * @param overdue replaces the receive count, which requeueing resets
   */
  synchronized Optional<Duration> addRequeued(Duration overdue) {
    if (count() >= MAX_PROMPT_RETRIES) {
      return Optional.empty();
    }
    var delay = Duration.ofSeconds(Math.clamp(overdue.toSeconds(), 1, maxBackoff().toSeconds()));
    requeuedUntilNanos.add(nanos.getAsLong() + delay.toNanos());
    return Optional.of(delay);
  }

  /**
   * Returns the longest backoff for a failed bundle: 5 s while few bundles have failed, rising to
   * 20 s at 10,000 of them. Records must arrive within 30 s of the end of an outage, and a record
   * that is retried while a circuit breaker is probing backs off a second time. With many failed
   * bundles, retries are so frequent that the breakers close at once.
   */
  Duration maxBackoff() {
    return Duration.ofSeconds(Math.max(MIN_BACKOFF_LIMIT_SECONDS, count() / RETRIES_PER_SECOND));
  }

  private synchronized int count() {
    return count(visibleAtNanos) + count(requeuedUntilNanos);
  }

  private int count(PriorityQueue<Long> returnTimes) {
    long now = nanos.getAsLong();
    while (!returnTimes.isEmpty() && returnTimes.element() - now <= 0) {
      returnTimes.remove();
    }
    return returnTimes.size();
  }
}
