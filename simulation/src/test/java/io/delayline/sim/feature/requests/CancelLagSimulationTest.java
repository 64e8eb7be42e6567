package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.Scenario.maxLateness;
import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.SourceLog;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.ShopLoad;
import io.delayline.sim.harness.workload.TeamLoad;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cancels while intake has more work than it can do. SQS and DynamoDB share a server with a fixed
 * rate, so that thousands of records take as long as millions do on a real replica.
 */
@ExtendWith(MutedLogs.class)
class CancelLagSimulationTest {
  private static final double START = 20;
  private static final double DAY = 86_400;

  /** Ten minutes take a minute to simulate. */
  private static final int OVERLOAD_SECONDS = Integer.getInteger("simulation.overload", 240);

  private static final ScenarioConfig CONFIG =
      ShopLoad.CONFIG.shards(1).with("MAX_IN_FLIGHT_RECORDS", "4000");

  /** The shop's cancels are behind the backfill too, and so are their messages. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBackfillHoldsUpNoOtherMessage(boolean restarts) {
    Scenario s = scenario(CONFIG, 100);
    var shop = new ShopLoad(s);
    writeBackfill(s, shop, 20_000);
    shop.orders(5, 200, 1, 1_800, 20);
    shop.orders(5, 200, 0.5, 60, 20);
    // Unlike a cancel, this request is not deferred with its message.
    shop.requests.put(
        shop.ids.message("a", on(0, 100), DAY), shop.ids.replace("a", on(0, 101), 60));
    shop.ids.replace("first", on(0, 102), 60);
    List<TrackedRecord> probes = shop.probes(1, 5, 200);
    if (restarts) {
      s.at(60, () -> s.env().fleet().stop("a", 5));
    }

    double lag = runUntilCaughtUp(s, 230) - START;

    System.out.printf(
        "Beside a backfill of %.0f s, messages with ids are %.1f s late.%n",
        lag, maxLateness(probes));
    assertThat(lag).isGreaterThan(220);
    assertThat(maxLateness(probes)).isLessThan(Guarantees.BESIDE_A_BACKFILL);
    assertThat(shop.violations()).isEmpty();
    assertThat(shop.requests.keySet()).allMatch(s.env().cancelResults()::isCancelled);
    assertThat(s.env().cancelResults().resultsById())
        .filteredOn(event -> event.kind() == EventType.NOT_FOUND)
        .extracting(LifecycleEvent::delayId)
        .containsExactly("first");
  }

  /** The timeouts are due before polling reaches them, and the probes would close their seconds. */
  @Test
  void timeoutsBehindABackfillOf40MinutesAreCancelled() {
    Scenario s = scenario(CONFIG.replicas(1), 30);

    var shop = new ShopLoad(s);
    writeBackfill(s, shop, 50_000);
    shop.orders(5, 300, 1, 1_800, 120);
    List<TrackedRecord> probes = shop.probes(1, 1_500, 1_700);
    List<TrackedRecord> waiting = shop.probes(1, 1_800, 2_100);
    var otherTeam = new TeamLoad(s, SimEnvironment.DELAY_TOPIC, "t1");
    for (double at = 1_800; at < 2_100; at += 3) {
      otherTeam.message(on(1, at), ShopLoad.PROBE_DELAY);
    }
    s.at(1_000, () -> s.env().fleet().kill("a", 1));

    double lag = runUntilCaughtUp(s, 2_200) - START;
    s.run(START + lag + Guarantees.AFTER_OUTAGE);

    System.out.printf(
        "After %.0f s of a backfill, messages with ids are %.1f s late.%n",
        lag, maxLateness(probes));
    assertThat(lag).isGreaterThan(2_400);
    // Once the timeouts are due, their target waits for polling, and no other does.
    assertThat(maxLateness(otherTeam.kept())).isLessThan(Guarantees.BESIDE_A_BACKFILL);
    assertThat(maxLateness(waiting))
        .isLessThan(START + lag + Guarantees.AFTER_OUTAGE - (1_800 + ShopLoad.PROBE_DELAY));
    assertThat(maxLateness(probes)).isLessThan(Guarantees.BESIDE_A_BACKFILL);
    assertThat(shop.violations()).isEmpty();
    assertThat(shop.requests.keySet()).allMatch(s.env().cancelResults()::isCancelled);
  }

