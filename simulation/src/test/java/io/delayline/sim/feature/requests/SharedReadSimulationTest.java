package io.delayline.sim.feature.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fake.PartitionThroughput;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The watermark, the frontier and the cursors share one partition and its read limit. */
class SharedReadSimulationTest {
  private static final double HOUR = 3_600;

  /** Without shared reads, these cancels need more than the 3,000 reads a second of a partition. */
  @Test
  void aMassCancelOnFourReplicasDoesNotThrottleTheControlPartition() {
    int cancels = 6_000;
    Scenario s =
        new Scenario(Seeds.exploredOr(0), ScenarioConfig.DEFAULT.replicas(4).with("CANCEL", "on"));
    for (int i = 0; i < cancels; i++) {
      var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, i % 4);
      var due = SimEnvironment.instant(HOUR + i % 100);
      var message = s.env().ledger().register(partition, SimEnvironment.instant(0), due, "t0");
      CancelGenerator.write(s.env(), partition, 4, due, new CancelIntent(message, false));
    }

    SimulationRunner.withoutLogs(() -> s.run(6));

    assertThat(s.env().table().throughput().reads().throttledRequests(PartitionThroughput.CONTROL))
        .isZero();
    assertThat(s.env().cancelResults().count(EventType.CANCELLED)).isEqualTo(cancels);
  }

  @Test
  void concurrentBatchesOfRowsShareTheirFrontierReads() {
    Scenario s = new Scenario(Seeds.exploredOr(0), ScenarioConfig.DEFAULT.replicas(1));
    s.stream(2_000, 4, 0, () -> s.between(HOUR, 100 * HOUR));
    AtomicInteger writes = count(s, RemoteOperation.PUT_ROWS);
    AtomicInteger reads = count(s, RemoteOperation.READ_FRONTIER);

    SimulationRunner.withoutLogs(() -> s.run(7));

    assertThat(s.env().table().writes().parkedRecords()).isEqualTo(2_000);
    assertThat(reads).hasValueLessThan(writes.get() / 2);
  }

  private static AtomicInteger count(Scenario s, RemoteOperation operation) {
    var calls = new AtomicInteger();
    s.on(
        4,
        operation,
        CallPhase.BEFORE_REQUEST,
        Integer.MAX_VALUE,
        _ -> calls.incrementAndGet() > 0);
    return calls;
  }
}
