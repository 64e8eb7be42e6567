package io.delayline.loadtest.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.delayline.runtime.Tuning;
import org.junit.jupiter.api.Test;

class SteadyStateModelTest {
  private static final RecordSizeModel SIZE = new RecordSizeModel(1_000, 1);

  @Test
  void deletesOfSeveralReceivesShareACall() {
    var none = new WriteCallRates(0, 0, 0, 0);
    var slow = DrainCallRates.of(new WriteCallRates(50, 50, 50, 100), none, 1, Tuning.RECEIVERS);
    assertThat(slow.deletes()).as("four more arrive within 80 ms").isEqualTo(10);
    var fast = DrainCallRates.of(new WriteCallRates(5e3, 5e3, 5e3, 100), none, 1, Tuning.RECEIVERS);
    assertThat(fast.deletes()).as("full calls").isEqualTo(500);
  }

  @Test
  void recordsInOneBucketShareABundle() {
    assertThat(bundles(10, 1, 41)).as("one bucket").isCloseTo(1, within(0.001));
    assertThat(bundles(10, 1e9, 41)).as("one bucket per record").isCloseTo(10, within(0.001));
    assertThat(bundles(100, 100, 41)).as("100 · (1 − 1/e)").isCloseTo(63.2, within(0.1));
    assertThat(bundles(82, 1, 1)).as("one each").isCloseTo(82, within(0.001));
    assertThat(bundles(4_100, 2, 41)).as("2,050 per bucket").isCloseTo(100, within(0.001));
    assertThat(new PoissonBuckets(100, 100, 41).nonEmptyBuckets()).isCloseTo(63.2, within(0.1));
  }

  @Test
  void eachRowIsBilledByItsOwnSize() {
    RecordSizeModel small =
        new RecordSizeModel(700, 1); // one has 1,018 bytes as a row, two have 1,732
    assertThat(new PoissonBuckets(10, 1e9, 60).writeUnits(small)).isCloseTo(10, within(0.001));
    assertThat(new PoissonBuckets(100, 100, 60).writeUnits(small))
        .as("Poisson's shares of 1, 2, 3, 4, 5 and more per bucket × 1, 2, 3, 4, 4 units and more")
        .isCloseTo(99.6, within(0.1));
  }

  private static double bundles(double records, double buckets, double full) {
    return new PoissonBuckets(records, buckets, full).bundles();
  }

  @Test
  void batchesRecordsWithinTheLingerTime() {
    SteadyStateModel.BatchingModel batching = new SteadyStateModel.BatchingModel(SIZE, 1, 41);
    WriteCallRates one = batching.of(100, 1e9, 10);
    assertThat(one.bundles()).isCloseTo(100, within(0.01));
    assertThat(one.calls()).as("ten a call").isCloseTo(10, within(0.01));
    WriteCallRates rare = batching.of(0.01, 1e9, 10);
    assertThat(rare.calls())
        .as("batches rarely hold two records")
        .isCloseTo(0.01, withinPercentage(2));
    assertThat(batching.of(0, 900, 10).calls()).isZero();
  }

  @Test
  void parkingFlushesEarlyAtASixthOfTheInFlightLimit() {
    SteadyStateModel.BatchingModel parking =
        new SteadyStateModel.BatchingModel(SIZE, 1, 41).forParking();

    assertThat(parking.of(10_000, 400, 25).bundles())
        .as("three flushes per second, each with a row for every key")
        .isCloseTo(1_200, withinPercentage(1));
  }

  @Test
  void emptyPollsVanishUnderLoad() {
    SteadyStateModel nothing =
        SteadyStateModel.of(load(0, 0), fleet(1, 4), DesignAlternative.BUNDLES);
    assertThat(nothing.drain().receives()).isZero();
    assertThat(nothing.drain().idle() * 86_400).as("four polls of 4 s at a time").isEqualTo(86_400);
    SteadyStateModel busy =
        SteadyStateModel.of(load(1_000, 1), fleet(1, 4), DesignAlternative.BUNDLES);
    assertThat(busy.drain().idle()).as("the queue is never empty").isLessThan(1e-6);
  }

  @Test
  void receivesReturnMoreBundlesUnderLoad() {
    SteadyStateModel one = SteadyStateModel.of(load(50, 1), fleet(1, 4), DesignAlternative.PLAIN);
    assertThat(one.drain().bundlesPerReceive()).isEqualTo(1);
    SteadyStateModel two = SteadyStateModel.of(load(200, 1), fleet(1, 4), DesignAlternative.PLAIN);
    assertThat(two.drain().bundlesPerReceive())
        .as("200/s · 20 ms ÷ 2 receivers")
        .isCloseTo(2, within(0.01));
    assertThat(
            SteadyStateModel.of(load(1e6, 1), fleet(1, 4), DesignAlternative.PLAIN)
                .drain()
                .bundlesPerReceive())
        .as("SQS does not promise full batches")
        .isEqualTo(2);
  }

  @Test
  void promotedRowsOfOneSecondAreJoined() {
    SteadyStateModel flow =
        SteadyStateModel.of(load(164, 0), fleet(2, 4), DesignAlternative.BUNDLES);
    assertThat(flow.parked().recordsPerBundle())
        .as("each record has its own due second")
        .isCloseTo(1, within(0.01));
    assertThat(flow.promoted().recordsPerBundle())
        .as("41 in each second of a shard, and in 46 of 100 seconds more, for a second bundle")
        .isCloseTo(41 / 1.46, within(0.1));
    SteadyStateModel plain =
        SteadyStateModel.of(load(164, 0), fleet(2, 4), DesignAlternative.PLAIN);
    assertThat(plain.promoted().recordsPerBundle()).isCloseTo(1, within(1e-6));
  }

  @Test
  void fewDelaysShareMoreBundles() {
    SteadyLoad any = load(1_000, 1);
    SteadyLoad ladder =
        new SteadyLoad(any.perDay(), 0, 1, any.parkedForSeconds(), 18, SIZE, 0, 0, SeriesLoad.NONE);
    assertThat(
            SteadyStateModel.of(ladder, fleet(2, 4), DesignAlternative.BUNDLES).queued().bundles())
        .isLessThan(
            SteadyStateModel.of(any, fleet(2, 4), DesignAlternative.BUNDLES).queued().bundles()
                / 5);
  }

  static SteadyLoad load(double perSecond, double queued) {
    return new SteadyLoad(perSecond * 86_400, 0, queued, 86_400, 0, SIZE, 0, 0, SeriesLoad.NONE);
  }

  static FleetSize fleet(int replicas, int shards) {
    return new FleetSize(replicas, shards, 1, 2, 100, 20, 0, false);
  }
}
