package io.delayline.feature.requests.intake;

import io.delayline.model.TopicPatterns;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Fits the progress of a partition's targets into the metadata of a commit. */
final class TargetNames {
  /** In base64, the targets then take at most half of the 4,096 bytes of a commit's metadata. */
  private static final int MAX_TARGET_CHARS = 1_500;

  /** The lagging targets leave this much for a few prefixes of the others. */
  private static final int RESERVED_CHARS = 150;

  /** The most that the two numbers of a target and their separators usually take. */
  private static final int NUMBER_CHARS = 30;

  private TargetNames() {}

  /**
   * Cuts the names to common prefixes until they fit, because the progress of an unnamed target
   * counts for all others. The lagging targets get their room first, since every target with one of
   * their prefixes waits.
   *
   * @param oldOffset a target lags if it has not applied the records below this offset
   */
  static Map<String, Applied> slowestOf(Map<String, Applied> targets, long oldOffset, Instant now) {
    Map<String, Applied> lagging = new HashMap<>();
    Map<String, Applied> others = new HashMap<>();
    targets.forEach((name, each) ->
        (each.needsPolling(now) || each.below() < oldOffset ? lagging : others).put(name, each));
    Map<String, Applied> all = cutToFit(lagging, MAX_TARGET_CHARS - RESERVED_CHARS);
    cutToFit(others, MAX_TARGET_CHARS - chars(all.keySet()))
        .forEach((name, each) -> all.merge(name, each, Applied::min));
    return named(all, now);
  }

  /** Cuts the names to the greatest length at which they fit, or not at all if there is none. */
  private static Map<String, Applied> cutToFit(Map<String, Applied> targets, int room) {
    int length = targets.keySet().stream().mapToInt(String::length).max().orElse(0);
    while (length > 0 && !fit(targets.keySet(), length, room)) {
      length--;
    }
    int limit = length > 0 ? length : Integer.MAX_VALUE;
    Map<String, Applied> cut = new TreeMap<>();
    targets.forEach((name, each) -> cut.merge(TopicPatterns.cut(name, limit), each, Applied::min));
    return cut;
  }

  private static boolean fit(Set<String> names, int length, int room) {
    Set<String> seen = new HashSet<>();
    int chars = 0;
    for (String name : names) {
      String cut = TopicPatterns.cut(name, length);
      chars += seen.add(cut) ? cut.length() + NUMBER_CHARS : 0;
      if (chars > room) {
        return false;
      }
    }
    return true;
  }

  private static int chars(Set<String> names) {
    return names.stream().mapToInt(name -> name.length() + NUMBER_CHARS).sum();
  }

  /** Names as many targets as fit, and counts the faster ones among the others. */
  private static Map<String, Applied> named(Map<String, Applied> targets, Instant now) {
    Comparator<Applied> slowestFirst =
        Comparator.<Applied, Boolean>comparing(each -> !each.needsPolling(now))
            .thenComparingLong(Applied::below)
            .thenComparingLong(Applied::earliestDue);
    Map<String, Applied> named = new HashMap<>();
    int chars = 0;
    for (Map.Entry<String, Applied> target :
        targets.entrySet().stream().sorted(Map.Entry.comparingByValue(slowestFirst)).toList()) {
      chars += target.getKey().length() + NUMBER_CHARS;
      named.merge(
          chars <= MAX_TARGET_CHARS ? target.getKey() : RequestProgress.OTHER_TARGETS,
          target.getValue(),
          Applied::min);
    }
    return named.size() > 1 ? named : Map.of();
  }
}
