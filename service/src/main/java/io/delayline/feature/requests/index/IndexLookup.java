package io.delayline.feature.requests.index;

import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.order.WriteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Answers the lookups of one id's batch from that id's latest entries, in their {@link IndexOrder}.
 * A lookup that reaches beyond them goes to the table, where older entries keep the order of their
 * timestamps. Thread-safe.
 */
final class IndexLookup implements IdIndexReader {
  /** A batch with this many requests suggests an id with a long history. */
  private static final int MANY_REQUESTS = 8;

  /** How far such a batch reads on if later records of other partitions are ahead of it. */
  private static final int MAX_ENTRIES_AHEAD = 256;

  private record Ranked(String rank, IndexEntry entry) {}

  private final IdIndexReader table;
  private final IndexOrder order;

  /** Latest first. */
  private final List<Ranked> known = new ArrayList<>();

  /** The ranges of the table that may hold further entries. */
  private final Map<EntryKind, IndexRange> unread;

  private final Set<IndexEntry> readLater = new LinkedHashSet<>();

  private IndexLookup(
      IdIndexReader table,
      List<IndexEntry> entries,
      Map<EntryKind, IndexRange> unread,
      WriteOrder writeOrder) {
    this.table = table;
    this.order = new IndexOrder(entries, writeOrder);
    this.unread = unread;
    entries.forEach(entry -> known.add(new Ranked(order.rank(entry.order()), entry)));
    known.sort(Comparator.comparing(Ranked::rank).reversed());
  }

  /** Returns the lookup for an id of which all entries are known. It makes no call. */
  static IndexLookup ofAll(IdIndexReader table, List<IndexEntry> entries, WriteOrder order) {
    return new IndexLookup(table, entries, Map.of(), order);
  }

  /**
   * Reads the latest entries for a batch. Call it after the batch's writes.
   *
   * @param skewed how many further requests and messages to order, for a producer's wrong clock
   */
  static IndexLookup read(IdIndexStore table, Set<IndexEntry> batch, int skewed, WriteOrder order) {
    IndexKey key = batch.iterator().next().key();
    long requests = batch.stream().filter(entry -> entry.kind() == EntryKind.REQUEST).count();
    int usual = IndexOperation.EARLIER_REQUESTS + batch.size() + 1;
    if (requests > 0 && requests < MANY_REQUESTS) {
      List<IndexEntry> entries = table.entriesOf(key, usual);
      if (entries.size() < usual) {
        return ofAll(table, entries, order);
      }
    }
    Optional<IndexEntry> reach =
        batch.stream().min(IndexOrder.BY_TIMESTAMP).filter(_ -> requests >= MANY_REQUESTS);
    var latest = new LatestEntries(table, key, Math.max(usual, skewed + 1), reach);
    latest.read(EntryKind.REQUEST);
    // A message looks up only requests, so it needs the other messages only for its own rank.
    if (requests > 0 || mayBeReordered(latest.entries, batch, order)) {
      latest.read(EntryKind.MESSAGE);
    }
    return new IndexLookup(table, latest.entries, latest.unread, order);
  }

  private static boolean mayBeReordered(
      List<IndexEntry> requests, Set<IndexEntry> messages, WriteOrder order) {
    List<IndexEntry> all = Stream.concat(requests.stream(), messages.stream()).toList();
    return !requests.isEmpty() && !new IndexOrder(all, order).followsTimestamps();
  }

  /** The latest entries of an id as they are being read, and the ranges that remain. */
  private static final class LatestEntries {
    final List<IndexEntry> entries = new ArrayList<>();
    final Map<EntryKind, IndexRange> unread = new EnumMap<>(EntryKind.class);
    private final IdIndexReader table;
    private final IndexKey key;
    private final int depth;
    private final Optional<IndexEntry> reach;

    LatestEntries(IdIndexReader table, IndexKey key, int depth, Optional<IndexEntry> reach) {
      this.table = table;
      this.key = key;
      this.depth = depth;
      this.reach = reach;
      Stream.of(EntryKind.values()).forEach(kind -> unread.put(kind, IndexRange.all(key, kind)));
    }

    void read(EntryKind kind) {
      readOn(IndexRange.all(key, kind), depth);
      IndexRange rest = unread.get(kind);
      if (rest != null
          && reach.filter(first -> first.order().compareTo(rest.upper()) < 0).isPresent()) {
        readOn(rest, MAX_ENTRIES_AHEAD);
      }
    }

    private void readOn(IndexRange range, int size) {
      IndexPage page = IndexPage.read(table, range, size - 1);
      entries.addAll(page.entries());
      unread.compute(range.kind(), (_, _) -> page.rest().orElse(null));
    }
  }

  IndexOrder order() {
    return order;
  }

  /** Returns the entries that have been read so far. */
  synchronized List<IndexEntry> entries() {
    List<IndexEntry> entries = new ArrayList<>(readLater);
    known.forEach(each -> entries.add(each.entry()));
    return entries;
  }

  @Override
  public Optional<IndexEntry> earliest(IndexRange range) {
    Optional<IndexEntry> older = unreadPartOf(range).flatMap(table::earliest);
    older.ifPresent(entry -> remember(List.of(entry)));
    List<IndexEntry> latest = knownIn(range, Integer.MAX_VALUE);
    return older.isPresent() || latest.isEmpty() ? older : Optional.of(latest.getLast());
  }

  @Override
  public List<IndexEntry> latest(IndexRange range, int limit) {
    List<IndexEntry> found = knownIn(range, limit);
    if (found.size() < limit) {
      unreadPartOf(range)
          .ifPresent(older -> found.addAll(remember(table.latest(older, limit - found.size()))));
    }
    return found;
  }

  private List<IndexEntry> knownIn(IndexRange range, int limit) {
    String lower = order.rank(range.lower());
    String upper = order.rank(range.upper());
    List<IndexEntry> found = new ArrayList<>();
    for (Ranked each : known) {
      if (found.size() == limit || each.rank().compareTo(lower) <= 0) {
        break;
      } else if (each.entry().kind() == range.kind() && each.rank().compareTo(upper) < 0) {
        found.add(each.entry());
      }
    }
    return found;
  }

  private Optional<IndexRange> unreadPartOf(IndexRange range) {
    IndexRange older = unread.get(range.kind());
    if (older == null) {
      return Optional.empty();
    }
    String lower = order.rank(range.lower());
    String upper = order.rank(range.upper());
    String end = upper.compareTo(older.upper()) < 0 ? upper : older.upper();
    return Optional.of(new IndexRange(range.key(), range.kind(), lower, end))
        .filter(_ -> lower.compareTo(end) < 0);
  }

  /** Keeps only the first pages, so that the scan of a long history needs no more memory. */
  private synchronized List<IndexEntry> remember(List<IndexEntry> entries) {
    if (readLater.size() < MAX_ENTRIES_AHEAD) {
      readLater.addAll(entries);
    }
    return entries;
  }
}
