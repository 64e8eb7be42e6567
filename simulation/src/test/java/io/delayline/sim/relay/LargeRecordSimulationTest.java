package io.delayline.sim.relay;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Simulates faults while the payload chunks of large records are stored, loaded and deleted. */
public class LargeRecordSimulationTest {

  /** Every second record is large, and the delays cover all delivery paths. */
  private static Scenario large(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.env().catalog().useLargeRecords(2, s.env().table());
    s.stream(80, 2, 0.7, () -> s.between(0, 40));
    return s;
  }

  /** Some chunks are written, no bundle refers to them yet, and the record is read again. */
  @ScenarioTest
  void toleratesACrashBetweenChunksAndBundle(ScenarioRun run) {
    Scenario s = large(run);
    s.killOn(5, RemoteOperation.PUT_CHUNK, CallPhase.ON_RESPONSE, 5, 0.3);
    run.assertNoViolations(s.run().violationsOfTheManual());
  }

  /** SQS redelivers a delivered bundle. Deleted chunks reveal that; otherwise it is a duplicate. */
  @ScenarioTest
  void toleratesACrashBetweenDeliveryAndDelete(ScenarioRun run) {
    Scenario s = large(run);
    s.failCalls(5, 60, RemoteOperation.DELETE, CallFault.SLOW_WITHIN_TIMEOUT, 0.7);
    s.killOn(5, RemoteOperation.DELETE_CHUNK, CallPhase.AFTER_EFFECT, 5, 0.3);
    run.assertNoViolations(s.run().violationsOfTheManual());
  }

  /** Some payloads are only partly deleted while duplicates of their bundles are in flight. */
  @ScenarioTest
  void toleratesPartlyDeletedPayloads(ScenarioRun run) {
    Scenario s = large(run);
    s.env().redeliveryProbability(0.3);
    s.failCalls(5, 60, RemoteOperation.DELETE_CHUNK, CallFault.THROTTLE, 0.5);
    s.at(70, () -> s.env().redeliveryProbability(0));
    run.assertNoViolations(s.run().violations());
  }

  /** A send that timed out may not have been appended, so its payload must be kept. */
  @ScenarioTest
  public void keepsThePayloadAfterASendTimeout(ScenarioRun run) {
    Scenario s = large(run);
    s.env().targetFaults().add(5, 40, "t0", TargetFaultSchedule.TargetFault.LOST_REQUEST, 0.5);
    s.env().targetFaults().add(40, 60, "t0", TargetFaultSchedule.TargetFault.LOST_RESPONSE, 0.5);
    run.assertNoViolations(s.outageEndsAt(60).run().violations());
  }

  /** Only chunk operations fail, while records are written and become due. */
  @ScenarioTest
  void recoversFromChunkFailures(ScenarioRun run) {
    Scenario s = large(run);
    s.failCalls(5, 25, RemoteOperation.PUT_CHUNK, CallFault.THROTTLE, 0.8);
    s.failCalls(20, 40, RemoteOperation.READ_CHUNK, CallFault.THROTTLE, 1);
    s.failCalls(40, 60, RemoteOperation.READ_CHUNK, CallFault.LOST_RESPONSE, 0.5);
    run.assertNoViolations(s.outageEndsAt(60).run().violations());
  }

  /**
   * Payloads exceed memory while DynamoDB rejects chunks. They are evicted, then reread to be
   * delivered or stored. Small records stay on time throughout.
   */
  @ScenarioTest
  void evictsAndRereadsPayloadsThatExceedMemory(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.with("MAX_IN_FLIGHT_BYTES", "4194304"));
    s.env().catalog().useHugeRecords(2, s.env().table());
    s.stream(200, 2, 0.2, () -> s.between(5, 19));
    s.stream(60, 2, 0.5, () -> s.between(25, 90));
    s.failCalls(1, 60, RemoteOperation.PUT_CHUNK, CallFault.THROTTLE, 1);
    s.failCalls(5, 60, RemoteOperation.REREAD_RECORD, CallFault.THROTTLE, 0.1);
    AtomicInteger reads = new AtomicInteger();
    s.on(
        0,
        RemoteOperation.REREAD_RECORD,
        CallPhase.AFTER_EFFECT,
        1_000,
        process -> reads.incrementAndGet() > 0);
    List<String> violations = s.recoveredAt(70).run().violations();
    List<SimLedger.TrackedRecord> small =
        s.env().ledger().entries().stream()
            .filter(entry -> !s.env().catalog().isLarge(entry.number))
            .toList();
    if (Scenario.maxLateness(small) > Guarantees.ON_TIME) {
      violations.add("late: small records, by " + Scenario.maxLateness(small));
    }
    if (reads.get() == 0) {
      violations.add("nothing was read again");
    }
    if (s.duplicateCount() > 0) {
      violations.add("duplicates: " + s.duplicateCount());
    }
    run.assertNoViolations(violations);
  }
}
