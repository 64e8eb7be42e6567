package io.delayline.ops.recovery.restore;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.app.CancellationWiring;
import io.delayline.config.Config;
import io.delayline.feature.events.EventPublisher;
import io.delayline.feature.events.EventSink;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.decide.CancelReporter;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexOperation;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.IntervalPhase;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStopper;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.SendOutcome;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.ops.recovery.survey.PastResults;
import io.delayline.ops.recovery.survey.RequestSurvey;
import io.delayline.ops.recovery.survey.TableInventory;
import io.delayline.ops.source.table.BulkCaller;
import io.delayline.ops.source.table.Table;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Restores the id index and the cancel markers, and then applies the requests by id again with the
 * relay's own protocol. Both steps can be repeated, and publish no events. Thread-safe.
 */
public final class RequestReplay {

  private final RecoveryContext context;
  private final TableInventory inventory;
  private final Table table;
  private final RequestSurvey requests;
  private final PastResults results;
  private final SeriesStopper stopper;
  private final MarkerRestorer markers;
  private final IdIndexer indexer;
  private final SeriesProgress progress;
  private final PurgeRules purges;

  /** The intervals without a start, which are stored after the other entries of their ids. */
  private final Map<IndexKey, Queue<IndexEntry>> withoutStart = new ConcurrentHashMap<>();

  private final AtomicReference<Instant> firstToReplay = new AtomicReference<>(Instant.MAX);

  public RequestReplay(
      RecoveryContext context,
      Table table,
      TableInventory inventory,
      RequestSurvey requests,
      PastResults results,
      PurgeRules purges) {
    Config config = context.config();
    InstantSource wall = context.host().wall();
    Duration ttlGrace = config.parking().ttlGrace();
    var registry = new SimpleMeterRegistry();
    var silent = new RateLimitedLogger(context.host().nanos(), _ -> {});
    var noEvents =
        new EventPublisher(
            EventSink.NONE, Runnable::run, registry.counter(MeterNames.EVENTS_LOST), silent);
    var reporter = new CancelReporter(registry, noEvents, _ -> {});
    this.context = context;
    this.inventory = inventory;
    this.table = table;
    this.requests = requests;
    this.results = results;
    this.purges = purges;
    this.progress = new SeriesProgress(context, table, inventory, requests);
    SeriesStore index = table.stores().idIndex();
    this.stopper = SeriesStopper.of(index, wall, ttlGrace);
    MarkerStore store = table.stores().markerStore();
    var singles =
        new ReplayedMarkerWriter(
            store,
            new CancelStatusQuery(store, context.host()::newSleeper),
            config.cancelPolicy(),
            requests::wasCancelInTime);

    this.markers = new MarkerRestorer(singles, requests.tableMarkers());
    var wiring =
        CancellationWiring.onCallingThread(
            config, store, index.withBreaker(), wall, registry, reporter);
    this.indexer = wiring.newIndexer(wiring.newHandler(singles), this::wasPurged);
  }

  private boolean wasPurged(DelayedMessage occurrence, Instant asOf) {
    return Stream.concat(purges.rules().stream(), purges.ended().stream())
        .filter(rule -> !rule.createdAt().isAfter(asOf))
        .anyMatch(rule ->
            rule.covers(occurrence.target().topic(), occurrence.source().timestamp(), asOf));
  }

  /** Stores the logs that the table lacks, because they order the requests. */
  public void restoreLogs() {
    MarkerStore store = table.stores().markerStore();
    List<DelayTopicLog> logs = context.topicLogs(Optional.empty());
    List<String> stored = store.readTopicLogs().stream().map(DelayTopicLog::topic).toList();
    logs.stream().filter(log -> !stored.contains(log.topic())).forEach(store::putTopicLog);
  }

