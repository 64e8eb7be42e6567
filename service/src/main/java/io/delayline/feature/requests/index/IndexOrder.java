package io.delayline.feature.requests.index;

import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.model.MessageId;
import io.delayline.order.TotalWriteOrder;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The {@link TotalWriteOrder} of an id's entries. Immutable. */
public final class IndexOrder implements Comparator<IndexEntry> {

  /** The order of the stored sort keys. */
  public static final IndexOrder BY_TIMESTAMP = new IndexOrder(List.of(), WriteOrder.BY_TIMESTAMP);

  /** What a mirror or a producer's retry leaves unchanged when it writes a record again. */
  record Content(EntryKind kind, Instant timestamp, Optional<MessageId> scheduled) {}

  private final TotalWriteOrder order;

  public IndexOrder(Collection<IndexEntry> entries, WriteOrder writeOrder) {
    order = new TotalWriteOrder(writeOrder, entries, IndexEntry::position, IndexOrder::contentOf);
  }

  static Content contentOf(IndexEntry entry) {
    return new Content(entry.kind(), entry.position().timestamp(), entry.scheduled());
  }

  /** Returns whether the order is that of the stored sort keys. */
  boolean followsTimestamps() {
    return order.followsTimestamps();
  }

  /**
   * Translates an {@link IndexEntry#order}, or a bound of an {@link IndexRange}, into text that
   * sorts in this order.
   */
  String rank(String sortKey) {
    return order.rank(sortKey);
  }

  /** Returns a range of the table with all earlier entries of this kind, and maybe later ones. */
  public IndexRange rangeUpTo(IndexEntry entry) {
    IndexRange all = IndexRange.all(entry.key(), entry.kind());
    return new IndexRange(entry.key(), entry.kind(), all.lower(), rank(entry.order()));
  }

  public boolean isBefore(IndexEntry left, IndexEntry right) {
    return compare(left, right) < 0;
  }

  @Override
  public int compare(IndexEntry one, IndexEntry other) {
    return order.compare(one.position(), other.position());
  }
}
