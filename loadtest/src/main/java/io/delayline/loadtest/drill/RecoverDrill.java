package io.delayline.loadtest.drill;

import io.delayline.local.drill.Arrival;
import io.delayline.local.drill.StorageDamage;
import io.delayline.model.HeaderNames;
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Follows both procedures of the manual: first for a {@link QueueLoss}, and then for a table that
 * is deleted and a queue that is purged while replicas run. With the S3 tier, the objects are
 * deleted too. Without the tier, the delay topic has lost its oldest records, so that only the copy
 * of the table has them. That loss is too close to the damage for the command to prove that nothing
 * is missing, so the command must exit with 1 although all records arrive.
 *
 * @param overrides further settings for the replicas
 */
record RecoverDrill(Map<String, String> overrides) implements Drill {
  /** A recovery repeats nothing that was delivered longer than this before the damage. */
  private static final Duration MARGIN = Duration.ofMinutes(5);

  /** The limit that the plan states for each series. */
  private static final int SERIES_DUPLICATES = 2;

  private static final int LARGE_BYTES = 450_000;

  /** Parked records become due over this time, some before the restart and some after it. */
  private static final int PARKED_RANGE_MILLIS = 25_000;

  @Override
  public String name() {
    return "recover";
  }

  @Override
  public String description() {
    return "The queue is lost, and then the table; follows docs/operator/recovery.md.";
  }

  @Override
  public boolean supportsTier() {
    return true;
  }

  @Override
  public int run(DrillContext context) {
    // With shorter times, the queue's recovery would have less than two minutes before the promoted
    // rows are deleted.
    Map<String, String> settings = new HashMap<>(ScaledTimes.THIRTEEN_SECONDS);
    settings.putAll(context.enableEvents());
    settings.putAll(overrides);
    Instant launched = Instant.now();
    context.startOneOrTwo(settings);
    // The steps up to the damage take longer on a busy machine, as the start of a replica does.
    Duration steps = Duration.between(launched, Instant.now()).multipliedBy(3).plusSeconds(25);
    var series = new SeriesTraffic(context);
    var purged = new PurgedTraffic(context);

    new QueueLoss(context, series).recover(new RecoveryManual(context, settings));
    if (context.scale() == DrillScale.FULL) {
      context.send(500, 0, 20_000);
      Sleep.forDuration(MARGIN.plusSeconds(30));
    }

    series.define("running");
    series.define("stopped");
    series.awaitOccurrenceAfter("running", 0);
    Instant start = Instant.now();
    Instant firstDue = start.plus(steps.plus(context.scale().seconds(0, 50)));
    Instant lastDue = firstDue.plusMillis(PARKED_RANGE_MILLIS);
    sendParked(context, firstDue);
    purged.send(start, lastDue);
    List.of("by-id", "by-due").forEach(id -> send(context, id, firstDue, Map.of()));
    context.awaitAccepted();
    RecoveryManual manual = copyTable(context, settings, purged);

    send(context, "new", firstDue, Map.of());
    cancel(context, firstDue);
    sendLongOverdue(context);
    sendParked(context, firstDue);
    series.define("new");
    series.stop(List.of("stopped"));
    context.fillTier();
    purged.purge();
    purged.send(start, Instant.now().plusSeconds(15));
    context.send(context.scale().choose(200, 2_000), 0, 10_000);
    context.awaitAccepted();

    Instant damagedAt = Instant.now();
    if (damagedAt.isAfter(lastDue)) {
      context.reportTimingProblem(
          "the records were due before the damage; rerun on a less busy machine");
    }
    context.replicas().forEach(context::allowDuplicates);
    destroyStorage(context);
    context.send(20, 0, 15_000); // producers go on
    manual.follow("Full comparison", damagedAt);

    checkSeries(series, lastDue);
    DrillContext.await("the backlog is drained", Duration.ofMinutes(2), context::isDrained);
    purged.check();
    checkOldRecords(context, damagedAt.minus(MARGIN));
    return 1;
  }

  /** Cancels one message by its due time and two by their ids. */
  private static void cancel(DrillContext context, Instant due) {
    var results = new CancelResultReader(context);
    results.expect("by-due", due.toEpochMilli());
    send(context, "by-due", due, Map.of(HeaderNames.CANCEL, "true"));
    for (String id : List.of("by-id", "new")) {
      results.expect(id, due.toEpochMilli());
      context.requests().send(context.target(), id, Map.of(HeaderNames.CANCEL, "true"));
    }
    context.checkAtMost("the number of cancels that were too late", results.await().size(), 0);
  }

  private static RecoveryManual copyTable(
      DrillContext context, Map<String, String> settings, PurgedTraffic purged) {
    Consumer<String> restore = context.damage().copyTable();
    if (!context.hasTier()) {
      context.damage().deleteCommittedRecords();
    }
    return new RecoveryManual(
        context, settings, restore, purged::purgeWithCommand, context.hasTier() ? 0 : 1);
  }

  private static void destroyStorage(DrillContext context) {
    StorageDamage damage = context.damage();
    damage.deleteTable();
    damage.purgeQueue();
    Optional.ofNullable(context.tierSettings().get("DELAYLINE_S3_BUCKET"))
        .ifPresent(damage::deleteObjects);
  }

  private static void checkSeries(SeriesTraffic series, Instant lastDue) {
    long restarted = Math.max(System.currentTimeMillis(), lastDue.toEpochMilli());
    Sleep.until(lastDue);
    List<String> running = List.of("running", "new", QueueLoss.SERIES);
    running.forEach(id -> series.awaitOccurrenceAfter(id, restarted));
    series.stop(running);
    running.forEach(id -> series.checkEnded(id, SERIES_DUPLICATES));
    series.checkEnded("stopped", SERIES_DUPLICATES);
  }

  private static void sendParked(DrillContext context, Instant firstDue) {
    context.sender().sendRandom(context.target(), firstDue, LARGE_BYTES, new Random(1));
    int from = (int) Math.max(0, Duration.between(Instant.now(), firstDue).toMillis());
    context.send(context.scale().choose(100, 1_000), from, from + PARKED_RANGE_MILLIS);
  }

  /** The record stays out of the ledger, so delivering it fails the drill. */
  private static void send(DrillContext context, String id, Instant due, Map<String, String> more) {
    Map<String, String> headers = new HashMap<>(more);
    headers.put(HeaderNames.UNTIL, Long.toString(due.toEpochMilli()));
    context.requests().send(context.target(), id, headers);
  }

  /** Stands in for a record that was delivered long ago, because the short drill cannot wait. */
  private static void sendLongOverdue(DrillContext context) {
    Instant due = Instant.now().minus(MARGIN.multipliedBy(2));
    context.ledger().promise(RequestSender.promise("old", due.toEpochMilli()));
    Map<String, String> headers = Map.of(HeaderNames.UNTIL, Long.toString(due.toEpochMilli()));
    context.requests().send(context.target(), "old", headers, due);
  }

  private static void checkOldRecords(DrillContext context, Instant cutoff) {
    Set<String> seen = new HashSet<>();
    for (Arrival arrival : context.arrivals(context.target())) {
      String id = arrival.delayedId();
      if (RequestSender.dueOf(arrival).isBefore(cutoff) && !seen.add(id)) {
        context.reportProblem(id + " was repeated, although it was due before " + cutoff);
      }
    }
  }
}
