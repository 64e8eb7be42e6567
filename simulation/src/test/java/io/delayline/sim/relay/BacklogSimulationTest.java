package io.delayline.sim.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.EventScheduler;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.DeliveryDeadlines;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.ScriptedBounds;
import io.delayline.sim.harness.oracle.SimLedger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Simulates overload: overflow, in-flight limits, backlogs and failing targets. */
class BacklogSimulationTest {
  /** The minimum combined read rate of two simulated replicas. */
  private static final double READS_PER_SECOND = 8_000;

  private static List<SimLedger.TrackedRecord> entries(Scenario s, int from, int to) {
    return s.env().ledger().entries().subList(from, to);
  }

  private static List<String> withLatenessCheck(
      List<String> violations, String description, double seconds) {
    List<String> all = new ArrayList<>(violations);
    if (seconds > Guarantees.ON_TIME) {
      all.add("late: %s by %.1f s".formatted(description, seconds));
    }
    return all;
  }

  /** DynamoDB rejects all rows for a minute. Five-second delays share partitions with long ones. */
  @ScenarioTest
  void shortDelaysStayOnTimeWhileParkingFails(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.partitions(2));
    s.stream(600, 2, 0.1, () -> s.between(30, 120));
    s.stream(60, 2.5, 1, () -> 5);
    s.failCalls(5, 60, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
    run.assertNoViolations(
        withLatenessCheck(
            s.run(1_200).violations(),
            "a 5-second record",
            Scenario.maxLateness(entries(s, 600, 660))));
  }

