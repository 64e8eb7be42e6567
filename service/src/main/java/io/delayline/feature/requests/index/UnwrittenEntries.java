package io.delayline.feature.requests.index;

import io.delayline.order.RecordPosition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The records that this replica has read, but not yet stored in the index. Failed writes can
 * reorder the records of one id and partition. {@link #originalOf} and {@link #messageBefore} find
 * the earlier records that a request depends on. Thread-safe.
 */
final class UnwrittenEntries {
  private final Map<IdInPartition, NavigableMap<Long, IndexOperation>> byOffset = new HashMap<>();

  private record Repeats(IdInPartition id, IndexOrder.Content content) {
    Repeats(IndexEntry entry) {
      this(IdInPartition.of(entry), IndexOrder.contentOf(entry));
    }
  }

  private final Map<Repeats, IndexOperation> originals = new ConcurrentHashMap<>();

  synchronized void add(IndexOperation operation) {
    IndexEntry entry = operation.entry();
    if (entry.scheduled().isPresent() || entry.kind() == IndexEntry.EntryKind.REQUEST) {
      byOffset
          .computeIfAbsent(IdInPartition.of(entry), _ -> new TreeMap<>())
          .put(offset(entry), operation);
    }
    if (entry.kind() == IndexEntry.EntryKind.REQUEST) {
      // A later operation for the same record takes over.
      originals.merge(
          new Repeats(entry),
          operation,
          (known, added) -> offset(known.entry()) < offset(entry) ? known : added);
    }
  }

  synchronized void remove(IndexOperation operation) {
    IndexEntry entry = operation.entry();
    byOffset.computeIfPresent(
        IdInPartition.of(entry),
        (_, ofId) -> ofId.remove(offset(entry), operation) && ofId.isEmpty() ? null : ofId);
    if (entry.kind() == IndexEntry.EntryKind.REQUEST) {
      originals.remove(new Repeats(entry), operation);
    }
  }

  /**
   * Returns the request that must be stored before the given entry, if there is one. {@link
   * IndexOrder} recognizes a repeated request only by its stored original. A repeat that was stored
   * first would cancel the messages between the two.
   */
  Optional<IndexEntry> originalOf(IndexEntry entry) {
    return Optional.of(entry)
        .filter(each -> each.kind() == IndexEntry.EntryKind.REQUEST)
        .map(request -> originals.get(new Repeats(request)))
        .map(IndexOperation::entry)
        .filter(original -> offset(original) < offset(entry));
  }

  /**
   * Returns the last unwritten message before a request. The request would report "not found" if it
   * ran before that message is stored.
   */
  synchronized Optional<IndexOperation> messageBefore(IndexEntry request) {
    return Optional.ofNullable(byOffset.get(IdInPartition.of(request)))
        .flatMap(ofId ->
            ofId.headMap(offset(request), false).descendingMap().values().stream()
                .filter(operation -> operation.entry().scheduled().isPresent())
                .findFirst());
  }

  /** Returns the unwritten entries of an id that precede a record in its partition. */
  synchronized List<IndexEntry> before(IndexKey key, RecordPosition record) {
    var probe = new IndexEntry(key, IndexEntry.EntryKind.MESSAGE, record, Optional.empty());
    NavigableMap<Long, IndexOperation> ofId = byOffset.get(IdInPartition.of(probe));
    return ofId == null
        ? List.of()
        : ofId.headMap(offset(probe)).values().stream().map(IndexOperation::entry).toList();
  }

  private static long offset(IndexEntry entry) {
    return entry.position().origin().offset();
  }
}