  /**
   * Applies the requests only after everything is restored, because a definition cancels messages
   * unless it finds the same definition before it.
   */
  public void restoreFromTopicsAndReplay(SourceReader reader) {
    if (requests.topicsHaveRequests()) {
      reader.readTopics("Restoring requests", Optional.empty(), this::restore);
    }
    reader.forEach("Restoring intervals", withoutStart.values().stream(), this::restorePhases);
    markers.flush();
    String task = "Applying the requests";
    if (firstToReplay.get().isBefore(Instant.MAX)) {
      reader.readTopics(
          task, Optional.of(firstToReplay.get()), record -> toReplay(record).forEach(this::replay));
    }
    reader.forEach(task, requests.collected(), this::replay);
  }

  /**
   * Stores an id's intervals without a start, in order. An occurrence shows the phase that the
   * replicas gave to its definition. Otherwise the phase is derived as a replica derives it.
   */
  private void restorePhases(Collection<IndexEntry> definitions) {
    var phase = new IntervalPhase(table.stores().idIndex(), this::wasPurged);
    for (IndexEntry entry :
        definitions.stream().sorted(Comparator.comparing(IndexEntry::order)).toList()) {
      if (inventory.indexEntries.add(entry.position())) {
        Optional<Instant> delivered = requests.delivered().ownDue(entry);
        Instant waiting = inventory.occurrences.get(entry.position());
        if (delivered.isPresent()) {
          writeAsItIs(phase.inPhaseWith(entry, delivered.get()));
        } else if (waiting != null) {
          writeAsItIs(withDistantStart(phase.inPhaseWith(entry, waiting), waiting));
        } else {
          write(entry);
        }
      }
    }
  }

  /**
   * Starts a series at its waiting occurrence if that is not its next time. The definition then has
   * inherited a distant start, from a record that Kafka may have deleted.
   */
  private IndexEntry withDistantStart(IndexEntry definition, Instant waiting) {
    return Occurrence.recurrenceOf(definition)
        .flatMap(times -> times.after(context.startedAt().plus(RecoveryContext.MARGIN)))
        .filter(waiting::isAfter)
        .map(_ ->
            definition.withScheduled(
                Optional.of(new MessageId(definition.key().delayId(), waiting))))
        .orElse(definition);
  }

  /**
   * Closes the seconds that replicas may have closed before the table lost its watermark. A replica
   * that is catching up would otherwise report a delivered message as cancelled. Call it after the
   * replay, which has applied all requests that were written in time for these seconds.
   */
  public void restoreWatermark() {
    var cancellation = context.config().cancellation();
    MarkerStore store = table.stores().markerStore();
    if (cancellation.mode() != Config.CancelMode.OFF
        && (context.tableIsCopy() || store.readWatermarks().ofAll() == 0)) {
      store.raiseWatermark(
          Lane.ALL, context.startedAt().plus(cancellation.window()).getEpochSecond());
    }
  }

  /** Stores an item of the copy that the table may lack. */
  public void restore(ScannedItem item) {
    switch (item) {
      case ScannedItem.Chunk(var chunk) -> table.stores().chunkStore().put(chunk);
      case ScannedItem.Marker(CancelMarker marker, var state) -> restore(marker, state);
      case ScannedItem.Entry(IndexEntry entry, var series) -> {
        restore(entry);
        series.filter(SeriesState::hasEnded).ifPresent(ended -> stopper.end(entry, ended.endsAt()));
        series.ifPresent(copied -> progress.restoreCopied(copied));
      }
      default -> {}
    }
  }

  /** An undecided marker is left to its request, which is still in the delay topic. */
  private void restore(CancelMarker marker, MarkerState state) {
    if (state != MarkerState.ASKED
        && !isPastAndStored(marker.shard().second(), marker.position())) {
      markers.copy(marker, state);
    }
  }

  /**
   * Returns whether the table has a marker at this position for a message that was due before the
   * cutoff. For such markers, the inventory keeps only the positions.
   */
  private boolean isPastAndStored(long dueSecond, RecordPosition position) {
    return dueSecond < context.cutoff().getEpochSecond() && inventory.markers.contains(position);
  }

