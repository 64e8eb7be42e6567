package io.delayline.sim.relay;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.HangingService;
import io.delayline.sim.harness.fault.RemoteOperation;

/** A replica fails or stops while a service is slow or down. All times are in seconds. */
class OverlappingFaultSimulationTest {
  private static final ScenarioConfig ALONE = ScenarioConfig.SCALED.replicas(1);

  /** The new replica can close no second until the group has evicted the crashed one. */
  @ScenarioTest
  void onlyANewReplicaRemainsAfterACrash(ScenarioRun run) {
    Scenario s = run.scenario(ALONE.with("CANCEL", "on"));
    s.stream(100, 4, 0.25, () -> 10);
    s.at(s.between(14, 16), () -> s.env().fleet().kill("a", 0.1));
    s.run(70);
    s.env().disruptions().removeIf(each -> each.cause() == Disruption.Cause.NO_REPLICA);
    run.assertNoViolations(s.violationsOfTheManual());
  }

  @ScenarioTest
  void aLargeRecordNeedsASlowReadAfterAFreeze(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.env().catalog().useLargeRecords(1, s.env().table());
    s.stream(8, 4, 0.25, () -> 12);
    s.at(15.9, () -> s.env().fleet().pause("a", 40));
    s.failCalls(28, 32, RemoteOperation.READ_CHUNK, CallFault.SLOW_WITHIN_TIMEOUT, 1);
    run.assertNoViolations(s.run(90).violationsOfTheManual());
  }

  /** Each run of the scenario also checks that no loop counts as stalled. */
  @ScenarioTest
  void theLoopsGoOnAfterAFreezeDuringAHangingCall(ScenarioRun run) {
    Scenario s = run.scenario(ALONE);
    s.stream(40, 4, 2, () -> s.between(0, 10));
    HangingService.TABLE.hang(s, 9, 75, "");
    s.at(11, () -> s.env().fleet().pause("a", 60));
    s.run(71.01).run(75).run(120);
    run.assertNoViolations(s.run(150).violationsOfTheManual());
  }

  @ScenarioTest
  void aReplicaStopsWhileTheSendOfAPageOutlastsItsAssignment(ScenarioRun run) {
    Scenario s = run.scenario(ALONE);
    s.stream(30, 4, 0.01, () -> 40);
    s.failCalls(10, 60, RemoteOperation.SEND, CallFault.SLOW, 1);
    s.failCalls(10, 60, RemoteOperation.CHANGE_TICK_VISIBILITY, CallFault.LOST_REQUEST, 1);
    s.on(
        10,
        RemoteOperation.SEND,
        CallPhase.BEFORE_REQUEST,
        1,
        _ -> {
          s.at(s.env().now() + 0.1, () -> s.env().fleet().stop("a", 1));
          return true;
        });
    run.assertNoViolations(s.run(150).violationsOfTheManual());
  }

  @ScenarioTest
  void aReplicaStopsWhileAnOutageOfTheTableDelaysItsRegrouping(ScenarioRun run) {
    Scenario s =
        run.scenario(
            ScenarioConfig.SCALED
                .with("S3_BUCKET", "bucket")
                .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0"));
    s.stream(200, 4, 0.005, () -> s.between(40, 90));
    s.on(
        5,
        RemoteOperation.READ_OBJECT,
        CallPhase.AFTER_EFFECT,
        1,
        process -> {
          SimEnvironment env = s.env();
          double now = env.now();
          HangingService.TABLE.hang(s, now, now + 20, "");
          env.disruptions().add(new Disruption(Disruption.Cause.TABLE_OUTAGE, now, now + 20));
          s.at(now + 2, () -> env.fleet().stop(process.name(), 1));
          return true;
        });
    run.assertNoViolations(s.run(200).violationsOfTheManual());
  }
}
