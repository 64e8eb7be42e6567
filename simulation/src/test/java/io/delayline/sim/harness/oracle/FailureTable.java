package io.delayline.sim.harness.oracle;

import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.Disruption.Cause;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The lateness that the table of failures in docs/developer/guarantees.md and
 * docs/operator/limits.md allows. All times are in seconds.
 */
record FailureTable(List<Disruption> disruptions) {
  FailureTable {
    disruptions =
        disruptions.stream().sorted(Comparator.comparingDouble(Disruption::from)).toList();
  }

  FailureTable with(List<Disruption> more) {
    return more.isEmpty()
        ? this
        : new FailureTable(Stream.concat(disruptions.stream(), more.stream()).toList());
  }

  /** A failure counts only if it begins while the record may still be pending. */
  double deadline(double due, double extra, Predicate<Disruption> affects, boolean parked) {
    return deadline(due, extra, affects, parked, false);
  }

  /**
   * @param cancellable whether the record waits while requests are unread
   */
  double deadline(
      double due,
      double extra,
      Predicate<Disruption> affects,
      boolean parked,
      boolean cancellable) {
    double deadline = due + Guarantees.ON_TIME;
    for (Disruption disruption : disruptions) {
      if (disruption.from() <= deadline + extra && affects.test(disruption)) {
        deadline = Math.max(deadline, deadlineAfter(disruption, due, parked));
        deadline = cancellable ? Math.max(deadline, endOfAbandonedWait(disruption, due)) : deadline;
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
      // A record that was received when already due is delivered only after a whole lease.
      case CRASH, LOST_RESPONSE ->
          lateBy(Guarantees.FAILOVER, disruption, due)
              + (due < disruption.from() ? Guarantees.ON_TIME : 0);
      case SLOW_CALLS -> disruption.to() + Guarantees.ON_TIME;
      case NO_REPLICA, TABLE_OUTAGE, QUEUE_OUTAGE ->
          disruption.to() + Guarantees.AFTER_OUTAGE + promotion;
      case BUCKET_OUTAGE, BROKER_OUTAGE, TARGET_OUTAGE, INTAKE_LAG ->
          disruption.to() + Guarantees.AFTER_OUTAGE;
    };
  }

  /**
   * SQS hides a waiting record for as long as the wait has lasted, unless its replica releases it.
   */
  private double endOfAbandonedWait(Disruption failure, double due) {
    if (!EnumSet.of(Cause.CRASH, Cause.QUEUE_OUTAGE).contains(failure.cause())
        || due > failure.to() + SimTimeScale.LEAD + Guarantees.CLOCK_SKEW) {
      return due;
    }
    double waited =
        disruptions.stream()
            .filter(outage ->
                !outage.equals(failure)
                    && outage.overlaps(failure.from() - Guarantees.AFTER_OUTAGE, failure.to()))
            .filter(outage ->
                EnumSet.of(
                        Cause.TABLE_OUTAGE,
                        Cause.QUEUE_OUTAGE,
                        Cause.BROKER_OUTAGE,
                        Cause.NO_REPLICA,
                        Cause.INTAKE_LAG)
                    .contains(outage.cause()))
            .mapToDouble(outage -> failure.to() - outage.from())
            .max()
            .orElse(0);
    double longest = Math.max(waited, waitDuringCrashesBefore(failure));
    return failure.to() + Math.min(longest, Guarantees.ABANDONED_WAIT);
  }

  /** Intake can fall behind for as long as each crash follows within the failover of another. */
  private double waitDuringCrashesBefore(Disruption failure) {
    double since = failure.from();
    for (Disruption earlier : disruptions.reversed()) {
      if (earlier.cause() == Cause.CRASH && earlier.overlaps(since - Guarantees.FAILOVER, since)) {
        since = earlier.from();
      }
    }
    return failure.from() - since - Guarantees.LAG_WITHOUT_WAIT;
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
}
