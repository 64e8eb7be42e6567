package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.Scenario.maxLateness;
import static io.delayline.sim.harness.SimEnvironment.DELAY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.harness.workload.TeamLoad;
import io.delayline.sim.harness.workload.TeamLoad.BulkKind;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The life of a lane in which the shop's messages pass billing's: its start, its handover and its
 * end. All times are in seconds.
 */
@SuppressWarnings("NullAway.Init") // Each test begins with start.
@ExtendWith(MutedLogs.class)
class LaneSimulationTest {
  private static final String BILLING_TOPIC = "billing";
  private static final double START = 30;

  private final SplittableRandom random = new SplittableRandom(Seeds.exploredOr(0));
  private final ScenarioConfig config =
      ScenarioConfig.DEFAULT
          .shards(1)
          .replicas(2)
          .partitions(2)
          .with("CANCEL", random.nextBoolean() ? "on" : "packed")
          .with("ID_INDEX", "on");

  private Scenario s;
  private TeamLoad shop;
  private TeamLoad billing;

  @Test
  void aLaneStartsWhenEveryMemberObeysItAndIsRemovedAfterTheLag() {
    blockBillingUntil(200);
    s.env().topics().setMemberWithoutLanes(true);
    TrackedRecord beside = shop.message(shop.anywhere(40), 60);
    TrackedRecord after = shop.message(shop.anywhere(100), 60);

    s.run(120);
    assertThat(beside.delivered()).isFalse();
    assertThat(storedLanes()).isEmpty();
    assertThat(problem()).contains("All targets wait.", "once every replica runs with");

    s.env().topics().setMemberWithoutLanes(false);
    s.run(190);
    assertThat(maxLateness(List.of(beside))).isLessThan(20 + Guarantees.AFTER_OUTAGE);
    assertThat(maxLateness(List.of(after))).isLessThan(Guarantees.ON_TIME);
    assertThat(storedLanes()).containsExactly(Lane.except(List.of("invoices")));
    assertThat(problem()).isEmpty();

    s.run(260);
    assertThat(s.env().table().markers().readWatermarks().ofAll())
        .isGreaterThan(SimEnvironment.instant(160).getEpochSecond());
    assertThat(storedLanes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 300})
  void aJobThatCommitsRegularlyRaisesNoAlarmUntilItHangs(int interval) {
    blockBillingUntil(START + interval);
    double hang = START + 600;
    for (double at = START + interval; at < hang; at += interval) {
      s.env().stalls().transaction(billing.allPartitions(), at + 0.1, at + interval);
    }
    s.env().stalls().transaction(billing.allPartitions(), hang + 0.1, hang + 700);
    shop.timeouts(5, hang, 10, 60, 20);
    billing.timeouts(5, hang, 2, 60, 20);

    for (double at = START; at < hang + 590; at += 5) {
      s.run(at);
      assertThat(s.env().fleet().all())
          .as("at %s", at)
          .allMatch(each -> each.replica().problems().isEmpty());
    }
    assertThat(maxLateness(billing.kept().stream().filter(TrackedRecord::delivered).toList()))
        .isGreaterThan(interval - 45);
    assertThat(s.counterSum(MeterNames.LATE)).isZero();

    s.run(hang + 660);
    assertThat(problem())
        .contains("Only these targets wait: invoices.", "billing-", "open transaction")
        .doesNotContain("More replicas");

    s.run(hang + 760);
    assertThat(problem()).isEmpty();
    assertShopIsIsolated();
  }

  @Test
  void anOpenTransactionHidesNoWaitThatHasAnotherCause() {
    blockBillingUntil(300);
    s.failCalls(100, 160, RemoteOperation.READ_GROUP_PROGRESS, CallFault.THROTTLE, 1);
    s.failCalls(290, 480, RemoteOperation.PUT_MARKER, CallFault.THROTTLE, 1);
    s.failCalls(290, 480, RemoteOperation.PUT_INDEX_ENTRY, CallFault.THROTTLE, 1);
    billing.timeouts(40, 100, 2, 60, 20);

    s.run(155);
    assertThat(problem()).contains("All targets wait.");
    s.run(280);
    assertThat(problem()).doesNotContain("have been waiting");
    s.run(440);
    assertThat(problem()).contains("Only these targets wait: invoices.");

    s.run(560);
    assertThat(s.counterSum(MeterNames.LATE)).isPositive();
  }

  /** A frozen owner writes its markers after the other replica has delivered their messages. */
  @Test
  void lateRequestsInALaneGetTrueResults() {
    blockBillingUntil(200);
    shop.timeouts(40, 130, 0.25, 20, 9);
    shop.timeouts(40, 130, 5, 20, 18); // These are late even if no owner freezes.
    for (double at = 80; at < 140; at += 20) {
      String replica = random.nextBoolean() ? "a" : "b";
      s.at(at, () -> s.env().fleet().pause(replica, 14));
    }

    s.run(260);

    assertThat(shop.requests().keySet())
        .anyMatch(TrackedRecord::delivered)
        .anyMatch(message -> !message.delivered());
    assertThat(shop.violationsOfResults()).isEmpty();
  }

