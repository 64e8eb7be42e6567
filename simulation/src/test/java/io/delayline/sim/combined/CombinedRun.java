package io.delayline.sim.combined;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.TableEditor;
import io.delayline.ops.query.pending.ListingOracle;
import io.delayline.sim.combined.CombinedSettings.Feature;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.PurgeOracle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Derives a whole run from a seed: the {@link CombinedSettings}, a {@link CombinedWorkload} and the
 * faults of a {@link RandomFaultInjector}. {@link CombinedOracle} judges it. All times are in
 * seconds.
 */
public final class CombinedRun {
  /** How long a run goes on while work remains. The oracle checks the lateness of that work. */
  private static final double OVERTIME = 400;

  /**
   * Payloads and markers outlive rows and index entries by this time; see
   * docs/maintainer/storage.md.
   */
  private static final Duration LONGER_TTL = Duration.ofDays(15);

  private final long seed;
  private final Random random;
  private final CombinedSettings settings;
  private final Scenario scenario;
  private final SimEnvironment env;
  private final CombinedWorkload workload;
  private final RandomFaultInjector faults;
  private final List<PurgeOracle.PlannedPurge> purges = new ArrayList<>();
  private final ListingOracle listings;

  /** A run whose replicas are built without features, and which has no requests or purges. */
  static CombinedRun withoutFeatures(long seed) {
    return new CombinedRun(seed, false);
  }

  public CombinedRun(long seed) {
    this(seed, true);
  }

  private CombinedRun(long seed, boolean withFeatures) {
    this.seed = seed;
    var seeds = new SplittableRandom(seed);
    this.random = new Random(seeds.nextLong());
    this.settings =
        withFeatures
            ? CombinedSettings.draw(random).drawLaggingTeams(new Random(seeds.nextLong()))
            : CombinedSettings.drawForRelayAlone(random);
    this.scenario = new Scenario(random.nextLong(), settings.config());
    this.env = scenario.env();
    env.faults().awsLatency(random.nextInt(10, 51));
    if (settings.has(Feature.HUGE_RECORDS)) {
      env.catalog().useHugeRecords(11, env.table());
    } else if (settings.has(Feature.LARGE_RECORDS)) {
      env.catalog().useLargeRecords(settings.has(Feature.BULK_LOAD) ? 37 : 11, env.table());
    }
    this.workload = new CombinedWorkload(scenario, settings, random);
    this.faults = new RandomFaultInjector(scenario, settings, random);
    double start =
        settings.has(Feature.BULK_LOAD) && random.nextBoolean()
            ? workload.bulk().start() + scenario.between(-2, 3)
            : scenario.between(0.5, settings.has(Feature.REAL_PERIODS) ? 125 : 50);
    faults.injectFrom(start);
    injectIntakeFaults(start, seeds);
    workload.addLaggingTeams();
    workload.continueBeyond(faults.end());
    workload.writeTimeouts(start, faults.end());
    workload.writeTimeoutsBesideOfflinePartitions();
    if (withFeatures) {
      drawPurges();
    } else {
      env.fleet().omitFeatures();
    }
    var listingRandom = new Random(seeds.nextLong());
    workload.writeRepeats(start, faults.end(), new Random(seeds.nextLong()));
    if (settings.has(Feature.EXPIRING_ITEMS)) {
      expireItems(retention(start));
    }
    this.listings = new ListingOracle(env, listingRandom);
  }

  private void injectIntakeFaults(double start, SplittableRandom seeds) {
    if (random.nextInt(8) == 0) {
      faults.injectOpenTransaction(start);
    } else if (settings.hasRoomForAStuckPartition() && seeds.nextInt(3) == 0) {
      faults.injectOfflinePartition();
    }
    if (settings.has(Feature.PRODUCER_CLOCKS) && seeds.nextInt(4) == 0) {
      faults.holdBackTheLog();
    }
    if (seeds.nextInt(8) == 0) {
      faults.failDeadLetterTopic(start);
    }
    if (seeds.nextInt(3) == 0) { // No run lasts for the hours after which a bundle is copied.
      Duration retention = Duration.ofSeconds(seeds.nextInt(60, 240));
      env.queue().reportRetention(retention);
      env.burstQueue().reportRetention(retention);
    }
  }