  /**
   * DynamoDB accepts 12 rows per second while 5,000 records wait, most needing their own row.
   * Five-second delays on the same topic must stay on time. They start after the backlog has been
   * read, because until then they would wait for the consumer, not for DynamoDB.
   *
   * <p>For speed, this is 1/40 of the target load of 200,000 records at 500 rows per second. {@code
   * -Dsimulation.throttled=200000} runs the full load.
   */
  @ScenarioTest
  void shortDelaysStayOnTimeWhileParkingIsThrottled(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.DEFAULT.with("MAX_UNCOMMITTED", "10000"));
    int waiting = Integer.getInteger("simulation.throttled", 5_000);
    double read = 5 + waiting / READS_PER_SECOND;
    s.env().table().limitWriteRate(waiting / 400.0);
    s.stream(waiting, 5, 0, () -> s.between(1_000, 5_000));
    s.stream(200, read, 0.5, () -> 5);
    List<SimLedger.TrackedRecord> soon = entries(s, waiting, waiting + 200);
    run.assertNoViolations(
        withLatenessCheck(s.run().violations(), "a 5-second record", Scenario.maxLateness(soon)));
  }

  /**
   * All replicas are down for 25 ticks, with rows due in each. Five-second delays on the same topic
   * start at the restart.
   */
  @ScenarioTest
  void drainsABacklogOldestFirstAfterARestart(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    int backlog = 3_000;
    s.stream(backlog, 1, 0.005, () -> s.between(25, 150));
    s.at(22, () -> s.env().fleet().outage(125));
    s.stream(200, 153, 0.25, () -> 5);
    List<String> violations = s.run().violationsExceptLateness();
    List<String> all = new ArrayList<>(oldestFirst(s, backlog));
    all.addAll(
        DeliveryDeadlines.late(
            s.env(), new ScriptedBounds(153, Guarantees.AFTER_OUTAGE, Guarantees.ON_TIME)));
    all.addAll(violations);
    double inOrder = shareInOrder(entries(s, 0, backlog), Duration.ofSeconds(25));
    if (inOrder <= 0.8) {
      all.add("order: only %.2f of the pairs due five ticks apart".formatted(inOrder));
    }
    List<SimLedger.TrackedRecord> soon = entries(s, backlog, backlog + 200);
    run.assertNoViolations(withLatenessCheck(all, "a 5-second record", Scenario.maxLateness(soon)));
  }

  /** The share of pairs, due at least this far apart, that arrived in order. Random gives 0.5. */
  private static double shareInOrder(List<SimLedger.TrackedRecord> records, Duration apart) {
    var delivered = records.stream().filter(SimLedger.TrackedRecord::delivered).toList();
    long pairs = 0;
    long inOrder = 0;
    for (var older : delivered) {
      Instant limit = older.due.plus(apart);
      for (var newer : delivered) {
        if (!newer.due.isBefore(limit)) {
          pairs++;
          inOrder += older.firstDeliveredAt().isAfter(newer.firstDeliveredAt()) ? 0 : 1;
        }
      }
    }
    return (double) inOrder / pairs;
  }

  /** On average, records due in the first half of the outage are delivered before the others. */
  private static List<String> oldestFirst(Scenario s, int backlog) {
    var middle = SimEnvironment.instant(85);
    var end = SimEnvironment.instant(147);
    double older = meanDelivery(s, backlog, e -> e.due.isBefore(middle));
    double newer = meanDelivery(s, backlog, e -> !e.due.isBefore(middle) && e.due.isBefore(end));
    return older <= newer
        ? List.of()
        : List.of("order: the older half at %.1f, the newer at %.1f".formatted(older, newer));
  }

  private static double meanDelivery(
      Scenario s, int backlog, java.util.function.Predicate<SimLedger.TrackedRecord> which) {
    return entries(s, 0, backlog).stream()
        .filter(which)
        .filter(SimLedger.TrackedRecord::delivered)
        .mapToDouble(e ->
            SimEnvironment.seconds(Duration.between(EventScheduler.START, e.firstDeliveredAt())))
        .average()
        .orElse(0);
  }

  /**
   * DynamoDB never accepts a row. Each bundle circulates in SQS, at most once per 450 s, and is
   * delivered once and on time.
   */
  @ScenarioTest
  void deliversOnTimeThroughOverflowAlone(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.DEFAULT);
    s.stream(20, 10, 10, () -> s.between(5_000, 12_000));
    s.failCalls(0, 1e6, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
    List<String> violations = new ArrayList<>(s.run().violations());
    double cycles = s.counterSum(MeterNames.BUNDLES, "kind", "received") / 20;
    if (cycles > 12_000 / 450.0 + 2) {
      violations.add("cycles: %.1f for each record".formatted(cycles));
    }
    run.assertNoViolations(violations);
  }

  /** Slow SQS sends exhaust intake's capacity while queued bundles become due. */
  @ScenarioTest
  void aBurstDoesNotStarveTheDrain(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.with("MAX_IN_FLIGHT_RECORDS", "100"));
    s.stream(16, 1, 0.5, () -> 15);
    s.stream(1_000, 10, 0.01, () -> 18);
    s.failCalls(10, 35, RemoteOperation.SEND, CallFault.SLOW, 1);
    List<String> violations = s.run().violationsOfTheManual();
    run.assertNoViolations(
        withLatenessCheck(violations, "a drained bundle", Scenario.maxLateness(entries(s, 0, 16))));
  }

  /** Row writes take seconds. A burst of long delays shares partitions with five-second delays. */
  @ScenarioTest
  void slowRowWritesDoNotDelayShortDelays(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.with("MAX_IN_FLIGHT_RECORDS", "300"));
    s.stream(3_000, 10, 0.004, () -> s.between(60, 80));
    s.stream(40, 10, 0.5, () -> 5);
    s.failCalls(10, 35, RemoteOperation.PUT_ROWS, CallFault.SLOW, 1);
    List<String> violations = s.run(1_100).violationsOfTheManual();
    run.assertNoViolations(
        withLatenessCheck(
            violations, "a 5-second record", Scenario.maxLateness(entries(s, 3_000, 3_040))));
  }

  /** With minimal limits, due records for a failing target precede others in every partition. */
  @ScenarioTest
  void failingTargetDoesNotBlockIntake(ScenarioRun run) {
    Scenario s =
        run.scenario(
            ScenarioConfig.SCALED
                .partitions(2)
                .with("MAX_UNCOMMITTED", "100")
                .with("MAX_IN_FLIGHT_RECORDS", "100"));
    s.stream("t1", 300, 1, 0.05, () -> 0.5);
    s.stream(40, 1.5, 1, () -> 10);
    s.env().targetFaults().add(0, 60, "t1", TargetFaultSchedule.TargetFault.RETRIABLE, 1);
    List<String> violations = s.outageEndsAt(60).run().violations();
    run.assertNoViolations(
        withLatenessCheck(
            violations, "behind a broken target", Scenario.maxLateness(entries(s, 300, 340))));
  }

  /** With minimal limits and half of all calls throttled, all work still completes. */
  @ScenarioTest
  void smallestBudgetsNeverDeadlock(ScenarioRun run) {
    Scenario s =
        run.scenario(
            ScenarioConfig.SCALED
                .partitions(2)
                .pageRows(1)
                .with("MAX_UNCOMMITTED", "100")
                .with("MAX_IN_FLIGHT_RECORDS", "100")
                .with("BUNDLE_BYTES", "1024"));
    double[] delays = {0, 1, 5, 19.5, 21, 40};
    s.stream("t1", 600, 1, 0.1, () -> delays[s.random().nextInt(delays.length)]);
    for (RemoteOperation.RemoteService service : RemoteOperation.RemoteService.values()) {
      s.env().faults().add(0, 60, service.operations(), CallFault.THROTTLE, 0.5);
    }
    s.env().targetFaults().add(20, 40, "t1", TargetFaultSchedule.TargetFault.RETRIABLE, 0.7);
    run.assertNoViolations(s.outageEndsAt(60).run(1_300).violations());
  }

  /**
   * The frontier is an hour ahead, as after a clock error. During that hour every row is a late
   * write: its bundle waits up to 900 s in SQS, is parked again and is late again. Each record is
   * still delivered once.
   */
  @ScenarioTest
  void repeatedLateWritesCauseNoDuplicates(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.DEFAULT.shards(2));
    long second = EventScheduler.START.getEpochSecond() + 4_500 + 900;
    s.at(5, () -> s.env().table().checkpoints().raiseFrontier(second));
    s.stream(30, 400, 20, () -> s.between(1_000, 4_200));
    List<String> violations = new ArrayList<>(s.run().violations());
    if (s.duplicateCount() > 0) {
      violations.add("duplicates: " + s.duplicateCount());
    }
    run.assertNoViolations(violations);
  }

  /**
   * Replica a writes a row and is paused before its late-write check. Replica b takes over the
   * partition, writes the same row in time and commits. The frontier advances while promotion lags.
   * Replica a resumes, finds its row behind the frontier, and is killed while moving it to SQS. If
   * it had deleted the row before sending the bundle, the record would be lost.
   */
  @ScenarioTest
  void staleWriterRollbackLosesNoRecord(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.shards(1).partitions(2));
    s.stream(3, 12, 0.05, () -> 34);
    s.on(
        12,
        RemoteOperation.PUT_ROWS,
        CallPhase.ON_RESPONSE,
        1,
        process -> {
          s.env().fleet().pause(process.name(), 22);
          return true;
        });
    s.failCalls(22, 60, RemoteOperation.READ_ROWS, CallFault.THROTTLE, 1);
    s.killOn(12, RemoteOperation.ROLL_BACK_ROW, CallPhase.AFTER_EFFECT, 2, 1);
    run.assertNoViolations(s.outageEndsAt(60).run().violations());
  }

  /** After the outage, promotion needs most of a minute to read up to the frontier. */
  @ScenarioTest
  void aRowThatIsDueDoesNotWaitForTheReadsOfLaterSeconds(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.DEFAULT.replicas(1).shards(1)).withSteadyServices();
    s.env().faults().awsLatency(50);
    var overdue = s.env().produce(10, 1_020, "t0");
    var dueSoon = s.env().produce(10, 1_060, "t0");
    s.at(50, () -> s.env().fleet().kill("a", 990));
    run.assertNoViolations(s.run(1_200).violationsExceptLateness());
    assertThat(overdue.firstDeliveredAt())
        .isBefore(SimEnvironment.instant(1_040 + Guarantees.AFTER_OUTAGE));
    assertThat(Scenario.maxLateness(List.of(dueSoon))).isLessThan(Guarantees.ON_TIME);
  }
}
