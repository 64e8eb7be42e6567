package io.delayline.sim.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import java.util.ArrayList;
import java.util.List;

/** Checks that duplicates are bounded and do not grow with the duration of a fault. */
public class DuplicateSimulationTest {
  private static final int SHORT_DELAYS = 480;
  private static final double HANG_START = 8;

  private static final double START = 8;
  private static final double SHORT = 60;
  private static final double LONG = 240;

  /** The default timeout of an append, in seconds. */
  private static final double DELIVERY_TIMEOUT = 8;

  /** Injects a fault between two times. */
  private interface TimedFault {
    void inject(Scenario scenario, double from, double to);
  }

  private record DuplicateStats(
      int duplicateCount, int max, int replicas, List<String> violations) {}

  private static List<String> checkGrowth(ScenarioRun run, ScenarioConfig setup, TimedFault fault) {
    return checkGrowth(run, setup, fault, 30);
  }

  /**
   * Runs the fault for one period and for four. Each replica's recovery probes may cost one
   * duplicate each. The check fails if the total exceeds that and the maximum per record also
   * grows.
   *
   * @param probe the minimum duration of a probe, in seconds
   */
  private static List<String> checkGrowth(
      ScenarioRun run, ScenarioConfig setup, TimedFault fault, double probe) {
    DuplicateStats one = measure(run, setup, fault, SHORT);
    DuplicateStats four = measure(run, setup, fault, LONG);
    List<String> violations = new ArrayList<>(one.violations());
    violations.addAll(four.violations());
    double allowed = one.duplicateCount() + 2 + one.replicas() * (LONG - SHORT) / probe;
    if (four.duplicateCount() > allowed && four.max() > one.max()) {
      violations.add(
          "growth: %d duplicates in %.0f s, %d in %.0f s"
              .formatted(one.duplicateCount(), SHORT, four.duplicateCount(), LONG));
    }
    return violations;
  }

  private static DuplicateStats measure(
      ScenarioRun run, ScenarioConfig setup, TimedFault fault, double seconds) {
    Scenario s = run.scenario(setup);
    for (String target : List.of("t0", "t1")) {
      s.stream(target, 3, 1, 0.02, () -> 12.3);
    }
    s.stream(20, 2, seconds / 20, () -> 6);
    fault.inject(s, START, START + seconds);
    s.outageEndsAt(START + seconds).run(Math.max(s.lastDue(), START + seconds) + 150);
    List<String> violations = s.violations();
    return new DuplicateStats(
        s.duplicateCount(),
        new InvariantChecker(s.env()).maxDeliveries(),
        setup.skews().size(),
        violations);
  }

  /** Only DeleteMessage fails, so SQS redelivers each bundle after every lease. */
  @ScenarioTest
  void boundsDuplicatesWhenDeletesFail(ScenarioRun run) {
    run.assertNoViolations(
        checkGrowth(
            run,
            ScenarioConfig.SCALED,
            (s, from, to) -> s.failCalls(from, to, RemoteOperation.DELETE, CallFault.THROTTLE, 1)));
  }

  /** One target appends records but never acknowledges them. */
  @ScenarioTest
  void boundsDuplicatesWhenAppendsTimeOut(ScenarioRun run) {
    run.assertNoViolations(
        checkGrowth(
            run,
            ScenarioConfig.SCALED,
            (s, from, to) ->
                s.env()
                    .targetFaults()
                    .add(from, to, "t1", TargetFaultSchedule.TargetFault.LOST_RESPONSE, 1),
            DELIVERY_TIMEOUT));
  }

  /** SQS accepts every send, but all responses are lost. */
  @ScenarioTest
  void boundsDuplicatesWhenSendResponsesAreLost(ScenarioRun run) {
    run.assertNoViolations(
        checkGrowth(
            run,
            ScenarioConfig.DEFAULT,
            (s, from, to) -> {
              s.failCalls(from, to, RemoteOperation.SEND, CallFault.LOST_RESPONSE, 1);
              s.stream(6, from, 1, () -> 600);
            },
            (double) RemoteOperation.SEND.timeout().toSeconds()));
  }

