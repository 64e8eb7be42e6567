package io.delayline.feature.requests.intake;

import static io.delayline.relay.intake.RequestProgress.NEVER;
import static io.delayline.relay.intake.RequestProgress.OTHER_TARGETS;

import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The records of one partition that can still cancel a message, with their targets. Besides the
 * requests, these are the messages that are not indexed yet, because each may find a request that
 * has overtaken it. Most count by their offset. A deferrable record that names its due time counts
 * by that time, so that a backfill holds back no earlier second. Thread-safe.
 */
final class PendingRequests {
  /** The deferred records of further targets count for all targets. */
  private static final int MAX_DEFERRED_TARGETS = 128;

  private record Due(String target, long second) {}

  private final NavigableMap<Long, String> targetByOffset = new TreeMap<>();
  private final Map<Long, Due> dueByOffset = new HashMap<>();
  private final NavigableMap<Long, Integer> countsByDue = new TreeMap<>();

  /** The entry for {@link RequestProgress#OTHER_TARGETS} counts for every target. */
  private final Map<String, DeferredDueTimes> unpolled = new HashMap<>();

  /** The offset after the last record that the read-ahead has deferred. */
  private long deferredBelow;

  /** Adds a record that is being applied, and can affect any due time. */
  synchronized void add(String target, long offset) {
    targetByOffset.put(offset, target);
  }

  /** Adds a record that is being applied, and affects no message before this epoch second. */
  synchronized void add(String target, long offset, long dueSecond) {
    dueByOffset.put(offset, new Due(target, dueSecond));
    countsByDue.merge(dueSecond, 1, Integer::sum);
  }

  /** Adds a deferrable request by id that polling has reached. */
  synchronized void addPolledRequest(String target, long offset) {
    removeUnpolledBelow(offset);
    if (offset >= deferredBelow) {
      add(target, offset);
    } else { // The read-ahead has either applied the request, or deferred it with a past time.
      add(target, offset, earliestDeferred(target));
    }
  }

  /** Notes a record that waits for polling. Offsets that were already passed are ignored. */
  synchronized void defer(String target, long offset, long dueSecond) {
    if (offset >= deferredBelow) {
      addUnpolled(target, offset, dueSecond);
      deferredBelow = offset + 1;
    }
  }

  /** Notes the records that the previous owner's read-ahead has passed. Idempotent. */
  synchronized void inherit(RequestProgress previous) {
    long below = previous.appliedBelow();
    if (below > deferredBelow) {
      previous
          .byTarget()
          .forEach((target, each) -> addUnpolled(target, below - 1, each.earliestDue()));
      deferredBelow = below;
    }
  }

  private void addUnpolled(String target, long offset, long dueSecond) {
    if (dueSecond < NEVER) {
      boolean hasRoom = unpolled.size() < MAX_DEFERRED_TARGETS || unpolled.containsKey(target);
      unpolled
          .computeIfAbsent(hasRoom ? target : OTHER_TARGETS, _ -> new DeferredDueTimes())
          .add(offset, dueSecond);
    }
  }

  private void removeUnpolledBelow(long offset) {
    unpolled.values().forEach(times -> times.removeBelow(offset));
    unpolled.values().removeIf(times -> times.earliest() == NEVER);
  }

  /** Returns the earliest epoch second that the records which wait for polling can name. */
  synchronized long earliestDeferred(String target) {
    return Math.min(earliestOf(target), earliestOf(OTHER_TARGETS));
  }

  private long earliestOf(String key) {
    DeferredDueTimes times = unpolled.get(key);
    return times == null ? NEVER : times.earliest();
  }

  /** Returns whether an unindexed message, or a request that is not applied, waits for polling. */
  synchronized boolean hasDeferred(String target) {
    return earliestDeferred(target) < NEVER;
  }

  synchronized boolean hasDeferredRequestById(String target) {
    return earliestDeferred(target) == RequestProgress.ANY_TIME;
  }

  /** Removes a record that can cancel nothing more. Idempotent. */
  synchronized void remove(long offset) {
    targetByOffset.remove(offset);
    Due due = dueByOffset.remove(offset);
    if (due != null) {
      countsByDue.computeIfPresent(due.second(), (_, count) -> count == 1 ? null : count - 1);
    }
  }

  synchronized boolean countsByOffset(long offset) {
    return targetByOffset.containsKey(offset);
  }

  synchronized boolean isApplyingAny() {
    return !targetByOffset.isEmpty() || !dueByOffset.isEmpty();
  }

  /**
   * @param positions every record below them must have been added or deferred
   */
  synchronized RequestProgress progress(PartitionOffsets positions) {
    removeUnpolledBelow(positions.next());
    long earliestDue = countsByDue.isEmpty() ? NEVER : countsByDue.firstKey();
    for (DeferredDueTimes times : unpolled.values()) {
      earliestDue = Math.min(earliestDue, times.earliest());
    }
    return new RequestProgress(
        targetByOffset.isEmpty() ? positions.readAhead() : targetByOffset.firstKey(),
        earliestDue,
        0);
  }

  /**
   * Like {@link #progress}, for each target with pending records, and for {@link
   * RequestProgress#OTHER_TARGETS}. Looks at every pending record.
   */
  synchronized Map<String, Applied> progressByTarget(PartitionOffsets positions) {
    var others = new Applied(positions.readAhead(), earliestOf(OTHER_TARGETS));
    Map<String, Applied> targets = new HashMap<>(Map.of(OTHER_TARGETS, others));
    targetByOffset.forEach(
        (offset, target) -> targets.merge(target, new Applied(offset, NEVER), Applied::min));
    for (Due due : dueByOffset.values()) {
      targets.merge(due.target(), new Applied(others.below(), due.second()), Applied::min);
    }
    unpolled.forEach((target, times) ->
        targets.merge(target, new Applied(others.below(), times.earliest()), Applied::min));
    targets.replaceAll((_, each) -> each.min(others));
    return targets;
  }
}
