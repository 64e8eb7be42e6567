package io.delayline.feature.requests.index;

import java.util.List;
import java.util.Optional;

/**
 * The latest entries of a range, latest first, and the part of the range that remains. A page does
 * not end between the entries of one record, because a range cannot start there.
 */
record IndexPage(List<IndexEntry> entries, Optional<IndexRange> rest) {
  /** Reads one entry more than a page, to know whether it is the last. */
  static IndexPage read(IdIndexReader reader, IndexRange range, int size) {
    List<IndexEntry> read = reader.latest(range, size + 1);
    if (read.size() <= size) {
      return new IndexPage(read, Optional.empty());
    }
    int end = size;
    while (end > 1 && read.get(end - 1).position().equals(read.get(end).position())) {
      end--;
    }
    return new IndexPage(read.subList(0, end), Optional.of(range.before(read.get(end - 1))));
  }
}
