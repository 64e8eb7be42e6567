package io.delayline.order;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Extends a {@link WriteOrder} to a total order of some records. A record is ranked by the highest
 * timestamp of its partition up to its own offset, so a later record never changes a rank.
 * Immutable.
 */
public final class TotalWriteOrder implements Comparator<RecordPosition> {

  private record Written(RecordPosition position, Object content) {}

  private static final Comparator<Written> BY_OFFSET =
      Comparator.comparing(
          Written::position,
          Comparator.<RecordPosition, String>comparing(each -> each.origin().topic())
              .thenComparingInt(each -> each.origin().partition())
              .thenComparingLong(each -> each.origin().offset())
              .thenComparing(RecordPosition::timestamp));

  /** Maps a record's {@link RecordPosition#sortKey} to its rank, if the two differ. */
  private final Map<String, String> ranks = new HashMap<>();

  /**
   * Ranks the records.
   *
   * @param content returns equal values for a record and for its repeat by a mirror or a producer
   */
  public <T> TotalWriteOrder(
      WriteOrder order,
      Collection<T> records,
      Function<T, RecordPosition> position,
      Function<T, Object> content) {
    if (records.size() < 2) {
      return; // The usual lookup of a message has nothing to rank.
    }
    List<Written> written = new ArrayList<>();
    for (T record : records) {
      if (order.includes(position.apply(record))) {
        written.add(new Written(position.apply(record), content.apply(record)));
      }
    }
    written.sort(BY_OFFSET);
    int start = 0;
    boolean ascends = true;
    for (int i = 1; i <= written.size(); i++) {
      RecordPosition last = written.get(i - 1).position();
      if (i < written.size() && written.get(i).position().sharesPartition(last)) {
        ascends &= !written.get(i).position().timestamp().isBefore(last.timestamp());
      } else {
        if (!ascends) {
          rankPartition(written.subList(start, i));
        }
        start = i;
        ascends = true;
      }
    }
  }

  /** Ranks records of which none repeats another. */
  public static TotalWriteOrder of(WriteOrder order, Collection<RecordPosition> positions) {
    return new TotalWriteOrder(order, positions, position -> position, position -> position);
  }

  /**
   * Ranks the records of one partition. A repeat is ranked next to its original, because it would
   * otherwise cancel the records between the two.
   */
  private void rankPartition(List<Written> records) {
    Map<Object, RecordPosition> originals = new HashMap<>();
    Instant highest = Instant.MIN;
    int runStart = 0; // Equal records in a run with the same timestamp do not count as repeats.
    for (int i = 0; i < records.size(); i++) {
      RecordPosition position = records.get(i).position();
      if (!position.timestamp().equals(records.get(runStart).position().timestamp())) {
        records
            .subList(runStart, i)
            .forEach(each -> originals.putIfAbsent(each.content(), each.position()));
        runStart = i;
      }
      RecordPosition original = originals.get(records.get(i).content());
      if (original != null) {
        rankAfter(rank(original.sortKey()), position);
      } else if (position.timestamp().isBefore(highest)) {
        rankAfter(new RecordPosition(highest, position.origin()).sortKey(), position);
      } else {
        highest = position.timestamp();
      }
    }
  }

  private void rankAfter(String rank, RecordPosition position) {
    ranks.put(position.sortKey(), rank + " " + position.sortKey());
  }

  /** Returns whether the order is that of the sort keys. */
  public boolean followsTimestamps() {
    return ranks.isEmpty();
  }

  /** Translates a sort key, or a bound between sort keys, into text that sorts in this order. */
  public String rank(String sortKey) {
    return ranks.getOrDefault(sortKey, sortKey);
  }

  @Override
  public int compare(RecordPosition one, RecordPosition other) {
    return rank(one.sortKey()).compareTo(rank(other.sortKey()));
  }
}
