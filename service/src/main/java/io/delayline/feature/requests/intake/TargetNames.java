package io.delayline.feature.requests.intake;

import io.delayline.model.TopicPatterns;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Fits the progress of a partition's targets into the metadata of a commit. */
final class TargetNames {
  /** In base64, the targets then take at most half of the 4,096 bytes of a commit's metadata. */
  private static final int MAX_TARGET_CHARS = 1_500;

  /** The most that the two numbers of a target and their separators usually take. */
  private static final int NUMBER_CHARS = 30;

  private TargetNames() {}

  /**
   * Names as many targets as fit, and counts the faster ones among the others. A lagging target
   * would make all others wait, so the names of those are cut to common prefixes until they fit.
   *
   * @param oldOffset a target lags if it has not applied the records below this offset
   */
  static Map<String, Applied> slowestOf(Map<String, Applied> targets, long oldOffset, Instant now) {
    Predicate<Applied> lags = each -> each.needsPolling(now) || each.below() < oldOffset;
    int length =
        fittingLength(
            targets.entrySet().stream()
                .filter(each -> lags.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList());
    Map<String, Applied> cut = new TreeMap<>();
    targets.forEach((name, each) ->
        cut.merge(lags.test(each) ? TopicPatterns.cut(name, length) : name, each, Applied::min));
    return named(cut, now);
  }

  /** Returns the greatest length at which the names fit, or no limit if there is none. */
  private static int fittingLength(List<String> names) {
    int length = names.stream().mapToInt(String::length).max().orElse(0);
    while (length > 0 && !fit(names, length)) {
      length--;
    }
    return length > 0 ? length : Integer.MAX_VALUE;
  }

  private static boolean fit(List<String> names, int length) {
    Set<String> seen = new HashSet<>();
    int chars = 0;
    for (int i = 0; i < names.size() && chars <= MAX_TARGET_CHARS; i++) {
      String name = TopicPatterns.cut(names.get(i), length);
      chars += seen.add(name) ? name.length() + NUMBER_CHARS : 0;
    }
    return chars <= MAX_TARGET_CHARS;
  }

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
