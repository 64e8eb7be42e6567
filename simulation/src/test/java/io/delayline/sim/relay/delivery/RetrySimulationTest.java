package io.delayline.sim.relay.delivery;

import static io.delayline.sim.harness.workload.RetryingConsumer.EXHAUSTING_FAILURES;

import io.delayline.model.Header;
import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.workload.RecordCatalog;
import io.delayline.sim.harness.workload.RetryingConsumer;
import java.util.List;

/** Simulates configured delays: retry policies and delay levels. */
public class RetrySimulationTest {

  private static ScenarioConfig retrying() {
    return ScenarioConfig.SCALED.with(RetryingConsumer.VARIABLE, RetryingConsumer.SETTING);
  }

  /**
   * Replicas are killed and responses are lost while a consumer fails on thirty records, a third of
   * them permanently. Each record gets exactly its number of retries.
   */
  @ScenarioTest
  public void keepsRetryCountsAcrossCrashes(ScenarioRun run) {
    Scenario s = run.scenario(retrying());
    RetryingConsumer consumer = new RetryingConsumer(s.env());
    for (int i = 0; i < 30; i++) {
      consumer.scheduleFailures(s.between(2, 40), i % 3 == 0 ? EXHAUSTING_FAILURES : 1 + i % 3);
    }
    s.killOn(3, RemoteOperation.COMMIT, CallPhase.AFTER_EFFECT, 4, 0.2);
    s.killOn(3, RemoteOperation.SEND, CallPhase.AFTER_EFFECT, 4, 0.2);
    s.failCalls(5, 60, RemoteOperation.DELETE, CallFault.LOST_RESPONSE, 0.3);
    s.env().targetFaults().add(5, 60, "t0", TargetFaultSchedule.TargetFault.LOST_RESPONSE, 0.2);
    s.run(320);
    List<String> violations = consumer.violations(); // first, as only a few are shown
    violations.addAll(s.violationsOfTheManual());
    run.assertNoViolations(violations);
  }

  /**
   * The delay levels change while messages are parked. Those keep their due times, and later
   * messages of the same level get the new delay.
   */
  @ScenarioTest
  void changedLevelsApplyOnlyToNewMessages(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.with("LEVELS", "5s 60s"));
    for (int i = 0; i < 20; i++) {
      level(s, s.between(2, 8), 60);
      level(s, s.between(40, 45), 30);
    }
    for (String name : List.copyOf(s.env().fleet().names())) {
      var changed = ScenarioConfig.SCALED.with("LEVELS", "5s 30s");
      s.at(20, () -> s.env().fleet().configure(name, changed.scale().config(changed.variables())));
      s.at(20, () -> s.env().fleet().stop(name, 1));
    }
    run.assertNoViolations(s.allowedLateness(Guarantees.HANDOVER).run().violations());
  }

  private static void level(Scenario s, double created, int seconds) {
    s.env()
        .produce(
            new SourcePartition(SimEnvironment.DELAY_TOPIC, s.random().nextInt(4)),
            created,
            seconds,
            "t0",
            entry ->
                List.of(
                    Header.of("delay-topic", "t0"),
                    Header.of("delay-level", "2"),
                    Header.of("delay-id", RecordCatalog.id(entry.number))));
  }
}
