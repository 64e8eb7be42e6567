package io.delayline.sim.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Short delays behind a backfill that takes over 10 s to park, because the limits are small. */
class ReadAheadSimulationTest {
  private static final ScenarioConfig SMALL_LIMITS =
      ScenarioConfig.DEFAULT
          .partitions(2)
          .with("MAX_IN_FLIGHT_RECORDS", "2400")
          .with("CANCEL", "on");
  private static final int BACKFILL = 8_000;

  /** The backfill must last until this time, at which the last short delay is written. */
  private static final double LAST_SHORT_DELAY = 13;

  private static final SourcePartition FIRST = new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);

  @Test
  void deliversAndCancelsShortDelaysOnTime() {
    Scenario s = backfill(Seeds.exploredOr(0));
    List<TrackedRecord> soon = shortDelays(s);
    TrackedRecord cancelled = s.env().produce(FIRST, 4, 14, "t1");
    CancelGenerator.write(s.env(), FIRST, 6, cancelled.due, new CancelIntent(cancelled, false));

    SimulationRunner.withoutLogs(() -> s.run(LAST_SHORT_DELAY));
    assertThat(s.env().topics().committed(FIRST)).isLessThan(cancelled.offset);
    SimulationRunner.withoutLogs(() -> s.run(20));

    assertThat(Scenario.maxLateness(soon)).isLessThan(Guarantees.ON_TIME);
    assertThat(cancelled.delivered()).isFalse();
    assertThat(s.env().cancelResults().isCancelled(cancelled)).isTrue();
  }

  /** docs/operator/limits.md promises this. With limits of 1,600, some seeds are 4 s late. */
  @ScenarioTest
  void limitsAbove2000LeaveRoomForShortDelays(ScenarioRun run) {
    Scenario s =
        run.scenario(
            ScenarioConfig.DEFAULT
                .replicas(1)
                .partitions(1)
                .with("MAX_IN_FLIGHT_RECORDS", "2001")
                .with("MAX_UNCOMMITTED", "2001"));
    startBackfill(s);
    List<TrackedRecord> soon = shortDelays(s);

    s.run(LAST_SHORT_DELAY);
    assertThat(s.env().topics().committed(FIRST)).isLessThan(soon.getFirst().offset);
    s.run(20);

    assertThat(soon).allMatch(TrackedRecord::delivered);
    assertThat(Scenario.maxLateness(soon)).isLessThan(Guarantees.ON_TIME);
  }

  @Test
  void aGracefulRestartRepeatsNoShortDelay() {
    Scenario s = backfill(Seeds.exploredOr(0));
    List<TrackedRecord> soon = shortDelays(s);
    s.at(9, () -> s.env().fleet().stop("a", 1));

    SimulationRunner.withoutLogs(() -> s.run(60));

    assertThat(new InvariantChecker(s.env()).uncommittedOffsets()).isEmpty();
    assertThat(soon)
        .allSatisfy(record -> assertThat(record.appends).hasSize(1 + record.sqsDuplicates));
  }

  @Test
  void crashesAndFailedCallsRepeatOnlyUncommittedRecords() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = backfill(seed);
      shortDelays(s);
      s.failCalls(3, 30, RemoteOperation.COMMIT, CallFault.LOST_RESPONSE, 0.2);
      s.failCalls(3, 30, RemoteOperation.POLL, CallFault.THROTTLE, 0.02);
      s.at(s.between(5, 12), () -> s.env().fleet().kill("a", 1));
      s.at(s.between(5, 20), () -> s.env().fleet().pause("b", 12));
      return s.run(1_100).violationsOfTheManual();
    });
  }

  @Test
  void aBurstOfShortDelaysIsReadOnlyOnce() {
    Scenario s = new Scenario(Seeds.exploredOr(0), SMALL_LIMITS.replicas(1));
    s.stream(4_000, 3, 0, () -> 10);

    SimulationRunner.withoutLogs(() -> s.run(20));

    assertThat(s.violationsOfTheManual()).isEmpty();
    assertThat(s.env().fleet().all().getFirst().source().readAheadCalls()).isZero();
  }

  private static Scenario backfill(long seed) {
    Scenario s = new Scenario(seed, SMALL_LIMITS);
    startBackfill(s);
    return s;
  }

  private static void startBackfill(Scenario s) {
    s.failCalls(0, 25, RemoteOperation.PUT_ROWS, CallFault.SLOW_WITHIN_TIMEOUT, 1);
    s.stream(BACKFILL, 3, 0, () -> s.between(960, 1_060));
  }

  private static List<TrackedRecord> shortDelays(Scenario s) {
    return IntStream.range(0, 100)
        .mapToObj(i -> s.env().produce(3.1 + i * 0.1, i % 6, "t1"))
        .toList();
  }
}
