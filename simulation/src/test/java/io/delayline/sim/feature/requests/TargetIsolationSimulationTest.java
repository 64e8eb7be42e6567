package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.Scenario.maxLateness;
import static io.delayline.sim.harness.SimEnvironment.DELAY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation.RemoteService;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SeriesOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.harness.workload.TeamLoad;
import io.delayline.sim.harness.workload.TeamLoad.BulkKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A shop's messages stay punctual while billing, which has another target, keeps intake behind.
 * Both teams write timeouts of 60 s, and cancel most of them 40 s ahead. The seed draws the cancel
 * mode, the partitions and the replicas. All times are in seconds.
 */
@ExtendWith(MutedLogs.class)
class TargetIsolationSimulationTest {

  private static final String BILLING_TOPIC = "billing";
  private static final double START = 30;
  private static final double TIMEOUT = 60;

  /** More requests than a replica applies ahead of polling. */
  private static final int BULK = 24_000;

  /** The calls per second of SQS and DynamoDB together, at which a bulk takes over 80 s. */
  private static final int CAPACITY = 300;

  private static final double BULK_END = START + (double) BULK / CAPACITY;

  /** The teams of one run. */
  private record Teams(Scenario s, TeamLoad shop, TeamLoad billing) {

    void writeTimeouts(double until, double every) {
      shop.timeouts(2, until, every, TIMEOUT, 20);
      billing.timeouts(2, until, every, TIMEOUT, 20);
    }

    /** Runs until every offset is committed, and the messages that waited for that have arrived. */
    void runUntilCaughtUp(double earliest) {
      s.run(earliest);
      while (!new InvariantChecker(s.env()).uncommittedOffsets().isEmpty()) {
        assertThat(s.run(s.env().now() + 5).env().now()).isLessThan(earliest + 600);
      }
      s.run(s.env().now() + Guarantees.AFTER_OUTAGE);
    }

    void assertShopIsAtMostLate(double bound, String trouble) {
      System.out.printf(
          "%s: the shop is %.1f s late, and billing %.1f s. %d and %d of their requests fail.%n",
          trouble,
          maxLateness(shop.kept()),
          maxLateness(billing.kept()),
          deliveredDespiteARequest(shop).size(),
          deliveredDespiteARequest(billing).size());
      assertThat(maxLateness(shop.kept())).as("the shop's lateness").isLessThan(bound);
      assertThat(deliveredDespiteARequest(shop)).isEmpty();
      assertThat(billing.kept()).filteredOn(message -> !message.delivered()).isEmpty();
      assertThat(shop.violationsOfResults()).isEmpty();
      assertThat(billing.violationsOfResults()).isEmpty();
    }

    void assertIsolated(double bound, String trouble) {
      assertShopIsAtMostLate(bound, trouble);
      assertThat(deliveredDespiteARequest(billing)).isEmpty();
    }

    private static List<TrackedRecord> deliveredDespiteARequest(TeamLoad team) {
      return team.requests().keySet().stream().filter(TrackedRecord::delivered).toList();
    }
  }

  private final Random random = new Random(0);

  /** With one seed, each test still gets another installation. */
  @BeforeEach
  void seed(TestInfo test) {
    long seed = 31 * Seeds.exploredOr(0) + test.getDisplayName().hashCode();
    random.setSeed(new SplittableRandom(seed).nextLong());
  }

  @Test
  void bulkReplacementsDelayNoOtherTarget() {
    Teams teams = besideABulk(BulkKind.REPLACEMENTS, config(2));

    teams.runUntilCaughtUp(BULK_END + TIMEOUT);

    teams.assertIsolated(Guarantees.BESIDE_A_BULK, "Bulk replacements");
  }

  @Test
  void bulkCancelsDelayNoOtherTarget() {
    Teams teams = besideABulk(BulkKind.CANCELS, config(2));

    teams.runUntilCaughtUp(BULK_END + TIMEOUT);

    teams.assertIsolated(Guarantees.BESIDE_A_BULK, "Bulk cancels");
  }