  /**
   * @param capacity slightly more orders a second than the replica can keep up with
   */
  @ParameterizedTest
  @CsvSource({"40, 5, 13", "600, 20, 50"})
  void aReplicaKeepsItsRateAtTwiceItsCapacity(double timeout, double paidAfter, double capacity) {
    double best = rate(timeout, paidAfter, capacity, 180);

    assertThat(best).isLessThan(capacity);
    assertThat(rate(timeout, paidAfter, 2 * capacity, OVERLOAD_SECONDS)).isGreaterThan(0.9 * best);
  }

  /**
   * Returns the orders, of 1.9 records each, that were handled per second once the load had begun
   * in full.
   */
  private static double rate(double timeout, double paidAfter, double orders, double seconds) {
    Scenario s = scenario(CONFIG.replicas(1), 30);
    var shop = new ShopLoad(s);
    shop.orders(START, START + seconds, orders, timeout, paidAfter);
    double from = START + 60;

    double before = s.run(from).counterSum(MeterNames.INDEXED);
    double rate =
        (s.run(START + seconds).counterSum(MeterNames.INDEXED) - before)
            / (START + seconds - from)
            / 1.9;
    runUntilCaughtUp(s, START + seconds + paidAfter);
    System.out.printf(
        "With timeouts of %.0f s, a replica handles %.1f of %.0f orders a second.%n",
        timeout, rate, orders);
    assertThat(shop.violations()).isEmpty();
    assertThat(s.env().cancelResults().resultsById())
        .hasSizeGreaterThanOrEqualTo(shop.requests.size())
        .allMatch(event -> event.kind() == EventType.CANCELLED);
    return rate;
  }

  /** Each lookup of an id costs one read unit, so separate lookups would cost 1.9 for an order. */
  @Test
  void underOverloadACancelSharesTheLookupOfItsWaitingMessage() {
    Scenario s = scenario(ShopLoad.CONFIG.shards(1).replicas(1), 30);
    var shop = new ShopLoad(s);
    double orders = 9_000; // in a minute, which is three times what the replica can handle
    shop.orders(START, START + 60, orders / 60, 600, 12);

    runUntilCaughtUp(s, START + 75);

    assertThat(s.env().table().throughput().reads().consumedUnits() / orders).isBetween(1.0, 1.5);
    assertThat(shop.requests.keySet()).allMatch(s.env().cancelResults()::isCancelled);
  }

  /**
   * The original waits behind a bulk of cancels. The later message is urgent enough to pass them,
   * and still has time to be cancelled.
   */
  @Test
  void aRepeatedCancelDoesNotOvertakeItsOriginal() {
    Scenario s = scenario(ShopLoad.CONFIG.shards(1).replicas(1), 30);
    s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", true));
    var shop = new ShopLoad(s);
    TrackedRecord earlier = shop.ids.message("repeated", on(0, 10), 200);
    IntStream.range(0, 4_000).forEach(_ -> shop.ids.cancel(shop.newId(), on(0, START)));
    shop.ids.cancel("repeated", on(0, START + 1));
    TrackedRecord later = shop.ids.message("repeated", on(0, START + 1.5), 17);
    shop.ids.cancel("repeated", new Placement(0, START + 1, 0.501));

    runUntilCaughtUp(s, 215);

    assertThat(earlier.delivered()).isFalse();
    assertThat(later.delivered()).isTrue();
  }

  private static void writeBackfill(Scenario s, ShopLoad shop, int records) {
    s.env().behavior().withoutPartiQl(); // Each record then takes a call.
    for (int i = 0; i < records; i++) {
      shop.ids.message(
          shop.newId(), on(i % 4, START + 5.0 * i / records), s.between(DAY / 12, 7 * DAY));
    }
  }

  /** Returns the time at which all offsets were committed. */
  private static double runUntilCaughtUp(Scenario s, double earliest) {
    s.run(earliest);
    while (!new InvariantChecker(s.env()).uncommittedOffsets().isEmpty()) {
      assertThat(s.run(s.env().now() + 5).env().now()).isLessThan(earliest + 3_600);
    }
    double caughtUp = s.env().now();
    s.run(caughtUp + 5);
    return caughtUp;
  }

  private static Scenario scenario(ScenarioConfig config, int callsPerSecond) {
    Scenario s = new Scenario(Seeds.exploredOr(0), config);
    s.at(START - 1, () -> s.env().faults().awsCapacity(callsPerSecond));
    // Every call of a saturated server is noted as slow, and searching those notes takes long.
    IntStream.range(0, 1_000).forEach(i -> s.at(5 * i, s.env().disruptions()::clear));
    return s;
  }
}
