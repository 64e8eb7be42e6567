package io.delayline.sim;

import static io.delayline.sim.SimEnvironment.seconds;

import io.delayline.sim.CombinedSettings.Feature;
import io.delayline.sim.Disruption.Cause;
import io.delayline.sim.SimLedger.TrackedRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * Applies the table of failures in docs/guarantees.md to the records of a {@link CombinedRun}. An
 * unavailable service excuses only the records that need it. All times are in seconds.
 */
final class DeliveryDeadlines {
  private final SimEnvironment env;
  private final CombinedSettings settings;
  private final CombinedWorkload workload;
  private final List<Disruption> disruptions;

  DeliveryDeadlines(SimEnvironment env, CombinedSettings settings, CombinedWorkload workload) {
    this.env = env;
    this.settings = settings;
    this.workload = workload;
    this.disruptions =
        env.disruptions().stream().sorted(Comparator.comparingDouble(Disruption::from)).toList();
  }

  /**
   * @param lostCopy whether the record is an occurrence that the sweep has to send again
   */
  double allowedLateness(TrackedRecord record, boolean lostCopy) {
    double due = seconds(record.deliverableAt());
    double extra =
        (lostCopy ? Guarantees.SWEEP : 0) + workload.bulk().overload(record) + slowestClock();
    return deadline(due, extra, disruption -> affects(disruption, record), isParked(record)) - due;
  }

  /** The time by which a replica has read a cancel and stored its marker. */
  double appliedBy(TrackedRecord request) {
    return deadline(
        seconds(request.written),
        workload.bulk().overload(request),
        disruption ->
            settings.has(Feature.TINY_LIMITS)
                || switch (disruption.cause()) {
                  case BUCKET_OUTAGE, TARGET_OUTAGE -> false;
                  // Records that SQS does not take can fill the limits, which pauses polling.
                  case QUEUE_OUTAGE ->
                      settings.has(Feature.BULK_LOAD) || settings.has(Feature.HUGE_RECORDS);
                  case HANDOVER, CRASH, LOST_RESPONSE, NO_REPLICA, TABLE_OUTAGE, BROKER_OUTAGE ->
                      true;
                },
        false);
  }

  /** A failure counts only if it begins while the record may still be pending. */
  private double deadline(double due, double extra, Predicate<Disruption> affects, boolean parked) {
    double deadline = due + Guarantees.ON_TIME;
    for (Disruption disruption : disruptions) {
      if (disruption.from() <= deadline + extra && affects.test(disruption)) {
        deadline = Math.max(deadline, deadlineAfter(disruption, due, parked));
      }
    }
    return deadline + extra;
  }

  private double deadlineAfter(Disruption disruption, double due, boolean parked) {
    double promotion =
        parked ? (disruption.to() - disruption.from()) * Guarantees.PROMOTION_PER_SECOND : 0;
    return switch (disruption.cause()) {
      case HANDOVER ->
          lateBy(
              isAwsSlow(disruption) ? Guarantees.SLOW_HANDOVER : Guarantees.HANDOVER,
              disruption,
              due);
      case CRASH, LOST_RESPONSE -> lateBy(Guarantees.FAILOVER, disruption, due);
      case NO_REPLICA, TABLE_OUTAGE, QUEUE_OUTAGE ->
          disruption.to() + Guarantees.AFTER_OUTAGE + promotion;
      case BUCKET_OUTAGE, BROKER_OUTAGE, TARGET_OUTAGE -> disruption.to() + Guarantees.AFTER_OUTAGE;
    };
  }

  /** Records that become due within the bound after an event may be late by that bound. */
  private static double lateBy(double bound, Disruption event, double due) {
    return due > event.to() + bound ? due : Math.max(due, event.from()) + bound;
  }

  private boolean isAwsSlow(Disruption handover) {
    var slow =
        EnumSet.of(
            Cause.TABLE_OUTAGE, Cause.QUEUE_OUTAGE, Cause.BUCKET_OUTAGE, Cause.LOST_RESPONSE);
    return disruptions.stream()
        .anyMatch(other ->
            slow.contains(other.cause())
                && other.overlaps(
                    handover.from() - Guarantees.HANDOVER, handover.to() + Guarantees.HANDOVER));
  }

  private boolean affects(Disruption disruption, TrackedRecord record) {
    boolean stored = isParked(record) || env.catalog().isLarge(record.number);
    return settings.has(Feature.TINY_LIMITS)
        || switch (disruption.cause()) {
          case HANDOVER, CRASH, LOST_RESPONSE, NO_REPLICA, QUEUE_OUTAGE, BROKER_OUTAGE -> true;
          case TARGET_OUTAGE -> record.target.equals(RandomFaultInjector.FAILING_TARGET);
          case BUCKET_OUTAGE -> stored && settings.has(Feature.S3_TIER);
          case TABLE_OUTAGE -> stored || needsTableAtDelivery(record);
        };
  }

  private boolean needsTableAtDelivery(TrackedRecord record) {
    double delay = InvariantChecker.seconds(Duration.between(record.created, record.due));
    boolean cancellable =
        settings.has(Feature.CANCELLATION)
            && (delay < 0 || delay + slowestClock() >= Guarantees.UNCANCELLABLE_DELAY);
    return cancellable || env.requests().includes(record) || env.purges().covers(record);
  }

  private boolean isParked(TrackedRecord record) {
    return seconds(record.due) - seconds(record.written) + slowestClock()
        > settings.scale().shortDelayMax();
  }

  private double slowestClock() {
    return Math.max(0, -Collections.min(settings.config().skews()));
  }
}
