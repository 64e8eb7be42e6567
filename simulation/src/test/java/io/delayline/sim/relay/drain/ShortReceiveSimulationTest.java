package io.delayline.sim.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.relay.queue.FakeDelayQueue.ReceiveOrder;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fake.LongPollWaiters;
import io.delayline.sim.harness.oracle.Guarantees;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One idle replica suddenly has 1,000 bundles a second to receive, at 20 ms per call. {@code
 * -Dreceive.seconds} changes the duration of the load.
 */
class ShortReceiveSimulationTest {
  private static final int BUNDLES_PER_SECOND = 1_000;
  private static final int SECONDS = Integer.getInteger("receive.seconds", 3);
  private static final int START = 10;

  /** The default budget of a 256 MiB heap, which limits the concurrent receives. */
  private static final ScenarioConfig SMALL_HEAP =
      ScenarioConfig.DEFAULT
          .replicas(1)
          .with("BURST_QUEUE", "bursts")
          .with("MAX_IN_FLIGHT_BYTES", String.valueOf((256 << 20) / 5));

  private static final ScenarioConfig CONTAINER_HEAP =
      SMALL_HEAP.with("MAX_IN_FLIGHT_BYTES", String.valueOf((600 << 20) / 5));

  @Test
  void keepsUpWithTheDelayQueue() {
    Scenario s = scenario(SMALL_HEAP);
    load(s, s.env().queue(), s.env().queuePolls(), BUNDLES_PER_SECOND);

    assertOnTime(s);
  }

  @Test
  void keepsUpWithBothQueuesAtOnce() {
    Scenario s = scenario(CONTAINER_HEAP);
    load(s, s.env().queue(), s.env().queuePolls(), BUNDLES_PER_SECOND);
    load(s, s.env().burstQueue(), s.env().burstPolls(), BUNDLES_PER_SECOND);

    assertOnTime(s);
  }

  @Test
  void keepsUpWhenEveryReceiveReturnsOneMessage() {
    Scenario s = scenario(SMALL_HEAP);
    s.env().behavior().receiveBetween(1, 1);
    load(s, s.env().queue(), s.env().queuePolls(), BUNDLES_PER_SECOND);

    assertOnTime(s);
  }

  /** With the second seed, both regular long polls stay open just after the load has begun. */
  static LongStream seeds() {
    return Seeds.exploredOr(LongStream.of(0, 614_683_657));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void findsOldMessagesBehindNewOnes(long seed) {
    Scenario s = scenario(SMALL_HEAP, seed);
    s.env().behavior().receiveOrder(ReceiveOrder.NEWEST_FIRST);
    load(s, s.env().queue(), s.env().queuePolls(), BUNDLES_PER_SECOND);

    assertOnTime(s);
  }

  @Test
  void sharesDeletesAmongShortReceives() {
    Scenario s = scenario(SMALL_HEAP);
    load(s, s.env().queue(), s.env().queuePolls(), BUNDLES_PER_SECOND);

    assertOnTime(s);
    assertThat(s.env().queue().calls(QueueCall.DELETE))
        .isLessThan(SECONDS * BUNDLES_PER_SECOND / 6);
  }

  @Test
  void returnsToTwoLongPollsAfterTheLoad() {
    Scenario s = scenario(SMALL_HEAP);
    load(s, s.env().queue(), s.env().queuePolls(), BUNDLES_PER_SECOND / 10);
    run(s, s.lastDue() + 15);
    int before = s.env().queue().calls(QueueCall.RECEIVE);

    run(s, s.env().now() + 100);

    // Each long poll of 2 s looks at the fake queue twice: when it arrives and when it ends.
    assertThat(s.env().queue().calls(QueueCall.RECEIVE) - before).isBetween(190, 210);
  }

  private static Scenario scenario(ScenarioConfig config) {
    return scenario(config, Seeds.exploredOr(0));
  }

  private static Scenario scenario(ScenarioConfig config, long seed) {
    Scenario s = new Scenario(seed, config);
    s.env().faults().awsLatency(20);
    return s;
  }

  /** Each bundle becomes visible a second before it is due, the latest that rounding allows. */
  private static void load(Scenario s, FakeDelayQueue queue, LongPollWaiters polls, int rate) {
    for (int i = 0; i < SECONDS * rate; i++) {
      s.env().enqueue(queue, polls, START - 3 + (double) i / rate, 4.002);
    }
  }

  private static void assertOnTime(Scenario s) {
    run(s, s.lastDue() + 15);

    assertThat(Scenario.maxLateness(s.env().ledger().entries())).isLessThan(Guarantees.ON_TIME);
    assertThat(s.violations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
  }

  private static void run(Scenario s, double until) {
    SimulationRunner.withoutLogs(() -> s.run(until));
  }
}
