package io.delayline.sim.relay.intake;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.SourcePartition;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Urgent records and cancels behind bulk work. Small limits and a slow table make a few thousand
 * records take as long as a real backfill. Delay 14 s leaves a cancel 4 s before its window begins.
 */
class BulkWorkSimulationTest {
  private static final ScenarioConfig INDEXED =
      ScenarioConfig.DEFAULT
          .replicas(1)
          .partitions(2)
          .with("CANCEL", "on")
          .with("ID_INDEX", "on")
          .with("MAX_IN_FLIGHT_RECORDS", "4000");
  private static final int BULK = 4_500;
  private static final double DAY = 86_400;
  private static final double START = 4;

  enum BulkKind {
    MESSAGES_WITH_IDS,
    REPLACEMENTS_BY_ID,
    CANCELS_BY_ID,
    CANCELS_BY_DUE_TIME,
    TIMES_WITH_A_REGION
  }

  @ParameterizedTest
  @EnumSource
  void shortDelaysAndTheirCancelsOvertake(BulkKind kind) {
    Scenario s = scenario(INDEXED);
    if (kind == BulkKind.CANCELS_BY_DUE_TIME) { // In packs, they would be done at once.
      for (int i = 0; i < BULK; i++) {
        s.env().table().fail(TableCall.PUT_PACKS, FakeDelayQueue.CallFault.THROTTLED);
      }
    }
    assertOvertaking(s, kind, BULK);
  }

  @ParameterizedTest
  @EnumSource(names = {"MESSAGES_WITH_IDS", "CANCELS_BY_ID"})
  void theyAlsoOvertakeABulkThatSharesItsReads(BulkKind kind) {
    assertOvertaking(withSlowServices(Seeds.exploredOr(0), INDEXED), kind, 5 * BULK);
  }

  private static void assertOvertaking(Scenario s, BulkKind kind, int records) {
    var load = new IdIndexWorkload(s.env());
    bulk(s, load, kind, records);
    List<TrackedRecord> soon = new ArrayList<>();
    List<TrackedRecord> cancelled = new ArrayList<>();
    List<TrackedRecord> byId = new ArrayList<>();
    var otherTeam = new IdIndexWorkload(s.env(), SimEnvironment.DELAY_TOPIC, "t1");
    // The requests of one target do not overtake each other, so these need the guaranteed margin.
    boolean keepsOrder = kind == BulkKind.CANCELS_BY_ID || kind == BulkKind.REPLACEMENTS_BY_ID;
    for (int i = 0; i < 6; i++) { // The first are written in the middle of the bulk.
      double at = START + 0.1 + i * 0.3;
      soon.add(s.env().produce(at, 6, "t1"));
      soon.add(s.env().produce(at, 1, "t1"));
      // The earlier timestamp shows that the message precedes its request in another partition.
      var message = new Placement(i % 2, at - 2, 2);
      byId.add(load.message("urgent" + i, message, keepsOrder ? 32.1 : 16));
      var _ =
          i % 2 == 0
              ? load.cancel("urgent" + i, on(0, at + 0.11))
              : load.replace("urgent" + i, on(0, at + 0.11), DAY);
      cancelled.add(otherTeam.message("other" + i, message, 16));
      var _ =
          i % 2 == 0
              ? otherTeam.cancel("other" + i, on(0, at + 0.11))
              : otherTeam.replace("other" + i, on(0, at + 0.11), DAY);
      TrackedRecord byDueTime = s.env().produce(at, 14, "t1");
      cancelled.add(byDueTime);
      CancelGenerator.write(
          s.env(), partition(i), at + 0.01, byDueTime.due, new CancelIntent(byDueTime, false));
    }

    run(s, START + 8.5);

    assertThat(s.env().topics().committed(partition(0))).isLessThan(records / 2);
    assertThat(Scenario.maxLateness(soon)).isLessThan(Guarantees.ON_TIME);
    assertThat(cancelled).allMatch(s.env().cancelResults()::isCancelled);
    if (keepsOrder) {
      run(s, START + 60);
    }
    assertThat(byId).allMatch(s.env().cancelResults()::isCancelled);
  }

