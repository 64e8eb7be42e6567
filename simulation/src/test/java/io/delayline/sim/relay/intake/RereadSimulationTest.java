package io.delayline.sim.relay.intake;

import io.delayline.relay.intake.FakeMessageSource;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Checks the bound on records that a partition's next owner reads again. */
class RereadSimulationTest {
  private static final int LIMIT = 100;

  /**
   * A replica is killed while commits fail, as in a rebalance that waits for a dead member. It has
   * read at most MAX_UNCOMMITTED records plus one poll from its partition, however long commits
   * fail. None is due before the kill, so there is no other source of duplicates.
   */
  @ScenarioTest
  void boundsRereadsWhenCommitsFail(ScenarioRun run) {
    ScenarioConfig setup =
        ScenarioConfig.SCALED.partitions(2).with("MAX_UNCOMMITTED", String.valueOf(LIMIT));
    Scenario s = run.scenario(setup);
    s.stream(6_000, 3, 0.001, () -> s.between(8, 14));
    s.failCalls(3, 25, RemoteOperation.COMMIT, CallFault.THROTTLE, 1);
    s.at(8, () -> s.env().fleet().kill("a", 1));
    List<String> violations = new ArrayList<>(s.recoveredAt(26).run().violations());
    if (s.duplicateCount() > LIMIT + FakeMessageSource.MAX_POLL) {
      violations.add(
          "duplicates: " + s.duplicateCount() + " by the crash of the owner of one partition");
    }
    run.assertNoViolations(violations);
  }

  /**
   * Replicas restart gracefully while SQS sends take up to 3 s. Revocation waits as long as SQS
   * keeps responding, so no record is reread.
   */
  @ScenarioTest
  void gracefulRestartsWaitForSlowSends(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(3).partitions(6));
    s.stream(1_200, 1, 0.025, () -> s.between(4, 18));
    s.failCalls(0, 35, RemoteOperation.SEND, CallFault.SLOW_WITHIN_TIMEOUT, 1);
    for (int i = 0; i < 4; i++) {
      String name = List.of("a", "b", "c").get(i % 3);
      s.at(5 + 7 * i, () -> s.env().fleet().stop(name, 1));
    }
    List<String> violations =
        new ArrayList<>(s.allowedLateness(Guarantees.SLOW_HANDOVER).run().violations());
    double duplicates = s.counterSum(MeterNames.REREAD);
    if (duplicates > 0) {
      violations.add("duplicates: %.0f read again by planned rebalances".formatted(duplicates));
    }
    run.assertNoViolations(violations);
  }

  /**
   * A replica is paused beyond its session timeout with records in its delivery timer. Another
   * replica delivers them, and the first must not do so on resuming.
   */
  @ScenarioTest
  void evictedMemberDeliversNoDuplicates(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(800, 3, 0.005, () -> s.between(1.5, 1.9));
    s.at(6, () -> s.env().fleet().pause("a", 22));
    List<String> violations =
        new ArrayList<>(s.allowedLateness(Guarantees.FAILOVER).run().violations());
    long duplicates = duplicatesBy("a", SimEnvironment.instant(28), s.env().ledger().entries());
    if (duplicates > 0) {
      violations.add("duplicates: " + duplicates + " by an evicted member");
    }
    run.assertNoViolations(violations);
  }

  private static long duplicatesBy(
      String name, Instant from, List<SimLedger.TrackedRecord> entries) {
    return entries.stream()
        .flatMap(entry -> entry.appends.stream().skip(1))
        .filter(duplicate -> duplicate.by().name().equals(name) && !duplicate.at().isBefore(from))
        .count();
  }
}
