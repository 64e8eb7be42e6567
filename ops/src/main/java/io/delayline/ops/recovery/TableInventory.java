package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.cancel.CancelMarker;
import io.delayline.cancel.RecordWriteOrder;
import io.delayline.index.IndexEntry;
import io.delayline.model.DelayedMessage;
import io.delayline.park.RowKey;
import io.delayline.series.Occurrence;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;

/** What the installation's table has before a recovery changes it. Thread-safe. */
final class TableInventory {

  /** Bounds the memory. Further rows stay, and become dead letters that name their lost slice. */
  private static final int MAX_LOST_ROWS = 1_000_000;

  /** The single messages that promotion will deliver. */
  final PositionSet messages = new PositionSet();

  /** For each definition, the latest occurrence that promotion will deliver. */
  final Map<RecordWriteOrder, Instant> occurrences = new ConcurrentHashMap<>();

  final PositionSet indexEntries = new PositionSet();

  /** The positions up to which a decided marker cancels. */
  final PositionSet markers = new PositionSet();

  /** The rows ahead of the cursors whose slice is missing or corrupt. */
  final Set<RowKey> lostRows = ConcurrentHashMap.newKeySet();

  final BacklogTotals backlog = new BacklogTotals();

  /** The messages that an earlier checkpoint may have promoted to the delay queue. */
  final AtomicLong possiblyPromoted = new AtomicLong();

  private final RecoveryContext context;
  private final PromotionStart start;
  private final Optional<LostQueue> loss;
  private final RowContents contents;

  TableInventory(
      RecoveryContext context,
      PromotionStart start,
      Optional<LostQueue> loss,
      RowContents contents) {
    this.loss = loss;
    this.context = context;
    this.start = start;
    this.contents = contents;
  }

  /** Whether the row's messages are safe, because promotion reads it after the damage. */
  boolean holds(RowKey row) {
    return start.willPromote(row)
        || loss.stream().anyMatch(queue -> queue.wasPromotedAfterLoss(row));
  }

  /** The inventory may lack the messages that are due later. */
  Instant dueUntil() {
    return loss.map(LostQueue::dueUntil).orElse(Instant.MAX);
  }

  void add(ScannedItem item) {
    switch (item) {
      case ScannedItem.Row row when holds(row.key()) -> addRow(row);
      case ScannedItem.Entry(IndexEntry entry, _) -> indexEntries.add(entry.position());
      case ScannedItem.Marker(CancelMarker marker, var state)
          when state != CancelMarker.MarkerState.ASKED ->
          markers.add(marker.position());
      default -> {}
    }
  }

  private void addRow(ScannedItem.Row row) {
    Optional<List<DelayedMessage>> stored = contents.messages(row, Instant.MIN, dueUntil());
    if (stored.isEmpty() && row.bundle().isReference() && lostRows.size() < MAX_LOST_ROWS) {
      lostRows.add(row.key());
    }
    for (DelayedMessage message : stored.orElse(List.of())) {
      RecordWriteOrder position = RecordWriteOrder.of(message.source());
      loss.ifPresent(queue -> queue.onFound(message));
      if (Occurrence.is(message)) {
        occurrences.merge(position, message.due(), BinaryOperator.maxBy(Comparator.naturalOrder()));
        backlog.add(message);
      } else if (contents.withPayload(message).isPresent() && messages.add(position)) {
        backlog.add(message);
        possiblyPromoted.addAndGet(start.isNew() && context.isDueSoon(message) ? 1 : 0);
      }
    }
  }
}
