package io.delayline.sim.harness.oracle;

import static io.delayline.sim.harness.SimEnvironment.seconds;

import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.BacklogSchedule.TargetBacklog;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.Disruption.Cause;
import io.delayline.sim.harness.fault.PartitionStall;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which records may wait while intake lags. A stalled partition reaches the targets that
 * its topic may write to, and a backlog reaches its own target. All times are in seconds.
 */
record IntakeWaits(SimEnvironment env) {

  private record Lag(Predicate<String> reaches, double from, double to) {}

  /** Returns the times in which the record itself cannot be read or indexed. */
  List<Disruption> unread(TrackedRecord record) {
    var stuck = new StuckPartitions(env);
    return Stream.concat(
            stalls().filter(stall -> stuck.hides(stall, record)).map(this::lagOf),
            env.backlogs().all().stream()
                .filter(backlog -> holdsUp(backlog, record))
                .map(IntakeWaits::lagOf))
        .map(lag -> new Disruption(Cause.INTAKE_LAG, lag.from(), lag.to()))
        .toList();
  }

  private static boolean holdsUp(TargetBacklog backlog, TrackedRecord record) {
    return record.hasId && backlog.target().equals(targetOf(record));
  }

  /**
   * Returns the times in which a message may wait for requests that are unread.
   *
   * @param mayBeRepeat whether it also waits for requests that are not timely, and so for any lag
   */
  List<Disruption> waitsOf(TrackedRecord message, boolean mayBeRepeat) {
    String target = message.target;
    Stream<PartitionStall> awaited =
        stalls()
            .flatMap(stall ->
                stall.partitions().contains(message.partition)
                    ? Stream.of(stall)
                    : new StuckPartitions(env).awaitedParts(stall).stream());
    List<Lag> lags =
        Stream.concat(
                awaited.map(this::lagOf), env.backlogs().all().stream().map(IntakeWaits::lagOf))
            .toList();
    return lags.stream()
        .filter(lag -> lag.reaches().test(target))
        .map(lag ->
            mayBeRepeat
                ? new Disruption(Cause.INTAKE_LAG, lag.from(), lag.to())
                : waitDuring(lag, lags))
        .filter(wait -> wait.from() < wait.to())
        .toList();
  }

  /**
   * Lagging targets wait for each other, so an older lag of any target makes the wait begin early.
   */
  private Disruption waitDuring(Lag lag, List<Lag> all) {
    boolean joinsAnother =
        all.stream().anyMatch(other -> other.from() < lag.from() && lag.from() < other.to());
    double from = lag.from() + (joinsAnother ? 0 : timeWithoutWait(lag));
    return new Disruption(Cause.INTAKE_LAG, from, lag.to());
  }

  /** A group that is already behind has no such time, and neither has a new replica. */
  private double timeWithoutWait(Lag lag) {
    boolean isDisturbed =
        env.disruptions().stream()
            .anyMatch(other ->
                other.to() > 0
                    && other.overlaps(
                        lag.from() - Guarantees.AFTER_OUTAGE,
                        lag.from() + Guarantees.LAG_WITHOUT_WAIT));
    return isDisturbed ? 0 : Guarantees.LAG_WITHOUT_WAIT;
  }

  /** Returns by how much the calls for another target's backlog may delay the record. */
  double slowdown(TrackedRecord record) {
    double due = seconds(record.deliverableAt());
    return record.hasId
            && env.backlogs().all().stream()
                .filter(each -> !each.target().equals(targetOf(record)))
                .anyMatch(each -> each.from() <= due && due <= each.to() + Guarantees.BESIDE_A_BULK)
        ? Guarantees.BESIDE_A_BULK - Guarantees.ON_TIME
        : 0;
  }

  /** Lost polls count as an outage of Kafka. */
  private Stream<PartitionStall> stalls() {
    return env.stalls().all().stream()
        .filter(stall -> stall.kind() != PartitionStall.Kind.LOST_POLLS);
  }

  private Lag lagOf(PartitionStall stall) {
    return new Lag(
        target ->
            stall.partitions().stream()
                .anyMatch(each -> env.permittedTargets().allows(each.topic(), target)),
        stall.from(),
        stall.to());
  }

  private static Lag lagOf(TargetBacklog backlog) {
    return new Lag(backlog.target()::equals, backlog.from(), backlog.to());
  }

  /** A cancel by due time has no target in the ledger. */
  private static String targetOf(TrackedRecord record) {
    return record.cancelIntent == null ? record.target : record.cancelIntent.original().target;
  }
}
