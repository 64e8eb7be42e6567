package io.delayline.ops.recovery.survey;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.base.PositionSet;
import io.delayline.order.RecordPosition;
import io.delayline.relay.park.RowKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/** What the installation's table has before a recovery changes it. Thread-safe. */
public final class TableInventory {

  /** Bounds the memory. Further rows stay, and become dead letters that name their lost slice. */
  private static final int MAX_LOST_ROWS = 1_000_000;

  /** The single messages that promotion will deliver. */
  final PositionSet messages = new PositionSet();

  /** For each definition, the latest occurrence that promotion will deliver. */
  public final Map<RecordPosition, Instant> occurrences = new ConcurrentHashMap<>();

  /** For each definition, the unclaimed occurrence that may have been waiting at the cutoff. */
  public final Map<RecordPosition, Instant> overdueOccurrences = new ConcurrentHashMap<>();

  public final PositionSet indexEntries = new PositionSet();

  /** The positions up to which a decided marker cancels. */
  public final PositionSet markers = new PositionSet();

  /** The rows ahead of the cursors whose slice is missing or corrupt. */
  public final Set<RowKey> lostRows = ConcurrentHashMap.newKeySet();

  private final BacklogTotals backlog = new BacklogTotals();

  /** The waiting messages whose chunks are missing or corrupt. */
  final Queue<DelayedMessage> withoutContent =
      new LinkedBlockingQueue<>(MessageTally.MAX_WITHOUT_CONTENT);

  private final SearchScope scope;
  private final RowContents contents;
  private final Consumer<DelayedMessage> onSeen;

  TableInventory(SearchScope scope, RowContents contents, Consumer<DelayedMessage> onSeen) {
    this.scope = scope;
    this.contents = contents;
    this.onSeen = onSeen;
  }

  public BacklogTotals backlog() {
    return backlog;
  }

  void add(ScannedItem item) {
    switch (item) {
      case ScannedItem.Row row when scope.holds(row.key()) -> addRow(row);
      case ScannedItem.Entry(IndexEntry entry, _) -> indexEntries.add(entry.position());
      case ScannedItem.Marker(CancelMarker marker, var state) when state != MarkerState.ASKED ->
          markers.add(marker.position());
      default -> {}
    }
  }

  private void addRow(ScannedItem.Row row) {
    Optional<List<DelayedMessage>> stored = contents.messages(row, Instant.MIN, scope.dueUntil());
    if (stored.isEmpty() && row.bundle().isReference() && lostRows.size() < MAX_LOST_ROWS) {
      lostRows.add(row.key());
    }
    for (DelayedMessage message : stored.orElse(List.of())) {
      RecordPosition position = RecordPosition.of(message.source());
      onSeen.accept(message);
      if (Occurrence.is(message)) {
        occurrences.merge(position, message.due(), BinaryOperator.maxBy(Comparator.naturalOrder()));
        backlog.add(message);
      } else if (contents.withPayload(message).isEmpty()) {
        withoutContent.offer(message);
      } else if (messages.add(position)) {
        backlog.add(message);
      }
    }
  }
}
