package io.delayline.relay.intake;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Computes the committable offset of one partition whose records settle out of order. Offsets may
 * have gaps (aborted and control records); a gap is committed once the records before it are
 * settled. Not thread-safe.
 */
final class CommitTracker {
  /** Polled offsets that are not known to be committed, with whether each is settled. */
  private final TreeMap<Long, Boolean> polled = new TreeMap<>();

  private int unsettled;
  private long highest = -1;
  private long next = -1;

  /** Returns whether the consumer had already passed this offset. */
  boolean hasPassed(long offset) {
    return offset <= highest;
  }

  long position() {
    return highest + 1;
  }

  /** Offsets must be added in ascending order. */
  void markPolled(long offset) {
    highest = offset;
    polled.put(offset, false);
    unsettled++;
    updateNext();
  }

  /** Offsets may settle in any order. */
  void markSettled(long offset) {
    if (Boolean.FALSE.equals(polled.replace(offset, true))) {
      unsettled--;
      updateNext();
    }
  }

  /** The consumer is at this position, and has returned every record below it. */
  void advance(long position) {
    highest = Math.max(highest, position - 1);
    updateNext();
  }

  private void updateNext() {
    Map.Entry<Long, Boolean> first = polled.ceilingEntry(next);
    while (first != null && first.getValue()) {
      first = polled.higherEntry(first.getKey());
    }
    next = first == null ? position() : first.getKey();
  }

  /** The offset to read next after a crash: every polled one below it is settled. */
  OptionalLong committable() {
    return next < 0 ? OptionalLong.empty() : OptionalLong.of(next);
  }

  /** Forgets the offsets below an acknowledged commit. */
  void markCommitted(long offset) {
    polled.headMap(offset).clear();
  }

  /** Forgets the settled offsets in the ranges of an acknowledged handover. */
  void markCommitted(List<Long> ranges) {
    if (!ranges.isEmpty()) {
      polled
          .entrySet()
          .removeIf(each -> each.getValue() && SettledRanges.contains(ranges, each.getKey()));
    }
  }

  /** The polled offsets that are not known to be committed, with whether each is settled. */
  NavigableMap<Long, Boolean> polled() {
    return Collections.unmodifiableNavigableMap(polled);
  }

  /** Settled offsets that are not known to be committed. */
  int settledUncommitted() {
    return polled.size() - unsettled;
  }

  /**
   * Returns the number of polled offsets without a confirmed commit, which a crash would replay.
   */
  int uncommitted() {
    return polled.size();
  }
}
