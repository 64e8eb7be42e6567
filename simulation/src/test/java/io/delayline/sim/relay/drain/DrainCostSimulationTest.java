package io.delayline.sim.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the SQS calls for one replica's share of 50 million short, scattered delays a day. */
class DrainCostSimulationTest {
  private static final int BUNDLES_PER_SECOND = 250;
  private static final int SECONDS = 20;

  @ParameterizedTest
  @CsvSource({"10, 10, 0.2", "1, 3, 0.65"})
  void bundlesShareReceivesAndDeletes(int minBatch, int maxBatch, double maxReceives) {
    Scenario s =
        new Scenario(
            Seeds.exploredOr(0), ScenarioConfig.SCALED.replicas(1).with("BUNDLE_BYTES", "1024"));
    s.env().faults().awsLatency(20);
    s.env().behavior().receiveBetween(minBatch, maxBatch);
    int bundles = BUNDLES_PER_SECOND * SECONDS;
    s.env().catalog().useRandomValues(1_000);
    s.stream(bundles, 5, 1.0 / BUNDLES_PER_SECOND, () -> s.between(8, 18));
    AtomicInteger receives = new AtomicInteger();
    s.on(
        0,
        RemoteOperation.RECEIVE,
        CallPhase.ON_RESPONSE,
        Integer.MAX_VALUE,
        _ -> receives.incrementAndGet() > 0);
    s.run(SECONDS + 25);

    assertThat(s.violations()).isEmpty();
    assertThat(s.env().queue().calls(QueueCall.DELETE)).isLessThan(bundles / 8);
    assertThat((double) receives.get()).isLessThan(bundles * maxReceives);
  }
}
