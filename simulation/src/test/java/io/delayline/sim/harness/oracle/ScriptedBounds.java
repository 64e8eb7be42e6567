package io.delayline.sim.harness.oracle;

import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.time.Duration;
import java.time.Instant;

/**
 * The lateness that a scenario allows in place of the {@link FailureTable}. All times are in
 * seconds.
 *
 * @param recoveredAt when the replicas have recovered from all faults
 * @param catchUp how long any record may take after that time, or after its due time if that is
 *     later
 * @param maxLateness the further limit for records that are produced after the recovery
 */
public record ScriptedBounds(double recoveredAt, double catchUp, double maxLateness) {
  double allowedLateness(TrackedRecord record) {
    Instant recovery = SimEnvironment.instant(recoveredAt);
    double untilRecovery =
        SimEnvironment.seconds(Duration.between(record.deliverableAt(), recovery));
    double allowed = Math.max(0, untilRecovery) + catchUp;
    return record.created.isBefore(recovery) ? allowed : Math.min(allowed, maxLateness);
  }
}
