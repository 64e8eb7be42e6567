package io.delayline.ops.recovery;

import io.delayline.config.Config;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.SettingsRecorder;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.plan.RecoveryEstimate;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.ops.recovery.plan.RecoveryPlanner;
import io.delayline.ops.recovery.restore.RequestReplay;
import io.delayline.ops.recovery.restore.RowWriter;
import io.delayline.ops.recovery.restore.SeriesRestorer;
import io.delayline.ops.recovery.survey.MissingMessages;
import io.delayline.ops.recovery.survey.PromotionStart;
import io.delayline.ops.recovery.survey.PurgeRecovery;
import io.delayline.ops.recovery.survey.SourceComparison;
import io.delayline.ops.recovery.survey.TableInventory;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.ShardExpander;
import io.delayline.runtime.ConfigurationException;
import java.util.Optional;

/**
 * Compares the table with its sources while the replicas are stopped, and stores what it lacks. The
 * sources are the delay topics, a restored copy of the table, and the rows behind the cursors.
 *
 * <p>The comparison does not depend on what was damaged or on when the copy was taken. A repeated
 * recovery therefore finds what an interrupted one has stored, and adds the rest. Purges and
 * requests are restored before any message, so an interrupted recovery has added no message that
 * should stay cancelled. Replicas must not run meanwhile, because they would cache seconds without
 * the new markers. Before the replicas may start, the table and the copy are each scanned once.
 */
public final class FullComparison implements Recovery {
  private final RecoveryContext context;
  private final PromotionStart start;
  private final PurgeRecovery purges;
  private final SourceComparison sources;
  private final MissingMessages messages;

  /** Empty until the copy of the table is read. */
  private Optional<RecoveryPlan> plan = Optional.empty();

  private FullComparison(
      RecoveryContext context,
      PromotionStart start,
      PurgeRecovery purges,
      SourceComparison sources) {
    this.context = context;
    this.start = start;
    this.purges = purges;
    this.sources = sources;
    this.messages = sources.messages();
  }

  static FullComparison survey(
      RecoveryContext context, Optional<Table> table, PromotionStart start) {
    RecoveryEstimate.requireHeap(context, table);
    PurgeRecovery purges = PurgeRecovery.of(context, table);
    return new FullComparison(
        context, start, purges, SourceComparison.read(context, table, start, purges));
  }

  @Override
  public RecoveryPlan plan() {
    if (plan.isEmpty()) {
      sources.readCopy();
      updatePlan();
    }
    return plan.orElseThrow();
  }

  private void updatePlan() {
    plan =
        Optional.of(
            RecoveryPlanner.plan(sources.findings(), context.damagedAt(), context.restoreTo()));
  }

  @Override
  public void requireChoice() {
    sources.requireChoice();
  }

  /**
   * Restores the checkpoint, the purges, the cancels, the series and the offsets.
   *
   * @throws ConfigurationException if a replica runs, or has run since the plan was made
   */
  @Override
  public void restoreRequests(Table table) {
    context.requireNoReplicas("it is a full comparison. They have started since the plan was made");
    requireUnchanged(table, start.stored());
    purges.store(table, context.startedAt());
    restoreCheckpoint(table);
    Optional<CheckpointSnapshot> checkpoint = PromotionStart.read(context, table);

    restoreCancels(table);
    restoreSeries(table);
    messages.inventory().backlog().readStored(table.stores().backlog(), context.startedAt());

    context.requireNoReplicas(
        "it was still restoring cancels and series. They have started too early");
    requireUnchanged(table, checkpoint);
    requireChoice();
    if (context.offsets().haveExpired()) {
      context.offsets().commitExpired();
    }
  }

  private void restoreCheckpoint(Table table) {
    sources
        .copyTime()
        .filter(_ -> context.tableIsCopy())
        .ifPresent(time ->
            table.stores().journal().put(new JournalEntry.CopyAdopted(context.startedAt(), time)));
    // Replicas take the settings that are not set from the journal, which the table may have lost.
    Config config = context.config();
    new SettingsRecorder(table.stores().journal(), context.host().wall())
        .restore(config.withCancellation(config.cancellation().mode(), config).recordedValues());
    start.storeIfNew(table);
    sources
        .copyCheckpoint()
        .ifPresent(copied ->
            new ShardExpander(table.stores().checkpoints()).raise(copied.frontier().shards()));
  }

  private void restoreCancels(Table table) {
    var replay =
        new RequestReplay(
            context,
            table,
            messages.inventory(),
            sources.requests(),
            sources.results(),
            purges.known(true));
    replay.restoreLogs();
    // The copy's markers come first, because they hold the results that replicas have reported.
    String task = "Restoring requests and chunks";
    if (plan.isEmpty()) {
      sources.readCopy(task, replay::restore);
      updatePlan();
    } else {
      context.copy().ifPresent(copy -> context.reader().scan(task, copy, replay::restore));
    }
    replay.restoreFromTopicsAndReplay(context.reader());
    replay.restoreWatermark();
  }

  /** Deletes the rows whose slices are lost, and stores the next occurrence of each series. */
  private void restoreSeries(Table table) {
    TableInventory inventory = messages.inventory();
    var rows = new RowWriter(context, table, inventory);
    // If the delay topics are incomplete, these rows may be the only sign of a loss.
    if (sources.topicSince().isEmpty()) {
      rows.deleteLostRows();
    }
    var restorer =
        new SeriesRestorer(
            context, table.stores().idIndex(), inventory, sources.deliveredOccurrences(), rows);
    context.reader().forEach("Continuing the series", sources.occurrences(), restorer::restore);
    rows.flush();
  }

  @Override
  public void restoreMessages(Table table) {
    RowWriter.restore(context, table, messages);
    messages.inventory().backlog().raise(table.stores().backlog(), context.startedAt());
    updatePlan(); // The delay topics may have deleted records since they were first read.
  }

  private void requireUnchanged(Table table, Optional<CheckpointSnapshot> checkpoint) {
    if (!PromotionStart.read(context, table).equals(checkpoint) || context.offsets().haveMoved()) {
      throw new ConfigurationException(
          "A replica has run during the recovery. Keep all replicas stopped.");
    }
  }
}
