package io.delayline.feature.requests.progress;

import io.delayline.feature.requests.watermark.HeldPartitions;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.RequestProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Follows one partition through the readings of the consumer group: which due seconds its requests
 * allow to close, and whether it is stuck. Not thread-safe.
 */
final class PartitionWatch {
  /** A partition that is being read, or whose owner is busy, changes its commit more often. */
  static final Duration STALLED_AFTER = Duration.ofSeconds(10);

  /** After an outage of the whole group, each partition gets this long to follow the first one. */
  private static final Duration RESTART_TIME = Duration.ofSeconds(20);

  /** Brokers abort a transaction after 15 minutes, unless transaction.max.timeout.ms is raised. */
  private static final Duration HANGING_AFTER = Duration.ofMinutes(16);

  /** After a long transaction, the owner gets this long to read its records. */
  private static final Duration CATCH_UP_TIME = Duration.ofMinutes(2);

  /** Why intake is behind in a partition. */
  enum Cause {
    OFFLINE,
    TRANSACTION,
    BUSY_OWNER,
    NO_COMMITS,
    BACKLOG
  }

  /** Whether the owner could read the awaited offset at the last reading. */
  private enum Access {
    READABLE,
    BEHIND_TRANSACTION,
    OFFLINE;

    static Access of(MessageSource.PartitionProgress reading, long offset) {
      if (reading.end().isEmpty()) {
        return OFFLINE;
      }
      return reading.isBlockedAt(offset) ? BEHIND_TRANSACTION : READABLE;
    }
  }

  private final long marginSeconds;
  private final Duration stuckAfter;
  private final EndOffsetHistory ends = new EndOffsetHistory();
  private final Map<String, Long> closableByTarget = new HashMap<>();
  private long closableBefore;
  private long awaitedOffset = -1;
  private long busyAt;
  private long activeAtNanos;
  private Access access = Access.READABLE;
  private boolean wasActive;
  private boolean isStuck;
  private boolean hasChanged;

  /** When a transaction last kept the owner from reading on, if it has not done so since. */
  private OptionalLong transactionAtNanos = OptionalLong.empty();

  /** When a transaction last kept messages waiting, or was about to. */
  private OptionalLong longTransactionAtNanos = OptionalLong.empty();

  /** When the owner last read on in a backlog that kept messages waiting, or was about to. */
  private OptionalLong catchingUpAtNanos = OptionalLong.empty();

  /** Since when it is known that the cause of the stall is not a failure of the whole group. */
  private OptionalLong aloneSinceNanos = OptionalLong.empty();

  PartitionWatch(long marginSeconds, Duration stuckAfter) {
    this.marginSeconds = marginSeconds;
    this.stuckAfter = stuckAfter;
  }

  void update(MessageSource.PartitionProgress reading, Instant time, long nanos) {
    long committed = reading.committed().next();
    long soon = time.plus(GroupProgress.ABOUT_TO_WAIT).getEpochSecond();
    boolean wasBehind = closableBefore <= soon;
    // A commit usually has no progress, because its owner adds that only while the offset lags.
    RequestProgress requests =
        reading
            .committed()
            .requests()
            .orElseGet(() ->
                new RequestProgress(reading.committed().readAhead(), RequestProgress.NEVER, 0));
    reading.end().ifPresent(end -> ends.add(time.getEpochSecond(), end));
    ends.forgetBelow(committed);
    closableBefore = Math.max(closableBefore, ends.secondOf(committed) + marginSeconds);
    closableBefore = closableWith(requests.ofAll());
    closableByTarget.clear();
    requests.byTarget().forEach((name, each) -> closableByTarget.put(name, closableWith(each)));
    updateActivity(
        requests.awaitedOffset(committed, time), requests.busyAt(), reading.end(), nanos);
    if (wasBehind && hasChanged && !isBusy()) {
      catchingUpAtNanos = OptionalLong.of(nanos);
    }
    access = Access.of(reading, awaitedOffset);
    if (isBehindTransaction()) {
      transactionAtNanos = OptionalLong.of(nanos);
      if (closableBefore <= soon) {
        longTransactionAtNanos = transactionAtNanos;
      }
    }
  }

