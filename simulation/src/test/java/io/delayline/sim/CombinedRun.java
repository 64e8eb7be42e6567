package io.delayline.sim;

import io.delayline.purge.PurgeMonitor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Derives from a seed which features are on, which bulk loads arrive, which service hangs and when
 * replicas stop, join or leave. {@link CombinedWorkload} adds the records, and {@link
 * CombinedOracle} judges the run. All times are in seconds.
 */
final class CombinedRun {
  enum Feature {
    CANCELLATION,
    ID_INDEX,
    HISTORY,
    S3_TIER,
    BURST_QUEUE,
    LARGE_RECORDS
  }

  enum FleetChange {
    RESTART,
    JOIN,
    LEAVE,
    CRASH
  }

  record FleetEvent(FleetChange change, double at) {
    @Override
    public String toString() {
      return "%s at %.1f".formatted(change, at);
    }
  }

  record Hang(HangingService service, double from, double to) {}

  static final String HANGING_TARGET = "t2";

  /** One seed in this many has a long hang or outage. To save time, most have no bulk load. */
  private static final int LONG_HANG_INTERVAL = 4;

  private static final List<HangingService> SHORT_HANGS =
      List.of(
          HangingService.NOTHING,
          HangingService.TABLE,
          HangingService.BUCKET,
          HangingService.BURST_QUEUE,
          HangingService.TARGET);
  private static final List<HangingService> LONG_HANGS =
      List.of(
          HangingService.TARGET,
          HangingService.TABLE,
          HangingService.BUCKET,
          HangingService.QUEUE,
          HangingService.BROKER);

  private final Random random;
  private final Set<Feature> features = EnumSet.noneOf(Feature.class);
  private final List<FleetEvent> events = new ArrayList<>();
  private final boolean packs;
  private final ScenarioConfig config;
  private final Scenario scenario;
  private final Hang hang;
  private final CombinedWorkload workload;
  private final List<PurgeOracle.PlannedPurge> purges = new ArrayList<>();

  CombinedRun(long seed) {
    this(seed, false);
  }

