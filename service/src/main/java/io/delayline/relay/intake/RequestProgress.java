package io.delayline.relay.intake;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the owner of a partition tells the other replicas about its requests, while the committed
 * offset lags. Requests are cancels, replacements and the stops of series.
 *
 * @param appliedBelow see {@link Applied}; holds for all targets
 * @param earliestDue see {@link Applied}; holds for all targets
 * @param busyAt the current epoch second while the owner works on the partition without progress,
 *     as in an outage of DynamoDB; otherwise 0
 * @param targets empty, or the progress of the slowest targets and of {@link #OTHER_TARGETS}. A
 *     name can be a prefix with {@code *}. A target without its own entry is as slow as every
 *     {@link #isPrefix prefix} that {@link #covers} it.
 * @param tableReadAt while an owner in the group is busy, the epoch second in which this one last
 *     read the table; otherwise 0
 */
public record RequestProgress(
    long appliedBelow,
    long earliestDue,
    long busyAt,
    Map<String, Applied> targets,
    long tableReadAt) {
  /** A request by id waits for polling, and its message can be due at any time. */
  public static final long ANY_TIME = 0;

  /** Later than any due time. */
  public static final long NEVER = 600_000_000_000L;

  /** Stands for the targets that are not named. No topic can have this name. */
  public static final String OTHER_TARGETS = "*";

  private static final Duration SOON = Duration.ofMinutes(1);

  /**
   * The records below an offset can cancel no further message that is due before a time.
   *
   * @param earliestDue an epoch second, {@link #ANY_TIME} or {@link #NEVER}
   */
  public record Applied(long below, long earliestDue) {
    /** Returns what holds for the targets of both. */
    public Applied min(Applied other) {
      return new Applied(Math.min(below, other.below), Math.min(earliestDue, other.earliestDue));
    }

    /** Returns whether messages wait, or are about to wait, for polling to reach a record. */
    public boolean needsPolling(Instant now) {
      return earliestDue <= now.plus(SOON).getEpochSecond();
    }
  }

  public RequestProgress {
    targets = Collections.unmodifiableMap(new TreeMap<>(targets));
  }

  public RequestProgress(long appliedBelow, long earliestDue, long busyAt) {
    this(appliedBelow, earliestDue, busyAt, Map.of(), 0);
  }

  /** Returns whether a name stands for several targets, as {@link #OTHER_TARGETS} does. */
  public static boolean isPrefix(String name) {
    return name.endsWith(OTHER_TARGETS);
  }

  /** Returns whether a name is a prefix of a target, or of a longer prefix. */
  public static boolean covers(String name, String target) {
    return isPrefix(name) && target.regionMatches(0, name, 0, name.length() - 1);
  }

  public Applied ofAll() {
    return new Applied(appliedBelow, earliestDue);
  }

  /** Returns a shorter report, by which all targets are as slow as the slowest. */
  public RequestProgress withoutTargets() {
    return new RequestProgress(appliedBelow, earliestDue, busyAt, Map.of(), tableReadAt);
  }

  /** Like {@link #targets}, but always with an entry for {@link #OTHER_TARGETS}. */
  public Map<String, Applied> byTarget() {
    return targets.containsKey(OTHER_TARGETS) ? targets : Map.of(OTHER_TARGETS, ofAll());
  }

  /** Returns the offset that must advance before further messages can be delivered. */
  public long awaitedOffset(long committed, Instant now) {
    return ofAll().needsPolling(now) ? committed : Math.max(committed, appliedBelow);
  }

  /**
   * Returns what a new owner knows if its read-ahead starts at an offset. It leaves the requests of
   * the targets that are behind that offset to polling.
   */
  RequestProgress resumedAt(long from) {
    Map<String, Applied> resumed = new TreeMap<>(byTarget());
    resumed.replaceAll(
        (_, each) -> new Applied(from, each.below() >= from ? each.earliestDue() : ANY_TIME));
    long earliest = resumed.values().stream().mapToLong(Applied::earliestDue).min().orElseThrow();
    return new RequestProgress(from, earliest, 0, resumed.size() > 1 ? resumed : Map.of(), 0);
  }
}
