package io.delayline.sim.feature.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourceLog;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;

/** A producer's retry, or a mirror, writes a cancel again with its original timestamp. */
class RepeatedRequestSimulationTest {
  @ScenarioTest
  void aRepeatSparesALaterMessageAlthoughItsOriginalCouldNotBeStored(ScenarioRun run) {
    Scenario s =
        run.scenario(ScenarioConfig.SCALED.replicas(1).with("CANCEL", "on").with("ID_INDEX", "on"));
    s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", true));
    var load = new IdIndexWorkload(s.env());
    TrackedRecord earlier = load.message("order", Placement.on(0, 3), 60);
    // The cancel waits for its next attempt while the other two records are indexed.
    s.failCalls(4, 22, RemoteOperation.PUT_INDEX_ENTRY, CallFault.THROTTLE, 1);
    load.cancel("order", Placement.on(0, 5));
    TrackedRecord later = load.message("order", Placement.on(0, 22), 45);
    load.cancel("order", new Placement(0, 5, 17.3));

    run.assertNoViolations(s.run(75).violations());
    assertThat(earlier.delivered()).isFalse();
    assertThat(later.delivered()).isTrue();
  }
}