  /** The replica has not read these messages: as if they were parked long ago and are due now. */
  @Test
  void requestsOfAnotherTargetOvertakeWhenTheirMessagesAreUnknown() {
    Scenario s = scenario(INDEXED);
    var otherTeam = new IdIndexWorkload(s.env(), SimEnvironment.DELAY_TOPIC, "t1");
    List<TrackedRecord> messages =
        List.of(otherTeam.message("a", on(0, 1), 22), otherTeam.message("b", on(1, 1), 22));
    s.at(2.5, () -> s.env().fleet().stop("a", 0.1));
    bulk(s, new IdIndexWorkload(s.env()), BulkKind.CANCELS_BY_ID, BULK);
    otherTeam.cancel("a", on(0, 8));
    otherTeam.replace("b", on(1, 8), DAY);

    run(s, 12.5);

    assertThat(s.env().topics().committed(partition(0))).isLessThan(BULK / 2);
    assertThat(messages).allMatch(s.env().cancelResults()::isCancelled);
  }

  @Test
  void aRequestOfAnotherTargetInTheBulkOvertakesAlthoughItsMessageArrivesLater() {
    Scenario s = scenario(INDEXED);
    var otherTeam = new IdIndexWorkload(s.env(), SimEnvironment.DELAY_TOPIC, "t1");
    bulk(s, new IdIndexWorkload(s.env()), BulkKind.CANCELS_BY_ID, BULK);
    TrackedRecord message = otherTeam.message("a", new Placement(0, START - 1.6, 3.5), 18);
    otherTeam.cancel("a", on(1, START + 0.55));

    run(s, START + 6.5);

    assertThat(s.env().cancelResults().isCancelled(message)).isTrue();
  }

  /** The bulk exceeds what the read-ahead applies early, so these requests wait for polling. */
  @Test
  void messagesWaitForTheirRequestsBehindABulkOfRequests() {
    Scenario s = scenario(INDEXED);
    var load = new IdIndexWorkload(s.env());
    List<TrackedRecord> messages =
        List.of(load.message("a", on(0, 1), 37), load.message("b", on(1, 1), 37));
    s.at(20, () -> s.env().fleet().stop("a", 0.1));
    bulk(s, load, BulkKind.CANCELS_BY_ID, 6 * BULK);
    load.cancel("a", on(0, 8));
    load.replace("b", on(1, 8), DAY);
    TrackedRecord withoutId = load.messageWithoutId(on(0, 35), 6);

    run(s, 45);
    assertThat(messages).noneMatch(s.env().cancelResults()::isCancelled);
    run(s, 150);

    assertThat(messages)
        .allMatch(s.env().cancelResults()::isCancelled)
        .noneMatch(TrackedRecord::delivered);
    assertThat(Scenario.maxLateness(List.of(withoutId))).isLessThan(Guarantees.ON_TIME);
  }

  @Test
  void aCrashDoesNotPutAnUrgentCancelBackBehindTheBulk() {
    Scenario s = new Scenario(Seeds.exploredOr(0), INDEXED);
    var load = new IdIndexWorkload(s.env());
    s.failCalls(0, 30, RemoteOperation.PUT_ROWS, CallFault.SLOW_WITHIN_TIMEOUT, 1);
    s.failCalls(0, 30, RemoteOperation.SEND, CallFault.SLOW_WITHIN_TIMEOUT, 1);
    s.stream("t2", 3 * BULK, START, 0, () -> s.between(DAY, 7 * DAY));
    TrackedRecord message = load.message("a", on(0, 1), 30);
    load.cancel("a", on(0, 7));
    s.at(7.8, () -> s.env().fleet().kill("a", 0.1));
    s.failCalls(7, 7.8, RemoteOperation.PUT_MARKER, CallFault.LOST_REQUEST, 1);
    s.failCalls(7, 7.8, RemoteOperation.READ_INDEX, CallFault.LOST_REQUEST, 1);

    run(s, 20.5);

    assertThat(s.env().topics().committed(partition(0))).isLessThan(BULK);
    assertThat(s.env().cancelResults().isCancelled(message)).isTrue();
  }

