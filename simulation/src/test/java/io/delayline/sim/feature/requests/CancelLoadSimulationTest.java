package io.delayline.sim.feature.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.model.SourceLog;
import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.testkit.table.TableItem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cost and the punctuality of heavy traffic of which 90 % is cancelled by due time. */
@ExtendWith(MutedLogs.class)
class CancelLoadSimulationTest {
  /** A burst of 300,000 takes minutes to simulate. */
  private static final int BURST = Integer.getInteger("simulation.burst", 30_000);

  private static final int BURST_REPLICAS = 10;
  private static final double BURST_DUE = 170;

  /** With a UUID, this makes a single marker as large as one for a usual topic name: 290 bytes. */
  private static final String ID_PREFIX = "unpaid-order-timeout-of-the-shop-";

  private static final int MESSAGES_PER_SECOND = 1_157;

  /** The traffic lies between two ticks. */
  private static final int TRAFFIC_START = 62;

  private static final int TRAFFIC_SECONDS = 56;

  /** The first window that is too far ahead for the first ticks. */
  private static final int WINDOW_START = 900;

  private final Map<String, Instant> requested = new HashMap<>();

  @Test
  void deliversTheRestOfAPackedBurstOnTime() {
    Scenario s = scenario("packed", BURST_REPLICAS);

    assertThat(runBurst(s)).isLessThan(Guarantees.ON_TIME);
    assertThat(s.env().table().contents().markers().size()).isLessThan(BURST / 100);
    assertResultsWithinTwoSeconds(s);
  }

  @Test
  void readsTheSingleMarkersOfABurstAsFastAsTheirKeysAllow() {
    Scenario s = scenario("on", BURST_REPLICAS);
    double lateness = runBurst(s);

    long bytes =
        s.env().table().contents().all(ItemKind.MARKERS).stream().mapToLong(TableItem::bytes).sum();
    double readSeconds = BURST_REPLICAS * bytes / 4_096.0 / (MarkerPlace.SHARDS * 3_000);
    System.out.printf("Reading %,d bytes of markers takes %.1f s.%n", bytes, readSeconds);
    assertThat(lateness).isLessThan(readSeconds);
  }

  private static Scenario scenario(String mode, int replicas) {
    return new Scenario(
        Seeds.exploredOr(1),
        ScenarioConfig.DEFAULT
            .replicas(replicas)
            .partitions(2 * replicas)
            .with("CANCEL", mode)
            .with("EVENTS_TOPIC", "events")
            .with("BURST_QUEUE", "bursts"));
  }

  /** Returns the highest lateness in the burst. Unrelated records with ids must be on time. */
  private double runBurst(Scenario s) {
    List<TrackedRecord> kept = new ArrayList<>();
    for (int i = 0; i < BURST; i++) {
      double created = 5 + 10.0 * i / BURST;
      TrackedRecord message = withUuid(s, s.env().produce(created, BURST_DUE - created, "t0"));
      if (i % 10 == 0) {
        kept.add(message);
      } else {
        cancel(s, message, created + 10);
      }
    }
    List<TrackedRecord> unrelated =
        IntStream.range(0, 200)
            .mapToObj(i -> s.env().produce(100, BURST_DUE - 99 + i / 10.0, "t1"))
            .toList();
    s.run(BURST_DUE + 45);

    double lateness = Scenario.maxLateness(kept);
    System.out.printf(
        "A burst of %,d is %.2f s late, and unrelated records %.2f s.%n",
        BURST, lateness, Scenario.maxLateness(unrelated));
    assertThat(s.env().cancelResults().count(EventType.CANCELLED)).isEqualTo(BURST - kept.size());
    assertThat(s.violationsExceptLateness()).isEmpty();
    assertThat(Scenario.maxLateness(unrelated)).isLessThan(Guarantees.ON_TIME);
    return lateness;
  }

