package io.delayline.relay.intake;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The offsets of one partition at which the read-ahead has handled deferrable records. Polling
 * skips these ranges, so <em>a range must contain no record that was left to polling</em>.
 *
 * <p>Once a record of a target is left to polling, its later ones are too, until polling has come
 * that far. That keeps them in order, and keeps a bulk from using up the ranges. Not thread-safe.
 */
final class OvertakingRanges {
  /** More ranges would not fit into a commit, and the next owner would repeat their records. */
  static final int MAX_RANGES = 500;

  /** If more targets wait for polling, all do. */
  private static final int MAX_TARGETS = 1_000;

  /** Maps the first offset of each range to the offset after its last. */
  private final NavigableMap<Long, Long> ranges = new TreeMap<>();

  /** The offset after each target's last record that was left to polling. */
  private final Map<String, Long> deferredBelow = new HashMap<>();

  private long allDeferredBelow;

  /** The offset after the last record that was left to polling, or has been polled. */
  private long polledBelow;

  /**
   * Returns whether the read-ahead may handle a target's next deferrable record.
   *
   * @param position the next offset to poll
   */
  boolean admits(String target, long position) {
    return Math.max(allDeferredBelow, deferredBelow.getOrDefault(target, 0L)) <= position
        && (ranges.size() < MAX_RANGES || isLastOpen());
  }

  private boolean isLastOpen() {
    return !ranges.isEmpty() && polledBelow <= ranges.lastKey();
  }

  /** Adds a record that the read-ahead handles. Offsets must ascend, also with {@link #defer}. */
  void add(long offset) {
    ranges.put(isLastOpen() ? ranges.lastKey() : offset, offset + 1);
  }

  /** Notes a record that the read-ahead leaves to polling. */
  void defer(String target, long offset) {
    onPolled(offset);
    deferredBelow.put(target, offset + 1);
    if (deferredBelow.size() > MAX_TARGETS) {
      deferredBelow.clear();
      allDeferredBelow = offset + 1;
    }
  }

  /** Notes a record that polling handles. No range grows past it. */
  void onPolled(long offset) {
    polledBelow = Math.max(polledBelow, offset + 1);
  }

  boolean contains(long offset) {
    Map.Entry<Long, Long> range = ranges.floorEntry(offset);
    return range != null && offset < range.getValue();
  }

  /**
   * Returns the bounds of the ranges, as {@link SettledRanges} holds them.
   *
   * @param end leaves out this offset and all later ones
   * @param unsettled leaves out these offsets; ascending
   */
  List<Long> settled(long end, List<Long> unsettled) {
    NavigableMap<Long, Long> rest = new TreeMap<>(ranges.headMap(end));
    for (long offset : unsettled) {
      Map.Entry<Long, Long> range = rest.floorEntry(offset);
      if (range != null && offset < range.getValue()) {
        rest.put(range.getKey(), offset);
        rest.putIfAbsent(offset + 1, range.getValue()); // The next range can start there.
      }
    }
    List<Long> bounds = new ArrayList<>();
    rest.forEach((from, to) -> {
      if (from < Math.min(to, end)) {
        bounds.addAll(List.of(from, Math.min(to, end)));
      }
    });
    return bounds;
  }

  /** Forgets what lies below an acknowledged commit. */
  void markCommitted(long offset) {
    ranges.headMap(offset).values().removeIf(end -> end <= offset);
    deferredBelow.values().removeIf(below -> below <= offset);
  }
}