  /** For a moment, the shop has about as many records in the indexer as the bulk. */
  @Test
  void aBusySecondOfTheShopDoesNotQueueBehindTheBulk() {
    Teams teams = besideABulk(anyBulkOfRequests(), config(1));
    teams.shop.timeouts(START + 5, START + 5.1, 0.1 / 800, TIMEOUT, 20);

    teams.runUntilCaughtUp(BULK_END + TIMEOUT);

    teams.assertIsolated(Guarantees.BESIDE_A_BULK, "800 timeouts at once");
  }

  /** No wait protects these requests, so they must overtake the bulk. */
  @Test
  void requestsOfAnotherTargetTakeEffect20SecondsAheadDuringABulk() {
    Teams teams = besideABulk(anyBulkOfRequests(), config(2));
    teams.shop.timeouts(START - 4, BULK_END - 25, 1, 25, 5);

    teams.runUntilCaughtUp(BULK_END + TIMEOUT);

    teams.assertIsolated(Guarantees.BESIDE_A_BULK, "Requests 20 s ahead");
  }

  /** With this setting, billing's own requests may fail. */
  @Test
  void theyAlsoTakeEffectIfNoMessageWaits() {
    Teams teams = besideABulk(anyBulkOfRequests(), config(2).with("CANCEL_MAX_WAIT", "0s"));
    teams.shop.timeouts(START - 4, BULK_END - 25, 1, 25, 5);

    teams.runUntilCaughtUp(BULK_END + TIMEOUT);

    teams.assertShopIsAtMostLate(Guarantees.BESIDE_A_BULK, "Requests 20 s ahead, without a wait");
  }

  /** A definition is deferred if its series starts in over 15 minutes. */
  @Test
  void aDefinitionBehindBillingsBackfillDelaysNoMessageOfTheShop() {
    Teams teams = besideABulk(BulkKind.BACKFILL, config(2));
    SeriesWorkload series = teams.s.env().series();
    TeamLoad owner = random.nextBoolean() ? teams.billing : teams.shop;
    for (int partition = 0; partition < teams.s.env().partitionsPerTopic(); partition++) {
      series.define(
          "hourly" + partition,
          owner.target(),
          Placement.on(partition, START + 1),
          Timetable.every(3_600, START + 3_600));
    }
    SeriesWorkload.Request running =
        series.define("tens", teams.shop.target(), teams.shop.anywhere(2), Timetable.every(10, 10));

    teams.runUntilCaughtUp(BULK_END + TIMEOUT);

    teams.assertIsolated(Guarantees.BESIDE_A_BULK, "A definition behind a backfill");
    var oracle = new SeriesOracle(teams.s.env());
    assertThat(oracle.late((_, _) -> Guarantees.BESIDE_A_BULK)).isEmpty();
    assertThat(running.delivered())
        .containsAll(IntStream.rangeClosed(1, 17).mapToObj(n -> 10.0 * n).toList());
  }

  /**
   * The timeouts become due before polling reaches them. Their old timestamps spare the run the
   * first 14 minutes of the backfill.
   */
  @ParameterizedTest
  @ValueSource(strings = {"invoices", "orders"})
  void aLongTimeoutBehindBillingsBackfillDelaysNoOtherMessageOfTheShop(String target) {
    Teams teams = besideABulk(BulkKind.BACKFILL, config(2));
    var timeouts = new TeamLoad(teams.s, DELAY_TOPIC, target);
    double age = 880;
    for (int partition = 0; partition < teams.s.env().partitionsPerTopic(); partition++) {
      timeouts.message(new Placement(partition, START + 1 - age, age), 901);
    }

    teams.runUntilCaughtUp(BULK_END + TIMEOUT);

    teams.assertIsolated(Guarantees.BESIDE_A_BULK, "A timeout of 901 s for " + target);
    assertThat(timeouts.kept()).allMatch(TrackedRecord::delivered);
  }

