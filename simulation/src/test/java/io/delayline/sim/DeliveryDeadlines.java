package io.delayline.sim;

import static io.delayline.sim.SimEnvironment.seconds;

import io.delayline.sim.CombinedSettings.Feature;
import io.delayline.sim.SimLedger.TrackedRecord;
import java.time.Duration;
import java.util.Collections;

/**
 * Applies the table of failures in docs/guarantees.md to the records of a {@link CombinedRun}. An
 * unavailable service excuses only the records that need it. All times are in seconds.
 */
final class DeliveryDeadlines {
  private final SimEnvironment env;
  private final CombinedSettings settings;
  private final CombinedWorkload workload;
  private final FailureTable failures;

  DeliveryDeadlines(SimEnvironment env, CombinedSettings settings, CombinedWorkload workload) {
    this.env = env;
    this.settings = settings;
    this.workload = workload;
    this.failures = new FailureTable(env.disruptions());
  }

  /**
   * @param lostCopy whether the record is an occurrence that the sweep has to send again
   */
  double allowedLateness(TrackedRecord record, boolean lostCopy) {
    double due = seconds(record.deliverableAt());
    double extra =
        (lostCopy ? Guarantees.SWEEP : 0)
            + workload.bulk().overload(record)
            + env.ledger().delayBySlowSend(record.due)
            + slowestClock();
    return failures.deadline(
            due, extra, disruption -> affects(disruption, record), isParked(record))
        - due;
  }

  /** The time by which a replica has read a cancel and stored its marker. */
  double appliedBy(TrackedRecord request) {
    return failures.deadline(
        seconds(request.written),
        workload.bulk().overload(request),
        disruption ->
            settings.has(Feature.TINY_LIMITS)
                || switch (disruption.cause()) {
                  case BUCKET_OUTAGE, TARGET_OUTAGE -> false;
                  // Records that SQS does not take can fill the limits, which pauses polling.
                  case QUEUE_OUTAGE ->
                      settings.has(Feature.BULK_LOAD) || settings.has(Feature.HUGE_RECORDS);
                  case HANDOVER,
                      CRASH,
                      LOST_RESPONSE,
                      SLOW_CALLS,
                      NO_REPLICA,
                      TABLE_OUTAGE,
                      BROKER_OUTAGE ->
                      true;
                },
        false);
  }

  private boolean affects(Disruption disruption, TrackedRecord record) {
    boolean stored = isParked(record) || env.catalog().isLarge(record.number);
    return settings.has(Feature.TINY_LIMITS)
        || switch (disruption.cause()) {
          case HANDOVER,
              CRASH,
              LOST_RESPONSE,
              SLOW_CALLS,
              NO_REPLICA,
              QUEUE_OUTAGE,
              BROKER_OUTAGE ->
              true;
          case TARGET_OUTAGE -> record.target.equals(RandomFaultInjector.FAILING_TARGET);
          case BUCKET_OUTAGE -> stored && settings.has(Feature.S3_TIER);
          case TABLE_OUTAGE ->
              (isParked(record) && !wasPromotedBeforeAnyFault(record))
                  || env.catalog().isLarge(record.number)
                  || needsTableAtDelivery(record);
        };
  }

  /** With the default settings, long delays are on time for the first 14 minutes of an outage. */
  private boolean wasPromotedBeforeAnyFault(TrackedRecord record) {
    double promoted =
        seconds(record.due)
            - settings.scale().shortDelayMax()
            + settings.scale().tickPeriod()
            + Guarantees.ON_TIME
            + slowestClock();
    return failures.disruptions().stream()
        .noneMatch(disruption -> disruption.to() > 0 && disruption.from() < promoted);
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