  /**
   * Simulating a week takes too long, so the test follows the cancels of one tick period. When they
   * have reached their windows, it gathers their packs in one near window, where each second then
   * has as many markers as in the steady state. All other calls of these 16 minutes count too.
   *
   * @param from the shortest time from a cancel to its due time, in seconds
   */
  @ParameterizedTest
  @CsvSource({"1200, 1800", "3600, 604800"})
  void aPackedCancelTakesAFractionOfACall(double from, double to) {
    Scenario s = scenario("packed", 3);
    s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", true));
    AtomicInteger calls = countMarkerCalls(s);
    int messages = MESSAGES_PER_SECOND * TRAFFIC_SECONDS;
    for (int i = 0; i < messages; i++) {
      double at = TRAFFIC_START + (double) i / MESSAGES_PER_SECOND;
      if (i % 10 == 0) {
        s.env().produce(at, WINDOW_START - TRAFFIC_START, "t0");
      } else {
        cancel(s, unwrittenMessage(s, i % 6, at, at + s.between(from, to)), at);
      }
    }
    s.run(170);
    assertResultsWithinTwoSeconds(s);
    gatherInOneWindow(s.env().table());
    s.run(WINDOW_START + TRAFFIC_SECONDS + 2);

    double cancels = requested.size();
    double writeUnits = s.env().table().throughput().writes().consumedUnits() / cancels;
    System.out.printf(
        "A cancel %.0f to %.0f s ahead takes %.3f write units, %.3f read units and %.3f calls.%n",
        from,
        to,
        writeUnits,
        s.env().table().throughput().reads().consumedUnits() / cancels,
        calls.get() / cancels);
    assertThat(s.env().table().contents().packs())
        .allMatch(pack -> pack.sortKey().startsWith(MarkerPack.SORT_KEY_PREFIX));
    assertThat(writeUnits).isLessThanOrEqualTo(0.35);
    assertThat(calls.get() / cancels).isLessThanOrEqualTo(0.1);
  }

  private static AtomicInteger countMarkerCalls(Scenario s) {
    var calls = new AtomicInteger();
    for (RemoteOperation operation : CancelLogSimulationTest.MARKER_CALLS) {
      s.on(
          0,
          operation,
          CallPhase.BEFORE_REQUEST,
          Integer.MAX_VALUE,
          _ -> calls.incrementAndGet() > 0);
    }
    return calls;
  }

  private static void gatherInOneWindow(TestTable table) {
    List<MarkerPack> packs = table.contents().packs();
    // The last window can get too few markers for a pack, and those go straight to their seconds.
    assertThat(packs)
        .filteredOn(pack -> !(pack.place() instanceof MarkerPlace.Window))
        .allMatch(pack -> pack.place() instanceof MarkerShard)
        .hasSizeLessThan(MarkerPack.MIN_MARKERS);
    packs.forEach(pack -> table.markers().deletePacks(List.of(pack)));
    Instant start = SimEnvironment.instant(WINDOW_START);
    for (MarkerPack pack : packs) {
      List<CancelMarker> moved =
          pack.effectiveMarkers().stream()
              .map(marker -> FixtureMarkers.dueWithin(marker, start, TRAFFIC_SECONDS))
              .toList();
      FixtureMarkers.inWindow(moved).forEach(table.markers()::appendPack);
    }
  }

  /** A cancel by due time does not look for its message, whose storage must not be counted. */
  private static TrackedRecord unwrittenMessage(Scenario s, int partition, double at, double due) {
    var source = new SourcePartition(SimEnvironment.DELAY_TOPIC, partition);
    return withUuid(
        s,
        s.env()
            .ledger()
            .register(source, SimEnvironment.instant(at - 1), SimEnvironment.instant(due), "t0"));
  }

  private static TrackedRecord withUuid(Scenario s, TrackedRecord message) {
    message.id = ID_PREFIX + new UUID(s.random().nextLong(), s.random().nextLong());
    s.env().catalog().registerReplacement(message.id, message.due, message.number);
    return message;
  }

  private void cancel(Scenario s, TrackedRecord message, double at) {
    var intent = new CancelIntent(message, false);
    requested.put(
        message.id,
        CancelGenerator.write(s.env(), message.partition, at, message.due, intent).created);
  }

  private void assertResultsWithinTwoSeconds(Scenario s) {
    List<LifecycleEvent> results = s.env().cancelResults().allResults();
    assertThat(results).hasSize(requested.size());
    assertThat(
            results.stream()
                .map(result ->
                    Duration.between(
                        requested.get(result.delayId()), result.time("at").orElseThrow()))
                .max(Duration::compareTo)
                .orElseThrow())
        .isLessThan(Duration.ofSeconds(2));
  }
}