  private long closableWith(RequestProgress.Applied applied) {
    long byRequests =
        Math.min(ends.secondOf(applied.below()) + marginSeconds, applied.earliestDue());
    return Math.max(closableBefore, byRequests);
  }

  private void updateActivity(long awaited, long busy, OptionalLong end, long nanos) {
    boolean isFirst = awaitedOffset < 0;
    hasChanged = !isFirst && (awaited != awaitedOffset || busy != busyAt);
    boolean isActive = hasChanged || awaited >= end.orElse(Long.MAX_VALUE);
    activeAtNanos = isFirst || isActive ? nanos : activeAtNanos;
    transactionAtNanos = isActive ? OptionalLong.empty() : transactionAtNanos;
    wasActive |= isActive;
    isStuck &= !isActive;
    awaitedOffset = awaited;
    busyAt = busy;
  }

  /**
   * An idle partition looks the same whether it is read or not, so only a commit shows that the
   * group works. A commit from the start of the stall does not, because a rebalance may follow it.
   *
   * @param healthySinceNanos since when the other partitions have been read
   */
  void updateStuck(long healthySinceNanos, boolean hasGroupCommitted, long nanos) {
    long stalledFor = Math.min(nanos - healthySinceNanos, nanos - activeAtNanos);
    if (transactionAtNanos.isPresent() && nanos - activeAtNanos < HANGING_AFTER.toNanos()) {
      stalledFor = Math.min(stalledFor, nanos - transactionAtNanos.getAsLong());
    }
    if (stalledFor < stuckAfter.minus(RESTART_TIME).minus(STALLED_AFTER).toNanos()) {
      aloneSinceNanos = OptionalLong.empty();
    } else if (access != Access.READABLE || hasGroupCommitted) {
      aloneSinceNanos = OptionalLong.of(aloneSinceNanos.orElse(nanos));
    }
    isStuck |=
        stalledFor >= stuckAfter.toNanos()
            && nanos - aloneSinceNanos.orElse(nanos) >= RESTART_TIME.toNanos();
  }

  /** Returns the epoch second before which no timely request is unapplied, for any target. */
  long closableBefore() {
    return closableBefore;
  }

  /** Like {@link #closableBefore}, for each target that the owner names, and for the others. */
  Map<String, Long> closableByTarget() {
    return closableByTarget;
  }

  HeldPartitions.Progress progress() {
    return new HeldPartitions.Progress(closableForOthers(), Map.copyOf(closableByTarget));
  }

  long closableForOthers() {
    return closableByTarget.getOrDefault(RequestProgress.OTHER_TARGETS, closableBefore);
  }

  boolean isStalled(long nanos) {
    return !wasActive || nanos - activeAtNanos >= STALLED_AFTER.toNanos();
  }

  boolean isStuck() {
    return isStuck;
  }

  boolean isOffline() {
    return access == Access.OFFLINE;
  }

  boolean isBehindTransaction() {
    return access == Access.BEHIND_TRANSACTION;
  }

  /** Returns whether the owner waits for a long transaction, or is reading one that has ended. */
  boolean followsLongTransaction(long nanos) {
    return longTransactionAtNanos.isPresent()
        && nanos - longTransactionAtNanos.getAsLong() < CATCH_UP_TIME.toNanos();
  }

  /** Returns whether the owner is reading a backlog, or has just finished one. */
  boolean isCatchingUp(long nanos) {
    return catchingUpAtNanos.isPresent()
        && nanos - catchingUpAtNanos.getAsLong() < STALLED_AFTER.toNanos();
  }

  boolean isBusy() {
    return busyAt != 0;
  }

  boolean hasChanged() {
    return hasChanged;
  }

  Cause cause(long nanos) {
    if (access != Access.READABLE) {
      return isOffline() ? Cause.OFFLINE : Cause.TRANSACTION;
    } else if (isStalled(nanos)) {
      return transactionAtNanos.isPresent() ? Cause.TRANSACTION : Cause.NO_COMMITS;
    }
    return isBusy() ? Cause.BUSY_OWNER : Cause.BACKLOG;
  }
}
