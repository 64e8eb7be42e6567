package io.delayline.sim.feature.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.SourcePartition;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Simulates races between cancellation and delivery. Results must stay correct under all faults.
 */
public class CancelSimulationTest {
  private static final ScenarioConfig SETUP = ScenarioConfig.SCALED.with("CANCEL", "on");

  private static SourcePartition partition(int number) {
    return new SourcePartition(SimEnvironment.DELAY_TOPIC, number);
  }

  private static void cancel(
      Scenario s, SimLedger.TrackedRecord message, double at, boolean replaces) {
    var due = replaces ? message.due.plusMillis(3_000) : message.due;
    CancelGenerator.write(
        s.env(), partition(s.random().nextInt(4)), at, due, new CancelIntent(message, replaces));
  }

  private static List<String> requireBothResults(Scenario s, List<String> violations) {
    for (EventType kind : List.of(EventType.CANCELLED, EventType.TOO_LATE)) {
      if (s.env().cancelResults().count(kind) == 0) {
        violations.add("no cancel had the result " + kind);
      }
    }
    return violations;
  }

  /**
   * DynamoDB stores a marker in time, but responds seconds later or after the timeout. The
   * delivering replica may or may not have read the markers by then.
   */
  @ScenarioTest
  void toleratesLateMarkerAcknowledgements(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    s.failCalls(0, 200, RemoteOperation.PUT_MARKER, CallFault.SLOW, 0.9);
    s.failCalls(0, 200, RemoteOperation.DECIDE_MARKER, CallFault.SLOW, 0.3);
    for (int i = 0; i < 60; i++) {
      double created = 5 + 1.5 * i;
      double delay = s.between(15, 60);
      SimLedger.TrackedRecord message = s.env().produce(created, delay, "t0");
      cancel(s, message, created + delay - CancelGenerator.WINDOW - s.between(0, 2), i % 3 == 0);
    }
    run.assertNoViolations(requireBothResults(s, s.run().violationsOfTheManual()));
  }