  private Duration retention(double faultsStart) {
    double from = faultsStart;
    double to = faults.end();
    for (LaggingTeam team : workload.teams()) {
      from = Math.min(from, team.lagStart());
      to = Math.max(to, team.lagEnd());
    }
    boolean sweeps = faults.kinds().contains(RandomFaultInjector.FaultKind.LOST_SUCCESSORS);
    double wait = to - from;
    // After a crash, SQS can hide a waiting message for as long again.
    double abandoned = wait + Math.min(wait, Guarantees.ABANDONED_WAIT) + Guarantees.AFTER_OUTAGE;
    return Duration.ofSeconds(
        (long) (Math.max(1.1 * wait + 90, abandoned) + (sweeps ? Guarantees.SWEEP : 0)));
  }

  /** Leaves out t0, whose records the consumer and the id index oracle expect to arrive. */
  private void drawPurges() {
    for (int i = random.nextInt(3); i > 0; i--) {
      double from = scenario.between(0, 15);
      double to = from + scenario.between(3, 15);
      double at = to + scenario.between(0, 3);
      purges.add(env.purges().add(at, "t" + (1 + random.nextInt(2)), from, to));
      if (random.nextBoolean()) {
        env.purges().undo(at + scenario.between(1, 30), purges.getLast());
      }
    }
  }

  /**
   * No run lasts for the days of a TTL. The table therefore deletes each item as if its documented
   * retention were only as long as the run's faults need. An item with a shorter TTL goes at once.
   */
  private void expireItems(Duration retention) {
    Instant rows =
        env.scheduler()
            .instant()
            .plus(settings.replicaConfig().parking().ttlGrace())
            .minus(retention);
    Instant others = rows.plus(LONGER_TTL);
    TableEditor table = env.table().editor();
    List.of(ItemKind.ROWS, ItemKind.INDEX).forEach(kind -> table.expire(kind, rows));
    List.of(ItemKind.CHUNKS, ItemKind.MARKERS).forEach(kind -> table.expire(kind, others));
    env.at(env.now() + 10, () -> expireItems(retention));
  }

  /** Runs until all work is done or overdue, and returns the violations. */
  public List<String> run() {
    var oracle = new CombinedOracle(env, settings, workload, faults.kinds());
    var arrivals = new ArrivalOracle(env, settings.replicaConfig());
    double end = workload.end() + 5;
    runUntil(end, arrivals);
    if (env.series().hasLostCopies()) {
      runUntil(end + Guarantees.SWEEP, arrivals);
    }
    while (env.now() < end + OVERTIME && !oracle.unfinished().isEmpty()) {
      runUntil(env.now() + 5 + (env.now() - end) / 2, arrivals);
    }
    List<String> violations = oracle.violations();
    violations.addAll(arrivals.violations());
    violations.addAll(listings.violations());
    return violations;
  }

  private void runUntil(double end, ArrivalOracle arrivals) {
    for (double at = env.now() + ArrivalOracle.INTERVAL; at < end; at += ArrivalOracle.INTERVAL) {
      scenario.run(at);
      arrivals.ask();
      listings.listSometimes();
    }
    scenario.run(end);
  }

  void assertKeepsTheGuarantees() {
    List<String> summary = summary(SimulationRunner.withoutLogs(this::run));
    assertThat(summary)
        .withFailMessage("%s%nseed: %d%n%s", String.join("\n", summary), seed, this)
        .isEmpty();
  }

  /** Call it after the run. */
  boolean hasIsolatedATarget() {
    return workload.teams().stream().anyMatch(LaggingTeam::waitedWhileOthersWereDelivered);
  }

  /** The number of violations of each kind, with the first as an example. */
  private static List<String> summary(List<String> violations) {
    Map<String, List<String>> byKind =
        violations.stream()
            .collect(
                Collectors.groupingBy(
                    text -> text.split("[:\\d]", 2)[0], TreeMap::new, Collectors.toList()));
    return byKind.values().stream().map(kind -> kind.size() + " x " + kind.getFirst()).toList();
  }

  public SimEnvironment env() {
    return env;
  }

  @Override
  public String toString() {
    return "settings: %s%nretention: %s%nbulk loads: %s%nlagging: %s%nfaults: %s%ndisruptions: %s%npurges: %s"
        .formatted(
            settings,
            env.queue().limits().retention(),
            workload.bulk(),
            workload.teams(),
            faults,
            env.disruptions(),
            purges);
  }
}
