package io.delayline.ops.base;

import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A set of delay topic records, at less than one byte each under heavy load. A record is identified
 * by its origin and its approximate timestamp, because a recreated or truncated topic reuses
 * offsets. Thread-safe.
 */
public final class PositionSet {

  private static final int PAGE_OFFSETS = 1_024;

  /** About the time that Kafka needs to replace a leader, which can truncate a log. */
  private static final int PAGE_SECONDS = 10;

  public record Page(String topic, int partition, long offsets, long seconds) {
    /** No record of the page has an earlier timestamp. */
    public Instant start() {
      return Instant.ofEpochSecond(seconds * PAGE_SECONDS);
    }

    /** Every record of the page has an earlier timestamp. */
    public Instant end() {
      return start().plusSeconds(PAGE_SECONDS);
    }
  }

  private final Map<Page, BitSet> pages = new HashMap<>();

  /** Returns whether the position was absent. */
  public synchronized boolean add(RecordPosition position) {
    BitSet page = pages.computeIfAbsent(page(position), _ -> new BitSet());
    boolean absent = !page.get(bit(position));
    page.set(bit(position));
    return absent;
  }

  public boolean contains(RecordPosition position) {
    return contains(page(position), bit(position));
  }

  public synchronized boolean contains(Page page, int bit) {
    BitSet bits = pages.get(page);
    return bits != null && bits.get(bit);
  }

  public synchronized void removeAll(PositionSet other) {
    pages.forEach((page, bits) -> bits.andNot(other.copyOf(page)));
    pages.values().removeIf(BitSet::isEmpty);
  }

  private synchronized BitSet copyOf(Page page) {
    return (BitSet) pages.getOrDefault(page, new BitSet()).clone();
  }

  public synchronized long size() {
    return pages.values().stream().mapToLong(BitSet::cardinality).sum();
  }

  /** Returns a new set with the positions that the other set lacks. */
  public synchronized PositionSet without(PositionSet other) {
    var rest = new PositionSet();
    pages.forEach((page, bits) -> {
      var remaining = (BitSet) bits.clone();
      remaining.andNot(other.copyOf(page));
      if (!remaining.isEmpty()) {
        rest.pages.put(page, remaining);
      }
    });
    return rest;
  }

  /** The pages that have a position. */
  public synchronized Stream<Page> pages() {
    return List.copyOf(pages.keySet()).stream();
  }

  public static Page page(RecordPosition position) {
    RecordOrigin origin = position.origin();
    return new Page(
        origin.topic().intern(),
        origin.partition(),
        origin.offset() / PAGE_OFFSETS,
        Math.floorDiv(position.timestamp().getEpochSecond(), PAGE_SECONDS));
  }

  public static int bit(RecordPosition position) {
    return (int) (position.origin().offset() % PAGE_OFFSETS);
  }
}
