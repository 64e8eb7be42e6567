package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.DelayedMessage;
import io.delayline.order.WriteOrder;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.ShardExpander;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Compares the table with its sources while the replicas are stopped, and stores what it lacks. The
 * sources are the delay topics, a restored copy of the table, and the rows behind the cursors.
 *
 * <p>The comparison does not depend on what was damaged or on when the copy was taken. A repeated
 * recovery therefore finds what an interrupted one has stored, and adds the rest. Purges and
 * requests are restored before any message, so an interrupted recovery has added no message that
 * should stay cancelled. Replicas must not run meanwhile, because they would cache seconds without
 * the new markers. Until then, the table and the copy are each scanned once.
 */
public final class FullComparison implements Recovery {
  private final RecoveryContext context;
  private final Optional<RecoveryTable> plannedTable;
  private final PromotionStart start;
  private final PurgeRecovery purges;
  private final RepeatedDeliveries repeats;
  private final ScannedMarkerMatcher cancels = new ScannedMarkerMatcher();
  private final ReplayedCancelForecast lostCancels;
  private final MessageTally tally;
  private final MissingMessages search;
  private final WriteOrder order;
  private final SeriesSurvey series;
  private final RequestSurvey requests;
  private Optional<RecoveryPlan> plan = Optional.empty();
  private Duration readingTime = Duration.ZERO;

  private FullComparison(
      RecoveryContext context,
      Optional<RecoveryTable> table,
      PromotionStart start,
      PurgeRecovery purges,
      PastResults results,
      ReportedCancelResults reported) {
    this.tally =
        new MessageTally(
            context, purges.isComplete() ? purges.rules() : List.of(), cancels::onMessage);
    this.context = context;
    this.plannedTable = table;
    this.start = start;
    this.purges = purges;
    this.repeats = new RepeatedDeliveries(context);
    this.search =
        new MissingMessages(
            context, table, new SearchScope.Stopped(start), results, tally, repeats::onSeen);
    this.order = new WriteOrder(context.topicLogs(table));
    this.series = new SeriesSurvey(context, order);
    this.requests = new RequestSurvey(context, search.inventory, start, results, reported);
    this.lostCancels = new ReplayedCancelForecast(context, search.inventory, tally, reported);
  }

  static FullComparison survey(
      RecoveryContext context, Optional<RecoveryTable> table, PromotionStart start) {
    RecoveryEstimate.requireHeap(context, table);
    PurgeRecovery purges = PurgeRecovery.of(context, table);
    PastResults results = PastResults.read(context, Optional.empty());
    var comparison =
        new FullComparison(
            context, table, start, purges, results, ReportedCancelResults.read(context, results));
    comparison.readTableAndTopics();
    return comparison;
  }

  private void readTableAndTopics() {
    plannedTable.ifPresent(table ->
        context
            .reader()
            .scan(
                "Listing the messages",
                table,
                item -> {
                  requests.onTableItem(item);
                  onItem(item, table, search.onTableItem(item));
                }));
    search.endTable();
    requests.cancellable.endScan();
    if (context.kafka().haveOffsetsExpired()) {
      new ExpiredOffsets(context, search.inventory, search.results).raise();
    }
    context.reader().readTopics("Looking for missing messages", Optional.empty(), this::onRecord);
    readingTime = Duration.between(context.startedAt(), context.now());
  }

  private void onItem(ScannedItem item, RecoveryTable source, List<DelayedMessage> messages) {
    if (item instanceof ScannedItem.Marker(var marker, var state)
        && marker.shard().second() >= context.cutoff().getEpochSecond()) {
      cancels.onMarker(marker, state);
      lostCancels.onMarker(marker, state);
    }
    messages.forEach(series::onMessage);
    requests.onItem(item);
    series.onItem(item, source);
  }

  private void onRecord(SourceReader.TopicRecord record) {
    search.onRecord(record);
    repeats.onRecord(record);
    if (!search.results.wasRejected(record.source())) {
      requests.onRecord(record);
      lostCancels.onRecord(record);
      // An unsettled definition counts, because its first occurrence may be long past.
      record.decoded().messageToDeliver().ifPresent(series::onMessage);
      if (record.decoded() instanceof IndexedRecord(IndexEntry entry, _) && entry.isSeries()) {
        series.onDefinition(entry);
      }
    }
  }

  /**
   * Scans the copy of the table, if there is one. The first call also completes the survey and
   * computes the plan.
   */
  private RecoveryPlan readCopy(String task, Consumer<ScannedItem> visitor) {
    Instant began = context.now();
    context
        .copy()
        .ifPresent(copy ->
            context
                .reader()
                .scan(
                    task,
                    copy,
                    plan.isPresent()
                        ? visitor
                        : visitor.andThen(item -> onItem(item, copy, search.onCopyItem(item)))));
    if (plan.isEmpty()) {
      leaveOutCancelled();
      lostCancels.cancelled(order).forEach(tally::markNotArriving);
      requests.cancellable.endScan();
      readingTime = readingTime.plus(Duration.between(began, context.now()));
      updatePlan();
    }
    return plan.orElseThrow();
  }

