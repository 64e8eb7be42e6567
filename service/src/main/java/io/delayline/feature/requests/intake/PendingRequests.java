package io.delayline.feature.requests.intake;

import static io.delayline.relay.intake.RequestProgress.NEVER;
import static io.delayline.relay.intake.RequestProgress.OTHER_TARGETS;

import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The records of one partition that can still cancel a message, with their targets. Besides the
 * requests, these are the messages that are not indexed yet, because each may find a request that
 * has overtaken it. Most count by their offset. A deferrable record that names its due time counts
 * by that time, so that a backfill holds back no earlier second. Thread-safe.
 */
final class PendingRequests {
  /** The deferred records of further targets count for all targets. */
  private static final int MAX_DEFERRED_TARGETS = 128;

  /** The due second of a record that counts by its offset. */
  private static final long BY_OFFSET = Long.MIN_VALUE;

  private record Applying(String target, long dueSecond) {}

  /** The records of one target that are being applied. */
  private static final class TargetRecords {
    final NavigableSet<Long> offsets = new TreeSet<>();
    final NavigableMap<Long, Integer> countsByDue = new TreeMap<>();

    Applied progress(long readAhead) {
      return new Applied(
          offsets.isEmpty() ? readAhead : offsets.first(),
          countsByDue.isEmpty() ? NEVER : countsByDue.firstKey());
    }
  }

  private final Map<Long, Applying> byOffset = new HashMap<>();
  private final Map<String, TargetRecords> byTarget = new HashMap<>();

  /**
   * An entry for a prefix, such as {@link RequestProgress#OTHER_TARGETS}, counts for all its
   * targets.
   */
  private final Map<String, DeferredDueTimes> unpolled = new HashMap<>();

  private final Set<String> unpolledPrefixes = new HashSet<>();

  /** The offset after the last record that the read-ahead has deferred. */
  private long deferredBelow;

  /** Adds a record that is being applied, and can affect any due time. */
  synchronized void add(String target, long offset) {
    remove(offset);
    byOffset.put(offset, new Applying(target, BY_OFFSET));
    byTarget.computeIfAbsent(target, _ -> new TargetRecords()).offsets.add(offset);
  }

  /** Adds a record that is being applied, and affects no message before this epoch second. */
  synchronized void add(String target, long offset, long dueSecond) {
    if (!countsByOffset(offset)) { // An offset holds back more than any time does.
      remove(offset);
      byOffset.put(offset, new Applying(target, dueSecond));
      byTarget
          .computeIfAbsent(target, _ -> new TargetRecords())
          .countsByDue
          .merge(dueSecond, 1, Integer::sum);
    }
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
      String name = hasRoom ? target : OTHER_TARGETS;
      unpolled.computeIfAbsent(name, _ -> new DeferredDueTimes()).add(offset, dueSecond);
      if (RequestProgress.isPrefix(name)) {
        unpolledPrefixes.add(name);
      }
    }
  }

  private void removeUnpolledBelow(long offset) {
    unpolled.values().forEach(times -> times.removeBelow(offset));
    unpolled.values().removeIf(times -> times.earliest() == NEVER);
    unpolledPrefixes.retainAll(unpolled.keySet());
  }

  /** Returns the earliest epoch second that the records which wait for polling can name. */
  synchronized long earliestDeferred(String target) {
    long earliest = earliestOf(target);
    for (String prefix : unpolledPrefixes) {
      earliest =
          RequestProgress.covers(prefix, target)
              ? Math.min(earliest, earliestOf(prefix))
              : earliest;
    }
    return earliest;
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
    Applying record = byOffset.remove(offset);
    if (record != null) {
      TargetRecords records = Objects.requireNonNull(byTarget.get(record.target()));
      records.offsets.remove(offset);
      records.countsByDue.computeIfPresent(
          record.dueSecond(), (_, count) -> count == 1 ? null : count - 1);
      if (records.offsets.isEmpty() && records.countsByDue.isEmpty()) {
        byTarget.remove(record.target());
      }
    }
  }

  synchronized boolean countsByOffset(long offset) {
    Applying record = byOffset.get(offset);
    return record != null && record.dueSecond() == BY_OFFSET;
  }

  synchronized boolean isApplyingAny() {
    return !byOffset.isEmpty();
  }

  /**
   * @param positions every record below them must have been added or deferred
   */
  synchronized RequestProgress progress(PartitionOffsets positions) {
    removeUnpolledBelow(positions.next());
    var slowest = new Applied(positions.readAhead(), NEVER);
    for (TargetRecords records : byTarget.values()) {
      slowest = slowest.min(records.progress(positions.readAhead()));
    }
    long earliestDue = slowest.earliestDue();
    for (DeferredDueTimes times : unpolled.values()) {
      earliestDue = Math.min(earliestDue, times.earliest());
    }
    return new RequestProgress(slowest.below(), earliestDue, 0);
  }

  /**
   * Like {@link #progress}, for each target with pending records, and for {@link
   * RequestProgress#OTHER_TARGETS}.
   */
  synchronized Map<String, Applied> progressByTarget(PartitionOffsets positions) {
    long readAhead = positions.readAhead();
    var complete = new Applied(readAhead, NEVER);
    Map<String, Applied> targets = new HashMap<>(Map.of(OTHER_TARGETS, complete));
    unpolled.keySet().forEach(name -> targets.put(name, complete));
    byTarget.forEach((target, records) -> targets.put(target, records.progress(readAhead)));
    targets.replaceAll((name, each) -> each.min(new Applied(readAhead, earliestDeferred(name))));
    return targets;
  }
}
