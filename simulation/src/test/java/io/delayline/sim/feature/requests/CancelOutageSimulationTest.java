package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static io.delayline.sim.harness.workload.ShopLoad.partition;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.intake.FakeDelayTopics;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimFleet;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.HangingService;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.harness.workload.ShopLoad;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Requests that are written in time take effect, although an outage outlasts their messages'
 * delays.
 */
@ExtendWith(MutedLogs.class)
public class CancelOutageSimulationTest {
  private static final double START = 20;

  /** Two hours take a minute to simulate. */
  private static final double LONG_OUTAGE = Integer.getInteger("simulation.outage", 2_400);

  enum Outage {
    REPLICAS,
    FROZEN_REPLICAS,
    TABLE,
    MARKER_WRITES,
    QUEUE,
    BROKER,
    COMMITS,
    ASSIGNMENTS
  }

  @ParameterizedTest
  @EnumSource(names = {"REPLICAS", "TABLE"})
  void noTimeoutOfAPaidOrderArrives(Outage outage) {
    Scenario s = new Scenario(Seeds.exploredOr(0), ShopLoad.CONFIG);
    var shop = new ShopLoad(s);
    double end = START + LONG_OUTAGE;
    shop.orders(5, end, outage == Outage.TABLE ? 0.1 : 1, 1_800, 120);
    shop.renewedSession(5, end);
    inject(s, outage, end);

    s.run(end + 1_830);

    assertThat(shop.violationsOfResults()).isEmpty();
    assertThat(s.violationsExceptLateness()).isEmpty();
  }

  /** One partition alone stands still, but must not be taken for stuck. */
  @ParameterizedTest
  @EnumSource
  void everyKindOfRequestTakesEffect(Outage outage) {
    Scenario s =
        new Scenario(
            Seeds.exploredOr(0),
            ShopLoad.CONFIG.with("RETRY_SLOW", "60s").with("MAX_UNCOMMITTED", "100"));
    var shop = new ShopLoad(s);
    IntStream.range(0, 150).forEach(_ -> shop.ids.messageWithoutId(on(0, START + 1), 30));
    shop.requests.put(shop.ids.message("a", on(1, 5), 60), shop.ids.cancel("a", on(0, 35)));
    shop.requests.put(shop.ids.retry("b", on(0, 5), "slow", 60), shop.ids.cancel("b", on(0, 35)));
    TrackedRecord byDueTime = s.env().produce(5, 60, "t1");
    shop.requests.put(
        byDueTime,
        CancelGenerator.write(
            s.env(), partition(0), 35, byDueTime.due, new CancelIntent(byDueTime, false)));
    s.env().series().define("c", "t0", on(0, 5), Timetable.every(60, 65));
    s.env().series().stop("c", "t0", on(0, 35));
    shop.renewedSession(5, 200);
    TrackedRecord kept = shop.ids.message("d", on(1, 5), 60);
    inject(s, outage, 200);

    s.run(500);

    assertThat(shop.violationsOfResults()).isEmpty();
    assertThat(s.violationsExceptLateness()).isEmpty();
    assertThat(SimEnvironment.seconds(kept.firstDeliveredAt()))
        .isLessThan(205 + Guarantees.AFTER_OUTAGE);
  }

  /** A late cancel that waited for its second to be closed would keep that second open. */
  @ScenarioTest
  public void lateCancelsGetTrueResultsAndBlockNothing(ScenarioRun run) {
    Scenario s = run.scenario(ShopLoad.CONFIG);
    var shop = new ShopLoad(s);
    shop.orders(5, 15, 4, 50, 20);
    for (int i = 0; i < 40; i++) {
      TrackedRecord message = s.env().produce(4, 6 + 2 * i, "t1");
      double at = Math.max(START, SimEnvironment.seconds(message.due) + s.between(-12, 5));
      CancelGenerator.write(
          s.env(), partition(i % 4), at, message.due, new CancelIntent(message, false));
    }
    inject(s, Outage.REPLICAS, 120);

    s.run(200);

    run.assertNoViolations(shop.violationsOfResults());
    run.assertNoViolations(s.violationsOfTheManual());
  }

  /** Reading the markers of a crowded second can take minutes. */
  @ScenarioTest
  void lateCancelsThatWaitForTheirResultsMakeNoMessageWait(ScenarioRun run) {
    Scenario s = run.scenario(ShopLoad.CONFIG.replicas(1));
    var shop = new ShopLoad(s);
    shop.ids.message("a", on(0, 5), 25);
    shop.ids.cancel("a", on(0, 24));
    shop.ids.cancelByDueTime("b", on(1, 24), 30);
    s.failCalls(24, 200, RemoteOperation.READ_MARKERS, CallFault.THROTTLE, 1);

    s.run(100);

    assertThat(s.env().cancelResults().allResults()).isEmpty();
    assertThat(shop.problems()).noneMatch(problem -> problem.contains("cancels may"));
  }

  /** The outage itself does not count towards the longest wait. */
  @ParameterizedTest
  @CsvSource({"0s, true", "1m, false"})
  void aLongestWaitOfZeroLetsTheClockDecide(String maxWait, boolean arrives) {
    Scenario s =
        new Scenario(Seeds.exploredOr(0), ShopLoad.CONFIG.with("CANCEL_MAX_WAIT", maxWait));
    var shop = new ShopLoad(s);
    shop.orders(5, 15, 1, 60, 20);
    inject(s, Outage.FROZEN_REPLICAS, 300);

    s.run(350);

    assertThat(shop.requests.keySet())
        .isNotEmpty()
        .allMatch(message -> message.delivered() == arrives);
  }

  private static void inject(Scenario s, Outage outage, double end) {
    SimFleet fleet = s.env().fleet();
    switch (outage) {
      case REPLICAS -> s.at(START, () -> fleet.outage(end - START));
      case FROZEN_REPLICAS ->
          s.at(START, () -> fleet.names().forEach(name -> fleet.pause(name, end - START)));
      case TABLE -> HangingService.TABLE.refuse(s, START, end, "t0");
      case MARKER_WRITES ->
          s.failCalls(START, end, RemoteOperation.PUT_MARKER, CallFault.THROTTLE, 1);
      case QUEUE -> s.failCalls(START, end, RemoteOperation.SEND, CallFault.THROTTLE, 1);
      case BROKER -> HangingService.BROKER.hang(s, START, end, "t0");
      case ASSIGNMENTS -> {
        FakeDelayTopics topics = s.env().topics();
        s.at(START, () -> topics.partitions().forEach(topics::withhold));
        s.at(end, () -> topics.partitions().forEach(topics::offer));
      }
      case COMMITS -> s.failCalls(START, end, RemoteOperation.COMMIT, CallFault.THROTTLE, 1);
    }
  }
}
