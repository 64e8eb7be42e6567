package io.delayline.feature.requests.index;

import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers the lookups of a batch from one or two reads instead of up to three reads per record. A
 * lookup that reaches beyond them goes to the table.
 *
 * @param covered the ranges of which every entry is known, at most one of each kind
 * @param entries the known entries, latest first within a kind
 */
record PrefetchedIndexReader(
    IdIndexReader table, List<IndexRange> covered, List<IndexEntry> entries)
    implements IdIndexReader {
  /** A batch with this many requests suggests an id with a long history. */
  private static final int MANY_REQUESTS = 8;

  private static final int MAX_ENTRIES = 256;

  /**
   * Returns the reader for a batch of one id, or the table if prefetching does not pay. Call it
   * after the batch's writes.
   */
  static IdIndexReader forBatch(IdIndexStore table, Set<IndexEntry> batch) {
    long requests = batch.stream().filter(entry -> entry.kind() == EntryKind.REQUEST).count();
    if (requests == 0) {
      return table;
    }
    IndexKey key = batch.iterator().next().key();
    return requests < MANY_REQUESTS
        ? readLatest(table, key, IndexOperation.EARLIER_REQUESTS + batch.size())
        : readBetween(table, key, batch.stream().map(IndexEntry::order).sorted().toList());
  }

  /** Returns the reader for an id of which all entries are known. */
  static IdIndexReader ofAll(IdIndexReader table, IndexKey key, List<IndexEntry> entries) {
    var covered =
        List.of(IndexRange.all(key, EntryKind.REQUEST), IndexRange.all(key, EntryKind.MESSAGE));
    return new PrefetchedIndexReader(table, covered, entries);
  }

  /** The usual id has so few entries that this reads them all. */
  private static IdIndexReader readLatest(IdIndexStore table, IndexKey key, int limit) {
    List<IndexEntry> entries = table.entriesOf(key, limit);
    if (entries.size() < limit) {
      return ofAll(table, key, entries);
    }
    IndexRange requests = IndexRange.all(key, EntryKind.REQUEST);
    IndexRange messages = IndexRange.all(key, EntryKind.MESSAGE);
    List<IndexRange> covered;
    if (entries.getLast().kind() == EntryKind.MESSAGE) {
      covered = List.of(requests, messages.after(entries.getLast()));
    } else {
      covered = List.of(requests.after(entries.getLast()));
    }
    return new PrefetchedIndexReader(table, covered, entries);
  }

  private static IdIndexReader readBetween(IdIndexReader table, IndexKey key, List<String> orders) {
    List<IndexRange> covered =
        Stream.of(EntryKind.values())
            .map(kind -> new IndexRange(key, kind, orders.getFirst(), orders.getLast()))
            .toList();
    List<IndexEntry> entries =
        covered.stream().flatMap(range -> table.latest(range, MAX_ENTRIES).stream()).toList();
    return entries.size() < MAX_ENTRIES
        ? new PrefetchedIndexReader(table, covered, entries)
        : table;
  }

  @Override
  public Optional<IndexEntry> earliest(IndexRange range) {
    List<IndexEntry> known = entriesIn(range);
    if (!coversStart(range) || (known.isEmpty() && !coversEnd(range))) {
      return table.earliest(range);
    }
    return known.isEmpty() ? Optional.empty() : Optional.of(known.getLast());
  }

  @Override
  public List<IndexEntry> latest(IndexRange range, int limit) {
    List<IndexEntry> known = entriesIn(range);
    return coversEnd(range) && (known.size() >= limit || coversStart(range))
        ? known.subList(0, Math.min(limit, known.size()))
        : table.latest(range, limit);
  }

  private boolean coversStart(IndexRange range) {
    IndexRange read = coveredOfKind(range.kind());
    return read != null && read.lower().compareTo(range.lower()) <= 0;
  }

  private boolean coversEnd(IndexRange range) {
    IndexRange read = coveredOfKind(range.kind());
    return read != null && read.upper().compareTo(range.upper()) >= 0;
  }

  private @Nullable IndexRange coveredOfKind(EntryKind kind) {
    for (IndexRange read : covered) {
      if (read.kind() == kind) {
        return read;
      }
    }
    return null;
  }

  private List<IndexEntry> entriesIn(IndexRange range) {
    List<IndexEntry> found = new ArrayList<>();
    for (IndexEntry entry : entries) {
      if (range.contains(entry)) {
        found.add(entry);
      }
    }
    return found;
  }
}
