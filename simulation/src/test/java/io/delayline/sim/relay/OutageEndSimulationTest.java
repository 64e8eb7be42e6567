package io.delayline.sim.relay;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.fault.HangingService;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records that have failed many times are still delivered soon after the end of their outage. */
class OutageEndSimulationTest {
  private static final double END = 120;

  @ParameterizedTest
  @EnumSource(names = {"TABLE", "TARGET", "QUEUE", "BROKER"})
  void overdueRecordsFollowTheOutageInTime(HangingService service) {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, ScenarioConfig.SCALED.replicas(3).with("CANCEL", "on"));
      s.stream(120, 5, 0.5, () -> s.between(6, 18));
      service.hang(s, 10, END, "t0");
      return s.recoveredAt(END).run(END + 70).violations();
    });
  }
}
