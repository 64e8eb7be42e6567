package io.delayline.sim.relay.delivery;

import static io.delayline.sim.harness.Scenario.maxLateness;
import static io.delayline.sim.harness.workload.ShopLoad.partition;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RejectReason;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SeriesOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.harness.workload.ShopLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rejected records wait in SQS while the dead-letter topic fails. All times are in seconds. */
@ExtendWith(MutedLogs.class)
class DeadLetterOutageSimulationTest {
  private static final double END = 120;
  private static final int FEW_CALLS = 15;
  private static final ScenarioConfig DEFAULTS =
      ScenarioConfig.DEFAULT.shards(1).with("CANCEL", "on").with("ID_INDEX", "on");

  /** The topic is missing, denied or too small, and more records wait than any limit allows. */
  @ParameterizedTest
  @EnumSource(names = {"RETRIABLE", "DENIED", "PERMANENT"})
  void theRecordsAndRequestsBehindThemAreOnTime(TargetFault fault) {
    var s =
        new Scenario(
            Seeds.exploredOr(0),
            ShopLoad.CONFIG.with("MAX_UNCOMMITTED", "2500").with("MAX_IN_FLIGHT_RECORDS", "2500"));
    var shop = new ShopLoad(s.withSteadyServices());
    s.env().catalog().useLargeRecords(997, s.env().table());
    s.env().targetFaults().add(0, END, SimEnvironment.DEAD_LETTER_TOPIC, fault, 1);
    List<TrackedRecord> invalid = new ArrayList<>();
    for (int i = 0; i < 6_000; i++) {
      invalid.add(s.env().produce(partition(2), 10 + i / 500.0, 0, ""));
    }
    shop.orders(5, 60, 2, 45, 14);
    List<TrackedRecord> probes = new ArrayList<>(shop.probes(2, 5, 95));
    probes.addAll(shop.probesWithoutIds(2, 5, 95));
    Set<RejectReason> reasons = EnumSet.noneOf(RejectReason.class);
    s.env().onDeadLetter(letter -> reasons.add(letter.rejection().reason()));

    s.run(END);
    assertThat(maxLateness(probes)).isLessThan(Guarantees.ON_TIME);
    assertThat(shop.violationsOfResults()).isEmpty();
    assertThat(shop.problems()).isNotEmpty().allMatch(text -> text.contains("delay.dlt"));

    assertThat(s.run(END + Guarantees.AFTER_OUTAGE).violations()).isEmpty();
    assertThat(invalid).allMatch(record -> record.rejectedBy.size() == 1);
    assertThat(reasons).containsExactly(RejectReason.MISSING_TARGET);
  }

  /** Each record is in a bundle of its own. The bundles of a missing target were due in SQS. */
  @ParameterizedTest
  @CsvSource({"RETRIABLE, '', 1", "DENIED, '', 3", "PERMANENT, '', 2", "RETRIABLE, missing, 2"})
  void waitingRecordsCostAFewCallsAMinute(TargetFault fault, String target, int replicas) {
    double end = 2_100;
    Scenario s = outage(DEFAULTS.replicas(replicas), fault, end);
    List<TrackedRecord> rejected = oneASecond(s, 600, target);

    assertThat(callsAMinute(s, 1_200, end)).isLessThan(FEW_CALLS);

    assertThat(s.run(end + Guarantees.AFTER_OUTAGE).violations()).isEmpty();
    assertThat(rejected).allMatch(record -> record.rejectedBy.size() == 1);
  }

  /** The sweep must not take the waiting occurrences for lost. */
  @Test
  void waitingSeriesCostAFewCallsAMinuteAndLoseNoOccurrence() {
    double end = 900;
    Scenario s = outage(DEFAULTS, TargetFault.RETRIABLE, end);
    s.env().queue().retainFor(Duration.ofHours(1));
    List<SeriesWorkload.Request> series = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      var times = Timetable.every(60, 20 + i);
      series.add(s.env().series().define("s" + i, "missing", Placement.on(0, 5), times));
    }

    assertThat(callsAMinute(s, 600, end)).isLessThan(FEW_CALLS);

