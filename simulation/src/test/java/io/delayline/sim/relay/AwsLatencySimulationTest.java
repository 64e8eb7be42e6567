package io.delayline.sim.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Throughput of one replica when every AWS call takes 20 ms. Simulated CPU time is free, so these
 * tests measure only the concurrency and memory limits.
 */
class AwsLatencySimulationTest {
  private static final ScenarioConfig ONE_REPLICA =
      ScenarioConfig.DEFAULT.replicas(1).partitions(16);

  /** Seconds after which the replica owns its partitions. */
  private static final double START = 3;

  private static final double HOUR = 3_600;
  private static final double WEEK = 7 * 24 * HOUR;

  @Test
  void parksTenThousandScatteredRecordsPerSecondWithoutOverflow() {
    Scenario s = scenario(ONE_REPLICA);
    s.stream(15_000, START, 1.0 / 10_000, () -> s.between(HOUR, WEEK));

    run(s, START + 4);

    assertThat(s.counterSum(MeterNames.OVERFLOW)).isZero();
    assertThat(s.env().table().writes().parkedRecords()).isEqualTo(15_000);
  }

  /** The backfill is written within two seconds; {@code -Dbackfill.records} changes its size. */
  @Test
  void deliversFiveSecondDelaysOnTimeDuringABackfill() {
    int records = Integer.getInteger("backfill.records", 50_000);
    Scenario s = scenario(ONE_REPLICA);
    s.stream(records, START, 2.0 / records, () -> s.between(HOUR, WEEK));
    List<SimLedger.TrackedRecord> soon =
        IntStream.range(0, 100).mapToObj(i -> s.env().produce(START + i * 0.05, 5, "t1")).toList();

    run(s, START + 15);

    assertThat(Scenario.maxLateness(soon)).isLessThan(Guarantees.ON_TIME);
    List<String> overflow = s.env().queue().bodies();
    int queued =
        overflow.stream().mapToInt(body -> s.env().catalog().recordsInBody(body).size()).sum();
    assertThat(s.env().table().writes().parkedRecords() + queued).isEqualTo(records);
  }

  /** At 400 ms per call, overflow is still waiting for a sender when the record is due. */
  @Test
  void overflowDoesNotQueueAheadOfARecordThatIsDueSoon() {
    Scenario s = scenario(ONE_REPLICA).withSteadyServices();
    s.at(START, () -> s.env().faults().awsLatency(400));
    s.stream(18_000, START, 0, () -> s.between(HOUR, WEEK));
    SimLedger.TrackedRecord soon = s.env().produce(START + 1.5, 3, "t1");

    run(s, START + 7);

    assertThat(s.counterSum(MeterNames.OVERFLOW)).isPositive();
    assertThat(Scenario.maxLateness(List.of(soon))).isLessThan(1);
  }

  /** With every pool at its maximum concurrency, timeouts duplicate about half of these records. */
  @Test
  void doesNotPushASaturatedServiceIntoTimeouts() {
    Scenario s = saturated();

    run(s, 150);

    assertThat(s.safetyViolations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
  }

  /**
   * With 128 index calls at once, every call of every stage times out, and little ever settles. The
   * periods are the real ones, because these slow calls outlast the scaled lease of an assignment.
   */
  @Test
  void indexCallsDoNotPushASaturatedServiceIntoTimeouts() {
    Scenario s =
        new Scenario(
            Seeds.exploredOr(0),
            ScenarioConfig.DEFAULT.with("CANCEL", "on").with("ID_INDEX", "on"));
    s.skipFirstPromotion();
    s.at(START, () -> s.env().faults().awsCapacity(15));
    var load = new IdIndexWorkload(s.env());
    for (int i = 0; i < 300; i++) {
      load.message("id" + i, IdIndexWorkload.Placement.on(i % 2, START + 1 + i * 0.005), 25);
    }

    run(s, 200);

    assertThat(s.counterSum(MeterNames.INDEXED)).isEqualTo(300);
    assertThat(s.safetyViolations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
  }

  @Test
  void aGracefulStopWaitsForASaturatedTable() {
    Scenario s = saturated();
    s.env().behavior().receiveBetween(10, 10); // the 12 calls a second are sized for full batches
    s.at(8, () -> s.env().fleet().stop("a", 4));

    run(s, 150);

    assertThat(s.safetyViolations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
  }

  /**
   * The rows are promoted afterwards, because two slow calls outlast the scaled lease of an
   * assignment, which repeats a page.
   */
  private static Scenario saturated() {
    Scenario s = new Scenario(Seeds.exploredOr(0), ScenarioConfig.SCALED);
    s.at(START, () -> s.env().faults().awsCapacity(12));
    s.at(80, () -> s.env().faults().awsCapacity(1_000));
    s.stream(
        1_500,
        START + 1,
        0.01,
        () -> s.random().nextInt(8) > 0 ? s.between(0.5, 22) : s.between(110, 113));
    return s;
  }

  private static Scenario scenario(ScenarioConfig setup) {
    Scenario s = new Scenario(Seeds.exploredOr(0), setup);
    s.env().faults().awsLatency(20);
    return s;
  }

  private static void run(Scenario s, double until) {
    SimulationRunner.withoutLogs(() -> s.run(until));
  }
}
