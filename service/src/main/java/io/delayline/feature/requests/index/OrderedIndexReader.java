package io.delayline.feature.requests.index;

import io.delayline.feature.requests.index.CancelRules.Lookup;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.order.WriteOrder;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Answers the lookups of a batch in the {@link IndexOrder} of the id's latest entries. The table
 * sorts by timestamp, and older entries keep that order.
 */
final class OrderedIndexReader implements IdIndexReader {
  private final IdIndexReader table;
  private final IndexOrder order;

  private final List<Ranked> known;

  /** The ranges that may hold further entries. */
  private final Map<EntryKind, IndexRange> unread = new EnumMap<>(EntryKind.class);

  private record Ranked(String rank, IndexEntry entry) {}

  private OrderedIndexReader(
      IdIndexReader table, List<IndexEntry> entries, int depth, WriteOrder offsets) {
    this.table = table;
    this.order = new IndexOrder(entries, offsets);
    this.known = entries.stream().map(each -> new Ranked(order.rank(each.order()), each)).toList();
    for (EntryKind kind : EntryKind.values()) {
      List<IndexEntry> read = entries.stream().filter(each -> each.kind() == kind).toList();
      if (read.size() >= depth) {
        unread.put(kind, IndexRange.all(read.getLast().key(), kind).before(read.getLast()));
      }
    }
  }

  /**
   * Returns the lookup for a batch of one id. Call it after the batch's writes.
   *
   * @param depth how many requests, and how many messages, are ordered
   */
  static Lookup forBatch(
      IdIndexReader table, Set<IndexEntry> batch, int depth, WriteOrder offsets) {
    IndexKey key = batch.iterator().next().key();
    List<IndexEntry> entries =
        new ArrayList<>(table.latest(IndexRange.all(key, EntryKind.REQUEST), depth));
    // A message looks up only requests, so it needs the other messages only for its own rank.
    if (batch.stream().anyMatch(entry -> entry.kind() == EntryKind.REQUEST)
        || (!entries.isEmpty() && mayBeReordered(entries, batch, offsets))) {
      entries.addAll(table.latest(IndexRange.all(key, EntryKind.MESSAGE), depth));
    }
    var reader = new OrderedIndexReader(table, entries, depth, offsets);
    boolean addsNothing = reader.order.followsTimestamps() && !reader.unread.isEmpty();
    return new Lookup(addsNothing ? table : reader, reader.order, batch);
  }

  private static boolean mayBeReordered(
      List<IndexEntry> requests, Set<IndexEntry> messages, WriteOrder offsets) {
    List<IndexEntry> all = Stream.concat(requests.stream(), messages.stream()).toList();
    return !new IndexOrder(all, offsets).followsTimestamps();
  }

  @Override
  public Optional<IndexEntry> earliest(IndexRange range) {
    return entriesIn(range, older -> table.earliest(older).stream()).min(order);
  }

  @Override
  public List<IndexEntry> latest(IndexRange range, int limit) {
    return entriesIn(range, older -> table.latest(older, limit).stream())
        .sorted(order.reversed())
        .limit(limit)
        .toList();
  }

  private Stream<IndexEntry> entriesIn(
      IndexRange range, Function<IndexRange, Stream<IndexEntry>> read) {
    String lower = order.rank(range.lower());
    String upper = order.rank(range.upper());
    Stream<IndexEntry> latest =
        known.stream()
            .filter(each -> each.entry().kind() == range.kind())
            .filter(each -> lower.compareTo(each.rank()) < 0 && each.rank().compareTo(upper) < 0)
            .map(Ranked::entry);
    IndexRange older = unread.get(range.kind());
    if (older == null) {
      return latest;
    }
    String end = upper.compareTo(older.upper()) < 0 ? upper : older.upper();
    return lower.compareTo(end) < 0
        ? Stream.concat(latest, read.apply(new IndexRange(range.key(), range.kind(), lower, end)))
        : latest;
  }
}
