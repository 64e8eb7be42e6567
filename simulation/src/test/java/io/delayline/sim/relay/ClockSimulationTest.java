package io.delayline.sim.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.promote.TickQueue.OutgoingTick;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.EventScheduler;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.RemoteOperation.RemoteService;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates clock skew, clock jumps and ticks with wrong timestamps. */
public class ClockSimulationTest {

  /**
   * A clock briefly jumps an hour ahead just before a tick, and future ticks are injected. The
   * frontier must not follow: it never moves back, so all rows behind it would be late writes.
   */
  @ScenarioTest
  void fastClockDoesNotAdvanceTheFrontier(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(30, 5, 2, () -> s.between(15, 70));
    for (int i = 0; i < 8; i++) {
      double tick = 15 + 10 * i;
      String id = "future-" + i;
      s.at(tick - 0.05, () -> s.env().fleet().skew("a", 3_600));
      s.at(tick + 1.5, () -> s.env().fleet().skew("a", 0));
      s.at(tick + 3, () -> injectTick(s, id, tick + 86_400));
    }
    List<String> violations = s.run().violationsOfTheManual();
    double frontier =
        s.env().table().checkpoints().frontier().orElseThrow().second()
            - EventScheduler.START.getEpochSecond();
    if (frontier > s.env().now() + 20 + 5) {
      violations.add("frontier: at %.0f, now is %.0f".formatted(frontier, s.env().now()));
    }
    run.assertNoViolations(violations);
  }

  /** An old tick is posted again while a row is written between the old and the new frontier. */
  @ScenarioTest
  void toleratesAnOldTickAfterANewOne(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.produceAtFrontier(60, 5, 100);
    s.failCalls(0, 110, RemoteOperation.PUT_ROWS, CallFaultSchedule.CallFault.SLOW, 0.8);
    for (int i = 0; i < 60; i++) {
      double at = 20 + 1.5 * i + s.between(0, 1);
      double old = at - at % 5 - 5 * (1 + s.random().nextInt(3));
      String id = "old-" + i;
      s.at(at, () -> injectTick(s, id, old));
    }
    run.assertNoViolations(s.run().violationsOfTheManual());
  }

  private static void injectTick(Scenario s, String id, double tick) {
    String body = "{\"tick\":%d}".formatted(SimEnvironment.instant(tick).toEpochMilli());
    s.injectTick(new OutgoingTick("tick", id, body));
  }

  /**
   * A clock is 12 s fast for under a second, so records due in 13 s enter the delivery timer. The
   * clock is corrected before they fire.
   */
  @ScenarioTest
  void brieflyFastClockDeliversNothingEarly(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(300, 1, 0.1, () -> s.between(13, 14));
    for (int i = 0; i < 6; i++) {
      double at = 5 + 5 * i + s.between(0, 1);
      s.at(at, () -> s.env().fleet().skew("a", 12));
      s.at(at + s.between(0.2, 0.8), () -> s.env().fleet().skew("a", 0));
    }
    run.assertNoViolations(s.run().violationsOfTheManual());
  }

  /**
   * All clocks go back two hours for a second. Records in the delivery timer must not wait hours.
   */
  @ScenarioTest
  void backwardClockJumpDoesNotStallDelivery(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(60, 1, 0.5, () -> 6);
    for (int i = 0; i < 6; i++) {
      double at = 5 + 5 * i + s.between(0, 1);
      for (String name : List.of("a", "b")) {
        s.at(at, () -> s.env().fleet().skew(name, -7_200));
        s.at(at + 1.2, () -> s.env().fleet().skew(name, 0));
      }
    }
    run.assertNoViolations(s.run(300).violationsOfTheManual());
  }

  /**
   * A clock jumps ten minutes ahead, seconds before the next server response could reveal it. The
   * monotonic clock must detect the jump and prevent early deliveries.
   */
  @ScenarioTest
  public void forwardClockJumpDeliversNothingEarly(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(200, 1, 0.25, () -> new double[] {1, 3, 8, 15, 60}[s.random().nextInt(5)]);
    for (int i = 0; i < 8; i++) {
      double at = 5 + 5 * i + s.between(0, 2);
      String name = i % 2 == 0 ? "a" : "b";
      s.at(at, () -> s.env().fleet().skew(name, 600));
      s.at(at + 4, () -> s.env().fleet().skew(name, 0));
    }
    run.assertNoViolations(s.run().violationsOfTheManual());
  }

