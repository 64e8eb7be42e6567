package io.delayline.relay.intake;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits settled offsets: asynchronously at intervals, and synchronously before partitions are
 * revoked. Single-threaded.
 */
final class OffsetCommitter {
  private static final Logger log = LoggerFactory.getLogger(OffsetCommitter.class);

  /** A crash duplicates the records that were settled since the last commit. */
  private static final Duration COMMIT_INTERVAL = Duration.ofMillis(500);

  /** Applies while a partition is paused, which a confirmed commit may end. */
  private static final Duration PAUSED_COMMIT_INTERVAL = Duration.ofMillis(50);

  /** All offsets are resent at this interval, in case an asynchronous commit was lost. */
  private static final Duration RESEND_INTERVAL = Duration.ofSeconds(10);

  private final MessageSource source;
  private final AssignedPartitions partitions;

  private final LongSupplier nanos;
  private String failureCause = "";
  private boolean failed;
  private volatile long acknowledgedAtNanos;
  private long lastCommitNanos;
  private long lastResendNanos;

  OffsetCommitter(MessageSource source, AssignedPartitions partitions, LongSupplier nanos) {

    this.source = source;
    this.partitions = partitions;
    this.nanos = nanos;
    this.lastCommitNanos =
        nanos.getAsLong(); // nanoTime has an arbitrary origin: 0 may be in the future.
    this.lastResendNanos = lastCommitNanos;
    this.acknowledgedAtNanos = lastCommitNanos - RESEND_INTERVAL.toNanos();
  }

  /** Applies the results of earlier commits, and sends the next if the interval has elapsed. */
  void maybeCommitAsync(boolean paused) {
    partitions.advance(source.changedPositions());
    Map<SourcePartition, PartitionOffsets> acknowledged = source.acknowledged();
    partitions.onCommitAcknowledged(acknowledged);
    if (!acknowledged.isEmpty()) {
      acknowledgedAtNanos = nanos.getAsLong();
    }
    failed |= source.commitHasFailed();
    long now = nanos.getAsLong();
    Duration interval = paused ? PAUSED_COMMIT_INTERVAL : COMMIT_INTERVAL;
    if (now - lastCommitNanos < interval.toNanos()) {
      return;
    }
    boolean resendAll =
        now - lastResendNanos >= (failed ? COMMIT_INTERVAL : RESEND_INTERVAL).toNanos();
    lastCommitNanos = now;
    if (resendAll) {
      lastResendNanos = now;
      failed = false;
    }
    Map<SourcePartition, PartitionOffsets> next = partitions.committable(resendAll);

    if (!next.isEmpty()) {
      source.commit(next, false);
      partitions.onCommitSent(next);
    }
  }

  /** Thread-safe. */
  boolean hasJustCommitted() {
    return nanos.getAsLong() - acknowledgedAtNanos < RESEND_INTERVAL.toNanos() / 2;
  }

  /** Commits all settled offsets and waits for the response. Returns false if the commit fails. */
  boolean commitSync() {
    return commitSync(partitions.committable(true));
  }

  /**
   * Makes the last commit of these partitions. Any later commit would erase what only it states.
   */
  boolean commitHandover(Collection<SourcePartition> revoked) {
    return commitSync(partitions.handOver(revoked));
  }

  private boolean commitSync(Map<SourcePartition, PartitionOffsets> next) {
    failureCause = "";
    if (next.isEmpty()) {
      return true;
    }
    try {
      source.commit(next, true);
      partitions.onCommitSent(next);
      partitions.onCommitAcknowledged(next);
      return true;
    } catch (ServiceUnavailableException e) {
      failureCause = String.valueOf(e.getMessage());
      return false;
    }
  }

  /** Removes partitions that were reassigned without a chance to commit. */
  void onPartitionsLost(Collection<SourcePartition> lost) {
    failureCause = "the group reassigned the partitions before they could be committed";
    onPartitionsReleased(lost);
  }

  /** Removes partitions, and warns if their next owner will reread settled records. */
  void onPartitionsReleased(Collection<SourcePartition> released) {
    int rereadCount = partitions.remove(released);
    if (rereadCount > 0) {
      log.warn(
          "{} settled records of partitions {} have no confirmed commit: {}. The next owner rereads"
              + " them, so consumers may see duplicates with the same delayed-id. No records are"
              + " lost.",
          rereadCount,
          released,
          failureCause.isEmpty()
              ? "they were settled after the last commit, or did not fit its metadata"
              : failureCause);
    }
  }
}
