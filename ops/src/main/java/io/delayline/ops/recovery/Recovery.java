package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.cancel.RecordWriteOrder;
import io.delayline.checkpoint.CheckpointSnapshot;
import io.delayline.checkpoint.ShardExpander;
import io.delayline.headers.DecodedRecord;
import io.delayline.index.IndexEntry;
import io.delayline.model.DelayedMessage;
import io.delayline.purge.PurgeRule;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares the table with its sources, and stores what it lacks. The sources are the delay topics,
 * a restored copy of the table, and the rows behind the table's own cursors.
 *
 * <p>With stopped replicas, the comparison does not depend on what was damaged or on when the copy
 * was taken. A repeated recovery therefore finds what an interrupted one has stored, and adds the
 * rest. Purges and requests are restored before any message, so an interrupted recovery has added
 * no message that should stay cancelled. Replicas must not run meanwhile, because they would cache
 * seconds without the new markers. Until then, the table and the copy are each scanned once.
 *
 * <p>With running replicas, only a {@link LostQueue} is recovered, which needs no requests.
 */
public final class Recovery {
  private final RecoveryContext context;
  private final Optional<RecoveryTable> plannedTable;
  private final Optional<CheckpointSnapshot> plannedCheckpoint;
  private final PromotionStart start;
  private final boolean isQueueOnly;
  private final Optional<LostQueue> loss;
  private final SourceReader reader;
  private final PurgeRecovery purges;
  private final PastResults results;
  private final RowContents contents;
  private final TableInventory inventory;
  private final MissingMessages missing;
  private final RecoverySurvey survey;
  private final SeriesSurvey series;
  private final RequestSurvey requests;
  private final SettingsCheck settings;

  private boolean hasSurveyedCopy;
  private Duration readingTime;

  /**
   * Reads the table and the delay topics. Changes nothing.
   *
   * @param table empty if the installation's table does not exist
   * @throws ConfigurationException if the settings are not the replicas', the heap is too small, or
   *     replicas run that must be stopped and this is no dry run
   */
  public Recovery(RecoveryContext context, Optional<RecoveryTable> table, boolean isDryRun) {
    this.context = context;
    this.plannedTable = table;
    this.plannedCheckpoint = table.flatMap(each -> PromotionStart.read(context, each));
    this.start = PromotionStart.of(context, plannedCheckpoint);
    Optional<String> obstacle = LostQueue.obstacle(context, start);
    if (!isDryRun) {
      obstacle.ifPresent(this::requireNoReplicas);
    }
    this.isQueueOnly = obstacle.isEmpty() && context.kafka().runningReplicas() > 0;
    this.loss =
        table
            .filter(_ -> isQueueOnly)
            .map(own -> new LostQueue(context, own.stores()))
            .filter(queue -> !queue.hadOverflow());
    if (loss.isEmpty()) {
      RecoveryEstimate.requireHeap(context, table);
    }
    Optional<Instant> writtenFrom = loss.map(LostQueue::writtenFrom);
    this.reader = new SourceReader(context, context.kafka()::isSettled);
    this.purges = PurgeRecovery.of(context, table);
    this.results = PastResults.read(context, writtenFrom);
    this.contents = new RowContents(context, table);
    this.inventory = new TableInventory(context, start, loss, contents);
    this.missing = new MissingMessages(context, loss, inventory, contents, results);
    this.survey = new RecoverySurvey(context, missing);
    this.series = new SeriesSurvey(context);
    this.requests = new RequestSurvey(context, inventory, start);
    this.settings = new SettingsCheck(context, inventory, results);
    table.ifPresent(this::surveyTable);
    requests.cancellable.endScan();
    if (context.kafka().haveOffsetsExpired()) {
      new ExpiredOffsets(context, inventory, results).skipHandledRecords();
    }
    reader.readTopics("Looking for missing messages", writtenFrom, this::survey);
    this.readingTime = Duration.between(context.startedAt(), context.host().wall().instant());
  }

  private void surveyTable(RecoveryTable table) {
    String task = "Listing the messages";
    Consumer<ScannedItem> visitor = item -> survey(item, table, false);
    loss.ifPresentOrElse(
        queue -> reader.query(task, table, queue.partitions(start.frontier()), visitor),
        () -> reader.scan(task, table, visitor));
  }