  /** One of a bundle's two targets keeps failing. The other must get no duplicates. */
  @ScenarioTest
  void boundsDuplicatesWhenOneTargetFails(ScenarioRun run) {
    run.assertNoViolations(
        checkGrowth(
            run,
            ScenarioConfig.SCALED,
            (s, from, to) ->
                s.env()
                    .targetFaults()
                    .add(from, to, "t1", TargetFaultSchedule.TargetFault.RETRIABLE, 1)));
  }

  /**
   * All Kafka sends fail for minutes, some after the append. Replicas must stop receiving from SQS,
   * so that duplicates do not accumulate.
   */
  @ScenarioTest
  void boundsDuplicatesDuringAKafkaOutage(ScenarioRun run) {
    run.assertNoViolations(
        checkGrowth(
            run,
            ScenarioConfig.SCALED,
            (s, from, to) -> {
              s.env()
                  .targetFaults()
                  .add(
                      from,
                      to,
                      TargetFaultSchedule.ALL,
                      TargetFaultSchedule.TargetFault.LOST_REQUEST,
                      1);
              s.env()
                  .targetFaults()
                  .add(
                      from,
                      to,
                      TargetFaultSchedule.ALL,
                      TargetFaultSchedule.TargetFault.LOST_RESPONSE,
                      0.2);
            }));
  }

  /**
   * Leases can be neither renewed nor released, sends and deletes are slow, and one target of each
   * bundle fails. A replica that ignored lease expiry would requeue the remaining records on each
   * redelivery of the original bundle.
   */
  @ScenarioTest
  void boundsDuplicatesWhenLeaseRenewalsFail(ScenarioRun run) {
    run.assertNoViolations(
        checkGrowth(
            run,
            ScenarioConfig.SCALED,
            (s, from, to) -> {
              s.failCalls(from, to, RemoteOperation.CHANGE_VISIBILITY, CallFault.THROTTLE, 1);
              s.failCalls(from, to, RemoteOperation.SEND, CallFault.SLOW, 0.7);
              s.failCalls(from, to, RemoteOperation.DELETE, CallFault.SLOW, 0.7);
              s.env()
                  .targetFaults()
                  .add(from, to, "t1", TargetFaultSchedule.TargetFault.RETRIABLE, 0.8);
            }));
  }

  /**
   * A replica is paused until its lease expires, and another delivers the records. On resuming, it
   * must drop the records in its delivery timer.
   */
  @ScenarioTest
  void dropsRecordsAfterAPauseBeyondTheLease(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(40, 1, 0.01, () -> s.between(8, 11));
    s.at(8.6, () -> s.env().fleet().pause("a", 30));
    List<String> violations =
        new ArrayList<>(s.allowedLateness(Guarantees.FAILOVER).run().violations());
    if (s.duplicateCount() > 1) {
      violations.add("duplicates: " + s.duplicateCount() + " records by a holder past its lease");
    }
    run.assertNoViolations(violations);
  }

  /** A pause shorter than the lease causes no redelivery. */
  @ScenarioTest
  public void pauseWithinTheLeaseCausesNoDuplicates(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(40, 1, 0.01, () -> s.between(8, 11));
    s.at(8.6, () -> s.env().fleet().pause("a", 3.5));
    List<String> violations =
        new ArrayList<>(s.allowedLateness(Guarantees.FAILOVER).run().violations());
    if (s.duplicateCount() > 0) {
      violations.add("duplicates: " + s.duplicateCount() + " records though the lease lasted");
    }
    run.assertNoViolations(violations);
  }

  /** Receives respond up to 10 s late, so a lease must count from the start of the call. */
  @ScenarioTest
  void toleratesSlowReceives(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(60, 1, 0.5, () -> 8);
    s.failCalls(0, 60, RemoteOperation.RECEIVE, CallFault.SLOW, 0.5);
    run.assertNoViolations(s.outageEndsAt(60).run().violations());
  }

