package io.delayline.sim.harness.oracle;

import static io.delayline.sim.harness.SimEnvironment.seconds;

import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.PartitionStall;
import io.delayline.sim.harness.fault.PartitionStall.Kind;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The exception of docs/operator/limits.md: only its own messages wait for a partition that is
 * stuck while at least half of the partitions are read. All times are in seconds.
 */
record StuckPartitions(SimEnvironment env) {

  /** A partition still counts as read for this long after it has stopped. */
  private static final double UNNOTICED = 10;

  /** Returns whether another partition's message may have been delivered without this request. */
  boolean excuses(TrackedRecord record, double due, double deliveredAt) {
    return env.stalls().all().stream()
        .filter(
            stall -> hides(stall, record) && !isAwaitedToItsEnd(stall, record.partition.topic()))
        .anyMatch(stall -> {
          double stuckAt = stuckAt(stall, record.partition);
          double noticedEnd = stall.to() + Guarantees.FAILOVER;
          return stuckAt <= Math.min(deliveredAt, noticedEnd)
              && due <= noticedEnd + Guarantees.TIMELY_REQUEST
              && isHalfRead(stall, stuckAt);
        });
  }

  /**
   * Returns whether a message of the partition may still wait at this time, although the replicas
   * have given the partition up and closed the message's second.
   */
  boolean mayHold(SourcePartition partition, double due, double now) {
    return env.stalls().all().stream()
        .filter(stall -> stall.partitions().contains(partition))
        .anyMatch(stall -> {
          double noticedEnd = stall.to() + Guarantees.FAILOVER;
          return stuckAt(stall, partition) <= Math.min(now, noticedEnd)
              && stall.from() <= due
              && due <= noticedEnd + Guarantees.TIMELY_REQUEST
              && now <= readBy(stall);
        });
  }

  /** Other failures can keep the replicas from catching up after the stall. */
  private double readBy(PartitionStall stall) {
    Stream<Disruption> lags =
        Stream.concat(
            env.stalls().all().stream()
                .map(each -> new Disruption(Disruption.Cause.INTAKE_LAG, each.from(), each.to())),
            env.backlogs().all().stream()
                .map(each -> new Disruption(Disruption.Cause.INTAKE_LAG, each.from(), each.to())));
    List<Disruption> all =
        Stream.of(lags, env.disruptions().stream(), env.faults().outages())
            .flatMap(it -> it)
            .toList();
    return new FailureTable(all).deadline(stall.to(), 0, _ -> true, false);
  }

  /**
   * Returns the parts of a stall in which the messages of other partitions may wait. Any other
   * failure can make the replicas count again from its end.
   */
  List<PartitionStall> awaitedParts(PartitionStall stall) {
    if (stall.kind() != Kind.OFFLINE
        || 2 * stall.partitions().size() >= env.partitionsPerTopic()
        || !env.backlogs().all().isEmpty()) {
      return List.of(stall);
    }
    Stream<Disruption> others =
        Stream.concat(
            env.disruptions().stream().filter(each -> each.cause() != Disruption.Cause.SLOW_CALLS),
            env.stalls().all().stream()
                .filter(each -> !each.equals(stall))
                .map(each -> new Disruption(Disruption.Cause.INTAKE_LAG, each.from(), each.to())));
    return Stream.concat(
            Stream.of(partOf(stall, stall.from(), stall.from())),
            others
                .filter(each -> each.to() > 0)
                .map(each -> partOf(stall, each.from(), each.to() + Guarantees.AFTER_OUTAGE)))
        .filter(part -> part.from() < part.to())
        .toList();
  }

  private static PartitionStall partOf(PartitionStall stall, double from, double countedFrom) {
    return new PartitionStall(
        stall.kind(),
        stall.partitions(),
        Math.max(stall.from(), from),
        Math.min(stall.to(), countedFrom + Guarantees.STUCK_PARTITION));
  }

  /** Returns whether the stall can keep the replicas from reading the record. */
  boolean hides(PartitionStall stall, TrackedRecord record) {
    double written = seconds(record.written);
    if (!stall.partitions().contains(record.partition) || written > stall.to() + 1e-3) {
      return false;
    }
    // The records before a transaction stay readable, also for the partition's next owner.
    return stall.kind() == Kind.OPEN_TRANSACTION
        ? written >= stall.from() - 1e-3
        : committedBy(written, stall) >= stall.from();
  }

  /** Until its offset is committed, a record may have to be read again. */
  private double committedBy(double written, PartitionStall stall) {
    List<Disruption> earlier =
        env.disruptions().stream().filter(each -> each.from() < stall.from()).toList();
    return new FailureTable(earlier).deadline(written, Guarantees.ON_TIME, _ -> true, false);
  }

  /** A partition can already have stood still for a failover when the stall begins. */
  private double stuckAt(PartitionStall stall, SourcePartition partition) {
    return switch (stall.kind()) {
      case OPEN_TRANSACTION -> stall.from() + Guarantees.STUCK_BEHIND_A_TRANSACTION;
      case OFFLINE -> stall.from() + Guarantees.STUCK_AFTER - failoverBefore(stall);
      case LOST_POLLS ->
          Math.max(
                  firstWrite(partition, record -> hides(stall, record)),
                  stall.from() - failoverBefore(stall))
              + Guarantees.STUCK_AFTER;
    };
  }

  /** The replicas give up neither a transaction nor a denial in a topic with a list of targets. */
  private boolean isAwaitedToItsEnd(PartitionStall stall, String topic) {
    boolean isDenial =
        stall.kind() == Kind.OFFLINE
            && env.topics().partitions().stream()
                .filter(partition -> partition.topic().equals(topic))
                .allMatch(stall.partitions()::contains);
    return env.permittedTargets().hasLists() && (isDenial || stall.kind() == Kind.OPEN_TRANSACTION);
  }

  private double failoverBefore(PartitionStall stall) {
    return env.isDisrupted(Disruption.Cause.CRASH, stall.from() - Guarantees.FAILOVER, stall.from())
        ? Guarantees.FAILOVER
        : Guarantees.ON_TIME;
  }

  private boolean isHalfRead(PartitionStall stall, double time) {
    long unread =
        stall.partitions().stream()
            .filter(partition ->
                stall.kind() != Kind.LOST_POLLS
                    || firstWrite(partition, record -> seconds(record.written) > stall.from())
                        < time - UNNOTICED - Guarantees.FAILOVER)
            .count();
    return 2 * unread <= env.topics().partitions().size();
  }

  private double firstWrite(SourcePartition partition, Predicate<TrackedRecord> counts) {
    return env.ledger().entries().stream()
        .filter(record -> record.partition.equals(partition) && counts.test(record))
        .mapToDouble(record -> seconds(record.written))
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }
}
