package io.delayline.sim.feature.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.EventScheduler;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.testkit.table.ItemKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Millions of cancels for one target must not delay the messages with ids of another. The markers
 * are put into the table directly, and only a sample of their burst's messages is written. The
 * build runs a hundredth of each size, and {@code loadtest/crowded-cancels} the full size.
 */
@ExtendWith(MutedLogs.class)
class CrowdedCancelSimulationTest {
  private static final int PERCENT = Integer.getInteger("simulation.percent", 1);
  private static final int REPLICAS = Integer.getInteger("simulation.replicas", 3);

  /** The usable heap of the image in a task of 2 GB. */
  private static final long HEAP_BYTES = 1_187L << 20;

  private static final int MINUTES_OF_A_WEEK = 10_000;
  private static final double MAX_BURST_LATENESS = 300;

  private final Scenario s =
      new Scenario(
          Seeds.exploredOr(1),
          ScenarioConfig.DEFAULT
              .replicas(REPLICAS)
              .partitions(2 * REPLICAS)
              .with("CANCEL", "packed")
              .with("BURST_QUEUE", "bursts")
              .with(MarkerLimits.forReplica(HEAP_BYTES, HEAP_BYTES / 5)));
  private final List<TrackedRecord> burst = new ArrayList<>();
  private final List<TrackedRecord> others = new ArrayList<>();
  private long offset;

  /** Each window has the markers of 100 million messages a day. */
  @ParameterizedTest
  @ValueSource(ints = {900, 3_600})
  void afterAnOutage(int seconds) {
    int restart = 70 + seconds;
    for (int window = 900; window < restart + 300; window += 300) {
      int start = window;
      fillWindows(310_000, () -> s.between(start, start + 300));
    }
    for (double due = 800; due < restart; due += 50.0 / PERCENT) {
      burst.add(s.env().produce(5, due - 5, "t0"));
    }
    s.at(70, () -> s.env().fleet().outage(seconds));
    for (int i = 0; i < 300; i++) {
      others.add(s.env().produce(restart + 10 + i / 5.0, 6, "t1"));
    }
    check("An outage of " + seconds + " s", restart + 120, restart - 800 + 120);
  }

  @Test
  void cancelledOverAWeek() {
    fillWindows(9_000_000, () -> 900);
    produceBurst(10_000, () -> 900);
    produceOthers(900, 960);
    check("Cancelled over a week", 900 + MAX_BURST_LATENESS, MAX_BURST_LATENESS);
  }

  @Test
  void dueOverSevenMinutes() {
    fillWindows(9_000_000, () -> s.between(900, 1_320));
    produceBurst(20_000, () -> s.between(900, 1_320));
    produceOthers(900, 1_320);
    check("Due over seven minutes", 1_330, Guarantees.ON_TIME);
  }

  /** Without ticks, all the markers are still in the log when they are due. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void cancelledShortlyBefore(boolean hasTicks) {
    int packs = scaled(5_000_000) / 500;
    for (int i = 0; i < packs; i++) {
      s.at(5 + 125.0 * i / packs, () -> appendToLog(markers(500, () -> 270)));
    }
    if (!hasTicks) {
      s.failCalls(0, 280, RemoteOperation.RECEIVE_TICK, CallFault.THROTTLE, 1);
    }
    produceBurst(10_000, () -> 270);
    produceOthers(270, 330);
    check(
        "Cancelled shortly before" + (hasTicks ? "" : ", no ticks"),
        270 + MAX_BURST_LATENESS,
        MAX_BURST_LATENESS);
  }

  @ParameterizedTest
  @ValueSource(ints = {400_000, 1_000_000, 3_000_000, 9_000_000})
  void inOneSecond(int count) {
    fillSecond(count, 45);
    produceBurst(count / 90, () -> 45);
    produceOthers(45, 105);
    check("One second", 45 + MAX_BURST_LATENESS, MAX_BURST_LATENESS);
  }

  /** Follows "Many cancels" in docs/operator/purge.md. */
  @Test
  void purgedAndSentAgainForAnotherSecond() {
    fillSecond(3_000_000, 45);
    produceBurst(10_000, () -> 45);
    List<TrackedRecord> purged = List.copyOf(burst);
    burst.clear();
    s.env().purges().add(21, "t0", 10, 20);
    purged.forEach(_ -> burst.add(s.env().produce(30, 16, "t0")));
    produceOthers(45, 105);

    check("Purged and sent again", 105, Guarantees.ON_TIME);

    assertThat(purged).noneMatch(TrackedRecord::delivered);
  }

