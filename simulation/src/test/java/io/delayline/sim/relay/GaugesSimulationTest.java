package io.delayline.sim.relay;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import java.util.ArrayList;
import java.util.List;

/** Micrometer references a gauge's object weakly, and reports NaN once it is collected. */
class GaugesSimulationTest {
  private static final int COLLECTIONS = 3;

  @ScenarioTest
  void gaugesSurviveGarbageCollection(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(1));
    s.stream(60, 3, 0.2, () -> s.between(0, 40));
    List<String> collected = new ArrayList<>();
    s.at(
        20,
        () -> {
          for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
          }
          for (Meter meter : s.env().fleet().all().getFirst().registry().getMeters()) {
            if (meter instanceof Gauge gauge && Double.isNaN(gauge.value())) {
              collected.add("gauges: " + meter.getId() + " is NaN");
            }
          }
        });
    List<String> violations = new ArrayList<>(s.run().violations());
    violations.addAll(collected);
    run.assertNoViolations(violations);
  }
}
