package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates replacements that are due at once, and are written in the first second of the
 * original's cancel window. Each is refused only when that second has ended.
 */
class LateReplacementSimulationTest {
  @ParameterizedTest(name = "by id: {0}")
  @ValueSource(booleans = {false, true})
  void bothMessagesArriveOnTime(boolean byId) {
    var setup = ScenarioConfig.DEFAULT.replicas(1).with("CANCEL", "on").with("ID_INDEX", "on");
    var s = new Scenario(Seeds.exploredOr(0), setup);
    s.skipFirstPromotion();
    var workload = new IdIndexWorkload(s.env());
    List<TrackedRecord> messages = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      String id = "m" + i;
      double due = 40 + 3 * i;
      double written = due - CancelGenerator.WINDOW + (i % 10) / 20.0;
      messages.add(workload.messageUntil(id, on(0, 5), due));
      messages.add(
          byId
              ? workload.replace(id, on(0, written), 0)
              : workload.move(id, on(0, written), due, written));
    }

    SimulationRunner.withoutLogs(() -> s.run(200));

    assertThat(messages)
        .allMatch(TrackedRecord::delivered)
        .extracting(TrackedRecord::lateness)
        .allSatisfy(lateness -> assertThat(lateness).isLessThan(Duration.ofSeconds(2)));
  }
}
