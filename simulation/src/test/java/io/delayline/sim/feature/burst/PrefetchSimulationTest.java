package io.delayline.sim.feature.burst;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourcePartition;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.relay.queue.FakeDelayQueue.ReceiveOrder;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.Tuning;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SimLedger;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A low record limit makes a burst of thousands large enough to be prefetched. */
class PrefetchSimulationTest {
  private static final int RECORD_LIMIT = 1_000;

  /** A replica delivers its limit about every 0.2 s, so these take half of the allowed 2 s. */
  private static final int RECORDS = 5 * RECORD_LIMIT;

  private static final int QUEUED = 22;
  private static final int PARKED = 45;
  private static final ScenarioConfig CONFIG =
      ScenarioConfig.SCALED
          .replicas(1)
          .with("BUNDLE_BYTES", "2048")
          .with("BURST_QUEUE", "bursts")
          .with("MAX_IN_FLIGHT_RECORDS", String.valueOf(RECORD_LIMIT));

  @ParameterizedTest
  @ValueSource(ints = {QUEUED, PARKED})
  void receivesTheBurstBeforeItIsDueAndRenewsItsLeases(int due) {
    Scenario s = burst(CONFIG, due).run(due - 3);

    assertThat(s.env().burstQueue().size()).isPositive();
    assertThat(s.counterSum(MeterNames.BUNDLES, "kind", "received"))
        .isGreaterThanOrEqualTo(s.env().burstQueue().size());
    assertThat(gauge(s, MeterNames.IN_FLIGHT_RECORDS)).as("decoded records").isZero();

    s.run(due + 20);
    assertThat(s.violations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
    assertThat(s.env().burstQueue().calls(QueueCall.CHANGE_VISIBILITY)).isPositive();
    assertThat(s.counterSum(MeterNames.BUNDLES, "kind", "rerouted")).isZero();
    assertThat(gauge(s, MeterNames.IN_FLIGHT_BYTES)).isZero();
  }

  /** When the overflow returns, it is parked, or requeued if it is within the short delay. */
  @ParameterizedTest
  @ValueSource(strings = {"60s", "900s"})
  void prefetchesABurstThatOverflowedWhileTheTableThrottled(String shortDelayMax) {
    int due = 980;
    Scenario s = largestBurst(shortDelayMax, due);
    s.failCalls(0, 60, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
    s.run(60);
    assertThat(s.env().table().writes().parkedRecords()).isZero();

    assertAllIsPrefetched(s, due);
  }

  @Test
  void prefetchesABurstThatSqsRefusedAtFirst() {
    Scenario s = largestBurst("60s", 110);
    s.failCalls(40, 80, RemoteOperation.SEND, CallFault.THROTTLE, 1);

    assertAllIsPrefetched(s, 110);
  }

  /** At the low record limit, its delivery takes 3 s even without a fault. */
  private static Scenario largestBurst(String shortDelayMax, int due) {
    Scenario s =
        new Scenario(
            Seeds.exploredOr(0),
            CONFIG.with("SHORT_DELAY_MAX", shortDelayMax).with("TICK_PERIOD", "15s"));
    s.stream(Tuning.MAX_PREFETCH_SECONDS * RECORD_LIMIT, 3, 0, () -> due - 3);
    return s.withSteadyServices();
  }

  /** A burst's bundles are not visible 3 s before they are due, unless they are prefetched. */
  private static void assertAllIsPrefetched(Scenario s, int due) {
    double before = s.run(due - 25).counterSum(MeterNames.BUNDLES, "kind", "received");
    double after = s.run(due - 3.1).counterSum(MeterNames.BUNDLES, "kind", "received");

    assertThat(after - before).isPositive().isEqualTo(s.env().burstQueue().size());
    assertThat(s.run(due + 10).violationsExceptLateness()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
  }

  @Test
  void aCrashDelaysPrefetchedRecordsByAtMostALease() {
    Scenario s = burst(CONFIG.replicas(2), QUEUED);
    s.at(QUEUED - 0.1, () -> s.env().fleet().kill("a", 1e6));
    s.run(60);

    assertThat(s.violationsExceptLateness()).isEmpty();
    assertThat(Scenario.maxLateness(s.env().ledger().entries()))
        .isBetween(Guarantees.ON_TIME, Guarantees.FAILOVER);
  }

  @ParameterizedTest
  @ValueSource(doubles = {-5, -0.5, 0.1})
  void aStopHandsPrefetchedBundlesOverWithoutDuplicates(double sinceDue) {
    Scenario s = burst(CONFIG.replicas(2), QUEUED);
    s.at(QUEUED + sinceDue, () -> s.env().fleet().stop("a", 1e6));
    s.run(60);

    assertThat(s.violations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
  }

  @Test
  void aStopDoesNotWaitForTheBurst() {
    Scenario s = burst(CONFIG, QUEUED);
    s.at(QUEUED - 6, () -> s.env().fleet().stop("a", 0.1));
    s.run(QUEUED - 1);

    assertThat(s.env().fleet().all()).as("stopped and restarted").hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(doubles = {-3_600, 3_600})
  void aClockStepReleasesTheBurstToOtherReplicas(double step) {
    Scenario s = burst(CONFIG.replicas(2), QUEUED);
    s.at(QUEUED - 4, () -> s.env().fleet().skew("a", step));
    s.run(QUEUED + 5);

    assertThat(Scenario.maxLateness(s.env().ledger().entries())).isLessThan(Guarantees.ON_TIME);
    assertThat(new InvariantChecker(s.env()).early(Duration.ZERO)).isEmpty();
    assertThat(s.duplicateCount()).isZero();
  }

  @Test
  void cancelsAndPurgesRecordsThatAreAlreadyPrefetched() {
    Scenario s =
        new Scenario(Seeds.exploredOr(0), CONFIG.with("CANCEL", "on").with("CANCEL_WINDOW", "9s"));
    int due = 40;
    List<SimLedger.TrackedRecord> records =
        IntStream.range(0, 15 * RECORD_LIMIT)
            .mapToObj(i -> s.env().produce(3, due - 3, "t" + i % 2))
            .toList();
    List<SimLedger.TrackedRecord> cancelled =
        IntStream.range(0, 30).mapToObj(i -> records.get(500 * i)).toList();
    var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);
    cancelled.forEach(record ->
        CancelGenerator.write(
            s.env(), partition, due - 10, record.due, new CancelIntent(record, false)));
    s.env().purges().add(due - 10, "t1", 0, 10);
    s.run(due - 10);
    assertThat(gauge(s, MeterNames.IN_FLIGHT_BYTES)).isPositive();
    s.run(due + 30);

    assertThat(s.safetyViolations()).isEmpty();
    assertThat(records.stream().filter(record -> !record.appends.isEmpty()))
        .hasSize(records.size() / 2 - cancelled.size())
        .doesNotContainAnyElementsOf(cancelled);
  }

  @Test
  void burstsInAdjacentSecondsAreAllOnTime() {
    Scenario s =
        new Scenario(
            Seeds.exploredOr(0),
            CONFIG.with("MAX_IN_FLIGHT_RECORDS", "8000").with("BUNDLE_BYTES", "8192"));
    s.env().behavior().receiveOrder(ReceiveOrder.OLDEST_FIRST);
    for (int second = 0; second < 5; second++) {
      int delay = QUEUED - 8 + second;
      s.stream(14_000, 3, 0, () -> delay);
    }
    s.run(QUEUED + 20);

    assertThat(s.violations()).isEmpty();
  }

  @Test
  void aHangingTargetDoesNotHoldUpThePrefetchedRecordsOfAnother() {
    Scenario s = new Scenario(Seeds.exploredOr(0), CONFIG.with("MAX_IN_FLIGHT_RECORDS", "20000"));
    s.stream(20_000, 3, 0, () -> QUEUED - 3);
    s.stream("t1", 6_000, 6, 0, () -> QUEUED - 6);
    List<SimLedger.TrackedRecord> healthy =
        IntStream.range(0, 2_000).mapToObj(_ -> s.env().produce(9, QUEUED - 8.9, "t2")).toList();
    s.env().targetFaults().add(0, 40, "t1", TargetFaultSchedule.TargetFault.LOST_REQUEST, 1);
    s.run(QUEUED + 10);

    assertThat(Scenario.maxLateness(healthy)).isLessThan(Guarantees.ON_TIME);
  }

  /** Each of three adjacent seconds gets as many early bundles as fit the buffer. */
  @Test
  void aFullBufferReroutesBundlesAndLetsAnEarlierBurstPass() {
    long limit = 4 << 20;
    Scenario s =
        new Scenario(
            Seeds.exploredOr(0),
            CONFIG
                .with("BUNDLE_BYTES", "61440")
                .with("MAX_IN_FLIGHT_BYTES", String.valueOf(limit))
                .with("SHORT_DELAY_MAX", "60s"));
    s.env().catalog().useRandomValues(200);
    int due = 50;
    for (int second = 0; second < 3; second++) {
      int delay = due + second - 3;
      s.stream(12 * RECORD_LIMIT, 3, 0, () -> delay);
    }
    List<SimLedger.TrackedRecord> earlier =
        IntStream.range(0, 2_500).mapToObj(_ -> s.env().produce(due - 13, 6, "t1")).toList();
    s.run(due - 4);
    assertThat(s.counterSum(MeterNames.BUNDLES, "kind", "rerouted")).isPositive();
    assertThat(gauge(s, MeterNames.IN_FLIGHT_BYTES)).isBetween(limit / 2.0, limit * 1.25);
    s.run(due + 90);

    assertThat(s.violationsExceptLateness()).isEmpty();
    assertThat(Scenario.maxLateness(earlier)).isLessThan(Guarantees.ON_TIME);
  }

  private static double gauge(Scenario s, String name) {
    return s.env()
        .fleet()
        .all()
        .getFirst()
        .registry()
        .get(name)
        .tag("side", "drain")
        .gauge()
        .value();
  }

  /** One replica reads the whole burst, because each detects a burst only in its own share. */
  private static Scenario burst(ScenarioConfig config, int due) {
    Scenario s = new Scenario(Seeds.exploredOr(0), config.partitions(1));
    s.stream(RECORDS, 3, 0, () -> due - 3);
    return s;
  }
}