  /** A deployment gives the partitions a new owner after the timeouts were read, or before. */
  @ParameterizedTest
  @CsvSource({"BACKFILL, false", "BACKFILL, true", "REPLACEMENTS, true"})
  void longDelaysAndANewSeriesOfAQuietTargetOvertakeABulk(BulkKind kind, boolean deploys) {
    Teams teams = besideABulk(kind, config(2));
    double age = 880;
    var timeouts = new TeamLoad(teams.s, DELAY_TOPIC, "orders");
    List<SeriesWorkload.Request> series = new ArrayList<>();
    for (int partition = 0; partition < teams.s.env().partitionsPerTopic(); partition++) {
      for (double at = START + 1; at < START + 40; at += 3) {
        timeouts.message(new Placement(partition, at - age, age), 901);
        teams
            .shop
            .kept()
            .add(timeouts.messageWithoutId(new Placement(partition, at - age, age), 901));
      }
      series.add(
          teams
              .s
              .env()
              .series()
              .define(
                  "hourly" + partition,
                  "orders",
                  new Placement(partition, START + 1 - age, age),
                  Timetable.every(3_600, START + 22)));
    }
    if (deploys) {
      teams.s.at(teams.s.between(START, START + 20), () -> teams.s.env().fleet().stop("a", 0.1));
    }
    teams.runUntilCaughtUp(BULK_END + TIMEOUT);

    System.out.printf("The timeouts are %.1f s late.%n", maxLateness(timeouts.kept()));
    teams.assertIsolated(Guarantees.BESIDE_A_BACKFILL, "Long delays behind " + kind);
    assertThat(maxLateness(timeouts.kept())).isLessThan(Guarantees.BESIDE_A_BACKFILL);
    assertThat(series).allSatisfy(each -> assertThat(each.delivered()).contains(START + 22));
    assertThat(new SeriesOracle(teams.s.env()).late((_, _) -> Guarantees.BESIDE_A_BACKFILL))
        .isEmpty();
    assertThat(new InvariantChecker(teams.s.env()).duplicates()).isEmpty();
  }

  /**
   * The import's targets take turns, or follow each other in runs. The quiet target writes one
   * timeout, or twenty, among the first thousands of its records.
   */
  @ParameterizedTest
  @CsvSource({"40, 1, 1", "40, 1, 20", "40, 10, 20", "40, 100, 20", "100, 1, 1"})
  void aQuietTargetOvertakesAnImportForManyTargets(int targets, int run, int atOnce) {
    Teams teams = teams(config(1), DELAY_TOPIC);
    limitCalls(teams);
    List<String> tenants =
        IntStream.range(0, targets * run).mapToObj(i -> "billing.tenant-" + i / run).toList();
    tenants.forEach(name -> teams.s.env().targetTopics().create(name, 1));
    List<SourcePartition> partitions = teams.billing.oneOrAllPartitions();
    teams.billing.bulk(BulkKind.BACKFILL, BULK, partitions, START, tenants);
    teams.writeTimeouts(BULK_END, 4);
    double age = 880;
    for (double after : List.of(0.05, 0.1, 0.2, 0.4, 1.0, 3.0, 10.0)) {
      for (int i = 0; i < atOnce; i++) {
        var place = new Placement(partitions.getFirst().partition(), START + after - age, age);
        teams.shop.message(place, 901);
      }
    }

    teams.runUntilCaughtUp(BULK_END + TIMEOUT);

    teams.assertIsolated(Guarantees.BESIDE_A_BACKFILL, "An import for " + targets + " targets");
  }

