package io.delayline.loadtest.drill;

import io.delayline.local.drill.Counters;
import io.delayline.local.process.RelayJar;
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Replaces two released replicas with current ones, one at a time and under load. The drill then
 * rolls back in the same way; a short one does so only to the newest release. No cancelled record
 * may be delivered. Except from 0.2.0, no record may be duplicated. That release repeats the
 * records behind an unfinished index call at a handover, so replacing one of its replicas counts as
 * a fault, and the duplicates must be among the records that were in flight.
 *
 * <p>The current replicas start with {@code DELAYLINE_CANCEL=packed}. From 0.5.0 on, both versions
 * write packs throughout. Replicas of an earlier release must have left before the first pack.
 * Before a rollback to one, the replicas return to {@code on}, and the drill waits until the packed
 * cancels are due.
 *
 * <p>From 0.1.0, the drill follows the S3 tier's documented rollout and way back: replicas write to
 * S3 only while no released replica runs. From 0.2.0, both versions use the tier and the id index.
 * From 0.3.0 on, series and a purge are also in effect throughout.
 */
record UpgradeDrill(ReleasedJar release) implements Drill {
  /** Selects the drills of all releases on the command line. */
  static final String FROM_ALL_RELEASES = "upgrade";

  private static final String CHUNKED = "deliver a chunked record";
  private static final int REPLICAS = 2;
  private static final long ON_TIME_MILLIS = 2_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /**
   * The delay of the records that the outgoing version stores for the incoming one. It must outlast
   * the deployment on a slow machine too. A short drill waits out the delay while another drill
   * runs.
   */
  private static final Duration STORED_DELAY = Duration.ofSeconds(150);

  /** Counters that must increase on both versions while they run side by side. */
  private static final Map<String, ToDoubleFunction<Counters>> PATHS =
      Map.of(
          "deliver a queued record",
          counters -> counters.delivered("queue"),
          "park a record",
          Counters::parked,
          "promote a record",
          Counters::promoted,
          "deliver a parked record",
          counters -> counters.delivered("table"),
          CHUNKED,
          counters -> counters.sum("delayline_chunks_total"),
          "accept a cancel",
          counters -> counters.count("delayline.cancels", "answer", "cancelled"),
          "drop a cancelled record",
          counters -> counters.sum("delayline_records_cancelled_total"));

  /** A jar with its values of {@code DELAYLINE_CANCEL} and {@code DELAYLINE_S3_WRITES}. */
  private record Version(Path jar, String cancel, String tierWrites) {}

  @Override
  public String name() {
    return "upgrade-" + release.version();
  }

  @Override
  public String description() {
    return "Upgrades from " + release.version() + " under load.";
  }

  @Override
  public boolean supportsTier() {
    return true;
  }

  @Override
  public int run(DrillContext context) {
    return run(context, LoadTurn.alone());
  }

  /**
   * Runs the drill, which starts with the given turn and releases the turn whenever it only waits.
   */
  int run(DrillContext context, LoadTurn turn) {
    Version released = new Version(release.find(), hasPacks() ? "packed" : "on", tierWrites());
    boolean rollsOutTier = context.hasTier() && isFirstRelease();
    start(context, released);
    start(context, released);
    Optional<SeriesAndPurge> features =
        hasSeries() ? Optional.of(new SeriesAndPurge(context)) : Optional.empty();
    context.awaitServing();
    boolean rollsBack = rollsBack(context.scale());
    Instant began = Instant.now();
    Instant stored = upgrade(context, features, rollsBack);
    Duration upgradeTime = Duration.between(began, Instant.now());
    if (rollsOutTier) {
      setTierWrites(context, "on");
    }
    if (rollsBack) {
      turn.release();
      Sleep.until(stored);
      turn.take();
      if (rollsOutTier) {
        setTierWrites(context, "off");
        DrillContext.await("the S3 tier is drained", TIMEOUT, context::isDrained);
      }
      rollBack(context, features, released, rollbackDelay(context.scale(), upgradeTime));
    }
    turn.release();
    features.ifPresent(SeriesAndPurge::stopAndCheck);
    return release == ReleasedJar.V0_2_0 ? REPLICAS : 0;
  }

