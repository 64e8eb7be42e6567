package io.delayline.feature.requests.intake;

import io.delayline.feature.requests.progress.TableAccess;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides what the commits of one partition say about its requests. While the committed offset
 * keeps up, it says enough by itself. Used by the polling thread only.
 */
final class RequestProgressReporter {
  /** Longer than the usual time from a poll to the commit of its records. */
  private static final Duration STALLED_AFTER = Duration.ofSeconds(5);

  /** In base64, the targets then take at most half of the 4,096 bytes of a commit's metadata. */
  private static final int MAX_TARGET_CHARS = 1_500;

  /** The most that the two numbers of a target and their separators usually take. */
  private static final int NUMBER_CHARS = 30;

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
                slowestOf(pending.progressByTarget(status.positions()), status.time()),
                tableReadAt)));
  }

  /** Names as many targets as fit, and counts the faster ones among the others. */
  static Map<String, Applied> slowestOf(Map<String, Applied> targets, Instant now) {
    Comparator<Applied> slowestFirst =
        Comparator.<Applied, Boolean>comparing(each -> !each.needsPolling(now))
            .thenComparingLong(Applied::below)
            .thenComparingLong(Applied::earliestDue);
    Map<String, Applied> named = new HashMap<>();
    int chars = 0;
    for (Map.Entry<String, Applied> target :
        new TreeMap<>(targets)
            .entrySet().stream().sorted(Map.Entry.comparingByValue(slowestFirst)).toList()) {
      chars += target.getKey().length() + NUMBER_CHARS;
      named.merge(
          chars <= MAX_TARGET_CHARS ? target.getKey() : RequestProgress.OTHER_TARGETS,
          target.getValue(),
          Applied::min);
    }
    return named.size() > 1 ? named : Map.of();
  }
}
