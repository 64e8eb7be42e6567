package io.delayline.feature.requests.intake;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Remembers when a partition had which end offset, until intake has passed that offset. The
 * readings become sparser as the lag grows, so that days of lag need only about a thousand. Not
 * thread-safe.
 */
final class EndOffsetHistory {
  /** Readings are at least the lag divided by this apart. */
  private static final int SPACING_DIVISOR = 100;

  private record Reading(long second, long end) {}

  private final Deque<Reading> unpassed = new ArrayDeque<>();
  private Reading latest = new Reading(0, 0);
  private Reading passed = latest;

  /** Notes that all records which were written before this epoch second are below {@code end}. */
  void add(long second, long end) {
    if (end < latest.end()) { // The topic was recreated or truncated.
      unpassed.clear();
    }
    latest = new Reading(second, end);
    if (unpassed.isEmpty()
        || second - unpassed.getLast().second()
            > (second - unpassed.getFirst().second()) / SPACING_DIVISOR) {
      unpassed.add(latest);
    }
  }

  /** Returns an epoch second before which all records were written below this offset, or 0. */
  long secondOf(long offset) {
    while (!unpassed.isEmpty() && unpassed.getFirst().end() <= offset) {
      passed = unpassed.removeFirst();
    }
    if (latest.end() <= offset) {
      passed = latest;
    }
    return passed.end() <= offset ? passed.second() : 0;
  }
}