  /** Graceful restarts while records are waiting and in flight must not multiply deliveries. */
  @ScenarioTest
  void boundsDuplicatesDuringGracefulRestarts(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(3));
    s.stream(300, 1, 0.1, () -> new double[] {0.5, 1.5, 1.9, 6}[s.random().nextInt(4)]);
    for (int i = 0; i < 5; i++) {
      String name = List.of("a", "b", "c").get(i % 3);
      s.at(4 + 5 * i, () -> s.env().fleet().stop(name, 1));
    }
    List<String> violations =
        new ArrayList<>(s.allowedLateness(Guarantees.HANDOVER).run().violations());
    if (s.duplicateCount() > 0) {
      violations.add("duplicates: " + s.duplicateCount() + " by planned rebalances");
    }
    run.assertNoViolations(violations);
  }

  /**
   * DynamoDB calls hang during a rolling restart. Pending writes must block neither commits nor
   * revocations, and reread records must be counted. A start needs the purge rules, so their reads
   * succeed.
   */
  @ScenarioTest
  void hangingTableDoesNotBlockRebalances(ScenarioRun run) {
    Scenario s = restartWhileTheTableHangs(run, 10);
    List<String> violations = new ArrayList<>(s.violations());
    var shortDelays = s.env().ledger().entries().subList(0, SHORT_DELAYS);
    double late = Scenario.latenessQuantile(shortDelays, 0.99);
    if (late > Guarantees.ON_TIME) {
      violations.add("p99 of short delays: %.1f s".formatted(late));
    }
    if (s.duplicateCount() - repeatedByTheOutage(s) > s.counterSum(MeterNames.REREAD)) {
      violations.add("duplicates: " + s.duplicateCount() + ", more than was read again");
    }
    if (s.counterSum(MeterNames.REREAD) >= 0.1 * s.env().ledger().entries().size()) {
      violations.add("read again: " + s.counterSum(MeterNames.REREAD) + " records");
    }
    run.assertNoViolations(violations);
  }

  /** A row that is written as the outage begins also goes to SQS, and cannot be rolled back. */
  private static long repeatedByTheOutage(Scenario s) {
    return s.env().ledger().entries().stream()
        .skip(SHORT_DELAYS)
        .filter(each -> Math.abs(SimEnvironment.seconds(each.created) - (HANG_START - 1)) < 1)
        .filter(each -> each.appends.size() - each.sqsDuplicates > 1)
        .count();
  }

  /** A record that still waits for the previous handover gets the lateness of both. */
  @ScenarioTest
  void aStopCanFollowARevocationThatWaitsForTheTable(ScenarioRun run) {
    Scenario s = restartWhileTheTableHangs(run, 4);
    run.assertNoViolations(s.violations());
    assertThat(Scenario.maxLateness(s.env().ledger().entries().subList(0, SHORT_DELAYS)))
        .isLessThan(Guarantees.SLOW_HANDOVER);
  }

  private static Scenario restartWhileTheTableHangs(ScenarioRun run, double every) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(3));
    double end = 10 + 4 * every;
    s.stream(SHORT_DELAYS, 2, (end - 2) / SHORT_DELAYS, () -> s.between(1, 5));
    s.stream(150, 2.05, (end - 4) / 150, () -> s.between(40, 60));
    RemoteOperation.RemoteService.TABLE.operations().stream()
        .filter(call -> call != RemoteOperation.READ_PURGES)
        .forEach(call -> s.failCalls(HANG_START, end, call, CallFault.LOST_REQUEST, 1));
    for (int i = 0; i < 4; i++) {
      String name = List.of("a", "b", "c").get(i % 3);
      s.at(10 + every * i, () -> s.env().fleet().stop(name, 1));
    }
    return s.outageEndsAt(end).run();
  }

  /** A replica is killed after a poll, before SQS, DynamoDB or the target acknowledges. */
  @ScenarioTest
  public void crashAfterAPollLosesNoRecord(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(80, 1, 0.5, () -> new double[] {0.5, 6, 25}[s.random().nextInt(3)]);
    s.failCalls(0, 40, RemoteOperation.SEND, CallFault.SLOW, 0.5);
    s.failCalls(0, 40, RemoteOperation.PUT_ROWS, CallFault.SLOW, 0.5);
    for (int i = 0; i < 6; i++) {
      String name = i % 2 == 0 ? "a" : "b";
      s.at(s.between(3, 40), () -> s.env().fleet().kill(name, 1));
    }
    run.assertNoViolations(s.outageEndsAt(50).run().violations());
  }
}
