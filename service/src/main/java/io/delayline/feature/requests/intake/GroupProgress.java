package io.delayline.feature.requests.intake;

import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.SourcePartition;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Computes from repeated readings of the consumer group which due seconds have no unapplied timely
 * request. It leaves out a partition that is stuck while the others are read. Not thread-safe.
 */
final class GroupProgress {
  /** A partition that is being read, or whose owner is busy, changes its commit more often. */
  private static final Duration STALLED_AFTER = Duration.ofSeconds(10);

  /** After an outage of the whole group, each partition gets this long to follow the first one. */
  private static final Duration RESTART_TIME = Duration.ofSeconds(20);

  private final class Partition {
    final EndOffsetHistory forCommit = new EndOffsetHistory();
    final EndOffsetHistory forRequests = new EndOffsetHistory();
    long closableBefore;
    long awaitedOffset = -1;
    long busyAt;
    long activeAtNanos;
    boolean wasActive;
    boolean isStuck;
    boolean isBlocked;
    boolean hasChanged;

    /** Since when it is known that the cause of the stall is not a failure of the whole group. */
    OptionalLong aloneSinceNanos = OptionalLong.empty();

    void update(MessageSource.PartitionProgress reading, Instant time, long nanos) {
      long committed = reading.committed().next();
      // Replicas before 0.7.0 report only their read-ahead offset.
      RequestProgress requests =
          reading
              .committed()
              .requests()
              .orElseGet(() ->
                  new RequestProgress(reading.committed().readAhead(), RequestProgress.NEVER, 0));
      reading
          .end()
          .ifPresent(end -> {
            forCommit.add(time.getEpochSecond(), end);
            forRequests.add(time.getEpochSecond(), end);
          });
      long byCommit = forCommit.secondOf(committed) + marginSeconds;
      long byRequests =
          Math.min(
              forRequests.secondOf(requests.appliedBelow()) + marginSeconds,
              requests.earliestDue());
      closableBefore = Math.max(closableBefore, Math.max(byCommit, byRequests));
      updateActivity(
          requests.awaitedOffset(committed, time), requests.busyAt(), reading.end(), nanos);
      isBlocked = reading.isBlockedAt(awaitedOffset);
    }

    private void updateActivity(long awaited, long busy, OptionalLong end, long nanos) {
      boolean isFirst = awaitedOffset < 0;
      hasChanged = !isFirst && (awaited != awaitedOffset || busy != busyAt);
      boolean isActive = hasChanged || awaited >= end.orElse(Long.MAX_VALUE);
      activeAtNanos = isFirst || isActive ? nanos : activeAtNanos;
      wasActive |= isActive;
      isStuck &= !isActive;
      awaitedOffset = awaited;
      busyAt = busy;
    }

    /**
     * An idle partition looks the same whether it is read or not, so only a commit shows that the
     * group works. A commit from the start of the stall does not, because a rebalance may follow
     * it.
     */
    void updateStuck(boolean hasGroupCommitted, long nanos) {
      long stalledFor = Math.min(nanos - healthySinceNanos, nanos - activeAtNanos);
      if (stalledFor < stuckAfter.minus(RESTART_TIME).minus(STALLED_AFTER).toNanos()) {
        aloneSinceNanos = OptionalLong.empty();
      } else if (isBlocked || hasGroupCommitted) {
        aloneSinceNanos = OptionalLong.of(aloneSinceNanos.orElse(nanos));
      }
      isStuck |=
          stalledFor >= stuckAfter.toNanos()
              && nanos - aloneSinceNanos.orElse(nanos) >= RESTART_TIME.toNanos();
    }

    boolean isStalled(long nanos) {
      return !wasActive || nanos - activeAtNanos >= STALLED_AFTER.toNanos();
    }
  }

  private final long marginSeconds;
  private final Duration stuckAfter;
  private final Map<SourcePartition, Partition> partitions =
      new TreeMap<>(
          Comparator.comparing(SourcePartition::topic)
              .thenComparingInt(SourcePartition::partition));
  private long healthySinceNanos;
  private long updatedAtNanos;

  /**
   * @param margin a request is timely if it is written this long before the due time
   */
  GroupProgress(Duration margin, Duration stuckAfter, long nanos) {
    this.marginSeconds = margin.toSeconds();
    this.stuckAfter = stuckAfter;
    this.healthySinceNanos = nanos;
    this.updatedAtNanos = nanos;
  }

  /**
   * Takes a reading, and returns the epoch second before which all seconds may be closed.
   *
   * @param time no later than the start of the reading
   * @param hasJustCommitted whether this replica has, which it does regularly even for idle
   *     partitions
   */
  long update(
      Map<SourcePartition, MessageSource.PartitionProgress> readings,
      Instant time,
      long nanos,
      boolean hasJustCommitted) {
    partitions.keySet().retainAll(readings.keySet());
    readings.forEach((key, reading) ->
        partitions.computeIfAbsent(key, _ -> new Partition()).update(reading, time, nanos));
    boolean followsAGap = nanos - updatedAtNanos >= STALLED_AFTER.toNanos();
    updatedAtNanos = nanos;
    if (followsAGap || !areOthersRead(time, nanos)) {
      healthySinceNanos = nanos;
    }
    boolean hasGroupCommitted =
        hasJustCommitted || partitions.values().stream().anyMatch(each -> each.hasChanged);
    long closableBefore = time.getEpochSecond() + marginSeconds;
    for (Partition partition : partitions.values()) {
      partition.updateStuck(hasGroupCommitted, nanos);
      if (!partition.isStuck) {
        closableBefore = Math.min(closableBefore, partition.closableBefore);
      }
    }
    return closableBefore;
  }

  /**
   * Returns whether at least half of the partitions are read, and all of those keep up. In an
   * outage or under overload, a partition can stand still only because others have taken the
   * memory.
   */
  private boolean areOthersRead(Instant time, long nanos) {
    List<Partition> read =
        partitions.values().stream().filter(each -> !each.isStalled(nanos)).toList();
    return 2 * read.size() >= partitions.size()
        && read.stream()
            .allMatch(each -> each.busyAt == 0 && each.closableBefore > time.getEpochSecond());
  }

  List<SourcePartition> stuck() {
    return partitions.entrySet().stream()
        .filter(each -> each.getValue().isStuck)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the partition that is furthest behind, among those that messages wait for. */
  Optional<SourcePartition> slowest() {
    return partitions.entrySet().stream()
        .filter(each -> !each.getValue().isStuck)
        .min(Comparator.comparingLong(each -> each.getValue().closableBefore))
        .map(Map.Entry::getKey);
  }
}
