package io.delayline.index;

import io.delayline.model.MessageId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Estimates by when a record must be indexed. A request by id does not say when its messages are
 * due, so it is urgent if this replica has read a message of its id that is due soon, if it is not
 * part of a bulk of requests, or if it is written among as many messages that are due soon. The
 * estimate affects only the order of work. Thread-safe.
 */
final class IndexDeadlines {
  /** The deadline of a request that gives no reason to hurry. */
  static final Instant NONE = Instant.MAX;

  private static final Duration SOON = Duration.ofMinutes(15);

  /** Further requests of one {@link RequestGroup} are a bulk. */
  private static final int OCCASIONAL_PER_SECOND = 100;

  /** Ahead of bulk work, but behind the records that are known to be more urgent. */
  private static final Duration OCCASIONAL_WAIT = Duration.ofSeconds(30);

  /** A request must be decided this long before the due time, with the default cancel window. */
  private static final Duration CANCEL_MARGIN = Duration.ofSeconds(10);

  // The oldest entries are dropped. Each takes about 100 bytes.
  private static final int MAX_IDS = 100_000;
  private static final int MAX_COUNTS = 10_000;

  /** Cancels and replacements count separately, so that a bulk of one does not hide the other. */
  private record RequestGroup(String topic, long second, boolean replaces) {}

  /** The messages of one target that were written in one second, and are due soon. */
  private record SoonMessages(int count, Instant firstDue) {
    SoonMessages plus(SoonMessages other) {
      return new SoonMessages(count + other.count, earlier(firstDue, other.firstDue));
    }
  }

  private final InstantSource wall;

  /** Keyed by the hash of the id, which saves memory: a collision merely hurries a request. */
  private final SequencedMap<Integer, Instant> dueSoon = new LinkedHashMap<>();

  private final SequencedMap<RequestGroup, Integer> requests = new LinkedHashMap<>();
  private final SequencedMap<RequestGroup, SoonMessages> messages = new LinkedHashMap<>();
  private Set<Integer> hurriedIds = new HashSet<>();

  IndexDeadlines(InstantSource wall) {
    this.wall = wall;
  }

  /** Takes note of a record that was just read, and returns its deadline. */
  synchronized Instant register(IndexEntry entry) {
    Instant now = wall.instant();
    Instant due =
        entry.scheduled().map(MessageId::due).filter(now.plus(SOON)::isAfter).orElse(NONE);
    Instant deadline = due;
    if (entry.kind() == IndexEntry.EntryKind.REQUEST) {
      deadline = earlier(deadline, forRequest(entry, now));
    } else if (!due.equals(NONE)) {
      merge(messages, groupOf(entry, false), new SoonMessages(1, due), SoonMessages::plus);
    }
    if (!due.equals(NONE)) {
      if (due.isBefore(nextDue(entry.key(), now))) {
        hurriedIds.add(entry.key().hashCode());
      }
      dueSoon.putLast(entry.key().hashCode(), earlier(due, nextDue(entry.key(), now)));
      while (dueSoon.size() > MAX_IDS
          || (!dueSoon.isEmpty() && dueSoon.firstEntry().getValue().isBefore(now))) {
        dueSoon.pollFirstEntry();
      }
    }
    return deadline;
  }

  /** Returns the deadline of a request as far as the messages read until now show it. */
  synchronized Instant forKnownMessage(IndexKey key, Instant now) {
    Instant due = nextDue(key, now);
    return due.equals(NONE) ? NONE : due.minus(CANCEL_MARGIN);
  }

  /** Returns the hashes of the ids whose next due time has become earlier since the last call. */
  synchronized Set<Integer> takeHurriedIds() {
    Set<Integer> taken = hurriedIds;
    hurriedIds = new HashSet<>();
    return taken;
  }

  private Instant nextDue(IndexKey key, Instant now) {
    Instant due = dueSoon.getOrDefault(key.hashCode(), NONE);
    return due.isAfter(now) ? due : NONE;
  }

  /**
   * After a handover, another replica has read the messages of the first requests. These requests
   * take their deadline from the messages around them, or they would wait behind all later records.
   */
  private Instant forRequest(IndexEntry request, Instant now) {
    int count = merge(requests, groupOf(request, request.scheduled().isPresent()), 1, Integer::sum);
    Instant deadline = forKnownMessage(request.key(), now);
    SoonMessages around = messages.get(groupOf(request, false));
    if (deadline.equals(NONE) && around != null && count <= 2 * around.count()) {
      // The request's own message is older than these, so assume that half of its time is over.
      Instant latest = around.firstDue().minus(CANCEL_MARGIN);
      deadline = earlier(latest, now.plus(Duration.between(now, latest).dividedBy(2)));
    }
    return earlier(deadline, count <= OCCASIONAL_PER_SECOND ? now.plus(OCCASIONAL_WAIT) : NONE);
  }

  private static RequestGroup groupOf(IndexEntry entry, boolean replaces) {
    return new RequestGroup(
        entry.key().topic(), entry.position().timestamp().getEpochSecond(), replaces);
  }

  private static <T> T merge(
      SequencedMap<RequestGroup, T> counts, RequestGroup group, T more, BinaryOperator<T> sum) {
    T total = counts.merge(group, more, sum);
    if (counts.size() > MAX_COUNTS) {
      counts.pollFirstEntry();
    }
    return total;
  }

  static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }
}