  /** With an equal share of the calls, the shop could not keep up with ten timeouts a second. */
  @ParameterizedTest
  @CsvSource({"20, 0.1, false", "45, 1, false", "45, 1, true"})
  void manyLaggingTargetsDelayNoOtherTarget(int targets, double every, boolean deploys) {
    Teams teams = teams(config(1), DELAY_TOPIC);
    limitCalls(teams);
    List<String> tenants =
        IntStream.range(0, targets).mapToObj("billing.reminders.tenant-%03d"::formatted).toList();
    tenants.forEach(name -> teams.s.env().targetTopics().create(name, 1));
    teams.billing.bulk(
        BulkKind.REPLACEMENTS, BULK, teams.billing.oneOrAllPartitions(), START, tenants);
    teams.shop.timeouts(2, BULK_END, every, TIMEOUT, 20);
    teams.billing.timeouts(2, BULK_END, 4, TIMEOUT, 20);
    if (deploys) {
      teams.s.at(teams.s.between(START, START + 30), () -> teams.s.env().fleet().stop("a", 0.1));
    }
    teams.runUntilCaughtUp(BULK_END + TIMEOUT);

    teams.assertIsolated(
        deploys ? Guarantees.BESIDE_A_BACKFILL : Guarantees.BESIDE_A_BULK,
        targets + " lagging targets");
  }

  @Test
  void regularTransactionsInAnotherDelayTopicDelayNothing() {
    Teams teams = withOwnTopics(BILLING_TOPIC);
    List<SourcePartition> partitions = teams.billing.oneOrAllPartitions();
    double period = 60 * random.nextInt(1, 6);
    double end = START + Math.max(180, 2 * period);
    for (double at = START; at < end; at += period) {
      teams.s.env().stalls().transaction(partitions, at, at + period - 0.001);
    }
    teams.writeTimeouts(end, 2);

    teams.runUntilCaughtUp(end + TIMEOUT);

    teams.assertIsolated(Guarantees.ON_TIME, "Transactions of %.0f s".formatted(period));
  }

  /** Without a list of targets, the replicas would give up on a transaction of this length. */
  @Test
  void aHangingTransactionInAnotherDelayTopicDelaysNothing() {
    Teams teams = withOwnTopics(BILLING_TOPIC);
    double end = START + Guarantees.STUCK_BEHIND_A_TRANSACTION + 60;
    teams.s.env().stalls().transaction(teams.billing.oneOrAllPartitions(), START, end);
    teams.writeTimeouts(end, 4);

    teams.runUntilCaughtUp(end + TIMEOUT);

    teams.assertIsolated(Guarantees.ON_TIME, "A hanging transaction");
  }

  /** One topic is half of the partitions, and two are the majority. */
  @ParameterizedTest
  @ValueSource(strings = {BILLING_TOPIC, BILLING_TOPIC + ",dunning"})
  void deniedDelayTopicsDelayNoOtherTopic(String denied) {
    Teams teams = withOwnTopics(denied.split(","));
    double end = START + 150;
    List<SourcePartition> partitions =
        teams.s.env().topics().partitions().stream()
            .filter(partition -> !partition.topic().equals(DELAY_TOPIC))
            .toList();
    teams.s.env().stalls().offline(partitions, START, end);
    teams.writeTimeouts(end, 2);

    teams.runUntilCaughtUp(end + TIMEOUT);

    teams.assertIsolated(Guarantees.ON_TIME, "No access to " + denied);
  }