  /**
   * Returns the delay of the records that are stored for the rollback. CI waits for these records
   * in a short drill, so the delay there depends on how long the upgrade took.
   */
  private static Duration rollbackDelay(DrillScale scale, Duration upgradeTime) {
    long seconds = Math.clamp(upgradeTime.toSeconds() * 3 / 2, 100, STORED_DELAY.toSeconds());
    return scale == DrillScale.FULL ? STORED_DELAY : Duration.ofSeconds(seconds);
  }

  boolean rollsBack(DrillScale scale) {
    return scale == DrillScale.FULL || release.isNewest();
  }

  /** That release has neither the S3 tier nor the id index. */
  private boolean isFirstRelease() {
    return release == ReleasedJar.V0_1_0;
  }

  private boolean hasSeries() {
    return release.compareTo(ReleasedJar.V0_3_0) >= 0;
  }

  private boolean hasPacks() {
    return release.compareTo(ReleasedJar.V0_5_0) >= 0;
  }

  /** The value of {@code DELAYLINE_S3_WRITES} while a released replica runs. */
  private String tierWrites() {
    return isFirstRelease() ? "off" : "on";
  }

  /**
   * If the release lacks packs, turns them on in the same step as the upgrade, and off before a
   * rollback.
   *
   * @return the due time of the records that only the release stored
   */
  private Instant upgrade(
      DrillContext context, Optional<SeriesAndPurge> features, boolean rollsBack) {
    PackWrites packs = new PackWrites();
    Version packed = new Version(RelayJar.find(), "packed", tierWrites());
    try (UpgradeTraffic traffic = startTraffic(context, features)) {
      traffic.cancelTogether(true);
      Instant stored =
          deploy(
              context,
              traffic,
              features,
              STORED_DELAY,
              () -> {
                start(context, packed).dynamo().fault(packs);
                context.awaitServing();
                if (!hasPacks() && packs.last().isPresent()) {
                  context.reportProblem(
                      "a pack was written while a released replica was in the group");
                }
              });
      DrillContext.await("a pack is written", TIMEOUT, () -> packs.last().isPresent());
      traffic.cancelTogether(false);
      if (rollsBack && !hasPacks()) {
        replaceBoth(context, new Version(RelayJar.find(), "on", tierWrites()));
        Instant written = packs.last().orElseThrow();
        Sleep.until(written.plusMillis(UpgradeTraffic.CANCELLED_DELAY_MILLIS));
      }
      if (context.scale() == DrillScale.FULL) {
        Sleep.until(stored);
      }
      return stored;
    }
  }

  private void rollBack(
      DrillContext context,
      Optional<SeriesAndPurge> features,
      Version released,
      Duration storedDelay) {
    try (UpgradeTraffic traffic = startTraffic(context, features)) {
      traffic.cancelTogether(hasPacks());
      Instant stored =
          deploy(
              context,
              traffic,
              features,
              storedDelay,
              () -> {
                start(context, released);
                context.awaitServing();
              });
      Sleep.forDuration(Duration.ofSeconds(5));
      if (context.scale() == DrillScale.FULL) {
        Sleep.until(stored);
      }
    }
  }

  private UpgradeTraffic startTraffic(DrillContext context, Optional<SeriesAndPurge> features) {
    features.ifPresent(SeriesAndPurge::defineSeries);
    return new UpgradeTraffic(
        context, !isFirstRelease(), () -> features.ifPresent(SeriesAndPurge::sendPurged));
  }

  /**
   * Replaces both replicas, and runs both versions side by side in between.
   *
   * @param addReplica starts a replica of the incoming version, and waits until it serves
   * @return the due time of the records that only the outgoing version stored
   */
  private Instant deploy(
      DrillContext context,
      UpgradeTraffic traffic,
      Optional<SeriesAndPurge> features,
      Duration storedDelay,
      Runnable addReplica) {
    if (hasPacks()) {
      awaitPacks(context);
    }
    // The outgoing version stores these records, and only the incoming one can deliver them.
    Instant afterDeployment = Instant.now().plus(storedDelay);
    traffic.sendOneOfEachKind(afterDeployment);
    Sleep.forDuration(context.scale().seconds(5, 20));

    addReplica.run();
    context.stopOldest();
    if (!isFirstRelease()) {
      context.fillTier();
    }
    features.ifPresent(SeriesAndPurge::defineSeries);
    runSideBySide(context);
    features.ifPresent(SeriesAndPurge::stopEveryOtherSeries);
    addReplica.run();
    context.stopOldest();
    if (Instant.now().isAfter(afterDeployment)) {
      context.reportTimingProblem(
          "the deployment outlasted the records stored before it; rerun on a less busy machine");
    }
    return afterDeployment;
  }

