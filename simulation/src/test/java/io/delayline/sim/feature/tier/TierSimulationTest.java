package io.delayline.sim.feature.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableContents;
import io.delayline.model.RejectReason;
import io.delayline.relay.park.AdaptiveRateLimiter;
import io.delayline.relay.park.ParkedStore;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.workload.CancelGenerator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs replicas with the S3 tier through faults, and counts what they pay. */
@ExtendWith(MutedLogs.class)
class TierSimulationTest {
  /** Cheap objects send even the few small records of a simulation through S3. */
  private static final ScenarioConfig TIERED =
      ScenarioConfig.SCALED
          .with("S3_BUCKET", "bucket")
          .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0");

  private static final ScenarioConfig REAL_PRICES =
      ScenarioConfig.DEFAULT.replicas(1).with("S3_BUCKET", "bucket");
  private static final Set<RemoteOperation> S3 = RemoteOperation.RemoteService.BUCKET.operations();

  private static Scenario scattered(long seed, ScenarioConfig setup) {
    Scenario s = new Scenario(seed, setup);
    s.stream(300, 5, 0.05, () -> s.between(10, 70));
    return s;
  }

  private static double records(Scenario s, String kind) {
    return s.counterSum(MeterNames.TIER_RECORDS, "kind", kind);
  }

  private static List<String> problems(Scenario s) {
    return s.env().fleet().all().stream()
        .flatMap(member -> member.replica().problems().stream())
        .toList();
  }