  private void survey(ScannedItem item, RecoveryTable source, boolean isCopy) {
    if (!isCopy) {
      inventory.add(item);
    }
    if (item instanceof ScannedItem.Row row && (isCopy || !inventory.holds(row.key()))) {
      for (DelayedMessage message : missing.in(row)) {
        if (isCopy) {
          survey.onCopy(message);
        } else {
          survey.onTable(message, row.key());
        }
        series.onMessage(message);
        loss.ifPresent(queue -> queue.onFound(message));
      }
    } else if (!isQueueOnly) {
      requests.onItem(item);
      series.onItem(item, source);
    }
  }

  private void survey(SourceReader.TopicRecord record) {
    settings.onRecord(record);
    survey.onRecord(record);
    loss.ifPresent(queue -> record.decoded().messageToDeliver().ifPresent(queue::onFound));
    if (!isQueueOnly && !results.wasRejected(record.source())) {
      requests.onRecord(record);
      missing.in(record).ifPresent(series::onMessage);
      if (record.decoded() instanceof DecodedRecord.Indexed(IndexEntry entry, _)
          && entry.isSeries()) {
        series.onDefinition(entry);
      }
    }
  }

  /** The first reading of the copy also completes the survey. */
  private void readCopy(String task, Consumer<ScannedItem> visitor) {
    Instant began = context.host().wall().instant();
    for (RecoveryTable copy : context.copy().stream().toList()) {
      reader.scan(
          task,
          copy,
          hasSurveyedCopy ? visitor : visitor.andThen(item -> survey(item, copy, true)));
    }
    if (!hasSurveyedCopy) {
      requests.cancellable.endScan();
      readingTime = readingTime.plus(Duration.between(began, context.host().wall().instant()));
      hasSurveyedCopy = true;
    }
  }

  /** Returns the plan. Reads the copy, unless {@link #restoreRequests} has read it. */
  public RecoveryPlan plan() {
    if (!hasSurveyedCopy) {
      readCopy("Looking for missing messages", _ -> {});
    }
    var limits = new RecoveryLimits(context, plannedTable, start);
    List<String> unrecoverable = new ArrayList<>(limits.ofTimes());
    if (isQueueOnly) {
      loss.flatMap(LostQueue::shortfall).ifPresent(unrecoverable::add);
    } else {
      unrecoverable.addAll(limits.ofTable(purges));
      series.withoutContent(inventory).ifPresent(unrecoverable::add);
    }
    unrecoverable.addAll(limits.ofSources(contents.lostSlices(), results, survey.unverified()));
    unrecoverable.addAll(settings.describe());
    long messages = survey.messages() - (skipsUnverified() ? survey.unverified() : 0);
    return new RecoveryPlan(
        context.damagedAt(),
        context.restoreTo(),
        !isQueueOnly && limits.needsCopy(),
        isQueueOnly,
        Stream.concat(
                Stream.concat(plannedTable.stream(), context.copy().stream())
                    .map(each -> "table " + each.stores().name()),
                context.config().topics().delayTopics().stream().map(topic -> "topic " + topic))
            .toList(),
        messages,
        isQueueOnly ? messages : survey.possibleDuplicates() + inventory.possiblyPromoted.get(),
        survey.unverified(),
        series.running().size(),
        purges.rules().stream().map(PurgeRule::id).toList(),
        start.isNew(),
        context.kafka().haveOffsetsExpired(),
        RecoveryEstimate.seconds(readingTime, messages, requests.lacking()),
        unrecoverable);
  }

  /** Whether only a lost queue is recovered, because the replicas run. */
  public boolean isQueueOnly() {
    return isQueueOnly;
  }

  private boolean skipsUnverified() {
    return context.options().unverified().equals(Optional.of(RecoveryOptions.Unverified.SKIP));
  }

  /** Throws a {@link ConfigurationException} if the operator has yet to choose. */
  public void requireChoice() {
    if (context.options().unverified().isEmpty() && survey.unverified() > 0) {
      throw new ConfigurationException(
          "No message is restored until you pass --unverified. "
              + RecoveryLimits.unverified(results, survey.unverified()));
    }
  }

