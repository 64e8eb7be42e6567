package io.delayline.feature.requests.index;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts the urgent operations of each target that the indexer has not finished, to tell the
 * bystanders of a bulk from its sender. Thread-safe.
 */
final class TargetShares {
  /** The indexer finishes fewer operations than this within a second, in any order. */
  private static final int CROWDED = 200;

  private final Map<String, Integer> counts = new HashMap<>();
  private int total;

  synchronized void add(String target) {
    counts.merge(target, 1, Integer::sum);
    total++;
  }

  synchronized void remove(String target) {
    counts.computeIfPresent(target, (_, count) -> count == 1 ? null : count - 1);
    total--;
  }

  /** Returns whether the indexer is crowded, and the target has under half of an equal share. */
  synchronized boolean isBystander(String target) {
    return total >= CROWDED && 2L * counts.getOrDefault(target, 0) * counts.size() < total;
  }
}
