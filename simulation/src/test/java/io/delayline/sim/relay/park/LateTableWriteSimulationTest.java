package io.delayline.sim.relay.park;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;

/** A write reaches the table after other writes have overtaken it. Its condition must stop it. */
class LateTableWriteSimulationTest {

  @ScenarioTest
  void aCursorDoesNotGoBackWithinASecond(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.shards(1).pageRows(1));
    s.env().catalog().useRandomValues(100_000);
    for (double written = 1; written <= 30; written += 0.25) {
      s.produce(0, written, 70 - written);
    }
    s.failCalls(55, 150, RemoteOperation.MOVE_CURSOR, CallFault.SLOW_WITHIN_TIMEOUT, 1);
    s.at(60, () -> freezeBefore(s, RemoteOperation.MOVE_CURSOR, 20));

    run.assertNoViolations(s.run(220).violationsExceptLateness());
  }

  @ScenarioTest
  void aFrozenReplicaDoesNotCreateTheCheckpointAgain(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(3).shards(0));
    freezeBefore(s, RemoteOperation.CREATE_CURSOR, 90);
    freezeBefore(s, RemoteOperation.CREATE_FRONTIER, 90);
    s.stream(50, 1, 1, () -> s.between(30, 60));

    run.assertNoViolations(s.run(200).safetyViolations());
  }

  /** The records overflow into SQS, and another replica parks them again under the same key. */
  @ScenarioTest
  void aLateRollbackLeavesTheRowOfALaterWrite(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.shards(1));
    s.failCalls(0, 15, RemoteOperation.PUT_ROWS, CallFault.LOST_RESPONSE, 1);
    freezeBefore(s, RemoteOperation.ROLL_BACK_ROW, 1_000);
    s.produce(0, 2, 1_100);

    run.assertNoViolations(s.run(1_150).safetyViolations());
  }

  private static void freezeBefore(Scenario s, RemoteOperation operation, double seconds) {
    s.on(
        0,
        operation,
        CallPhase.BEFORE_REQUEST,
        1,
        process -> {
          s.env().fleet().pause(process.name(), seconds);
          return true;
        });
  }
}