  /** With the second seed, the requests are late if the backfill's first messages go ahead. */
  static LongStream backfillSeeds() {
    return Seeds.exploredOr(LongStream.of(0, 420_478_712));
  }

  @ParameterizedTest
  @MethodSource("backfillSeeds")
  void aBatchOfRequestsOvertakesABackfillOfMessages(long seed) {
    Scenario s = scenario(seed, INDEXED);
    var load = new IdIndexWorkload(s.env());
    bulk(s, load, BulkKind.MESSAGES_WITH_IDS, BULK);
    IntStream.range(0, 200).forEach(i -> load.message("earlier" + i, on(0, 1), DAY));
    IntStream.range(0, 200).forEach(i -> load.cancel("earlier" + i, on(0, START + 1)));

    run(s, START + 7);

    assertThat(s.env().topics().committed(partition(0))).isLessThan(BULK / 2);
    assertThat(s.env().cancelResults().resultsById()).hasSize(200);
  }

  @Test
  void aRequestThatWasAppliedEarlyCostsAndReportsNothingTwice() {
    Scenario s = new Scenario(Seeds.exploredOr(0), INDEXED);
    s.env().faults().awsCapacity(4_000);
    var load = new IdIndexWorkload(s.env());
    bulk(s, load, BulkKind.CANCELS_BY_ID, BULK);

    run(s, START + 9);

    assertThat(s.violations()).isEmpty();
    assertThat(s.env().table().contents().entries().size()).isEqualTo(BULK);
    assertThat(s.env().cancelResults().resultsById())
        .extracting(LifecycleEvent::kind)
        .containsOnly(EventType.NOT_FOUND)
        .hasSize(BULK);
  }

  /** These delays are not deferrable, but they fit the limits and so are all in flight at once. */
  @Test
  void aSixSecondDelayOvertakesTenMinuteDelays() {
    Scenario s =
        new Scenario(
            Seeds.exploredOr(0), ScenarioConfig.DEFAULT.replicas(1).with("BUNDLE_BYTES", "1024"));
    s.env().catalog().useRandomValues(600);
    s.at(START, () -> s.env().faults().awsCapacity(20));
    s.stream(2_500, START, 0, () -> s.between(300, 840));
    TrackedRecord soon = s.env().produce(START + 1.5, 6, "t1");

    run(s, START + 10);

    assertThat(Scenario.maxLateness(List.of(soon))).isLessThan(Guarantees.ON_TIME);
  }

  @Test
  void aLargeRecordOvertakesLargeRecordsThatAreDueLater() {
    Scenario s = new Scenario(Seeds.exploredOr(0), ScenarioConfig.DEFAULT.replicas(1));
    s.env().catalog().useLargeRecords(1, s.env().table());
    s.at(START, () -> s.env().faults().awsCapacity(60));
    s.stream(400, START, 0, () -> s.between(DAY, 7 * DAY));
    TrackedRecord soon = s.env().produce(START + 0.5, 6, "t1");
    List<Double> starts = new ArrayList<>();
    List<Double> durations = new ArrayList<>();
    s.on(
        0, RemoteOperation.READ_CHUNK, CallPhase.BEFORE_REQUEST, 3, _ -> starts.add(s.env().now()));
    s.on(
        0,
        RemoteOperation.READ_CHUNK,
        CallPhase.ON_RESPONSE,
        3,
        _ -> durations.add(s.env().now() - starts.getLast()));

    run(s, START + 12);

    // The manual allows for slow calls, and the record's three chunks are read from a busy table.
    double slowReads =
        durations.stream().mapToDouble(each -> Math.max(0, each - Guarantees.SLOW_CALL)).sum();
    assertThat(Scenario.maxLateness(List.of(soon))).isLessThan(Guarantees.ON_TIME + slowReads);
  }