  /**
   * Restores everything that the replicas need before they start: the checkpoint, the purges, the
   * cancels, the series and the offsets. Call it once.
   *
   * @param table the installation's table, which must exist now
   * @throws ConfigurationException if a replica runs, or has run since the plan was made
   */
  public void restoreRequests(RecoveryTable table) {
    if (isQueueOnly) {
      return;
    }
    requireNoReplicas("they have started since the plan was made");
    requireCheckpoint(table, plannedCheckpoint);
    purges.store(table, context.startedAt());
    start.storeIfNew(table);
    context
        .copy()
        .flatMap(copy -> PromotionStart.read(context, copy))
        .ifPresent(copied ->
            new ShardExpander(table.stores().checkpoints()).raise(copied.frontier().shards()));
    Optional<CheckpointSnapshot> checkpoint = PromotionStart.read(context, table);
    var replay = new RequestReplay(context, table, inventory, requests, results);
    replay.restoreLogs();
    // The copy's markers come first, because they hold the results that replicas have reported.
    readCopy("Restoring requests and chunks", replay::restore);
    replay.restoreFromTopicsAndReplay(reader);
    var rows = new RowWriter(context, table, inventory);
    rows.deleteLostRows();
    var restorer = new SeriesRestorer(context, table.stores().idIndex(), inventory, rows);
    reader.forEach("Continuing the series", series.occurrences().stream(), restorer::restore);
    rows.flush();
    inventory.backlog.readStored(table.stores().backlog(), context.startedAt());
    requireNoReplicas("they have started too early");
    requireCheckpoint(table, checkpoint);
    requireChoice();
    if (context.kafka().haveOffsetsExpired()) {
      context.kafka().commitExpiredOffsets();
    }
  }

  /**
   * Stores the missing messages. Replicas may run. Call it once, after {@link #restoreRequests}.
   * Rows come before the topics, because they have the due time that a replica has computed.
   */
  public void restoreMessages(RecoveryTable table) {
    requireChoice();
    // The confirmation may have taken hours.
    Optional<String> obstacle = isQueueOnly ? LostQueue.obstacle(context, start) : Optional.empty();
    if (obstacle.isPresent()) {
      throw new ConfigurationException(
          "The plan is out of date, because %s. Stop the replicas, and run the command again."
              .formatted(obstacle.get()));
    }
    String task = "Restoring the missing messages";
    var rows = new RowWriter(context, table, inventory);
    var stored = new PositionSet();
    Consumer<DelayedMessage> restore =
        message -> {
          if (missing.isMissing(message)
              && !(skipsUnverified() && results.isUnverifiable(message))
              && stored.add(RecordWriteOrder.of(message.source()))) {
            rows.add(message);
          }
        };
    reader.query(
        task,
        table,
        survey.tablePartitions(),
        row -> {
          if (!inventory.holds(row.key())) {
            missing.in(row).forEach(restore);
          }
        });
    if (survey.copyHasMessages()) {
      readCopy(
          task,
          item -> {
            if (item instanceof ScannedItem.Row row) {
              missing.in(row).forEach(restore);
            }
          });
    }
    if (survey.firstInTopic().isPresent()) {
      reader.readTopics(
          task, survey.firstInTopic(), record -> missing.in(record).ifPresent(restore));
    }
    rows.flush();
    loss.ifPresent(LostQueue::noteRestoredSlices);
    if (!isQueueOnly) {
      inventory.backlog.raise(table.stores().backlog(), context.startedAt());
    }
  }

  private void requireNoReplicas(String reason) {
    int replicas = context.kafka().runningReplicas();
    if (replicas > 0) {
      throw new ConfigurationException(
          "This recovery needs all replicas stopped, but the consumer group has %d members, and %s. Stop them, and keep auto scaling from starting new ones. A killed replica leaves the group after 10 s."
              .formatted(replicas, reason));
    }
  }

  private void requireCheckpoint(RecoveryTable table, Optional<CheckpointSnapshot> expected) {
    if (!PromotionStart.read(context, table).equals(expected)) {
      throw new ConfigurationException(
          "A replica has run during the recovery. Keep all replicas stopped.");
    }
  }
}
