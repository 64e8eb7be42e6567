package io.delayline.feature.requests.index;

import java.util.List;
import java.util.Optional;

/** The reads of an {@link IdIndexStore}. */
public interface IdIndexReader {
  /** Reads the earliest entry of the range. */
  Optional<IndexEntry> earliest(IndexRange range);

  /** Reads the latest {@code limit} entries of the range, latest first. */
  List<IndexEntry> latest(IndexRange range, int limit);
}