  private void fillSecond(int count, int second) {
    for (int left = scaled(count); left > 0; left -= 100_000) {
      store(markers(Math.min(left, 100_000), () -> second), CancelMarker::shard);
    }
  }

  private static int scaled(int count) {
    return count / 100 * PERCENT;
  }

  /** Stores the packs that the ticks of a week leave. */
  private void fillWindows(int count, DoubleSupplier due) {
    for (int tick = 0; tick < scaled(MINUTES_OF_A_WEEK); tick++) {
      store(
          markers(count / MINUTES_OF_A_WEEK, due),
          marker -> new MarkerPlace.Window(MarkerPlace.Window.startOf(marker.shard().second()), 0));
    }
  }

  private void store(List<CancelMarker> markers, Function<CancelMarker, MarkerPlace> placeOf) {
    markers.stream()
        .collect(Collectors.groupingBy(placeOf))
        .forEach((place, group) ->
            MarkerPack.copies(place, group)
                .forEach(
                    pack -> s.env().table().markers().putPacks(List.of(pack), Duration.ofDays(1))));
  }

  /** Charges the write and the decision of each pack. */
  private void appendToLog(List<CancelMarker> markers) {
    for (MarkerPack pack : MarkerPack.forLog(markers, s.random(), MarkerPack.GROUP_MARKERS)) {
      s.env().table().markers().appendPack(pack.withState(MarkerState.CANCELLED));
      var key = new ItemKey(pack.place().partitionKey(), pack.sortKey());
      int bytes = s.env().table().items().get(key).orElseThrow().bytes();
      s.env()
          .table()
          .throughput()
          .writes()
          .consume(key.partition(), Math.ceilDiv(2 * bytes, 1_024));
    }
  }

  private List<CancelMarker> markers(int count, DoubleSupplier due) {
    Random random = s.random();
    List<CancelMarker> markers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      var id =
          new MessageId(
              new UUID(random.nextLong(), random.nextLong()).toString(),
              SimEnvironment.instant(due.getAsDouble()));
      var position =
          new RecordPosition(
              EventScheduler.START.minusMillis(random.nextInt(60_000)),
              new RecordOrigin(SimEnvironment.DELAY_TOPIC, random.nextInt(2 * REPLICAS), offset++));
      markers.add(CancelMarker.of(new CancelKey("t0", id), position));
    }
    return markers;
  }

  private void produceBurst(int count, DoubleSupplier due) {
    for (int i = 0; i < scaled(count); i++) {
      double created = s.between(10, 20);
      burst.add(s.env().produce(created, due.getAsDouble() - created, "t0"));
    }
  }

  /** Forty are due in the first second, and two in each later one. */
  private void produceOthers(int from, int to) {
    for (double due = from; due < to; due += due < from + 1 ? 0.025 : 0.5) {
      others.add(s.env().produce(25, due - 25, "t1"));
    }
  }

  private void check(String input, double end, double allowedForBurst) {
    s.run(s.lastDue() + 30);
    while (s.env().now() < end && !burst.stream().allMatch(TrackedRecord::delivered)) {
      s.run(s.env().now() + 10);
    }
    s.run(s.env().now() + 30);
    System.out.printf(
        "%s, %,d cancels, %d replicas: their target is %.1f s late, and the other %.1f s.%n",
        input, offset, REPLICAS, Scenario.maxLateness(burst), Scenario.maxLateness(others));
    assertThat(Scenario.maxLateness(others)).isLessThan(Guarantees.ON_TIME);
    assertThat(Scenario.maxLateness(burst)).isLessThan(allowedForBurst);
    assertThat(s.violationsExceptLateness()).isEmpty();
  }
}
