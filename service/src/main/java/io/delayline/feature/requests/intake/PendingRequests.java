package io.delayline.feature.requests.intake;

import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The records of one partition that can still cancel a message. Besides the requests, these are the
 * messages that are not indexed yet, because each may find a request that has overtaken it. Most
 * count by their offset. A deferrable record that names its due time counts by that time, so that a
 * backfill holds back no earlier second. Thread-safe.
 */
final class PendingRequests {
  private final NavigableSet<Long> offsets = new TreeSet<>();
  private final Map<Long, Long> dueByOffset = new HashMap<>();
  private final NavigableMap<Long, Integer> countsByDue = new TreeMap<>();
  private final DeferredDueTimes unpolled = new DeferredDueTimes();

  /** The offset after the last record that the read-ahead has deferred. */
  private long deferredBelow;

  /** Adds a record that is being applied, and can affect any due time. */
  synchronized void add(long offset) {
    offsets.add(offset);
  }

  /** Adds a record that is being applied, and affects no message before this epoch second. */
  synchronized void add(long offset, long dueSecond) {
    dueByOffset.put(offset, dueSecond);
    countsByDue.merge(dueSecond, 1, Integer::sum);
  }

  /** Adds a deferrable request by id that polling has reached. */
  synchronized void addPolledRequest(long offset) {
    unpolled.removeBelow(offset);
    if (offset >= deferredBelow) {
      add(offset);
    } else { // The read-ahead has either applied the request, or deferred it with a past time.
      add(offset, unpolled.earliest());
    }
  }

  /** Notes a record that waits for polling. Offsets that were already passed are ignored. */
  synchronized void defer(long offset, long dueSecond) {
    if (offset >= deferredBelow) {
      unpolled.add(offset, Math.min(dueSecond, RequestProgress.NEVER));
      deferredBelow = offset + 1;
    }
  }

  /** Returns whether a message with an id, or a request that is not applied, waits for polling. */
  synchronized boolean hasDeferred() {
    return unpolled.earliest() < RequestProgress.NEVER;
  }

  synchronized boolean hasDeferredRequestById() {
    return unpolled.earliest() == RequestProgress.ANY_TIME;
  }

  /** Removes a record that can cancel nothing more. Idempotent. */
  synchronized void remove(long offset) {
    offsets.remove(offset);
    Long due = dueByOffset.remove(offset);
    if (due != null) {
      countsByDue.computeIfPresent(due, (_, count) -> count == 1 ? null : count - 1);
    }
  }

  synchronized boolean isApplyingAny() {
    return !offsets.isEmpty() || !dueByOffset.isEmpty();
  }

  /**
   * @param positions every record below them must have been added or deferred
   */
  synchronized RequestProgress progress(PartitionOffsets positions) {
    unpolled.removeBelow(positions.next());
    return new RequestProgress(
        offsets.isEmpty() ? positions.readAhead() : offsets.first(),
        Math.min(
            unpolled.earliest(),
            countsByDue.isEmpty() ? RequestProgress.NEVER : countsByDue.firstKey()),
        0);
  }
}