  /** Waits until each replica has written a pack. Replaces the faults of their table proxies. */
  private static void awaitPacks(DrillContext context) {
    Map<ProxiedReplica, PackWrites> writes = new HashMap<>();
    context.replicas().forEach(replica -> writes.put(replica, new PackWrites()));
    writes.forEach((replica, packs) -> replica.dynamo().fault(packs));
    writes.forEach((replica, packs) ->
        DrillContext.await(
            replica.name() + " should write a pack", TIMEOUT, () -> packs.last().isPresent()));
  }

  /** Replaces both replicas under load, and fills the tier while only one of them writes to it. */
  private void setTierWrites(DrillContext context, String mode) {
    try (var _ = new UpgradeTraffic(context, !isFirstRelease(), () -> {})) {
      Version version = new Version(RelayJar.find(), "on", mode);
      replaceOldest(context, version);
      context.fillTier();
      replaceOldest(context, version);
    }
  }

  private void replaceBoth(DrillContext context, Version version) {
    replaceOldest(context, version);
    replaceOldest(context, version);
  }

  private void replaceOldest(DrillContext context, Version version) {
    start(context, version);
    context.awaitServing();
    context.stopOldest();
  }

  private ProxiedReplica start(DrillContext context, Version version) {
    Map<String, String> settings = new HashMap<>(ScaledTimes.THIRTEEN_SECONDS);
    settings.putAll(context.enableCancellation());
    settings.put("DELAYLINE_CANCEL", version.cancel());
    if (!isFirstRelease()) {
      settings.put("DELAYLINE_ID_INDEX", "on");
    }
    if (context.hasTier() && (version.jar().equals(RelayJar.find()) || !isFirstRelease())) {
      settings.putAll(context.tierSettings());
      settings.put("DELAYLINE_S3_WRITES", version.tierWrites());
    }
    return context.start(version.jar(), settings);
  }

  private void runSideBySide(DrillContext context) {
    Map<ProxiedReplica, Counters> before = new HashMap<>();
    context.replicas().forEach(replica -> before.put(replica, replica.counters()));
    Instant end = Instant.now().plus(context.scale().seconds(15, 40));
    if (hasPacks()) {
      awaitPacks(context);
    }
    DrillContext.await("both versions have run", TIMEOUT, () -> Instant.now().isAfter(end));
    var paths = new HashMap<>(PATHS);
    if (context.hasTier() && !isFirstRelease()) {
      paths.remove(CHUNKED); // large records are in S3
    }
    if (hasSeries()) {
      paths.put(
          "claim an occurrence",
          counters -> counters.count("delayline.series.claims", "result", "granted"));
      paths.put("drop a purged record", counters -> counters.sum("delayline_records_purged_total"));
    }
    before.forEach((replica, baseline) ->
        paths.forEach((action, counter) ->
            DrillContext.await(
                replica.name() + " should " + action,
                TIMEOUT,
                () -> counter.applyAsDouble(replica.counters().since(baseline)) > 0)));
  }

  @Override
  public void verify(DrillContext context) {
    for (String metric :
        List.of("delayline_records_rejected_total", "delayline_ticks_garbage_total")) {
      double count = context.counters().sum(metric);
      if (count > 0) {
        context.reportProblem("%s is %.0f, expected 0".formatted(metric, count));
      }
    }
    // Short drills share the machine with each other, so only the full drill limits lateness.
    long p99 = context.ledger().verdict().lateness().quantile(0.99);
    if (context.scale() == DrillScale.FULL && p99 > ON_TIME_MILLIS) {
      context.reportTimingProblem(
          "p99 lateness is %d ms, above the limit of %d ms".formatted(p99, ON_TIME_MILLIS));
    }
  }
}
