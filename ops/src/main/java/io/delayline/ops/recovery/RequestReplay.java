package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.cancel.CancelHandler;
import io.delayline.cancel.CancelMarker;
import io.delayline.cancel.CancelPolicy;
import io.delayline.cancel.CancelRequest;
import io.delayline.cancel.ReplayedMarkerWriter;
import io.delayline.config.Config;
import io.delayline.events.EventPublisher;
import io.delayline.events.EventSink;
import io.delayline.headers.DecodedRecord;
import io.delayline.headers.Occurrence;
import io.delayline.index.IdIndexStore;
import io.delayline.index.IdIndexer;
import io.delayline.index.IndexEntry;
import io.delayline.index.IndexOperation;
import io.delayline.index.SeriesState;
import io.delayline.index.SeriesStopper;
import io.delayline.model.MessageId;
import io.delayline.model.SendOutcome;
import io.delayline.payload.PayloadWriter;
import io.delayline.resilience.CallRetrier;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Restores the id index, the cancel markers and the ends of series, with the relay's own protocol.
 * That protocol gives the same result in any order and when it is repeated. It publishes no events
 * here. Thread-safe.
 */
final class RequestReplay {

  private final RecoveryContext context;
  private final TableInventory inventory;
  private final CancellableIds cancellable;
  private final PastResults results;
  private final IdIndexStore index;
  private final SeriesStopper stopper;
  private final ReplayedMarkerWriter markers;
  private final CancelHandler cancels;
  private final IdIndexer indexer;
  private final PositionSet replayed = new PositionSet();

  RequestReplay(
      RecoveryContext context,
      RecoveryTable table,
      TableInventory inventory,
      CancellableIds cancellable,
      PastResults results) {
    Config config = context.config();
    InstantSource wall = context.host().wall();
    Duration ttlGrace = config.parking().ttlGrace();
    var registry = new SimpleMeterRegistry();
    var policy =
        new CancelPolicy(
            config.cancellation().window(),
            config.service().maxClockSkew(),
            ttlGrace.plus(PayloadWriter.EXTRA_RETENTION));
    var noEvents =
        new EventPublisher(
            EventSink.NONE,
            Runnable::run,
            registry.counter(MeterNames.EVENTS_LOST),
            new RateLimitedLogger(context.host().nanos(), _ -> {}));
    this.context = context;
    this.inventory = inventory;
    this.cancellable = cancellable;
    this.results = results;
    this.index = table.stores().idIndex();
    this.stopper = SeriesStopper.of(index, wall, ttlGrace);
    this.markers =
        new ReplayedMarkerWriter(table.stores().markerStore(), policy, results::wasCancelInTime);
    this.cancels = markers.handler(noEvents, wall);
    this.indexer =
        new IdIndexer(
            index,
            cancels,
            Occurrence::recurrenceOf,
            wall,
            ttlGrace,
            new BoundedExecutor(Runnable::run, Integer.MAX_VALUE),
            registry);
  }

  /** Takes an item of the table itself or of its copy. */
  void onItem(ScannedItem item) {
    if (item instanceof ScannedItem.Entry(IndexEntry entry, var series)) {
      replay(entry);
      series.ifPresent(state -> continueFrom(entry, state.lastClaimed(), state.endsAt()));
    }
  }

  /** An undecided marker is left to its request, which is still in the delay topic. */
  void restore(ScannedItem.Marker copied) {
    CancelMarker marker = copied.marker();
    boolean isWaiting = marker.key().second() >= context.cutoff().getEpochSecond();
    if (copied.state() != CancelMarker.MarkerState.ASKED
        && (isWaiting || !inventory.markers.contains(marker.upTo()))) {
      CallRetrier.forBulkCommand(() -> markers.write(marker, copied.state()));
    }
  }

  /** Includes unsettled records, because a replica may have reported their results already. */
  void onRecord(SourceReader.TopicRecord record) {
    if (results.wasRejected(record.source())) {
      return;
    }
    DecodedRecord decoded = record.decoded();
    if (decoded instanceof DecodedRecord.Indexed(IndexEntry entry, var next)) {
      replay(entry);
      if (entry.isSeries() && record.settled()) {
        continueFrom(entry, Instant.EPOCH, SeriesState.OPEN);
      }
      decoded = next.orElse(decoded);
    }
    if (decoded instanceof DecodedRecord.Cancellation(CancelRequest cancel, var replacement)
        && (replacement.isPresent() || !inventory.markers.contains(cancel.position()))) {
      CallRetrier.forBulkCommand(
          () -> Optional.ofNullable(cancels.decider().cancel(cancel.subject(), cancel.position())));
    }
  }

  private void replay(IndexEntry entry) {
    boolean isMissing = !inventory.indexEntries.contains(entry.position());
    boolean needed =
        entry.kind() == IndexEntry.EntryKind.REQUEST
            ? isMissing || cancellable.mayContain(entry.key())
            : isMissing && !hasExpired(entry);
    if (needed && replayed.add(entry.position())) {
      IndexOperation operation = indexer.newOperation(entry, () -> {});
      CallRetrier.forBulkCommand(() -> {
        var outcome = new CompletableFuture<SendOutcome>();
        indexer.submit(operation, () -> true, outcome::complete);
        return RowWriter.requireSuccess(outcome.join());
      });
    }
  }

  private boolean hasExpired(IndexEntry message) {
    Instant due = message.scheduled().map(MessageId::due).orElse(Instant.MAX);
    return due.isBefore(context.cutoff().minus(context.config().parking().ttlGrace()));
  }

  /**
   * Applies what one source knows of a series, and skips the occurrences before the cutoff. The
   * table has lost the claims that show that they were delivered. An occurrence that still waits in
   * the table is not skipped.
   */
  private void continueFrom(IndexEntry definition, Instant lastClaimed, Instant endsAt) {
    Instant waiting = inventory.occurrences.getOrDefault(definition.position(), Instant.MAX);
    Instant beforeNext = Collections.min(List.of(context.cutoff(), waiting)).minusMillis(1);
    Instant delivered = Collections.max(List.of(lastClaimed, beforeNext));
    CallRetrier.forBulkCommand(() -> {
      Optional<SeriesState> state =
          endsAt.isBefore(SeriesState.OPEN)
              ? stopper.end(definition, endsAt)
              : index.state(definition);
      state
          .flatMap(current ->
              Occurrence.recurrenceOf(definition)
                  .flatMap(times -> times.after(current.lastClaimed())))
          .filter(next -> !next.isAfter(delivered))
          .ifPresent(_ -> index.startAfter(definition, delivered));
      return state;
    });
  }
}
