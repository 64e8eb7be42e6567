package io.delayline.sim.harness.oracle;

import static io.delayline.sim.harness.SimEnvironment.seconds;

import io.delayline.config.Config;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Judges whether the records of a run were late, by the table of failures in
 * docs/developer/guarantees.md or by a scenario's {@link ScriptedBounds}. In the table, an
 * unavailable or slow service excuses only the records that need it. All times are in seconds.
 */
public final class DeliveryDeadlines {
  private final SimEnvironment env;
  private final ScenarioConfig setup;
  private final Config config;
  private final FailureTable failures;
  private final IntakeWaits waits;
  private final ToDoubleFunction<TrackedRecord> overload;

  /**
   * @param overload returns the time by which overload may delay a record
   */
  public DeliveryDeadlines(
      SimEnvironment env,
      ScenarioConfig setup,
      List<Disruption> disruptions,
      ToDoubleFunction<TrackedRecord> overload) {
    this.env = env;
    this.setup = setup;
    this.config = setup.scale().config(setup.variables());
    this.failures = new FailureTable(disruptions);
    this.waits = new IntakeWaits(env);
    this.overload = overload;
  }

  /** Describes each delivery that is later than the manual allows. */
  public List<String> late() {
    // Most records are on time, and need no search of the failures.
    return late(
        env,
        record ->
            lateness(record) <= Guarantees.ON_TIME
                ? Guarantees.ON_TIME
                : allowedLateness(record, false));
  }

  /** Describes each delivery that is later than the scenario allows. */
  public static List<String> late(SimEnvironment env, ScriptedBounds bounds) {
    return late(env, bounds::allowedLateness);
  }

  private static List<String> late(SimEnvironment env, ToDoubleFunction<TrackedRecord> allowed) {
    return env.ledger().entries().stream()
        .filter(record -> record.delivered() && !record.wasRejectedFirst)
        .flatMap(record ->
            excess(lateness(record), allowed.applyAsDouble(record))
                .filter(_ -> !env.purges().mayBeDuplicateAfterAnUndo(record))
                .map(excess -> "late: %s %s".formatted(record, excess))
                .stream())
        .toList();
  }

  /**
   * Judges a message or an occurrence that is due after a recovery has caught up.
   *
   * @param sources the message, or the definitions of the series
   */
  public static Optional<String> lateAfterRecovery(
      SimEnvironment env, List<TrackedRecord> sources, double due, double deliveredAt) {
    double slowSend =
        sources.stream()
            .mapToDouble(
                each -> env.ledger().delayBySlowSend(each, SimEnvironment.instant(due + 1e-4)))
            .max()
            .orElse(0);
    return excess(deliveredAt - due, Guarantees.ON_TIME + slowSend)
        .filter(_ -> !env.isDisrupted(Disruption.Cause.SLOW_CALLS, due, deliveredAt))
        .map(excess -> "late " + excess);
  }

  /** Describes a lateness if it exceeds what is allowed. */
  static Optional<String> excess(double lateness, double allowed) {
    return lateness > allowed
        ? Optional.of("by %.3f s, and %.3f s are allowed".formatted(lateness, allowed))
        : Optional.empty();
  }

  private static double lateness(TrackedRecord record) {
    return seconds(record.lateness());
  }

  /**
   * @param lostCopy whether the record is an occurrence that the sweep has to send again
   */
  public double allowedLateness(TrackedRecord record, boolean lostCopy) {
    double due = seconds(record.deliverableAt());
    boolean mayBeRepeat = env.requests().mayBeRepeat(record);
    double extra =
        (lostCopy ? Guarantees.SWEEP : 0)
            + overload.applyAsDouble(record)
            + env.ledger().delayBySlowSend(record)
            + waits.slowdown(record)
            + slowestClock();
    boolean waitsForRequests =
        config.cancellation().waitsForIntake() && record.hasId && isCancellable(record);
    FailureTable reaching =
        failures
            .with(waits.unread(record))
            .with(env.targetFaults().waitsForDeadLetters(record.target))
            .with(waitsForRequests ? waits.waitsOf(record, mayBeRepeat) : List.of());
    return reaching.deadline(
            mayBeRepeat ? Math.max(due, endOfRepeatWait(record)) : due,
            extra,
            disruption -> affects(disruption, record),
            isParked(record),
            config.cancellation().waitsForIntake() && needsTableAtDelivery(record))
        - due;
  }

  /** From this time on, a possible repeat has the same bounds as any message that is due then. */
  private static double endOfRepeatWait(TrackedRecord record) {
    return Math.min(
        seconds(record.deliverableAt()) + Guarantees.REPEAT_WAIT - Guarantees.ON_TIME,
        seconds(record.created) + Guarantees.PUNCTUAL_REPEAT);
  }

