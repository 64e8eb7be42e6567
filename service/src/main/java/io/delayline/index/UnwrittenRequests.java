package io.delayline.index;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;

/**
 * The requests that this replica has read, but not yet stored in the index.
 *
 * <p>{@link IndexOrder} recognizes a repeated request only by its stored original. A repeat that
 * was stored first, after a failed write of the original, would cancel the messages between the
 * two. Thread-safe.
 */
final class UnwrittenRequests {
  private record Repeats(IndexKey key, String topic, int partition, IndexOrder.Content content) {
    Repeats(IndexEntry entry) {
      this(
          entry.key(),
          entry.position().origin().topic(),
          entry.position().origin().partition(),
          IndexOrder.contentOf(entry));
    }
  }

  private final Map<Repeats, IndexEntry> originals = new ConcurrentHashMap<>();

  void add(IndexEntry entry) {
    if (entry.kind() == IndexEntry.EntryKind.REQUEST) {
      originals.merge(
          new Repeats(entry),
          entry,
          BinaryOperator.minBy(Comparator.comparingLong(UnwrittenRequests::offset)));
    }
  }

  void remove(IndexEntry entry) {
    originals.remove(new Repeats(entry), entry);
  }

  /** Returns the request that must be stored before the given entry, if there is one. */
  Optional<IndexEntry> originalOf(IndexEntry entry) {
    return Optional.ofNullable(originals.get(new Repeats(entry)))
        .filter(original -> offset(original) < offset(entry));
  }

  private static long offset(IndexEntry entry) {
    return entry.position().origin().offset();
  }
}
