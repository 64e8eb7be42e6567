package io.delayline.sim.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;
import io.delayline.sim.harness.oracle.Guarantees;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker that takes records slowly makes them late, and causes no duplicates. */
class QuotaSimulationTest {
  private static final int RECORDS = 300;
  private static final double END = 400;

  /** The bursts take the three ways to a target: from memory, from SQS and from the table. */
  @ParameterizedTest
  @ValueSource(doubles = {0, 8, 60})
  void aThrottledBurstArrivesOnceAtTheRateOfTheQuota(double delay) {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, ScenarioConfig.SCALED.replicas(2));
      s.stream(RECORDS, 5, 0.002, () -> delay);
      s.env().targetFaults().add(0, END, TargetFaultSchedule.ALL, TargetFault.THROTTLED, 1);

      s.recoveredAt(END).run(END + 60);

      assertThat(s.duplicateCount()).isZero();
      // One replica may hold all records, and the last to be retried wait for their back-off.
      assertThat(Scenario.maxLateness(List.copyOf(s.env().ledger().entries())))
          .isBetween(
              RECORDS / 2.0 / TargetFaultSchedule.THROTTLED_RATE - 1,
              (double) RECORDS / TargetFaultSchedule.THROTTLED_RATE + Guarantees.AFTER_OUTAGE);
      return s.violations();
    });
  }

  /** The requests wait longer than a handover does, but not as long as the delivery timeout. */
  @ScenarioTest
  void aRebalanceRepeatsOnlyTheRecordsThatStillWaitForTheQuota(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(2)).withSteadyServices();
    int records = (int) (4.5 * TargetFaultSchedule.THROTTLED_RATE);
    s.at(3, () -> s.env().fleet().stop("b", END));
    s.stream(records, 20, 0.001, () -> 0);
    s.at(20.5, () -> s.env().fleet().start("b"));
    s.env().targetFaults().add(0, 60, TargetFaultSchedule.ALL, TargetFault.THROTTLED, 1);

    run.assertNoViolations(s.recoveredAt(60).run(120).violations());
    assertThat(s.duplicateCount()).isLessThanOrEqualTo(records / 2);
  }
}
