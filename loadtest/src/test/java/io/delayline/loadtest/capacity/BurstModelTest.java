package io.delayline.loadtest.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.delayline.runtime.Tuning;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BurstModelTest {
  private static final double HOUR = 3_600;
  private static final ThroughputLimits LIMITS = limits(0);

  private static ThroughputLimits limits(double prefetchBytes) {
    return new ThroughputLimits(
        new ReplicaThroughput(5_000, 10_000, "test"),
        200,
        75,
        10_000,
        120_000,
        1_000,
        3_000,
        40_000,
        40_000,
        prefetchBytes);
  }

  @ParameterizedTest
  @CsvSource({
    "100000, 1, 600, 10",
    "1000000, 1, 600, 100",
    "1000000, 2, 600, 50",
    "1000000, 2, 3600, 50"
  })
  void prefetchedRecordsAreDeliveredAtTheRateOfAFirstBurst(
      int records, int replicas, int delay, double seconds) {
    var model =
        new BurstModel(
            new BurstLoad(records, 1, delay, 1, 0),
            new RecordSizeModel(1_000, 1),
            limits(1e9),
            AwsBillingChoices.DEFAULT,
            PriceList.US_EAST_1);

    assertThat(model.drain(replicas, 25, DesignAlternative.BUNDLES).seconds(1)).isEqualTo(seconds);
  }

  @Test
  void slowestStageDeterminesDrainTime() {
    BurstThroughputModel drain =
        new BurstThroughputModel(
            100,
            0,
            List.of(new BurstBottleneck("network", 10, 0), new BurstBottleneck("table", 5, 80)));
    assertThat(drain.seconds(1)).as("100 ÷ 10/s").isEqualTo(10);
    assertThat(drain.bottleneck().name()).isEqualTo("network");
    assertThat(drain.fractionWithin(2)).isEqualTo(0.2);
    BurstThroughputModel steep =
        new BurstThroughputModel(
            100,
            0,
            List.of(new BurstBottleneck("network", 50, 0), new BurstBottleneck("table", 5, 80)));
    assertThat(steep.seconds(0.5)).as("limited by the network").isEqualTo(1);
    assertThat(steep.seconds(1)).as("20 that are left, 5/s").isEqualTo(4);
    assertThat(steep.bottleneck().name()).isEqualTo("table");
  }

  @Test
  void spreadLeavesOnlyTheExcessLate() {
    List<BurstBottleneck> stages = List.of(new BurstBottleneck("network", 10, 0));
    var tooShort = new BurstThroughputModel(100, 6, stages);
    assertThat(tooShort.seconds(1)).as("10 s of work, due over 6 s").isEqualTo(4);
    assertThat(tooShort.fractionWithin(2)).isEqualTo(0.5);
    var enough = new BurstThroughputModel(100, 10, stages);
    assertThat(enough.seconds(1)).isZero();
    assertThat(enough.fractionWithin(0)).isEqualTo(1);
  }

  @Test
  void bottleneckMovesFromPromotionToKafkaWithMoreReplicas() {
    BurstModel model = model(10_000_000, HOUR, 1_000);
    BurstThroughputModel one = model.drain(1, 25, DesignAlternative.BUNDLES);
    assertThat(one.bottleneck().name()).isEqualTo("promotion by the tasks");
    assertThat(one.seconds(1)).as("5,000/s from 840 s before due on").isEqualTo(1_160);
    BurstThroughputModel many = model.drain(64, 25, DesignAlternative.BUNDLES);
    assertThat(many.bottleneck().name()).isEqualTo("Kafka's ingress");
    assertThat(many.seconds(1)).as("11.5 GB at 200 MB/s").isCloseTo(57.5, within(0.01));
    assertThat(many.seconds(0.5)).isCloseTo(57.5 / 2, within(0.01));
    assertThat(many.fractionWithin(2)).isCloseTo(2 / 57.5, within(0.001));
  }

  @Test
  void schedulerInvokesOneThousandPerSecond() {
    BurstThroughputModel drain =
        model(10_000_000, HOUR, 1_000).drain(16, 25, DesignAlternative.SCHEDULER);
    assertThat(drain.seconds(1)).isEqualTo(10_000);
  }

  @ParameterizedTest
  @EnumSource
  void moreReplicasNeverDrainSlower(DesignAlternative design) {
    for (double delay : new double[] {60, 600, HOUR}) {
      for (int bytes : new int[] {100, 1_000, 100_000}) {
        BurstModel model = model(10_000_000, delay, bytes);
        for (int n = 1; n < CapacityPlan.MAX_REPLICAS; n++) {
          BurstThroughputModel fewer = model.drain(n, 8, design);
          BurstThroughputModel more = model.drain(n + 1, 8, design);
          assertThat(more.seconds(0.5)).isLessThanOrEqualTo(fewer.seconds(0.5));
          assertThat(more.seconds(1)).isLessThanOrEqualTo(fewer.seconds(1));
          assertThat(more.fractionWithin(2)).isGreaterThanOrEqualTo(fewer.fractionWithin(2));
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PLAIN", "SCHEDULER"})
  void bundlesNeverDrainSlowerThanOthers(DesignAlternative other) {
    for (double delay : new double[] {60, HOUR}) {
      BurstModel model = model(10_000_000, delay, 1_000);
      assertThat(model.drain(16, 25, DesignAlternative.BUNDLES).seconds(1))
          .isLessThanOrEqualTo(model.drain(16, 25, other).seconds(1));
    }
  }

  @Test
  void plansEnoughShardsToParkTheBurst() {
    BurstModel model = model(10_000_000, HOUR, 1_000);
    assertThat(model.writesPerSecond())
        .as("10 million ÷ 41 × 41 ÷ 450 s")
        .isCloseTo(22_222, within(1.0));
    CapacityPlan plan = plan(SteadyStateModelTest.load(1_157, 0.5), 3, model);
    assertThat(plan.shards()).isEqualTo(23);
    assertThat(plan.replicas()).isEqualTo(2);
    assertThat(plan.burstReplicas()).as("where Kafka is the limit").isEqualTo(17);
    CapacityPlan small = plan(SteadyStateModelTest.load(1, 0.5), 3, model(100, HOUR, 1_000));
    assertThat(small.shards()).isEqualTo(Tuning.INITIAL_SHARDS);
    assertThat(plan(SteadyStateModelTest.load(1, 0.5), 3, model(1e7, 600, 1_000)).shards())
        .as("the burst is not parked")
        .isEqualTo(Tuning.INITIAL_SHARDS);
  }

  @Test
  void onlyThrottledWritesOverflow() {
    BurstModel model = model(10_000_000, HOUR, 1_000);
    assertThat(model.overflow(2, 23, DesignAlternative.BUNDLES)).isZero();
    assertThat(model.overflow(2, 4, DesignAlternative.BUNDLES))
        .as("4,000 of 10,000 units/s are accepted")
        .isCloseTo(0.6, within(1e-9));
  }

  private static CapacityPlan plan(SteadyLoad load, double peak, BurstModel model) {
    return CapacityPlan.of(
        load, peak, model, SteadyStateModelTest.fleet(CapacityPlan.MIN_REPLICAS, 1));
  }

  private static BurstModel model(double records, double delay, int bytes) {
    return new BurstModel(
        new BurstLoad(records, 1, delay, 1, 0),
        new RecordSizeModel(bytes, 1),
        LIMITS,
        AwsBillingChoices.DEFAULT,
        PriceList.US_EAST_1);
  }
}