  /** Every other cancel names the millisecond before its message, for which nothing was written. */
  @ScenarioTest
  void reportsMissedCancelsAndCountsAllInTheBacklog(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.DEFAULT.with("CANCEL", "packed"));
    SimEnvironment env = s.env();
    for (int i = 0; i < 40; i++) {
      SimLedger.TrackedRecord message = env.produce(20, 200.5 + i, "t0");
      SimLedger.TrackedRecord named = message;
      if (i % 2 == 1) {
        named =
            env.ledger()
                .register(message.partition, message.created, message.due.minusMillis(1), "t0");
        named.id = message.id;
        env.catalog().registerReplacement(named.id, named.due, named.number);
      }
      cancel(s, named, 30, false);
    }
    run.assertNoViolations(s.run().violations());
    // The 20 missed messages count once for each delivery, because SQS can return a deleted one.
    List<SimLedger.TrackedRecord> delivered =
        env.ledger().entries().stream().filter(SimLedger.TrackedRecord::delivered).toList();
    assertThat(delivered).hasSize(20);
    assertThat(s.counterSum(MeterNames.CANCELS_MISSED))
        .isEqualTo(delivered.stream().mapToInt(each -> each.appends.size()).sum());
    assertThat(
            env.table().backlog().read(0, Long.MAX_VALUE).stream()
                .mapToLong(BacklogMinute::cancelledRecords)
                .sum())
        .isEqualTo(40);
  }

  /** Each call takes seconds, so delivering replicas read markers that are still undecided. */
  @ScenarioTest
  public void toleratesReadsOfUndecidedMarkers(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    for (RemoteOperation operation :
        List.of(RemoteOperation.PUT_MARKER, RemoteOperation.READ_WATERMARK)) {
      s.failCalls(0, 200, operation, CallFault.SLOW_WITHIN_TIMEOUT, 0.9);
    }
    s.failCalls(0, 200, RemoteOperation.DECIDE_MARKER, CallFault.SLOW, 0.9);
    for (int i = 0; i < 100; i++) {
      double created = 5 + i;
      double delay = s.between(15, 40);
      SimLedger.TrackedRecord message = s.env().produce(created, delay, "t0");
      cancel(
          s, message, created + delay - CancelGenerator.WINDOW - s.between(0.1, 0.6), i % 3 == 0);
    }
    run.assertNoViolations(s.run().violationsOfTheManual());
  }

  /** A message's partition lags while its cancel is read from another partition. */
  @ScenarioTest
  void appliesACancelReadBeforeItsMessage(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    List<SimLedger.TrackedRecord> cancelled = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      double created = 5 + i;
      double due = created + s.between(20, 60);
      SimEnvironment env = s.env();
      SimLedger.TrackedRecord message =
          env.ledger()
              .register(
                  partition(i % 4),
                  SimEnvironment.instant(created),
                  SimEnvironment.instant(due),
                  "t0");
      env.at(due - s.between(-2, 9), () -> env.write(message, CancelIntent.headers(message)));
      cancel(s, message, created + 0.5, i % 3 == 0);
      cancelled.add(message);
    }
    List<String> violations = new ArrayList<>(s.run().violations());
    cancelled.stream()
        .filter(SimLedger.TrackedRecord::delivered)
        .forEach(message -> violations.add("delivered: " + message));
    run.assertNoViolations(violations);
  }

  /**
   * A replica is paused between checking the clock and writing a marker, so the write follows the
   * other replica's read of the markers.
   */
  @ScenarioTest
  public void toleratesAPauseBeforeTheMarkerWrite(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    s.on(
        10,
        RemoteOperation.PUT_MARKER,
        CallPhase.BEFORE_REQUEST,
        8,
        process -> {
          s.env().fleet().pause(process.name(), s.between(8.5, 9.5));
          return true;
        });
    for (int i = 0; i < 20; i++) {
      double created = 5 + 12 * i;
      SimLedger.TrackedRecord message = s.env().produce(created, 18, "t0");
      cancel(s, message, created + 18 - CancelGenerator.WINDOW - s.between(0.1, 0.5), i % 3 == 0);
    }
    run.assertNoViolations(
        requireBothResults(s, s.allowedLateness(Guarantees.FAILOVER).run().violations()));
  }

  /** Replicas are killed at each step of deciding and reading markers. */
  @ScenarioTest
  void toleratesCrashesWhileDeciding(ScenarioRun run) {
    Scenario s = run.scenario(SETUP.replicas(3));
    for (RemoteOperation operation :
        List.of(
            RemoteOperation.PUT_MARKER,
            RemoteOperation.READ_WATERMARK,
            RemoteOperation.DECIDE_MARKER,
            RemoteOperation.READ_MARKERS,
            RemoteOperation.RAISE_WATERMARK)) {
      s.killOn(10, operation, CallPhase.AFTER_EFFECT, 3, 0.2);
      s.killOn(10, operation, CallPhase.ON_RESPONSE, 3, 0.2);
    }
    for (int i = 0; i < 80; i++) {
      double created = 5 + i;
      double delay = s.between(15, 60);
      SimLedger.TrackedRecord message = s.env().produce(created, delay, "t0");
      cancel(s, message, created + delay - s.between(5, 14), i % 3 == 0);
      if (i % 10 == 0) { // The crashes can make all the others too late.
        cancel(s, s.env().produce(created, 120, "t0"), created + 1, false);
      }
    }
    run.assertNoViolations(requireBothResults(s, s.run().violationsOfTheManual()));
  }

  /** The crashes keep intake behind for so long that the last one hits waiting messages. */
  @Test
  void toleratesACrashWhileMessagesWaitForOtherCrashes() {
    try (var run = new ScenarioRun(167_649_709, _ -> {})) {
      toleratesCrashesWhileDeciding(run);
    }
  }

  /**
   * DynamoDB is unavailable for a minute. Only messages that may have been cancelled wait for it.
   */
  @ScenarioTest
  void tableOutageDelaysOnlyCancellableMessages(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    RemoteOperation.RemoteService.TABLE
        .operations()
        .forEach(call -> s.failCalls(30, 90, call, CallFault.THROTTLE, 1));
    for (int i = 0; i < 40; i++) {
      double created = 5 + 2 * i;
      SimLedger.TrackedRecord message = s.env().produce(created, 18, "t0");
      cancel(s, message, created + s.between(1, 10), i % 3 == 0);
    }
    int shorts = s.env().ledger().entries().size();
    s.stream(100, 10, 0.8, () -> s.between(0.5, 4.5));
    List<String> violations =
        new ArrayList<>(requireBothResults(s, s.recoveredAt(95).run().violations()));
    double late = Scenario.maxLateness(s.env().ledger().entries().subList(shorts, shorts + 100));
    if (late > Guarantees.ON_TIME) {
      violations.add("short delays were %.1f s late".formatted(late));
    }
    run.assertNoViolations(violations);
  }
}