  /** In a shared delay topic, everyone waits for a transaction, except messages without ids. */
  @ParameterizedTest
  @ValueSource(ints = {1, 5, 15})
  void aTimelyRequestBehindATransactionWins(int minutes) {
    Teams teams = teams(config(3).partitions(random.nextInt(2, 7)), DELAY_TOPIC);
    double end = START + 60 * minutes;
    teams.s.env().stalls().transaction(List.of(new SourcePartition(DELAY_TOPIC, 0)), START, end);
    // Each of these requests is written early in the transaction, and only just in time.
    teams.billing.timeouts(2, START, 0.5, TIMEOUT, TIMEOUT - Guarantees.TIMELY_REQUEST - 0.01);
    teams.writeTimeouts(end, 2 + minutes / 3.0);
    List<TrackedRecord> withoutIds = new ArrayList<>();
    for (double at = START; at < end; at += 10) {
      withoutIds.add(teams.shop.messageWithoutId(Placement.on(1, at), 20));
    }

    teams.runUntilCaughtUp(end + TIMEOUT);

    teams.assertIsolated(
        end - TIMEOUT + Guarantees.AFTER_OUTAGE, "A shared transaction of " + minutes + " min");
    assertThat(maxLateness(withoutIds)).isLessThan(Guarantees.ON_TIME);
  }

  @Test
  void theOtherReplicasTakeOverFromOneThatDynamoDbRefuses() {
    Teams teams = teams(config(1).replicas(4).partitions(4 * random.nextInt(1, 3)), DELAY_TOPIC);
    double end = START + 180;
    CallFault fault =
        List.of(CallFault.THROTTLE, CallFault.SERVER_ERROR, CallFault.LOST_REQUEST)
            .get(random.nextInt(3));
    teams.s.env().faults().addForReplica("b", START, end, RemoteService.TABLE.operations(), fault);
    teams.writeTimeouts(end, 1);

    teams.s.run(end);
    assertThat(teams.s.env().topics().memberCount()).isEqualTo(3);
    teams.runUntilCaughtUp(end + TIMEOUT);

    assertThat(teams.s.env().topics().memberCount()).isEqualTo(4);
    teams.assertIsolated(Guarantees.REPLICA_WITHOUT_TABLE, "One replica gets " + fault);
    assertThat(maxLateness(teams.billing.kept())).isLessThan(Guarantees.REPLICA_WITHOUT_TABLE);
  }

  /** Without shared reads, each record of a bulk takes a call. */
  private static void limitCalls(Teams teams) {
    teams.s.env().behavior().withoutPartiQl();
    teams.s.at(START - 1, () -> teams.s.env().faults().awsCapacity(CAPACITY));
  }

  private Teams besideABulk(BulkKind kind, ScenarioConfig config) {
    Teams teams = teams(config, DELAY_TOPIC);
    limitCalls(teams);
    teams.billing.bulk(kind, BULK, teams.billing.oneOrAllPartitions(), START);
    teams.writeTimeouts(BULK_END, 1);
    return teams;
  }

  private BulkKind anyBulkOfRequests() {
    return random.nextBoolean() ? BulkKind.CANCELS : BulkKind.REPLACEMENTS;
  }

  private Teams withOwnTopics(String... billingTopics) {
    List<String> lists = Stream.of(billingTopics).map(topic -> topic + "=invoices").toList();
    return teams(
        config(3)
            .with("TOPIC", DELAY_TOPIC + "," + String.join(",", billingTopics))
            .with("TOPIC_TARGETS", DELAY_TOPIC + "=orders; " + String.join("; ", lists)),
        BILLING_TOPIC);
  }

  private Teams teams(ScenarioConfig config, String billingTopic) {
    var s = new Scenario(random.nextLong(), config);
    s.skipFirstPromotion();
    System.out.printf(
        "%d replicas, %d partitions, %s%n",
        config.skews().size(), config.partitions(), config.variables());
    return new Teams(
        s, new TeamLoad(s, DELAY_TOPIC, "orders"), new TeamLoad(s, billingTopic, "invoices"));
  }

  private ScenarioConfig config(int maxReplicas) {
    return ScenarioConfig.DEFAULT
        .shards(1)
        .replicas(1 + random.nextInt(maxReplicas))
        .partitions(List.of(1, 2, 4, 6).get(random.nextInt(4)))
        .with("CANCEL", random.nextBoolean() ? "on" : "packed")
        .with("ID_INDEX", "on");
  }
}
