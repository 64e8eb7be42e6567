package io.delayline.feature.requests.intake;

import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides what the commits of one partition say about its requests. While the committed offset
 * keeps up, it says enough by itself. Used by the polling thread only.
 */
final class RequestProgressReporter {
  /** Longer than the usual time from a poll to the commit of its records. */
  private static final Duration STALLED_AFTER = Duration.ofSeconds(5);

  /** Measures how long an offset has stood still although there was work. */
  private static final class StallTimer {
    private long offset = -1;
    private long since;

    boolean update(long current, boolean hasWork, long nanos) {
      if (current != offset || !hasWork) {
        offset = current;
        since = nanos;
      }
      return nanos - since >= STALLED_AFTER.toNanos();
    }
  }

  private final PendingRequests pending;
  private final NavigableSet<Long> rejected = new TreeSet<>();
  private final StallTimer commitTimer = new StallTimer();
  private final StallTimer requestTimer = new StallTimer();
  private Optional<RequestProgress> latest = Optional.empty();
  private boolean isCommitStalled;

  RequestProgressReporter(PendingRequests pending) {
    this.pending = pending;
  }

  void onRejected(long offset) {
    rejected.add(offset);
  }

  /**
   * The owner is busy while it waits for AWS or for its own capacity. A partition that waits for
   * the dead-letter topic is stuck instead, so that one bad record cannot delay all others.
   *
   * @param committable the first unsettled offset
   * @param isFull whether back-pressure keeps intake from reading the partition
   */
  void update(
      long committable, PartitionOffsets positions, boolean isFull, Instant now, long nanos) {
    RequestProgress progress = pending.progress(positions);
    rejected.headSet(committable).clear();
    boolean hasUnsettled = committable < positions.readAhead();
    boolean waitsForRoom = hasUnsettled && (isFull || progress.needsPolling(now));
    boolean hasWork = pending.isApplyingAny() || (waitsForRoom && !rejected.contains(committable));
    boolean isBusy = requestTimer.update(progress.awaitedOffset(committable, now), hasWork, nanos);
    isCommitStalled = commitTimer.update(committable, hasUnsettled, nanos);
    latest =
        Optional.of(
            new RequestProgress(
                progress.appliedBelow(),
                progress.earliestDue(),
                isBusy ? now.getEpochSecond() : 0));
  }

  PartitionOffsets addTo(PartitionOffsets commit) {
    return isCommitStalled || commit.readAhead() > commit.next() ? commit.with(latest) : commit;
  }
}
