package io.delayline.relay.drain;

import java.time.Duration;

/**
 * The lease on a received bundle. The bundles of a crashed replica wait until it ends, so it is
 * only as long as a delivery without a renewal needs: 15 s with the default settings.
 *
 * @param duration the visibility timeout, in whole seconds
 * @param renewBelow the remaining time at which a lease is renewed
 */
public record LeaseTimes(Duration duration, Duration renewBelow) {
  /** Renewal starts this long before a lease is too short for a send, leaving time for a retry. */
  private static final Duration RENEWAL_MARGIN = Duration.ofSeconds(1);

  /** The last record of a bundle is due up to this long after the first. */
  private static final Duration BUNDLE_SPAN = Duration.ofSeconds(1);

  private static final int MAX_AGE_IN_LEASES = 20;

  /** How long a lease is kept without progress: 5 minutes with the default settings. */
  Duration maxAge() {
    return duration.multipliedBy(MAX_AGE_IN_LEASES);
  }

  /**
   * Adds up the long poll, the wait in the delivery timer, and a send or a requeue.
   *
   * @param sendTime the maximum duration of a send: the delivery timeout plus a margin
   */
  public static LeaseTimes covering(Duration lead, Duration sendTime) {
    Duration longestOperation =
        sendTime.compareTo(LeaseFinalizer.REQUEUE_TIME) > 0
            ? sendTime
            : LeaseFinalizer.REQUEUE_TIME;
    Duration renewBelow = longestOperation.plus(RENEWAL_MARGIN);
    Duration total = QueueDrainer.POLL_WAIT.plus(lead).plus(BUNDLE_SPAN).plus(renewBelow);
    return new LeaseTimes(Duration.ofSeconds(Math.ceilDiv(total.toMillis(), 1_000)), renewBelow);
  }
}
