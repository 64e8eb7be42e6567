package io.delayline.sim.feature.burst;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Small bundles, a small budget and a slow SQS make a burst of thousands take seconds to drain. */
class BurstQueueSimulationTest {
  private static final ScenarioConfig ONE_QUEUE =
      ScenarioConfig.SCALED
          .replicas(1)
          .with("BUNDLE_BYTES", "2048")
          .with("MAX_IN_FLIGHT_RECORDS", "3000");
  private static final ScenarioConfig TWO_QUEUES = ONE_QUEUE.with("BURST_QUEUE", "bursts");
  private static final int QUEUED = 20;
  private static final int PARKED = 45;

  @ParameterizedTest
  @ValueSource(ints = {QUEUED, PARKED})
  void aTrickleOvertakesABurst(int due) {
    assertThat(trickleLateness(TWO_QUEUES, due)).isLessThan(Guarantees.ON_TIME);
  }

  @Test
  void withoutABurstQueueTheTrickleWaits() {
    assertThat(trickleLateness(ONE_QUEUE, QUEUED)).isGreaterThan(Guarantees.ON_TIME);
  }

  /** The trickle is written before, during and after the burst, and shares its due second. */
  private static double trickleLateness(ScenarioConfig config, int due) {
    Scenario s = burst(config, 27_000, due);
    List<SimLedger.TrackedRecord> trickle =
        IntStream.range(0, 60)
            .mapToObj(i -> s.env().produce(i * 0.2, due + i % 6 * 0.7 - i * 0.2, "t1"))
            .toList();
    s.env().behavior().receiveBetween(10, 10); // the 20 calls a second are sized for full batches
    s.at(due - 3, () -> s.env().faults().awsCapacity(20));
    s.run(due + 30);
    assertThat(s.violationsExceptLateness()).isEmpty();
    assertThat(Scenario.maxLateness(s.env().ledger().entries())).isGreaterThan(3);
    return Scenario.maxLateness(trickle);
  }

  @Test
  void prefetchesABurstAsLargeAsTheRecordLimit() {
    Scenario s = burst(TWO_QUEUES, 3_000, QUEUED).withSteadyServices().run(QUEUED - 0.1);

    assertThat(s.env().burstQueue().size()).isPositive();
    assertThat(s.env().fleet().all().getFirst().registry().get(MeterNames.HELD).gauge().value())
        .isEqualTo(3_000);
  }

  @Test
  void receivesABurstAWholeLeadTimeEarly() {
    Scenario s = burst(TWO_QUEUES, 3_000, QUEUED).withSteadyServices();

    s.run(QUEUED - SimTimeScale.SCALED.config(Map.of()).shortDelay().lead().toSeconds());

    assertThat(s.env().fleet().all().getFirst().registry().get(MeterNames.HELD).gauge().value())
        .isGreaterThanOrEqualTo(1_000);
  }

  @Test
  void aCrashWhileDeletesAreDeferredLosesNothing() {
    Scenario s = burst(TWO_QUEUES, 3_000, QUEUED).withSteadyServices().run(QUEUED + 0.08);
    assertThat(s.env().burstQueue().calls(QueueCall.DELETE)).isZero();
    s.at(QUEUED + 0.09, () -> s.env().fleet().kill("a", 1));
    s.run(60);

    assertThat(s.violationsOfTheManual()).isEmpty();
    assertThat(s.env().burstQueue().size()).isZero();
  }

  @Test
  void afterACrashAReplicaWithWritesOffDrainsTheQueueAndAddsNothing() {
    Scenario s = burst(TWO_QUEUES, 3_000, QUEUED);
    s.stream(3_000, 35, 0, () -> 10);
    s.run(QUEUED - 0.5);
    int sends = s.env().burstQueue().calls(QueueCall.SEND);
    s.env()
        .fleet()
        .configure(
            "a",
            SimTimeScale.SCALED.config(Map.of("BURST_QUEUE", "bursts", "BURST_WRITES", "off")));
    s.at(QUEUED - 0.1, () -> s.env().fleet().kill("a", 1));
    s.run(60);

    assertThat(s.violationsOfTheManual()).isEmpty();
    assertThat(s.env().burstQueue().calls(QueueCall.SEND)).isPositive().isEqualTo(sends);
  }

  private static Scenario burst(ScenarioConfig config, int records, int due) {
    Scenario s = new Scenario(Seeds.exploredOr(0), config);
    s.stream(records, 3, 0, () -> due - 3);
    return s;
  }
}