  private void leaveOutCancelled() {
    var cancelled = new PositionSet();
    cancels.cancelled(order).forEach(cancelled::add);
    tally.remove(cancelled);
  }

  private RecoverySurvey findings() {
    // If the table is a restored copy, it does not show what replicas did on the damaged table.
    int newCheckpoints =
        (start.isNew() && plannedTable.isPresent() ? 1 : 0)
            + (start.wasRecreated() || context.tableIsCopy() ? 1 : 0);
    return new RecoverySurvey(
        new RecoverySurvey.Full(
            copyTime(),
            plannedTable.isEmpty() || context.tableIsCopy(),
            context.kafka().haveOffsetsExpired(),
            repeats.count(newCheckpoints),
            requests.lacking(),
            readingTime),
        context.sources(plannedTable),
        start,
        purges,
        search.findings(),
        series.running().size(),
        series.withoutContent(search.inventory).stream().toList(),
        requests.delivered().warning(),
        topicSince());
  }

  private Optional<Instant> topicSince() {
    return context.kafka().completeSince().or(search.coverage::completeSince);
  }

  private void updatePlan() {
    plan = Optional.of(RecoveryPlanner.plan(findings(), context.damagedAt(), context.restoreTo()));
  }

  /**
   * Returns when the copy was taken. The copy's frontier shows the time of its last tick, unless a
   * recovery has replaced the frontier and noted that time in the journal.
   */
  private Optional<Instant> copyTime() {
    Optional<Instant> noted =
        plannedTable
            .filter(_ -> context.tableIsCopy())
            .flatMap(copy ->
                copy
                    .stores()
                    .journal()
                    .read(JournalEntry.CopyAdopted.class, context.damagedAt())
                    .stream()
                    .findFirst())
            .map(JournalEntry.CopyAdopted::copiedAt);
    if (noted.isPresent()) {
      return noted;
    }
    return (context.tableIsCopy() ? start.stored() : copyCheckpoint())
        .map(checkpoint ->
            Instant.ofEpochSecond(checkpoint.frontier().second())
                .minus(context.config().shortDelay().shortDelayMax()));
  }

  private Optional<CheckpointSnapshot> copyCheckpoint() {
    return context.copy().flatMap(copy -> PromotionStart.read(context, copy));
  }

  @Override
  public RecoveryPlan plan() {
    return plan.orElseGet(() -> readCopy("Looking for missing messages", _ -> {}));
  }

  @Override
  public void requireChoice() {
    search.requireChoice();
  }

  /**
   * Restores the checkpoint, the purges, the cancels, the series and the offsets.
   *
   * @throws ConfigurationException if a replica runs, or has run since the plan was made
   */
  @Override
  public void restoreRequests(RecoveryTable table) {
    context.requireNoReplicas("it is a full comparison. They have started since the plan was made");
    requireUnchanged(table, start.stored());
    purges.store(table, context.startedAt());
    copyTime()
        .filter(_ -> context.tableIsCopy())
        .ifPresent(time ->
            table.stores().journal().put(new JournalEntry.CopyAdopted(context.startedAt(), time)));
    start.storeIfNew(table);
    copyCheckpoint()
        .ifPresent(copied ->
            new ShardExpander(table.stores().checkpoints()).raise(copied.frontier().shards()));
    Optional<CheckpointSnapshot> checkpoint = PromotionStart.read(context, table);

    TableInventory inventory = search.inventory;
    SourceReader reader = context.reader();
    var replay = new RequestReplay(context, table, inventory, requests, search.results);
    replay.restoreLogs();
    // The copy's markers come first, because they hold the results that replicas have reported.
    readCopy("Restoring requests and chunks", replay::restore);
    replay.restoreFromTopicsAndReplay(reader);
    replay.restoreWatermark();

    var rows = new RowWriter(context, table, inventory);
    // If the delay topics are incomplete, these rows may be the only sign of a loss.
    if (topicSince().isEmpty()) {
      rows.deleteLostRows();
    }
    var restorer =
        new SeriesRestorer(
            context, table.stores().idIndex(), inventory, requests.delivered(), rows);
    reader.forEach("Continuing the series", series.occurrences().stream(), restorer::restore);
    rows.flush();
    inventory.backlog.readStored(table.stores().backlog(), context.startedAt());

    context.requireNoReplicas(
        "it was still restoring cancels and series. They have started too early");
    requireUnchanged(table, checkpoint);
    requireChoice();
    if (context.kafka().haveOffsetsExpired()) {
      context.kafka().commitExpiredOffsets();
    }
  }

  @Override
  public void restoreMessages(RecoveryTable table) {
    search.restore(table, new RowWriter(context, table, search.inventory));
    search.inventory.backlog.raise(table.stores().backlog(), context.startedAt());
    updatePlan(); // The delay topics may have deleted records since they were first read.
  }

  private void requireUnchanged(RecoveryTable table, Optional<CheckpointSnapshot> checkpoint) {
    if (!PromotionStart.read(context, table).equals(checkpoint)
        || context.kafka().haveOffsetsMoved()) {
      throw new ConfigurationException(
          "A replica has run during the recovery. Keep all replicas stopped.");
    }
  }
}
