package io.delayline.feature.requests.index;

import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.order.RecordPosition;
import java.time.Instant;

/**
 * The entries of one id and kind whose {@link IndexEntry#order} lies strictly between two bounds.
 */
public record IndexRange(IndexKey key, EntryKind kind, String lower, String upper) {
  // Every order starts with a digit.
  private static final String BELOW_ALL = "/";
  private static final String ABOVE_ALL = ":";

  /** Returns an unbounded range. */
  public static IndexRange all(IndexKey key, EntryKind kind) {
    return new IndexRange(key, kind, BELOW_ALL, ABOVE_ALL);
  }

  /** Returns the range of the entries with this timestamp. */
  public static IndexRange at(IndexKey key, EntryKind kind, Instant timestamp) {
    // In a stored sort key, a space follows the timestamp, so "!" sorts after every entry with that
    // timestamp.
    return new IndexRange(
        key,
        kind,
        RecordPosition.sortKeyPrefix(timestamp.minusMillis(1)) + "!",
        RecordPosition.sortKeyPrefix(timestamp) + "!");
  }

  public IndexRange after(IndexEntry entry) {
    return new IndexRange(key, kind, entry.order(), upper);
  }

  public IndexRange before(IndexEntry entry) {
    return new IndexRange(key, kind, lower, entry.order());
  }
}