  /**
   * Stores a record's index entry and its cancel by due time. Includes unsettled records, because a
   * replica may have reported their results already.
   */
  private void restore(SourceReader.TopicRecord record) {
    if (results.wasRejected(record.source())) {
      return;
    }
    if (!toReplay(record).isEmpty()) {
      firstToReplay.accumulateAndGet(
          record.source().timestamp(), BinaryOperator.minBy(Comparator.naturalOrder()));
    }
    DecodedRecord decoded = record.decoded();
    if (decoded instanceof IndexedRecord(IndexEntry entry, var next)) {
      if (entry.lacksStart()) {
        withoutStart.computeIfAbsent(entry.key(), _ -> new ConcurrentLinkedQueue<>()).add(entry);
      } else {
        restore(entry);
      }
      if (entry.isDefinition() && !record.settled()) {
        progress.onUnsettledDefinition(entry);
      }
      if (next.orElse(null) instanceof IndexedRecord(IndexEntry unquoted, _)) {
        // Always written, because the inventory cannot tell this entry from the one for the quoted
        // id, which has the same position.
        write(unquoted);
      }
      decoded = next.orElse(decoded);
    }
    if (decoded instanceof CancelRecord(CancelRequest cancel, var replacement)) {
      progress.onCancel(cancel.subject());
      if (replacement.isEmpty() && requests.hasSeries(IndexKey.ofOccurrence(cancel.subject()))) {
        restore(IndexEntry.skip(cancel.subject(), cancel.position()));
      }
      long dueSecond = cancel.subject().id().due().getEpochSecond();
      if (replacement.isPresent() || !isPastAndStored(dueSecond, cancel.position())) {
        markers.cancel(cancel);
      }
    }
  }

  /** A copy of a request has two entries, and the inventory does not show which of them exist. */
  private void restore(IndexEntry entry) {
    if ((entry.kind() == IndexEntry.EntryKind.REQUEST || !hasExpired(entry))
        && (inventory.indexEntries.add(entry.position()) || entry.upTo().isPresent())) {
      if (entry.lacksStart()) {
        writeAsItIs(entry); // The copy of the table has its phase.
      } else {
        write(entry);
      }
    }
  }

  private void writeAsItIs(IndexEntry entry) {
    Instant now = context.host().wall().instant();
    table.stores().idIndex().put(entry, entry.expiry(now, context.config().parking().ttlGrace()));
  }

  private void write(IndexEntry entry) {
    indexer.newOperation(entry, () -> {}).write();
  }

  private boolean hasExpired(IndexEntry message) {
    Instant due =
        message.scheduled().map(MessageId::due).or(message::movedFrom).orElse(Instant.MAX);
    return due.isBefore(context.cutoff().minus(context.config().parking().ttlGrace()));
  }

  /** A request with a quoted id has a second entry, for the id without its quotes. */
  private List<IndexEntry> toReplay(SourceReader.TopicRecord record) {
    List<IndexEntry> entries = new ArrayList<>();
    DecodedRecord decoded = results.wasRejected(record.source()) ? null : record.decoded();
    while (decoded instanceof IndexedRecord(IndexEntry entry, var next)) {
      if (mayHaveLostEffect(entry) && !requests.hasCollected(entry.tombstone())) {
        entries.add(entry.tombstone());
      }
      decoded = next.orElse(null);
    }
    return entries;
  }

  private boolean mayHaveLostEffect(IndexEntry entry) {
    return entry.kind() == IndexEntry.EntryKind.REQUEST && requests.mayBeCancellable(entry.key());
  }

  private void replay(IndexEntry entry) {
    if (mayHaveLostEffect(entry)) {
      IndexOperation operation = indexer.newOperation(entry, () -> {});
      var outcome = new CompletableFuture<SendOutcome>();
      indexer.submit(operation, () -> true, outcome::complete);
      BulkCaller.requireSuccess(outcome.join());
    }
    if (entry.isSeries() || entry.lacksStart()) {
      table.stores().idIndex().state(entry).ifPresent(this::restoreProgress);
    }
  }

  private void restoreProgress(SeriesState state) {
    progress.purgedAt(state, purges).ifPresent(due -> stopper.end(state.definition(), due));
    progress.restore(state.definition());
  }
}
