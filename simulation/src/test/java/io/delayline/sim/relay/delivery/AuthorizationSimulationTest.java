package io.delayline.sim.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.delivery.TopicMetadataLookup;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Denies access to target t1 while held, queued, parked and large records become due. */
class AuthorizationSimulationTest {
  private static final int GRACE_SECONDS = 60;

  @Test
  void deliversEveryRecordIfPermissionReturnsWithinTheGracePeriod() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = scenario(seed);
      s.env().targetFaults().add(10, 30, "t1", TargetFault.DENIED, 1);
      s.at(30, () -> s.env().targetTopics().create("t1", TopicMetadataLookup.UNAUTHORIZED));
      s.at(50, () -> s.env().targetTopics().create("t1", 3));
      s.outageEndsAt(50).run();

      assertThat(s.env().ledger().entries())
          .allMatch(entry -> entry.delivered() && entry.rejectedBy.isEmpty());
      assertThat(Scenario.maxLateness(records(s, "t0"))).isLessThan(Guarantees.ON_TIME);
      return s.violations();
    });
  }

  @Test
  void briefDenialsDoNotDeadLetterTheBacklogOfAnOutage() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = scenario(seed);
      s.at(20, () -> s.env().fleet().outage(150));
      s.env().targetFaults().add(170, 178, "t1", TargetFault.DENIED, 1);
      s.outageEndsAt(178).run();

      assertThat(records(s, "t1"))
          .allMatch(entry -> entry.delivered() && entry.rejectedBy.isEmpty());
      return s.violations();
    });
  }

  @Test
  void reportsALastingDenialAndDeadLettersAfterTheGracePeriod() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = scenario(seed);
      s.env().targetFaults().add(0, 1e6, "t1", TargetFault.DENIED, 1);
      s.run(GRACE_SECONDS);

      assertThat(records(s, "t1")).allMatch(entry -> entry.rejectedBy.isEmpty());
      assertThat(s.env().fleet().all().getFirst().replica().problems())
          .anyMatch(problem -> problem.contains("'t1'") && problem.contains("Grant Write"));
      s.run(250);
      assertThat(records(s, "t1"))
          .allMatch(entry -> !entry.delivered() && !entry.rejectedBy.isEmpty());
      assertThat(Scenario.maxLateness(records(s, "t0"))).isLessThan(Guarantees.ON_TIME);
      return s.violationsOfTheManual();
    });
  }

  private static Scenario scenario(long seed) {
    Scenario s =
        new Scenario(seed, ScenarioConfig.SCALED.with("TARGET_GRACE", GRACE_SECONDS + "s"));
    s.env().catalog().useLargeRecords(10, s.env().table());
    s.stream("t0", 60, 2, 0.5, () -> s.between(0, 40));
    s.stream("t1", 60, 2, 0.5, () -> s.between(0, 40));
    return s;
  }

  private static List<TrackedRecord> records(Scenario s, String target) {
    return s.env().ledger().entries().stream()
        .filter(entry -> entry.target.equals(target))
        .toList();
  }
}
