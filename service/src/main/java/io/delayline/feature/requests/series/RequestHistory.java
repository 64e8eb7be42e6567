package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.CancelRules.Lookup;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the request that cancels a message, for an id that has a series. That is the first later
 * request, apart from the definitions that leave the schedule unchanged. Such a definition cancels
 * a moved occurrence only if it brings the end forward, to before both its times.
 *
 * <p>It reads the id's requests backwards, a page at a time and only as far as it must. Not
 * thread-safe.
 */
final class RequestHistory {
  private static final int PAGE_SIZE = 256;

  private final Lookup lookup;
  private final Deque<IndexEntry> page = new ArrayDeque<>();
  private @Nullable IndexRange unread;

  /** The earliest request that the search has passed. */
  private @Nullable IndexEntry next;

  /** The first request after {@link #next} that is not an unchanged definition. */
  private @Nullable IndexEntry nextChange;

  /** The definitions before {@link #nextChange} that bring the end forward, earliest first. */
  private final Deque<Shortening> shortenings = new ArrayDeque<>();

  private record Shortening(IndexEntry previous, IndexEntry definition) {
    boolean cutsOff(IndexEntry message) {
      return ScheduleComparison.isBeyondEnd(message, definition)
          && !ScheduleComparison.isBeyondEnd(message, previous);
    }
  }

  RequestHistory(IndexKey key, Lookup lookup) {
    this.lookup = lookup;
    this.unread = IndexRange.all(key, EntryKind.REQUEST);
  }

  /** Returns empty if no request cancels the message. Pass the messages latest first. */
  Optional<IndexEntry> cancellerOf(IndexEntry message) {
    IndexEntry previous = peek();
    while (previous != null && lookup.order().isBefore(message, previous)) {
      if (next != null && !ScheduleComparison.isUnchanged(previous, next)) {
        nextChange = next;
        shortenings.clear();
      }
      next = page.remove();
      previous = peek();
      if (previous != null
          && ScheduleComparison.endOf(next).isBefore(ScheduleComparison.endOf(previous))) {
        shortenings.addFirst(new Shortening(previous, next));
      }
    }
    if (next == null || !spares(next, previous, message)) {
      return Optional.ofNullable(next);
    }
    return shortenings.stream()
        .filter(shortening -> shortening.cutsOff(message))
        .map(Shortening::definition)
        .findFirst()
        .or(() -> Optional.ofNullable(nextChange));
  }

  private boolean spares(IndexEntry request, @Nullable IndexEntry previous, IndexEntry message) {
    // The definition whose occurrence was moved can be unread, or its entry can have expired.
    if (previous == null) {
      return ScheduleComparison.isMovedOccurrence(message, request);
    }
    return ScheduleComparison.isUnchanged(previous, request)
        || (ScheduleComparison.isMovedOccurrence(message, request)
            && !ScheduleComparison.isMovedOccurrence(message, previous));
  }

  private @Nullable IndexEntry peek() {
    if (page.isEmpty() && unread != null) {
      List<IndexEntry> read = lookup.reader().latest(unread, PAGE_SIZE);
      unread = read.size() < PAGE_SIZE ? null : unread.before(read.getLast());
      page.addAll(read);
    }
    return page.peek();
  }
}
