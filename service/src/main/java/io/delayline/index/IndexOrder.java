package io.delayline.index;

import io.delayline.cancel.OffsetOrder;
import io.delayline.index.IndexEntry.EntryKind;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A total order of an id's entries that follows their offsets where {@link OffsetOrder} applies. An
 * entry is ranked by the highest timestamp of its partition up to its own offset, so a later record
 * never changes a rank. Immutable.
 */
public final class IndexOrder implements Comparator<IndexEntry> {
  /** The order of the stored sort keys. */
  public static final IndexOrder BY_TIMESTAMP = new IndexOrder(List.of(), OffsetOrder.NONE);

  record Partition(String topic, int number) {}

  /** What a mirror or a producer's retry leaves unchanged when it writes a record again. */
  record Content(EntryKind kind, Instant timestamp, Optional<MessageId> scheduled) {}

  /** The ranks that differ from their {@link IndexEntry#order}, which is the key. */
  private final Map<String, String> ranks = new HashMap<>();

  public IndexOrder(Collection<IndexEntry> entries, OffsetOrder offsets) {
    entries.stream()
        .filter(entry -> offsets.includes(entry.position()))
        .sorted(
            Comparator.<IndexEntry>comparingLong(entry -> entry.position().origin().offset())
                .thenComparing(entry -> entry.position().timestamp()))
        .collect(Collectors.groupingBy(IndexOrder::partitionOf))
        .values()
        .forEach(this::rankPartition);
  }

  static Partition partitionOf(IndexEntry entry) {
    RecordOrigin origin = entry.position().origin();
    return new Partition(origin.topic(), origin.partition());
  }

  /** A repeat stays next to its original, or it would cancel the records in between. */
  private void rankPartition(List<IndexEntry> entries) {
    Map<Content, IndexEntry> originals = new HashMap<>();
    Instant highest = Instant.MIN;
    int runStart = 0; // Equal records in a run of one timestamp are no repeats.
    for (int i = 0; i < entries.size(); i++) {
      IndexEntry entry = entries.get(i);
      Instant timestamp = entry.position().timestamp();
      if (!timestamp.equals(entries.get(runStart).position().timestamp())) {
        entries.subList(runStart, i).forEach(each -> originals.putIfAbsent(contentOf(each), each));
        runStart = i;
      }
      IndexEntry original = originals.get(contentOf(entry));
      if (original != null) {
        ranks.put(entry.order(), rank(original.order()) + " " + entry.order());
      } else if (timestamp.isBefore(highest)) {
        ranks.put(entry.order(), entry.orderAt(highest) + " " + entry.order());
      } else {
        highest = timestamp;
      }
    }
  }

  static Content contentOf(IndexEntry entry) {
    return new Content(entry.kind(), entry.position().timestamp(), entry.scheduled());
  }

  /** Returns whether the order is that of the stored sort keys. */
  boolean followsTimestamps() {
    return ranks.isEmpty();
  }

  /** Translates an {@link IndexEntry#order}, or a bound of an {@link IndexRange}. */
  String rank(String order) {
    return ranks.getOrDefault(order, order);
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
    return rank(one.order()).compareTo(rank(other.order()));
  }
}