    s.run(end + Guarantees.AFTER_OUTAGE);
    for (SeriesWorkload.Request each : series) {
      assertThat(each.outputs.getFirst().due())
          .isEqualTo(each.dueBefore(SimEnvironment.instant(end)).getFirst());
    }
    assertThat(new SeriesOracle(s.env()).wrongCopyCounts()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 300})
  void recordsOutliveTheRetentionOfTheQueue(int retention) {
    double end = 3 * retention;
    Scenario s = outage(DEFAULTS, TargetFault.RETRIABLE, end);
    s.env().queue().retainFor(Duration.ofSeconds(retention));
    s.env().catalog().useLargeRecords(3, s.env().table());
    s.env().targetFaults().add(0, end, "t0", TargetFault.RETRIABLE, 1);
    List<TrackedRecord> rejected = new ArrayList<>(oneASecond(s, 20, ""));
    rejected.addAll(oneASecond(s, 20, "missing"));
    List<TrackedRecord> unavailable = oneASecond(s, 20, "t0");
    SeriesWorkload.Request series =
        s.env()
            .series()
            .define("s", "missing", Placement.on(0, 5), Timetable.every(30, 20).until(100));

    s.run(end + Guarantees.AFTER_OUTAGE);

    assertThat(rejected).allMatch(record -> !record.rejectedBy.isEmpty());
    assertThat(unavailable).allMatch(TrackedRecord::delivered);
    assertThat(series.outputs.getFirst().due()).isEqualTo(SimEnvironment.instant(20));
    assertThat(s.outageEndsAt(end).violations()).isEmpty();
  }

  @Test
  void recordsArriveSoonAfterTheirTargetIsCreatedWhileOthersGoOnWaiting() {
    Scenario s = outage(DEFAULTS, TargetFault.RETRIABLE, 2_000);
    oneASecond(s, 20, "");
    oneASecond(s, 20, "missing");
    List<TrackedRecord> repaired = oneASecond(s, 20, "created");
    s.at(700, () -> s.env().targetTopics().create("created", 1));

    s.run(700 + Guarantees.AFTER_OUTAGE);

    assertThat(repaired).allMatch(TrackedRecord::delivered);
  }

  /** The topic takes every record except those that wait, as if they were too large. */
  @Test
  void recordsThatTheTopicRefusesDoNotHoldBackThoseOfALaterOutage() {
    Scenario s = outage(DEFAULTS, TargetFault.NONE, 0);
    List<TrackedRecord> tooLarge = oneASecond(s, 50, "");
    tooLarge.forEach(record -> s.env().deadLetters().refuse(record));
    s.env().targetFaults().add(900, 1_000, SimEnvironment.DEAD_LETTER_TOPIC, TargetFault.DENIED, 1);
    List<TrackedRecord> small = new ArrayList<>();
    for (int at = 100; at < 1_000; at += 5) {
      small.add(s.env().produce(at, 0, ""));
    }

    assertThat(callsAMinute(s, 600, 900)).isLessThan(FEW_CALLS);

    s.run(1_000 + Guarantees.AFTER_OUTAGE);
    assertThat(small).allMatch(record -> record.rejectedBy.size() == 1);
    assertThat(tooLarge).allMatch(record -> record.rejectedBy.isEmpty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherReplicaTakesTheWaitingRecordsOver(boolean crashes) {
    double end = 710;
    Scenario s = outage(DEFAULTS, TargetFault.RETRIABLE, end);
    List<TrackedRecord> rejected = oneASecond(s, 50, "");
    s.at(700, crashes ? () -> s.env().fleet().kill("a", 1) : () -> s.env().fleet().stop("a", 1));

    s.run(end + Guarantees.AFTER_OUTAGE + (crashes ? Guarantees.ABANDONED_WAIT : 0));

    assertThat(rejected).allMatch(record -> record.rejectedBy.size() == 1);
  }

  /** The replica may keep 20 bundles invisible. The others wait with a delay. */
  @Test
  void recordsBeyondTheInFlightQuotaReturnRarelyAndDelayNoOthers() {
    double end = 900;
    Scenario s = outage(DEFAULTS.replicas(1), TargetFault.RETRIABLE, end);
    s.env().queue().limitInFlight(240);
    List<TrackedRecord> rejected = oneASecond(s, 40, "");
    List<TrackedRecord> others =
        List.of(s.env().produce(100, 20, "t0"), s.env().produce(300, 20, "t0"));

    assertThat(callsAMinute(s, 500, end)).isLessThan(FEW_CALLS);

    s.run(2 * end);
    assertThat(rejected).allMatch(record -> record.rejectedBy.size() == 1);
    assertThat(maxLateness(others)).isLessThan(Guarantees.ON_TIME);
  }

  private static Scenario outage(ScenarioConfig config, TargetFault fault, double end) {
    var s = new Scenario(Seeds.exploredOr(0), config).withSteadyServices();
    s.skipFirstPromotion();
    s.env().targetFaults().add(0, end, SimEnvironment.DEAD_LETTER_TOPIC, fault, 1);
    return s;
  }

  private static List<TrackedRecord> oneASecond(Scenario s, int records, String target) {
    return IntStream.range(0, records).mapToObj(i -> s.env().produce(10 + i, 10, target)).toList();
  }

  /** Counts the calls to the delay queue, except the empty receives of an idle replica. */
  private static double callsAMinute(Scenario s, double from, double to) {
    s.run(from);
    int before = calls(s.env().queue());
    s.run(to);
    double rate = (calls(s.env().queue()) - before) * 60 / (to - from);
    System.out.printf("%.1f SQS calls a minute%n", rate);
    return rate;
  }

  private static int calls(FakeDelayQueue queue) {
    return queue.calls(QueueCall.SEND)
        + queue.calls(QueueCall.DELETE)
        + queue.calls(QueueCall.CHANGE_VISIBILITY)
        + queue.successfulReceives();
  }
}
