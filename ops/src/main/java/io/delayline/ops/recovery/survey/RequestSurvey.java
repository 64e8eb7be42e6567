package io.delayline.ops.recovery.survey;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the requests by id that a {@code RequestReplay} cannot take from the delay topics, so
 * that no table is scanned again for them. Thread-safe.
 */
public final class RequestSurvey {
  /**
   * Bounds the memory for requests that the delay topics may have deleted. Such a request matters
   * only if its marker is lost and no copy of the table has it, in which case the plan advises
   * restoring a copy.
   */
  private static final int MAX_OLD_REQUESTS = 100_000;

  private final CancellableIds cancellable;
  private final MarkerSet tableMarkers;
  private final ReportedCancelResults reported;
  private final FailedCancels failed;

  private final RecoveryContext context;
  private final TableInventory inventory;
  private final PastResults results;
  private final Instant deletedBefore;
  private final Map<RecordPosition, IndexEntry> definitions = new ConcurrentHashMap<>();
  private final Set<IndexKey> seriesIds = ConcurrentHashMap.newKeySet();
  private final Set<IndexEntry> oldRequests = ConcurrentHashMap.newKeySet();
  private final AtomicLong lacking = new AtomicLong();
  private volatile boolean topicsHaveRequests;
  private @Nullable DeliveredOccurrences delivered;

  RequestSurvey(
      RecoveryContext context,
      TableInventory inventory,
      PromotionStart start,
      PastResults results,
      ReportedCancelResults reported,
      WriteOrder order) {
    this.failed = new FailedCancels(context, results, order, definitions::containsKey);
    this.context = context;
    this.results = results;
    this.reported = reported;
    this.tableMarkers = new MarkerSet(context.cutoff());
    this.inventory = inventory;
    this.cancellable =
        new CancellableIds(
            inventory, Collections.min(List.of(context.waitingFrom(), start.lowestCursor())));
    // A recreated topic reports no deletions, although it lacks all records of its predecessor.
    this.deletedBefore = context.oldestAfterDeletion().orElse(Instant.MAX);
  }

  /** Takes an item of the installation's table, never of a copy, in addition to {@link #onItem}. */
  void onTableItem(ScannedItem item) {
    if (item instanceof ScannedItem.Marker(var marker, var state)) {
      tableMarkers.add(marker, state);
    } else if (item instanceof ScannedItem.Entry(_, var series) && !context.tableIsCopy()) {
      // An entry that an interrupted recovery has written lacks its claims and its definition.
      series.filter(state -> state.continuation().definitionStored()).ifPresent(this::noteOverdue);
    }
  }

  private void noteOverdue(SeriesState state) {
    Occurrence.recurrenceOf(state.definition())
        .flatMap(times -> times.after(state.passedUpTo(context.startedAt())))
        .filter(due -> due.isBefore(context.cutoff()) && !due.isBefore(context.waitingFrom()))
        .ifPresent(due -> inventory.overdueOccurrences.put(state.definition().position(), due));
  }

  void onItem(ScannedItem item) {
    cancellable.onItem(item);
    if (item instanceof ScannedItem.Entry(IndexEntry entry, var series)) {
      if (series.isPresent()) {
        seriesIds.add(entry.key());
        definitions.put(entry.position(), entry);
        failed.onEntry(entry);
      } else if (entry.kind() == IndexEntry.EntryKind.REQUEST
          && !entry.position().timestamp().isAfter(deletedBefore)
          && oldRequests.size() < MAX_OLD_REQUESTS) {
        oldRequests.add(entry);
        failed.onEntry(entry);
      }
    }
  }

  /** Call it after the last item of each table. */
  void endScan() {
    cancellable.endScan();
  }

  void onRecord(SourceReader.TopicRecord record) {
    cancellable.onRecord(record);
    failed.onRecord(record);
    switch (record.decoded()) {
      case IndexedRecord(IndexEntry entry, _) -> {
        count(inventory.indexEntries.contains(entry.position()));
        if (entry.isSeries() || entry.lacksStart()) {
          seriesIds.add(entry.key());
          definitions.putIfAbsent(entry.position(), entry);
        }
      }
      case CancelRecord(CancelRequest cancel, _) ->
          count(inventory.markers.contains(cancel.position()));
      default -> {}
    }
  }

  private void count(boolean isInTable) {
    topicsHaveRequests = true;
    lacking.addAndGet(isInTable ? 0 : 1);
  }

  /** Whether the delay topics have any cancel, or any record for the id index. */
  public boolean topicsHaveRequests() {
    return topicsHaveRequests;
  }

  /** The number of those records whose entry or marker the table lacks. */
  long lacking() {
    return lacking.get();
  }

  /** The definitions of series, and the requests that the delay topics may have deleted. */
  public Stream<IndexEntry> collected() {
    return Stream.concat(definitions.values().stream(), oldRequests.stream());
  }

  /**
   * Returns whether a past request takes effect. It gets the result that a replica has reported.
   * Without a report, it succeeds if it was written in time and its message has not arrived.
   */
  public boolean wasCancelInTime(CancelMarker marker, Instant requested) {
    Instant deadline = marker.subject().due().minus(context.config().cancellation().window());
    return reported
        .wasInTime(marker.subject(), marker.position())
        .orElseGet(() -> requested.isBefore(deadline) && !failed.hasFailed(marker));
  }

  /** Returns the markers of the installation's table. */
  public MarkerSet tableMarkers() {
    return tableMarkers;
  }

  /** Returns false if the id has neither an uncancelled waiting message nor a running series. */
  public boolean mayBeCancellable(IndexKey id) {
    return cancellable.mayContain(id);
  }

  public boolean hasSeries(IndexKey id) {
    return seriesIds.contains(id);
  }

  /** The first call reads the targets of the series, so all sources must be surveyed by then. */
  public synchronized DeliveredOccurrences delivered() {
    if (delivered == null) {
      delivered = DeliveredOccurrences.read(context, results, definitions.values());
    }
    return delivered;
  }

  public boolean hasCollected(IndexEntry request) {
    return request.isSeries() || request.lacksStart() || oldRequests.contains(request);
  }
}
