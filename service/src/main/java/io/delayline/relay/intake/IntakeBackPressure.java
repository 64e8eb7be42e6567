package io.delayline.relay.intake;

import io.delayline.model.SourcePartition;
import io.delayline.runtime.InFlightBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Decides which partitions intake may poll, and in which it reads ahead.
 *
 * <p>All partitions pause while the in-flight budget is full, and a single partition while it has
 * too many uncommitted records. While deferrable records are in flight, polling pauses sooner and
 * leaves the rest of both limits to the records that overtake them. Single-threaded.
 *
 * <p>Settled records count as uncommitted, because commits fail during a rebalance and a crash then
 * repeats them. The default limit therefore also caps a partition at about 8,000 records a second.
 */
final class IntakeBackPressure {
  /** The share of each limit that polling may use while deferrable records are in flight. */
  private static final double POLLING_SHARE = 0.75;

  /**
   * Waiting for a busy table is cheaper than overflowing to the queue. If no parking slot becomes
   * free for this long, the table is too slow to wait for.
   */
  private static final Duration MAX_PARKING_WAIT = Duration.ofSeconds(2);

  private static final Duration LAGGING_AGE = Duration.ofSeconds(1);

  /** With fewer uncommitted records, an old timestamp is more likely an event time than lag. */
  private static final int LAGGING_RECORDS = 500;

  /**
   * Replaces the limit per partition while records wait for an unavailable table, so that the
   * records behind them stay on time. Each uncommitted offset takes about 64 bytes.
   */
  private static final int MAX_UNCOMMITTED_WHILE_STALLED = 500_000;

  private final AssignedPartitions partitions;
  private final InFlightBudget budget;
  private final int maxUncommitted;
  private final BooleanSupplier parkingFull;
  private final BooleanSupplier stepsFull;
  private final BooleanSupplier stalledByTable;
  private final LongSupplier nanos;
  private final Set<SourcePartition> heldBack = new HashSet<>();
  private final List<InFlightRecord> oversized = new ArrayList<>();

  /**
   * What polling took beyond its share during a stall, until the partition is back at that share.
   */
  private final Map<SourcePartition, Integer> stallExcess = new HashMap<>();

  private long parkingFreeNanos;

  IntakeBackPressure(
      AssignedPartitions partitions,
      InFlightBudget budget,
      int maxUncommitted,
      BooleanSupplier parkingFull,
      BooleanSupplier stepsFull,
      BooleanSupplier stalledByTable,
      LongSupplier nanos) {
    this.partitions = partitions;
    this.budget = budget;
    this.maxUncommitted = maxUncommitted;
    this.parkingFull = parkingFull;
    this.stepsFull = stepsFull;
    this.stalledByTable = stalledByTable;
    this.nanos = nanos;
    this.parkingFreeNanos = nanos.getAsLong();
  }

  /** Charges a polled record to the budget. */
  void admit(InFlightRecord record) {
    budget.acquire(1, record.footprint());
    if (record.footprint() > budget.maxBytes() / 2) {
      oversized.add(record);
    }
  }

  /** Returns the partitions to pause in the next poll. */
  Set<SourcePartition> toPause() {
    updateStallExcess();
    boolean waitsForParking = waitsForParking();
    Set<SourcePartition> withDeferrable = withDeferrable();
    if (withDeferrable.isEmpty()) {
      return exhausted(1);
    }
    Set<SourcePartition> paused =
        new HashSet<>(waitsForParking ? partitions.all() : exhausted(POLLING_SHARE));
    heldBack.addAll(paused);
    if (stepsFull.getAsBoolean()) {
      // The read-ahead can keep the steps full for long. The other partitions are still polled,
      // because a previous owner can have left urgent records below their read-ahead offsets.
      paused.addAll(withDeferrable);
      heldBack.addAll(partitions.all());
    }
    return paused;
  }

  /**
   * Detects lag without a pause, which arises when polling itself is short of CPU.
   *
   * @param age the time since the timestamp of a record that was just polled
   */
  void onPolled(Duration age) {
    if (age.compareTo(LAGGING_AGE) > 0
        && partitions.uncommitted() >= LAGGING_RECORDS
        && hasDeferrable()) {
      heldBack.addAll(partitions.all());
    }
  }

  /** The read-ahead has reached the end of these partitions. */
  void onCaughtUp(Set<SourcePartition> scanned) {
    heldBack.removeAll(scanned);
  }

  /**
   * Returns the partitions that deferrable records have held back since the read-ahead last reached
   * their end, and those in which polling is behind the read-ahead.
   */
  Set<SourcePartition> lagging() {
    Set<SourcePartition> lagging = new HashSet<>(heldBack);
    lagging.addAll(partitions.matching(PartitionOffsetsTracker::isReadAhead));
    return lagging;
  }

  /**
   * Returns the partitions in which not even the read-ahead may take more records. It keeps its
   * share of the limit after a stall, because one failed call can let polling take thousands of
   * records of a bulk.
   */
  Set<SourcePartition> full() {
    return exhausted(1, stallExcess);
  }

  private Set<SourcePartition> exhausted(double share) {
    return exhausted(share, Map.of());
  }

  private Set<SourcePartition> exhausted(double share, Map<SourcePartition, Integer> uncounted) {
    if (budget.isFilledTo(share, excessBytes())) {
      return partitions.all();
    } else if (isLimitLifted(share)) {
      return Set.of();
    }
    Map<SourcePartition, Integer> beyond =
        partitions.uncommittedBeyond((int) (maxUncommitted * share));
    beyond.entrySet().removeIf(each -> each.getValue() < uncounted.getOrDefault(each.getKey(), 0));
    return beyond.keySet();
  }

  private boolean isLimitLifted(double share) {
    return stalledByTable.getAsBoolean()
        && partitions.uncommitted() < MAX_UNCOMMITTED_WHILE_STALLED * share;
  }

  private void updateStallExcess() {
    Map<SourcePartition, Integer> beyond =
        partitions.uncommittedBeyond((int) (maxUncommitted * POLLING_SHARE));
    if (isLimitLifted(POLLING_SHARE)) {
      stallExcess.putAll(beyond);
    }
    stallExcess.keySet().retainAll(beyond.keySet());
    stallExcess.replaceAll(
        (partition, excess) -> Math.min(excess, beyond.getOrDefault(partition, 0)));
  }

  /**
   * Returns the bytes by which the largest record exceeds half of the budget. These bytes are not
   * counted, so that one large record alone cannot pause the others.
   */
  private long excessBytes() {
    oversized.removeIf(InFlightRecord::isFinished);
    long largest = oversized.stream().mapToLong(InFlightRecord::footprint).max().orElse(0);
    return Math.max(0, largest - budget.maxBytes() / 2);
  }

  private boolean hasDeferrable() {
    return !withDeferrable().isEmpty();
  }

  private Set<SourcePartition> withDeferrable() {
    return partitions.matching(PartitionOffsetsTracker::hasUncommittedDeferrable);
  }

  private boolean waitsForParking() {
    long now = nanos.getAsLong();
    if (!parkingFull.getAsBoolean()) {
      parkingFreeNanos = now;
      return false;
    }
    return now - parkingFreeNanos < MAX_PARKING_WAIT.toNanos();
  }
}
