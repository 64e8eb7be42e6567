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
import java.util.function.ToDoubleFunction;

/**
 * Replaces two released replicas with current ones, one at a time and under load, and then rolls
 * back in the same way. Cancels, the id index, series and a purge are in effect throughout. No
 * record may be duplicated, and no cancelled record may be delivered.
 */
final class UpgradeDrill implements Drill {
  private static final String CHUNKED = "deliver a chunked record";
  private static final long ON_TIME_MILLIS = 2_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /**
   * The delay of the records that the outgoing version stores for the incoming one. It must outlast
   * the deployment on a slow machine too.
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
          counters -> counters.sum("delayline_records_cancelled_total"),
          "claim an occurrence",
          counters -> counters.count("delayline.series.claims", "result", "granted"),
          "drop a purged record",
          counters -> counters.sum("delayline_records_purged_total"));

  @Override
  public String name() {
    return "upgrade";
  }

  @Override
  public String description() {
    return "Upgrades from " + ReleasedJar.VERSION + " under load, and rolls back.";
  }

  @Override
  public boolean supportsTier() {
    return true;
  }

  @Override
  public int run(DrillContext context) {
    Path released = ReleasedJar.find();
    start(context, released);
    start(context, released);
    var features = new SeriesAndPurge(context);
    context.awaitServing();
    context.awaitFirstPromotion();
    Instant began = Instant.now();
    Instant stored = deploy(context, features, RelayJar.find(), STORED_DELAY);
    Duration upgradeTime = Duration.between(began, Instant.now());
    Sleep.until(stored);
    deploy(context, features, released, rollbackDelay(context.scale(), upgradeTime));
    features.stopAndCheck();
    return 0;
  }

  /**
   * Returns the delay of the records that are stored for the rollback. CI waits for these records
   * in a short drill, so the delay there depends on how long the upgrade took.
   */
  private static Duration rollbackDelay(DrillScale scale, Duration upgradeTime) {
    long seconds = Math.clamp(upgradeTime.toSeconds() * 3 / 2, 100, STORED_DELAY.toSeconds());
    return scale == DrillScale.FULL ? STORED_DELAY : Duration.ofSeconds(seconds);
  }

  /**
   * Replaces both replicas under load, and runs both versions side by side in between.
   *
   * @return the due time of the records that only the outgoing version stored
   */
  private static Instant deploy(
      DrillContext context, SeriesAndPurge features, Path incoming, Duration storedDelay) {
    features.defineSeries();
    try (var traffic = new UpgradeTraffic(context, features::sendPurged)) {
      awaitPacks(context);
      // The outgoing version stores these records, and only the incoming one can deliver them.
      Instant afterDeployment = Instant.now().plus(storedDelay);
      traffic.sendOneOfEachKind(afterDeployment);
      Sleep.forDuration(context.scale().seconds(5, 20));

      replaceOldest(context, incoming);
      context.fillTier();
      features.defineSeries();
      runSideBySide(context);
      features.stopEveryOtherSeries();
      replaceOldest(context, incoming);
      if (Instant.now().isAfter(afterDeployment)) {
        context.reportTimingProblem(
            "the deployment outlasted the records stored before it; rerun on a less busy machine");
      }
      awaitPacks(context);
      if (context.scale() == DrillScale.FULL) {
        Sleep.until(afterDeployment);
      }
      return afterDeployment;
    }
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

  private static void replaceOldest(DrillContext context, Path jar) {
    start(context, jar);
    context.awaitServing();
    context.stopOldest();
  }

  private static void start(DrillContext context, Path jar) {
    Map<String, String> settings = new HashMap<>(ScaledTimes.THIRTEEN_SECONDS);
    settings.putAll(context.enableEvents());
    context.start(jar, settings);
  }

  private static void runSideBySide(DrillContext context) {
    Map<ProxiedReplica, Counters> before = new HashMap<>();
    context.replicas().forEach(replica -> before.put(replica, replica.counters()));
    Instant end = Instant.now().plus(context.scale().seconds(15, 40));
    awaitPacks(context);
    DrillContext.await("both versions have run", TIMEOUT, () -> Instant.now().isAfter(end));
    var paths = new HashMap<>(PATHS);
    if (context.hasTier()) {
      paths.remove(CHUNKED); // large records are in S3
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
