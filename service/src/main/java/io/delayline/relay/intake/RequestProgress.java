package io.delayline.relay.intake;

import java.time.Duration;
import java.time.Instant;

/**
 * What the owner of a partition tells the other replicas about its requests, while the committed
 * offset lags. Requests are cancels, replacements and the stops of series.
 *
 * @param appliedBelow the records below this offset can cancel no further message that is due
 *     before {@code earliestDue}
 * @param earliestDue an epoch second, {@link #ANY_TIME} or {@link #NEVER}
 * @param busyAt the current epoch second while the owner works on the partition without progress,
 *     as in an outage of DynamoDB; otherwise 0
 */
public record RequestProgress(long appliedBelow, long earliestDue, long busyAt) {
  /** A request by id waits for polling, and its message can be due at any time. */
  public static final long ANY_TIME = 0;

  /** Later than any due time. */
  public static final long NEVER = 600_000_000_000L;

  private static final Duration SOON = Duration.ofMinutes(1);

  /**
   * Returns whether messages wait, or are about to wait, for polling to reach a deferred record.
   */
  public boolean needsPolling(Instant now) {
    return earliestDue <= now.plus(SOON).getEpochSecond();
  }

  /** Returns the offset that must advance before further messages can be delivered. */
  public long awaitedOffset(long committed, Instant now) {
    return needsPolling(now) ? committed : Math.max(committed, appliedBelow);
  }
}