  /**
   * The time by which a replica has read a cancel and stored its marker.
   *
   * @param heavy whether the records that SQS does not take can fill the limits, which pauses
   *     polling
   */
  public double appliedBy(TrackedRecord request, boolean heavy) {
    // A request waits behind a burst in the topic, even if the time that it names is far ahead.
    var dueAtOnce =
        new TrackedRecord(
            request.number, request.partition, request.written, request.written, request.target);
    return failures
        .with(waits.unread(request))
        .deadline(
            seconds(request.written),
            Math.max(overload.applyAsDouble(request), overload.applyAsDouble(dueAtOnce))
                + waits.slowdown(dueAtOnce),
            disruption ->
                hasTinyLimits()
                    || switch (disruption.cause()) {
                      case BUCKET_OUTAGE, TARGET_OUTAGE -> false;
                      case QUEUE_OUTAGE -> heavy || env.fleet().waitedForAStartDuring(disruption);
                      case HANDOVER,
                          CRASH,
                          LOST_RESPONSE,
                          SLOW_CALLS,
                          NO_REPLICA,
                          TABLE_OUTAGE,
                          BROKER_OUTAGE,
                          INTAKE_LAG ->
                          true;
                    },
            false);
  }

  /** Like {@link #appliedBy(TrackedRecord, boolean)}, if the request also needs its message. */
  public double appliedBy(TrackedRecord request, TrackedRecord message, boolean heavy) {
    return Math.max(
        appliedBy(request, heavy), waits.unread(message).isEmpty() ? 0 : appliedBy(message, heavy));
  }

  private boolean affects(Disruption disruption, TrackedRecord record) {
    boolean large = env.catalog().isLarge(record.number);
    return hasTinyLimits()
        || switch (disruption.cause()) {
          case HANDOVER,
              CRASH,
              LOST_RESPONSE,
              NO_REPLICA,
              QUEUE_OUTAGE,
              BROKER_OUTAGE,
              INTAKE_LAG ->
              true;
          case TARGET_OUTAGE -> env.targetFaults().hasFaults(record.target);
          case BUCKET_OUTAGE ->
              config.tier().bucket().isPresent() && (large || mayWaitInTheBucket(record));
          // Any other record needs only a send, which has its own bound, and a receive.
          case TABLE_OUTAGE, SLOW_CALLS ->
              (isParked(record) && !wasPromotedBeforeAnyFault(record))
                  || large
                  || needsTableAtDelivery(record);
        };
  }

  private boolean hasTinyLimits() {
    return config.inFlight().recordsPerSide() <= Guarantees.TOO_FEW_IN_FLIGHT;
  }

  /** With the default settings, long delays are on time for the first 14 minutes of an outage. */
  private boolean wasPromotedBeforeAnyFault(TrackedRecord record) {
    return isUndisturbedUntil(
        seconds(record.due) - setup.scale().shortDelayMax() + setup.scale().tickPeriod());
  }

  /**
   * With the default settings, a slice is read about ten minutes before its records are due. The
   * last to be read is a mixed slice, which waits for the end of a window and then for a tick.
   */
  private boolean mayWaitInTheBucket(TrackedRecord record) {
    SimTimeScale scale = setup.scale();
    double window = Math.floor(scale.shortDelayMax() / 3);
    double lastWrite = seconds(record.due) - scale.shortDelayMax();
    return record.wasInTheBucket
        && !isUndisturbedUntil(lastWrite + SimTimeScale.LEAD + window + scale.tickPeriod());
  }

  private boolean isUndisturbedUntil(double step) {
    double done = step + Guarantees.ON_TIME + slowestClock();
    return failures.disruptions().stream()
        .noneMatch(disruption -> disruption.to() > 0 && disruption.from() < done);
  }

  private boolean needsTableAtDelivery(TrackedRecord record) {
    return isCancellable(record) || env.purges().covers(record);
  }

  private boolean isCancellable(TrackedRecord record) {
    double delay = seconds(Duration.between(record.created, record.due));
    boolean cancellable =
        config.cancellation().mode() != Config.CancelMode.OFF
            && (delay < 0 || delay + slowestClock() >= Guarantees.UNCANCELLABLE_DELAY);
    return cancellable || env.requests().includes(record);
  }

  private boolean isParked(TrackedRecord record) {
    return seconds(record.due) - seconds(record.written) + slowestClock()
        > setup.scale().shortDelayMax();
  }

  private double slowestClock() {
    return Math.max(0, -Collections.min(setup.skews()));
  }
}