  @Test
  void theSweepContinuesTheLostSeriesOfAnotherTargetAndSparesThoseThatWait() {
    blockBillingUntil(500);
    s.env().behavior().withoutMissedDeletes();
    SeriesWorkload series = s.env().series();
    SeriesWorkload.Request lost =
        series.define("a", shop.target(), shop.anywhere(5), Timetable.every(600, 150));
    s.at(15, () -> assertThat(s.env().queue().lose(_ -> true)).hasSize(1));
    SeriesWorkload.Request waiting =
        series.define("b", billing.target(), billing.anywhere(20), Timetable.every(600, 150));

    s.run(490);
    assertThat(lost.delivered()).containsExactly(150.0);
    assertThat(waiting.delivered()).isEmpty();

    s.run(640);
    assertThat(waiting.delivered()).containsExactly(150.0);
    assertThat(s.counterSum(MeterNames.SERIES_CONTINUED)).isOne();
  }

  /** A bulk triggers scaling, so its partitions are likely to move. */
  @Test
  void theNextOwnerOfABulkKeepsTheOtherTargetsOnTime() {
    sendBulk(BulkKind.CANCELS);
    s.at(s.between(45, 60), () -> s.env().fleet().stop("a", 10));
    s.at(s.between(80, 90), () -> s.env().fleet().stop("b", 10));

    runUntilCaughtUp();

    assertThat(maxLateness(billing.kept())).isGreaterThan(Guarantees.AFTER_OUTAGE);
    assertShopIsIsolated();
  }

  /** The old timestamps spare the run the first 14 minutes of the backfill. */
  @Test
  void theShopsOwnLongTimeoutsBehindABackfillDelayNoneOfItsOtherMessages() {
    sendBulk(BulkKind.BACKFILL);
    var ids = new IdIndexWorkload(s.env(), DELAY_TOPIC, shop.target());
    // With fewer long delays, the read-ahead would store them.
    IntStream.range(0, 400)
        .forEach(i -> ids.message("later" + i, Placement.on(0, START + 0.9), 86_400));
    double age = 860;
    TrackedRecord kept = ids.message("kept", new Placement(0, START + 1 - age, age), 901);
    TrackedRecord cancelled = ids.message("paid", new Placement(0, START + 1 - age, age), 901);
    ids.cancel("paid", Placement.on(1, START + 2));

    runUntilCaughtUp();

    assertThat(maxLateness(List.of(kept))).as("it was behind the backfill").isGreaterThan(10);
    assertThat(cancelled.delivered()).isFalse();
    assertShopIsIsolated();
  }

  /**
   * Its timestamp makes the record a short delay, which must be indexed before any is delivered.
   */
  @Test
  void aShortDelayFromAFastClockDoesNotQueueBehindTheBulk() {
    sendBulk(BulkKind.CANCELS);
    var ids = new IdIndexWorkload(s.env(), DELAY_TOPIC, shop.target());
    double ahead = 20;
    for (int i = 0; i < 60; i++) { // More than can share the calls of other records.
      ids.message("early" + i, new Placement(0, START + 5 + ahead, -ahead), 899);
    }

    runUntilCaughtUp();

    assertShopIsIsolated();
  }

  private void assertShopIsIsolated() {
    assertThat(maxLateness(shop.kept())).isLessThan(Guarantees.BESIDE_A_BULK);
    for (TeamLoad team : List.of(shop, billing)) {
      assertThat(team.kept()).allMatch(TrackedRecord::delivered);
      assertThat(team.requests().keySet()).noneMatch(TrackedRecord::delivered);
    }
  }

  /** Keeps intake behind until after second 130. */
  private void sendBulk(BulkKind kind) {
    start(config, DELAY_TOPIC);
    s.env().behavior().withoutPartiQl();
    s.at(START - 1, () -> s.env().faults().awsCapacity(300));
    billing.bulk(kind, 30_000, billing.allPartitions().subList(0, 1), START);
    shop.timeouts(2, 110, 1, 60, 20);
    billing.timeouts(2, 110, 1, 60, 20);
  }

  private void runUntilCaughtUp() {
    s.run(200);
    while (!new InvariantChecker(s.env()).uncommittedOffsets().isEmpty()) {
      assertThat(s.run(s.env().now() + 5).env().now()).isLessThan(800);
    }
    s.run(s.env().now() + Guarantees.AFTER_OUTAGE);
  }

  private void blockBillingUntil(double end) {
    start(
        config
            .with("TOPIC", DELAY_TOPIC + "," + BILLING_TOPIC)
            .with("TOPIC_TARGETS", DELAY_TOPIC + "=orders; " + BILLING_TOPIC + "=invoices"),
        BILLING_TOPIC);
    s.env().stalls().transaction(billing.allPartitions(), START, end);
  }

  private void start(ScenarioConfig setup, String billingTopic) {
    s = new Scenario(random.nextLong(), setup);
    s.skipFirstPromotion();
    shop = new TeamLoad(s, DELAY_TOPIC, "orders");
    billing = new TeamLoad(s, billingTopic, "invoices");
  }

  private Set<Lane> storedLanes() {
    return s.env().table().markers().readWatermarks().lanes().keySet();
  }

  private String problem() {
    return String.join(" ", s.env().fleet().all().getLast().replica().problems());
  }
}
