package io.delayline.feature.requests.index;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Remembers the entries that the lookups of a batch read. Thread-safe. */
final class RecordingIndexReader implements IdIndexReader {
  private final IdIndexReader delegate;
  private final Set<IndexEntry> entries;

  /**
   * @param known entries that were read before
   */
  RecordingIndexReader(IdIndexReader delegate, List<IndexEntry> known) {
    this.delegate = delegate;
    this.entries = new LinkedHashSet<>(known);
  }

  @Override
  public Optional<IndexEntry> earliest(IndexRange range) {
    return record(delegate.earliest(range).stream().toList()).stream().findFirst();
  }

  @Override
  public List<IndexEntry> latest(IndexRange range, int limit) {
    return record(delegate.latest(range, limit));
  }

  private synchronized List<IndexEntry> record(List<IndexEntry> found) {
    entries.addAll(found);
    return found;
  }

  synchronized List<IndexEntry> entries() {
    return List.copyOf(entries);
  }
}
