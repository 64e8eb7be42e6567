package io.delayline.feature.requests.intake;

import io.delayline.feature.requests.progress.TableAccess;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides what the commits of one partition say about its requests. While the committed offset
 * keeps up, it says enough by itself. Used by the polling thread only.
 */
final class RequestProgressReporter {
  /** Longer than the usual time from a poll to the commit of its records. */
  private static final Duration STALLED_AFTER = Duration.ofSeconds(5);

  /** What intake knew just before a commit. */
  private record Status(Applied applied, long busyAt, PartitionOffsets positions, Instant time) {}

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
  private final TableAccess table;
  private final StallTimer commitTimer = new StallTimer();
  private final StallTimer requestTimer = new StallTimer();
  private Optional<Status> latest = Optional.empty();
  private boolean isCommitStalled;

  /** The read-ahead offset at {@link #sampledAt}, and {@link #STALLED_AFTER} before that. */
  private long sampledOffset;

  private long oldOffset;
  private Instant sampledAt = Instant.EPOCH;

  RequestProgressReporter(PendingRequests pending, TableAccess table) {
    this.table = table;
    this.pending = pending;
  }

  /**
   * The owner is busy while it waits for AWS or for its own capacity.
   *
   * @param committable the first unsettled offset
   * @param isFull whether back-pressure keeps intake from reading the partition
   */
  void update(
      long committable, PartitionOffsets positions, boolean isFull, Instant now, long nanos) {
    RequestProgress progress = pending.progress(positions);
    boolean hasUnsettled = committable < positions.readAhead();
    boolean waitsForRoom = hasUnsettled && (isFull || progress.ofAll().needsPolling(now));
    boolean hasWork = pending.isApplyingAny() || waitsForRoom;
    boolean isBusy = requestTimer.update(progress.awaitedOffset(committable, now), hasWork, nanos);
    isCommitStalled = commitTimer.update(committable, hasUnsettled, nanos);
    long busyAt = isBusy ? now.getEpochSecond() : 0;
    if (Duration.between(sampledAt, now).abs().compareTo(STALLED_AFTER) >= 0) {
      oldOffset = sampledOffset;
      sampledOffset = positions.readAhead();
      sampledAt = now;
    }
    latest = Optional.of(new Status(progress.ofAll(), busyAt, positions, now));
  }

  PartitionOffsets addTo(PartitionOffsets commit) {
    long tableReadAt = table.readToReport();
    if (!isCommitStalled && commit.readAhead() == commit.next() && tableReadAt == 0) {
      return commit;
    }
    return commit.with(
        latest.map(status ->
            new RequestProgress(
                status.applied().below(),
                status.applied().earliestDue(),
                status.busyAt(),
                TargetNames.slowestOf(
                    pending.progressByTarget(status.positions()), oldOffset, status.time()),
                tableReadAt)));
  }
}