  /** Payloads that are written during the outage go to the table. */
  @Test
  void largeRecordsInTheTableAreOnTimeWhileS3Hangs() {
    Scenario s =
        new Scenario(
            Seeds.exploredOr(0),
            ScenarioConfig.DEFAULT
                .replicas(1)
                .with("S3_BUCKET", "bucket")
                .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0"));
    s.env().catalog().useLargeRecords(1, s.env().table());
    s.env().catalog().useRandomValues(2_000);
    s.stream(24, START, 0, () -> 20);
    s.env()
        .faults()
        .add(8, 60, RemoteOperation.RemoteService.BUCKET.operations(), CallFault.LOST_REQUEST, 1);
    List<TrackedRecord> inTable =
        IntStream.range(0, 6).mapToObj(i -> s.env().produce(9, 15.5 + i, "t1")).toList();

    run(s, 32);

    assertThat(s.env().ledger().entries().subList(0, 24)).noneMatch(TrackedRecord::delivered);
    assertThat(Scenario.maxLateness(inTable)).isLessThan(Guarantees.ON_TIME);
  }

  @Test
  void otherRecordsAreOnTimeWhileTheBurstQueueHangs() {
    Scenario s =
        new Scenario(
            Seeds.exploredOr(0),
            ScenarioConfig.DEFAULT
                .replicas(1)
                .with("BURST_QUEUE", "bursts")
                .with("BUNDLE_BYTES", "2048")
                .with("MAX_IN_FLIGHT_RECORDS", "3000"));
    s.env().hangBurstQueue();
    s.stream(6_000, START, 0, () -> 40);
    List<TrackedRecord> soon =
        IntStream.range(0, 30).mapToObj(i -> s.env().produce(START + i * 0.5, 6, "t1")).toList();

    run(s, START + 45);

    assertThat(Scenario.maxLateness(soon)).isLessThan(Guarantees.ON_TIME);
    assertThat(s.violationsOfTheManual()).isEmpty();
  }

  /** Without shared reads, a small bulk of ids lasts for the whole run. */
  private static Scenario scenario(long seed, ScenarioConfig config) {
    Scenario s = withSlowServices(seed, config);
    s.env().behavior().withoutPartiQl();
    return s;
  }

  private static Scenario scenario(ScenarioConfig config) {
    return scenario(Seeds.exploredOr(0), config);
  }

  private static Scenario withSlowServices(long seed, ScenarioConfig config) {
    Scenario s = new Scenario(seed, config);
    s.at(START, () -> s.env().faults().awsCapacity(380));
    return s;
  }

  /** Writes the records within half a second. They are for target t0, and due in 1 to 7 days. */
  private static void bulk(Scenario s, IdIndexWorkload load, BulkKind kind, int records) {
    for (int i = 0; i < records; i++) {
      Placement at = on(i % 2, START + 0.5 * i / records);
      double delay = s.between(DAY, 7 * DAY);
      var _ =
          switch (kind) {
            case MESSAGES_WITH_IDS -> load.message("bulk" + i, at, delay);
            case REPLACEMENTS_BY_ID -> load.replace("bulk" + i, at, delay);
            case CANCELS_BY_ID -> load.cancel("bulk" + i, at);
            case CANCELS_BY_DUE_TIME ->
                s.env().produce(partition(i), at.created(), delay, "t0", r -> cancelHeaders(r));
            case TIMES_WITH_A_REGION ->
                s.env().produce(partition(i), at.created(), delay, "t0", r -> regionHeaders(r));
          };
    }
  }

  private static List<Header> cancelHeaders(TrackedRecord record) {
    List<Header> headers = CancelIntent.headers(record);
    headers.add(Header.of(HeaderNames.CANCEL, "true"));
    return headers;
  }

  private static List<Header> regionHeaders(TrackedRecord record) {
    String until =
        DateTimeFormatter.ISO_ZONED_DATE_TIME.format(record.due.atZone(ZoneId.of("Europe/Berlin")));
    return List.of(
        Header.of(HeaderNames.TOPIC, record.target),
        Header.of(HeaderNames.ID, record.id),
        Header.of(HeaderNames.UNTIL, until));
  }

  private static SourcePartition partition(int number) {
    return new SourcePartition(SimEnvironment.DELAY_TOPIC, number % 2);
  }

  private static void run(Scenario s, double until) {
    SimulationRunner.withoutLogs(() -> s.run(until));
  }
}
