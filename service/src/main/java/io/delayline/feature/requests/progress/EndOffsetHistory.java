package io.delayline.feature.requests.progress;

import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Remembers when a partition had which end offset, until the committed offset has passed it. Old
 * readings become sparser, so that days of lag need only about a thousand. Not thread-safe.
 */
final class EndOffsetHistory {
  private static final int MAX_READINGS = 2_000;

  /** Thinning keeps readings that are at least their age divided by this apart. */
  private static final int SPACING_DIVISOR = 100;

  private final NavigableMap<Long, Long> secondByEnd = new TreeMap<>();

  /** Notes that all records which were written before this epoch second are below {@code end}. */
  void add(long second, long end) {
    secondByEnd.tailMap(end, false).clear(); // The topic was recreated or truncated.
    secondByEnd.put(end, second);
    if (secondByEnd.size() > MAX_READINGS) {
      thin(second);
    }
  }

  private void thin(long now) {
    long kept = secondByEnd.firstEntry().getValue();
    Iterator<Long> seconds = secondByEnd.tailMap(secondByEnd.firstKey(), false).values().iterator();
    while (seconds.hasNext()) {
      long second = seconds.next();
      if (second - kept > (now - second) / SPACING_DIVISOR) {
        kept = second;
      } else {
        seconds.remove();
      }
    }
  }

  /** Returns an epoch second before which all records were written below this offset, or 0. */
  long secondOf(long offset) {
    Map.Entry<Long, Long> passed = secondByEnd.floorEntry(offset);
    return passed == null ? 0 : passed.getValue();
  }

  /** Forgets the readings that no offset from this one on needs. */
  void forgetBelow(long offset) {
    Long passed = secondByEnd.floorKey(offset);
    if (passed != null) {
      secondByEnd.headMap(passed).clear();
    }
  }
}
