package io.delayline.feature.requests.index;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the id index stores about one record.
 *
 * @param scheduled the message that the record schedules; empty for a cancel
 * @param upTo for a copy of a request, the earlier position up to which it cancels
 * @param schedule for the definition of a series, the headers that determine its due times;
 *     otherwise empty. Such an entry is a request, and schedules the first occurrence if there is
 *     one.
 * @param movedFrom for a replacement by due time, the due time that it replaces; for a {@link
 *     #skip}, the due time that it skips
 * @param dueFromSettings whether a retry policy or a level gave the due time. If the record is read
 *     again after that setting has changed, each due time keeps an entry of its own.
 */
public record IndexEntry(
    IndexKey key,
    EntryKind kind,
    RecordPosition position,
    Optional<MessageId> scheduled,
    Optional<RecordPosition> upTo,
    Map<String, String> schedule,
    Optional<Instant> movedFrom,
    boolean dueFromSettings) {

  public IndexEntry {
    schedule = Map.copyOf(schedule);
  }

  /** Creates the entry of a record that is not a replacement by due time. */
  public IndexEntry(
      IndexKey key,
      EntryKind kind,
      RecordPosition position,
      Optional<MessageId> scheduled,
      Optional<RecordPosition> upTo,
      Map<String, String> schedule) {
    this(key, kind, position, scheduled, upTo, schedule, Optional.empty(), false);
  }

  /** Creates the entry of a record that does not define a series. */
  public IndexEntry(
      IndexKey key,
      EntryKind kind,
      RecordPosition position,
      Optional<MessageId> scheduled,
      Optional<RecordPosition> upTo) {
    this(key, kind, position, scheduled, upTo, Map.of());
  }

  /** Creates the entry of a record that is not a copy. */
  public IndexEntry(
      IndexKey key, EntryKind kind, RecordPosition position, Optional<MessageId> scheduled) {
    this(key, kind, position, scheduled, Optional.empty());
  }

  /** Returns the entry of a cancel by due time that may name an occurrence: a move to nowhere. */
  public static IndexEntry skip(CancelKey occurrence, RecordPosition cancel) {
    return new IndexEntry(
            IndexKey.ofOccurrence(occurrence), EntryKind.MESSAGE, cancel, Optional.empty())
        .withMovedFrom(Optional.of(occurrence.due()));
  }

  /** The two kinds are read separately, so that finding a request never reads through messages. */
  public enum EntryKind {
    /** A record that cancels nothing by id. */
    MESSAGE,

    /**
     * A cancel or a replacement by id. The entry is the tombstone for messages that it overtook.
     */
    REQUEST
  }

  /** Returns the stored text by which the entries of one kind sort. */
  public String order() {
    return position.sortKey();
  }

  /** Returns the stored text that identifies the entry among those of its kind. */
  public String sortKey() {
    return order() + (dueFromSettings ? "#due1=" + due().toEpochMilli() : "#");
  }

  /** Returns whether the entry starts a series, whose state it then stores too. */
  public boolean isSeries() {
    return isDefinition() && scheduled.isPresent();
  }

  /** Also true if {@code delay-ends} leaves no occurrence. Such a definition only ends a series. */
  public boolean isDefinition() {
    return !schedule.isEmpty();
  }

  /**
   * Returns whether the entry defines an interval without a start. Its stored {@link #due} then
   * gives the phase, and can differ from the one that follows from its record.
   */
  public boolean lacksStart() {
    return schedule.containsKey(HeaderNames.EVERY)
        && !schedule.containsKey(HeaderNames.UNTIL)
        && !schedule.containsKey(HeaderNames.FOR);
  }

  public IndexEntry withScheduled(Optional<MessageId> id) {
    return new IndexEntry(key, kind, position, id, upTo, schedule, movedFrom, dueFromSettings);
  }

  /** Returns whether the record schedules a retry, whose id differs from the application's. */
  public boolean isRetry() {
    return scheduled.filter(id -> !id.delayId().equals(key.delayId())).isPresent();
  }

  public IndexEntry withMovedFrom(Optional<Instant> due) {
    return new IndexEntry(key, kind, position, scheduled, upTo, schedule, due, dueFromSettings);
  }

  public IndexEntry withDueFromSettings(boolean isFromSettings) {
    return new IndexEntry(
        key,
        kind,
        position,
        scheduled,
        upTo,
        schedule,
        movedFrom,
        isFromSettings && scheduled.isPresent() && !isDefinition());
  }

  /** Returns the due time of the message, or first occurrence, that the record must schedule. */
  public Instant due() {
    return scheduled.orElseThrow().due();
  }

  /** Returns the TTL of an entry that is written now: the retention after its latest time. */
  public Instant expiry(Instant now, Duration retention) {
    Instant due = scheduled.map(MessageId::due).orElse(now);
    return Collections.max(List.of(now, due, movedFrom.orElse(now))).plus(retention);
  }

  /** Returns a request's entry at the position up to which it cancels. */
  public IndexEntry tombstone() {
    return upTo.map(order -> new IndexEntry(key, kind, order, Optional.empty())).orElse(this);
  }

  /**
   * Returns the entries to write. A copy cancels from its original's position, but its message
   * keeps the copy's own, so that the requests in between do not cancel it.
   */
  List<IndexEntry> stored() {
    return upTo.isPresent() && scheduled.isPresent()
        ? List.of(
            tombstone(),
            new IndexEntry(key, EntryKind.MESSAGE, position, scheduled)
                .withDueFromSettings(dueFromSettings))
        : List.of(tombstone());
  }

  public Optional<IndexedMessage> message() {
    return scheduled.map(
        id -> new IndexedMessage(new CancelKey(key.topic(), id), position, isSeries()));
  }
}
