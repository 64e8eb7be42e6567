package io.delayline.sim.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lease is short enough for a quick failover, and long enough to need no renewal. */
class FailoverSimulationTest {
  /** The seconds for a linger or the span of a bundle, for one slow call, and for a commit. */
  private static final double IN_PROGRESS = 1 + Guarantees.ON_TIME + 0.5;

  @Test
  void boundsLatenessAndDuplicatesAfterOneOfTwoReplicasIsKilled() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, ScenarioConfig.DEFAULT);
      s.env().behavior().receiveBetween(10, 10); // as when the limits below were measured
      s.stream(2_400, 1, 0.005, () -> s.between(3, 8));
      double killedAt = s.between(9, 11);
      s.at(killedAt, () -> s.env().fleet().kill("a", 1_000));
      s.run(45);
      assertThat(Scenario.maxLateness(s.env().ledger().entries()))
          .isBetween(10.0, Guarantees.FAILOVER);
      assertThat(s.env().ledger().entries())
          .filteredOn(entry -> entry.appends.size() > 1 + entry.sqsDuplicates)
          .allMatch(entry ->
              isShortlyBefore(entry.written, killedAt) || isShortlyBefore(entry.due, killedAt));
      if (!Seeds.isExploring()) {
        // This is a typical count and no bound. It depends on the moment of the crash within a
        // second, and on the replica's share of that second's bundles.
        assertThat(s.duplicateCount()).isLessThanOrEqualTo(150);
      }
      assertThat(s.env().fleet().all().getLast().replica().notReady()).isEmpty();
      return s.violationsExceptLateness();
    });
  }

  private static boolean isShortlyBefore(Instant time, double second) {
    double before = second - SimEnvironment.seconds(time);
    return before >= 0 && before <= IN_PROGRESS;
  }

  /** The replica freezes between two attempts to receive, for longer than a lease. */
  @ScenarioTest
  void aFreezeDoesNotUseUpTheLeasesThatAreTakenAfterIt(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.DEFAULT.replicas(1)).withSteadyServices();
    s.skipFirstPromotion();
    s.failCalls(3.5, 6, RemoteOperation.RECEIVE, CallFault.THROTTLE, 1);
    s.at(4.8, () -> s.env().fleet().pause("a", 18));
    s.produce(0, 2, 24);

    run.assertNoViolations(s.run(45).violations());
  }

  @ParameterizedTest
  @CsvSource({"2s, 8000", "1s, 1000", "19s, 1000", "1s, 15000", "19s, 15000", "2500ms, 7300"})
  void deliversOnTimeWithoutRenewals(String lead, String deliveryTimeout) {
    ScenarioConfig config =
        ScenarioConfig.DEFAULT
            .with("LEAD", lead)
            .with("PRODUCER_DELIVERY_TIMEOUT_MS", deliveryTimeout);
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, config);
      var renewals = new AtomicInteger();
      s.on(
          0,
          RemoteOperation.CHANGE_VISIBILITY,
          CallPhase.BEFORE_REQUEST,
          1,
          _ -> renewals.incrementAndGet() > 0);
      s.stream(40, 1, 0.05, () -> s.between(22, 45));
      s.run(55);

      assertThat(renewals).hasValue(0);
      assertThat(Scenario.maxLateness(s.env().ledger().entries())).isLessThan(1);
      return s.violations();
    });
  }
}
