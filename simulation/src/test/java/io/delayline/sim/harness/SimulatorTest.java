package io.delayline.sim.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.combined.CombinedRun;
import io.delayline.sim.harness.fault.HangingService;
import io.delayline.sim.harness.fault.RemoteOperation;

/** Checks the simulator itself, and that its oracles take nothing on the relay's word. */
class SimulatorTest {
  @ScenarioTest
  void aRestartThatFallsIntoAnOutageFollowsIt(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(1));
    s.at(5, () -> s.env().fleet().kill("a", 5));
    s.at(6, () -> s.env().fleet().outage(20));
    s.produce(0, 30, 1);

    assertThat(s.run(25).env().fleet().all()).hasSize(1);
    run.assertNoViolations(s.run(40).violations());
  }

  @ScenarioTest
  void aDeadLetterWithoutACauseCountsAsALoss(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.with("TARGETS_ALLOWED", "t1"));
    s.produce(0, 5, 1);

    assertThat(s.run(10).violations())
        .singleElement()
        .asString()
        .contains("lost", "TARGET_NOT_ALLOWED");
  }

  @ScenarioTest
  void aMarkerWithoutARequestCountsAsALoss(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.with("CANCEL", "on"));
    s.produce(0, 5, 19);
    SimEnvironment env = s.run(12).env();
    env.queue()
        .bodies()
        .forEach(body -> env.catalog().messagesInBody(body).forEach(env.table().editor()::cancel));

    assertThat(s.run(35).violations()).singleElement().asString().startsWith("lost");
  }

  @ScenarioTest
  void aSeedReplaysIdentically(ScenarioRun run) {
    var first = new CombinedRun(run.seed());
    var second = new CombinedRun(run.seed());

    assertThat(second.run()).isEqualTo(first.run());
    assertThat(second.env().ledger().digest()).isEqualTo(first.env().ledger().digest());
    assertThat(second.env().fleet().steps()).isEqualTo(first.env().fleet().steps());
  }

  /** The leases fill several batches, whose contents must not depend on identity hash codes. */
  @ScenarioTest
  void renewalsReplayIdentically(ScenarioRun run) {
    assertThat(digestWithManyRenewals(run)).isEqualTo(digestWithManyRenewals(run));
  }

  private static Object digestWithManyRenewals(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(1));
    s.stream(200, 1, 0.05, () -> s.between(8, 15));
    HangingService.TARGET.hang(s, 10, 30, "t0");
    s.env().faults().addPartial(12, 40, RemoteOperation.RemoteService.QUEUE.operations(), 0.9);
    return s.run(70).env().ledger().digest();
  }
}