  @ParameterizedTest
  @CsvSource({"2.1, 0", "2.5, 0", "2.9, 0", "2.1, 12.3", "2.5, 12.3"})
  void pausesAboveTheLimitAndDeliversNoEarlierUntilThen(double skew, double from) {
    var s =
        new Scenario(
            Seeds.exploredOr(0), ScenarioConfig.SCALED.skewed(List.of(from == 0 ? skew : 0)));
    s.stream(300, 0, 0.1, () -> s.between(2, 10));
    s.at(from, () -> s.env().fleet().skew("a", skew));
    s.at(60, () -> s.env().fleet().skew("a", 0));
    SimLedger.TrackedRecord waiting = s.env().produce(50, 3, "t0");

    SimulationRunner.withoutLogs(() -> s.run(100));

    assertThat(s.allowEarly(Guarantees.CLOCK_SKEW).violationsOfTheManual()).isEmpty();
    assertThat(waiting.lateness()).isGreaterThan(Duration.ofSeconds(7));
  }

  /** The records stay in memory, so only the clock check could pass the slow calls on to them. */
  @ScenarioTest
  void rightClockCostsNoLatenessAtTheLowestLimit(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(1).with("MAX_CLOCK_SKEW", "1s"));
    for (var service : EnumSet.complementOf(EnumSet.of(RemoteService.KAFKA))) {
      s.env().faults().add(3, 60, service.operations(), CallFaultSchedule.CallFault.SLOW, 1);
    }
    s.stream(100, 5, 0.47, () -> 1.5);

    s.run(60);

    assertThat(Scenario.latenessQuantile(s.env().ledger().entries(), 0.9)).isLessThan(0.05);
  }

  /** One clock stays wrong, so its replica releases its partitions and stays idle. */
  @ScenarioTest
  void skewedReplicaReleasesItsPartitions(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.at(5, () -> s.env().fleet().skew("a", -50));
    s.stream(60, 15, 0.5, () -> new double[] {1, 6, 25}[s.random().nextInt(3)]);
    run.assertNoViolations(s.run().violations());
  }

  /**
   * Without faults a short delay costs one SQS send. Rounded down, it would end up to a second
   * early, and a replica with a slower clock would requeue it.
   */
  @ScenarioTest
  void delaysAreRoundedUp(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.skewed(List.of(1.0, -0.5)));
    s.stream(200, 1, 0.3, () -> s.between(4, 19));
    List<String> violations =
        new ArrayList<>(s.allowedLateness(Guarantees.ON_TIME + 0.5).run().violations());
    double again = s.counterSum("delayline.bundles", "kind", "rerouted") / 200;
    if (again > 0.4) {
      violations.add("requeued: %.0f %% of the records".formatted(100 * again));
    }
    run.assertNoViolations(violations);
  }

  /** Sends are throttled for seconds. The SQS delay must be recomputed for each attempt. */
  @ScenarioTest
  public void recomputesTheDelayOfAThrottledSend(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(60, 1, 0.5, () -> 15);
    s.failCalls(5, 12, RemoteOperation.SEND, CallFaultSchedule.CallFault.THROTTLE, 1);
    run.assertNoViolations(s.run().violations());
  }

  /** All replicas restart just after a full minute and must post that minute's tick at once. */
  @ScenarioTest
  void postsATickImmediatelyAfterARestart(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.DEFAULT);
    s.stream(20, 10, 5, () -> s.between(1_000, 1_500));
    s.at(200, () -> s.env().fleet().outage(2_705 - 200));
    run.assertNoViolations(s.recoveredAt(2_715).run().violations());
  }

  /** Overdue records yield to a queue that lags, and a wrong clock must not look like lag. */
  @ParameterizedTest
  @CsvSource({"1.2, 1.2", "0, -1.8", "1.5, -1.5"})
  void toleratedSkewDoesNotSlowTheRecoveryFromAnOutage(double first, double second) {
    var s =
        new Scenario(
            Seeds.exploredOr(0),
            ScenarioConfig.SCALED
                .skewed(List.of(first, second))
                .with("BUNDLE_BYTES", "1024")
                .with("S3_BUCKET", "bucket")
                .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0"));
    s.stream(1_000, 4, 0.02, () -> s.between(55, 150));
    s.at(30, () -> s.env().fleet().outage(150));
    s.stream(400, 180, 0.15, () -> s.between(3, 5));

    SimulationRunner.withoutLogs(() -> s.run(260));

    assertThat(
            s.outageEndsAt(180)
                .allowedLateness(Guarantees.ON_TIME + Guarantees.CLOCK_SKEW)
                .violations())
        .isEmpty();
  }
}
