package io.delayline.sim;

import io.delayline.purge.PurgeMonitor;
import io.delayline.sim.CallFaultSchedule.CallFault;
import io.delayline.sim.RemoteOperation.RemoteService;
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

  /** What accepts requests and never answers. Only the burst queue does not recover. */
  enum Hanging {
    NOTHING,
    TABLE,
    BUCKET,
    BURST_QUEUE,
    TARGET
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

  record Hang(Hanging service, double from, double to) {}

  static final String HANGING_TARGET = "t2";

  private final Random random;
  private final Set<Feature> features = EnumSet.noneOf(Feature.class);
  private final List<FleetEvent> events = new ArrayList<>();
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
    if (features.contains(Feature.ID_INDEX)) {
      features.add(Feature.CANCELLATION);
    }
    if (prefetch) {
      features.add(Feature.BURST_QUEUE);
    }
    this.config = prefetch ? config().with("MAX_IN_FLIGHT_RECORDS", "1500") : config();
    this.scenario = new Scenario(seed, config);
    SimEnvironment env = scenario.env();
    env.faults().awsLatency(30 + random.nextInt(21));
    if (features.contains(Feature.LARGE_RECORDS)) {
      env.catalog().useLargeRecords(37, env.table());
    }
    this.workload = new CombinedWorkload(scenario, features, random, prefetch);
    this.hang = drawHang();
    drawFleetEvents();
    drawPurges();
    if (random.nextBoolean()) {
      scenario.at(scenario.between(15, 60), env.series()::loseSuccessors);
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
            case CANCELLATION -> drawn.with("CANCEL", "on");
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
    Hanging service =
        random.nextInt(3) == 0
            ? Hanging.NOTHING
            : Hanging.values()[random.nextInt(Hanging.values().length)];
    double from = scenario.between(6, 25);
    double to = from + scenario.between(5, 15);
    SimEnvironment env = scenario.env();
    switch (service) {
      case NOTHING -> {}
      case TABLE ->
          env.faults().add(from, to, RemoteService.TABLE.operations(), CallFault.LOST_REQUEST, 1);
      case BUCKET ->
          env.faults().add(from, to, RemoteService.BUCKET.operations(), CallFault.LOST_REQUEST, 1);
      case BURST_QUEUE -> scenario.at(from, env::hangBurstQueue);
      case TARGET ->
          env.targetFaults()
              .add(from, to, HANGING_TARGET, TargetFaultSchedule.TargetFault.LOST_REQUEST, 1);
    }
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
    if (events.stream().noneMatch(event -> event.change() == FleetChange.CRASH)) {
      scenario.env().ledger().expectCleanHandovers();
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
      if (hang.service() == Hanging.TABLE && mayBeUnread) {
        purge.unreadableUntil(hang.to());
      }
      purges.add(purge);
    }
  }

  /** Runs until all work is done or overdue, and returns the violations. */
  List<String> run() {
    var oracle = new CombinedOracle(scenario.env(), workload, features, hang, events);
    scenario.run(100);
    if (!oracle.unfinished().isEmpty() || scenario.env().series().hasLostCopies()) {
      scenario.run(300);
    }
    return oracle.violations();
  }

  @Override
  public String toString() {
    return "%s, %s, %s hangs from %.1f to %.1f, %s, %s"
        .formatted(features, workload, hang.service(), hang.from(), hang.to(), events, purges);
  }
}