  @Test
  void deliversAndCancelsOnTimeWhileAFifthOfS3CallsFail() {
    Scenario s = scattered(Seeds.exploredOr(1), TIERED.with("CANCEL", "on"));
    s.stream(300, 20, 0.05, () -> s.between(10, 55)); // A few failed writes leave enough in S3.
    new CancelGenerator(s.env(), s.random(), s.lastDue()).generate(true);
    s.env().faults().add(0, 200, S3, CallFault.SERVER_ERROR, 0.2);

    assertThat(s.run(100).violations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
    assertThat(records(s, "regrouped")).isGreaterThan(100);
    assertThat(s.counterSum(MeterNames.CANCELLED)).isGreaterThan(30);
  }

  @ParameterizedTest
  @EnumSource(names = {"PUT_OBJECT", "READ_OBJECT", "PUT_ROWS", "SEND"})
  void survivesCrashesAfterEachStep(RemoteOperation step) {
    Scenario s = scattered(Seeds.exploredOr(2), TIERED);
    s.killOn(8, step, CallPhase.AFTER_EFFECT, 1, 1);
    s.killOn(20, step, CallPhase.AFTER_EFFECT, 1, 1);
    s.killOn(20, step, CallPhase.AFTER_EFFECT, 2, 0.5);

    assertThat(s.run(140).violationsOfTheManual()).isEmpty();
    assertThat(s.env().fleet().all()).hasSizeGreaterThan(3);
  }

  @Test
  void stopsAndRebalancesWithoutDuplicates() {
    Scenario s = scattered(Seeds.exploredOr(3), TIERED);
    s.at(9.3, () -> s.env().fleet().stop("a", 1));
    s.on(
        18,
        RemoteOperation.READ_OBJECT,
        CallPhase.AFTER_EFFECT,
        2,
        process -> {
          s.env().fleet().stop(process.name(), 1);
          return true;
        });

    assertThat(s.run(100).violations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
  }

  @Test
  void regroupedRowsNeedTheLateWriteCheck() {
    ScenarioAssertions.assertDetected(
        Safeguard.LATE_WRITE_CHECK, this::losesNoRowThatIsRegroupedLate, "lost");
  }

  @ScenarioTest
  void losesNoRowThatIsRegroupedLate(ScenarioRun run) {
    Scenario s = run.scenario(TIERED);
    s.stream(300, 5, 0.01, () -> s.between(30, 70));
    s.on(
        10,
        RemoteOperation.PUT_ROWS,
        CallPhase.BEFORE_REQUEST,
        1,
        process -> {
          process.pauseUntil(s.env().scheduler().now() + SimEnvironment.nanos(14));
          return true;
        });

    run.assertNoViolations(new InvariantChecker(s.run(120).env()).lost());
  }

  @Test
  void writesInlineAndStaysOnTimeDuringAnS3Outage() {
    Scenario s = scattered(Seeds.exploredOr(5), TIERED);
    s.env().faults().add(20, 120, S3, CallFault.LOST_REQUEST, 1);
    s.stream("t1", 100, 21, 0.2, () -> s.between(1, 60));

    assertThat(problems(s.run(60))).anyMatch(text -> text.contains("GetObject"));
    assertThat(s.env().fleet().all()).allMatch(member -> member.replica().notReady().isEmpty());
    assertThat(s.run(170).violationsOfTheManual()).isEmpty();
    assertThat(Scenario.maxLateness(s.env().ledger().entries().subList(300, 400)))
        .isLessThan(Guarantees.ON_TIME);
    assertThat(records(s, "fallback")).isGreaterThan(50);
    assertThat(s.counterSum(MeterNames.REJECTED)).isZero();
  }

  /** Two objects of ten records each, whose references share an SQS message. */
  private static Scenario twoObjects() {
    Scenario s = new Scenario(Seeds.exploredOr(6), TIERED.replicas(1).shards(1));
    s.env().behavior().withoutMissedDeletes();
    s.stream(10, 5, 0, () -> 55);
    s.stream(10, 10, 0, () -> 50);
    assertThat(s.run(15).env().bucket().objects()).hasSize(2);
    return s;
  }

  private static String firstKey(Scenario s) {
    return s.env().bucket().objects().keySet().iterator().next();
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "checksum"})
  void deadLettersAndReportsAnUnreadableObject(String defect) {
    Scenario s = twoObjects();
    s.env().deadLetters().expect(RejectReason.UNREADABLE);
    s.env()
        .bucket()
        .objects()
        .compute(firstKey(s), (_, _) -> defect.equals("missing") ? null : new byte[9_999]);

    assertThat(s.run(70).violations()).isEmpty();
    assertThat(s.env().ledger().entries())
        .allMatch(entry -> entry.delivered() == (entry.number >= 10));
    assertThat(s.counterSum(MeterNames.SLICES_LOST)).isOne();
    assertThat(problems(s)).singleElement().asString().contains("s3://bucket/32d/", defect);
  }

  @Test
  void retriesADeniedObjectWithoutDelayingOthers() {
    Scenario s = twoObjects();

    s.env().bucket().deny(firstKey(s)::equals);
    assertThat(s.run(61).env().ledger().entries())
        .allMatch(entry -> entry.delivered() == (entry.number >= 10));

    s.env().bucket().deny(_ -> false);
    assertThat(s.run(100).env().ledger().entries()).allMatch(entry -> entry.appends.size() == 1);
  }

  @Test
  void keepsReferencesUntilAReplicaHasTheBucket() {
    Scenario s = twoObjects();
    s.env().fleet().configure("a", SimTimeScale.SCALED.config(Map.of()));
    s.at(16, () -> s.env().fleet().stop("a", 0));
    assertThat(problems(s.run(65))).anyMatch(text -> text.contains("DELAYLINE_S3_BUCKET"));

    s.env()
        .fleet()
        .configure("a", SimTimeScale.SCALED.config(TIERED.with("S3_WRITES", "off").variables()));
    s.at(66, () -> s.env().fleet().stop("a", 0));
    s.stream(10, 80, 0, () -> 30);
    assertThat(s.run(120).env().ledger().entries()).allMatch(entry -> entry.appends.size() == 1);
    assertThat(s.env().bucket().puts()).isEqualTo(2);
  }

  @Test
  void parksAnOverflowedReferenceWithoutReadingIt() {
    Scenario s = new Scenario(Seeds.exploredOr(7), REAL_PRICES);
    s.env().behavior().withoutMissedDeletes();
    s.env().catalog().useRandomValues(1_000);
    s.stream(50, 5, 0, () -> 7_200);
    s.failCalls(0, 20, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);

    assertThat(s.run(910).env().table().writes().parkedRecords()).isEqualTo(50);
    assertThat(s.env().bucket().puts()).isOne();
    assertThat(s.env().bucket().reads()).isZero();
  }

  @Test
  void storesALargeRecordAsOneObjectAndDeadLettersItIfThatIsMissing() {
    Scenario s = new Scenario(Seeds.exploredOr(8), REAL_PRICES);
    s.env().behavior().withoutMissedDeletes();
    s.env().catalog().useRandomValues(1 << 20);
    s.stream(2, 5, 1, () -> 20);
    assertThat(s.run(10).env().table().contents().chunks())
        .hasSize(2)
        .allMatch(chunk -> chunk.bytes().length < 200);
    assertThat(s.env().bucket().puts()).isEqualTo(2);

    s.env().bucket().objects().remove(firstKey(s));
    var intact = s.run(28).env().ledger().entries().getLast();

    assertThat(intact.delivered() && !intact.altered).isTrue();
    assertThat(s.counterSum(MeterNames.REJECTED, "reason", "UNREADABLE")).isOne();
    assertThat(problems(s)).singleElement().asString().contains("the object is missing");
  }

  /** A longer run, with {@code -Dsimulation.tier.seconds=600}, spreads the cost of starting. */
  @ParameterizedTest
  @CsvSource({"3600, 604800, 60, 0.1", "3600, 3600, 5, 0.05"})
  void meetsTheWriteUnitTargetsAt600RecordsPerSecond(
      int minDelay, int maxDelay, int defaultSeconds, double limit) {
    int seconds = Integer.getInteger("simulation.tier.seconds", defaultSeconds);
    int records = 600 * seconds;
    Scenario s = new Scenario(Seeds.exploredOr(9), REAL_PRICES);
    s.env().behavior().withoutMissedDeletes();
    s.env().catalog().useRandomValues(1_000);
    s.stream(records, 5, 1.0 / 600, () -> s.between(minDelay, maxDelay));

    TableContents table = s.run(seconds + 400).env().table().contents();

    // An inline row is also deleted.
    double units =
        table.rowKeys().stream()
            .flatMap(key -> table.rows(key).stream())
            .map(row -> ((ParkedStore.StoredRow) row).bundle())
            .mapToInt(
                bundle -> AdaptiveRateLimiter.writeUnits(bundle) * (bundle.isReference() ? 1 : 2))
            .sum();
    System.out.printf(
        "S3 tier, delays of %d to %d s: %.4f write units and %.4f PUTs per record%n",
        minDelay, maxDelay, units / records, (double) s.env().bucket().puts() / records);
    assertThat(s.counterSum(MeterNames.PARKED)).isEqualTo(records);
    assertThat(s.env().queue().size()).isZero();
    assertThat(records(s, "regrouped") > 0.9 * records).isEqualTo(minDelay < maxDelay);
    assertThat(units / records).isLessThan(limit);
  }

  /** Each replica parks several times its memory for slices in each window. */
  private static Scenario heavy(long seed, ScenarioConfig setup) {
    Scenario s = new Scenario(seed, setup.with("MAX_IN_FLIGHT_BYTES", "4194304"));
    s.env().catalog().useRandomValues(4_000);
    s.stream(9_000, 5, 1.0 / 600, () -> s.between(40, 640));
    return s;
  }

  @Test
  void stripesMakeTheSlicesOfAHeavyLoadLarger() {
    assertThat(regroupedSlicesWith(4)).isLessThan(regroupedSlicesWith(1) * 2 / 3);
  }

  private static long regroupedSlicesWith(int shards) {
    Scenario s = heavy(Seeds.exploredOr(11), TIERED.replicas(1).shards(shards));
    TableContents table = s.run(60).env().table().contents();

    assertThat(records(s, "regrouped")).isGreaterThan(8_000);
    return table.rowKeys().stream()
        .filter(key -> key.second() % 6 == 0)
        .mapToLong(key -> table.rows(key).size())
        .sum();
  }

  @Test
  void deliversAndCancelsAStripedLoadDespiteCrashes() {
    Scenario s = heavy(Seeds.exploredOr(12), TIERED.shards(4).with("CANCEL", "packed"));
    s.killOn(18, RemoteOperation.PUT_ROWS, CallPhase.AFTER_EFFECT, 1, 1);
    s.killOn(22, RemoteOperation.READ_OBJECT, CallPhase.AFTER_EFFECT, 5, 1);
    new CancelGenerator(s.env(), s.random(), s.lastDue()).generate(true);

    assertThat(s.run(700).violationsOfTheManual()).isEmpty();
    assertThat(s.counterSum(MeterNames.CANCELLED)).isPositive();
  }

  @Test
  void mergesSlicesIntoFullBundlesThatCrossTheQueueOnce() {
    Scenario s = new Scenario(Seeds.exploredOr(10), REAL_PRICES.shards(1));
    s.env().behavior().withoutMissedDeletes();
    s.env().catalog().useRandomValues(1_000);
    for (int i = 0; i < 1_000; i++) {
      double created = 5 + i * 0.02;
      s.env().produce(created, s.between(1_450, 1_499.9) - created, "t0");
    }

    s.run(200);
    assertThat(
            s.env().fleet().all().getFirst().registry().get(MeterNames.UNCOMMITTED).gauge().value())
        .isZero();
    assertThat(s.run(1_505).violations()).isEmpty();
    assertThat(s.counterSum(MeterNames.RECORDS_PROMOTED)).isEqualTo(1_000);
    assertThat(s.counterSum(MeterNames.BUNDLES, "kind", "received"))
        .as("one per second, and the references")
        .isEqualTo(51);
  }
}