  /**
   * @param prefetch adds a burst, and a record limit so low that most of the burst is prefetched
   */
  CombinedRun(long seed, boolean prefetch) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    Arrays.stream(Feature.values()).filter(_ -> random.nextInt(5) < 3).forEach(features::add);
    boolean longHang = !prefetch && seed % LONG_HANG_INTERVAL == LONG_HANG_INTERVAL - 1;
    if (longHang && random.nextBoolean()) {
      features.add(Feature.ID_INDEX);
    }
    if (features.contains(Feature.ID_INDEX)) {
      features.add(Feature.CANCELLATION);
    }
    if (prefetch) {
      features.add(Feature.BURST_QUEUE);
    }
    this.packs = features.contains(Feature.CANCELLATION) && seed % 3 != 2;
    this.config = prefetch ? config().with("MAX_IN_FLIGHT_RECORDS", "1500") : config();
    this.scenario = new Scenario(seed, config);
    SimEnvironment env = scenario.env();
    env.faults().awsLatency(30 + random.nextInt(21));
    if (features.contains(Feature.LARGE_RECORDS)) {
      env.catalog().useLargeRecords(37, env.table());
    }
    this.workload = new CombinedWorkload(scenario, features, random);
    if (!longHang || random.nextInt(5) == 0) {
      workload.writeBulkLoads(features, prefetch);
    }
    this.hang = longHang ? drawLongHang() : drawHang();
    drawFleetEvents();
    drawPurges();
    if (random.nextBoolean()) {
      scenario.at(scenario.between(15, 60), env.series()::loseSuccessors);
    }
    if (packs) {
      workload.writeCancelGroups(features.contains(Feature.ID_INDEX));
    }
  }

  private ScenarioConfig config() {
    ScenarioConfig drawn =
        ScenarioConfig.SCALED
            .replicas(2 + random.nextInt(2))
            .partitions(random.nextBoolean() ? 4 : 6)
            .with(RetryingConsumer.VARIABLE, RetryingConsumer.SETTING)
            .with("RETRY_SLOW", CombinedWorkload.SLOW_RETRY);
    for (Feature feature : features) {
      drawn =
          switch (feature) {
            case CANCELLATION -> drawn.with("CANCEL", packs ? "packed" : "on");
            case ID_INDEX -> drawn.with("ID_INDEX", "on");
            case HISTORY -> drawn.with("HISTORY", "on").with("EVENTS_TOPIC", "events");
            case S3_TIER -> // Cheap objects send even a few small records through S3.
                drawn
                    .with("S3_BUCKET", "bucket")
                    .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0");
            case BURST_QUEUE -> drawn.with("BURST_QUEUE", "bursts");
            case LARGE_RECORDS -> drawn;
          };
    }
    return drawn;
  }

  private Hang drawHang() {
    HangingService service =
        random.nextInt(3) == 0
            ? HangingService.NOTHING
            : SHORT_HANGS.get(random.nextInt(SHORT_HANGS.size()));
    double from = scenario.between(6, 25);
    double to = from + scenario.between(5, 15);
    service.hang(scenario, from, to, HANGING_TARGET);
    return new Hang(service, from, to);
  }

  /**
   * Outlasts the five minutes for which a lease is kept. Some outlast the relay's longest period,
   * the hour for which the sweep trusts an empty list.
   */
  private Hang drawLongHang() {
    HangingService service = LONG_HANGS.get(random.nextInt(LONG_HANGS.size()));
    double from = scenario.between(6, 45);
    double to = from + (random.nextInt(10) == 0 ? 3_700 : scenario.between(320, 1_000));
    if (random.nextInt(3) == 0) {
      service.refuse(scenario, from, to, HANGING_TARGET);
    } else {
      service.hang(scenario, from, to, HANGING_TARGET);
    }
    workload.writeAroundHang(to, features.contains(Feature.ID_INDEX));
    return new Hang(service, from, to);
  }

  /** The first change falls into the bulk load. Replica b stays, so that one is always running. */
  private void drawFleetEvents() {
    SimFleet fleet = scenario.env().fleet();
    double at = workload.bulkStart() + scenario.between(0.2, 3);
    for (int i = random.nextInt(4); i > 0; i--) {
      FleetChange change =
          random.nextInt(12) == 0 ? FleetChange.CRASH : FleetChange.values()[random.nextInt(3)];
      List<String> others = fleet.names().stream().filter(name -> !name.equals("b")).toList();
      String name = others.get(random.nextInt(others.size()));
      String joining = "j" + i;
      scenario.at(
          at,
          () -> {
            switch (change) {
              case RESTART -> fleet.stop(name, 1);
              case LEAVE -> fleet.stop(name, 1e6);
              case CRASH -> fleet.kill(name, 1);
              case JOIN -> {
                fleet.add(joining, config.scale().config(config.variables()), 0);
                fleet.start(joining);
              }
            }
          });
      events.add(new FleetEvent(change, at));
      at += scenario.between(1, 12);
    }
  }

  /** Leaves out t0, whose records the consumer and the id index oracle expect to arrive. */
  private void drawPurges() {
    PurgeOracle oracle = scenario.env().purges();
    for (int i = random.nextInt(3); i > 0; i--) {
      double from = scenario.between(0, 15);
      double to = from + scenario.between(3, 15);
      double at = to + scenario.between(0, 3);
      var purge = oracle.add(at, "t" + (1 + random.nextInt(2)), from, to);
      if (random.nextBoolean()) {
        oracle.undo(at + scenario.between(1, 30), purge);
      }
      // Only a replica that has read the purge before the table hangs can keep it.
      boolean mayBeUnread =
          hang.from() < at + PurgeMonitor.PROPAGATION_TIME.toSeconds()
              || events.stream()
                  .anyMatch(event -> event.change() != FleetChange.LEAVE && event.at() < hang.to());
      if (hang.service() == HangingService.TABLE && mayBeUnread) {
        purge.unreadableUntil(hang.to());
      }
      purges.add(purge);
    }
  }

  /** Runs until all work is done or overdue, and returns the violations. */
  List<String> run() {
    var oracle = new CombinedOracle(scenario.env(), workload, features, hang, events);
    double end = workload.seriesEnd() + 15;
    scenario.run(end);
    if (!oracle.unfinished().isEmpty() || scenario.env().series().hasLostCopies()) {
      scenario.run(end + 200);
    }
    List<String> violations = oracle.violations();
    // Overflow is stored twice for the moment in which the drain parks it.
    if (violations.stream().anyMatch(CombinedOracle::isStoredTooOften)) {
      scenario.run(scenario.env().now() + 5);
      List<String> later = oracle.unfinished();
      violations.removeIf(text -> CombinedOracle.isStoredTooOften(text) && !later.contains(text));
    }
    return violations;
  }

  @Override
  public String toString() {
    return "%s%s, %s, %s hangs from %.1f to %.1f, %s, %s"
        .formatted(
            features,
            packs ? " with packs" : "",
            workload,
            hang.service(),
            hang.from(),
            hang.to(),
            events,
            purges);
  }
}
