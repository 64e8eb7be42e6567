package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.Recurrence;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Lets an interval without a start keep the phase of the running series, if their schedules are the
 * same. The phase is decided once, and stored as the first due time in the definition's index
 * entry. That entry then overrides the record on every replica that reads it again.
 *
 * <p>Replicas of 0.8.0 derive due times from headers alone. The occurrences and the list item
 * therefore state an inherited phase as {@code delay-until}. The entry does not, or those replicas
 * would take the next definition for a change, and cancel the pending retries.
 */
public record IntervalPhase(SeriesStore store, Purges purges) {
  /** The requests among which one looks for the running series. */
  private static final int EARLIER_REQUESTS = 20;

  /** Tells which occurrences are purged. */
  public interface Purges {
    /** Returns whether a purge that existed at this time covers the occurrence. */
    boolean cover(DelayedMessage occurrence, Instant asOf);
  }

  /** Returns the entry to store for a record. Call it after the earlier requests are stored. */
  IndexEntry resolve(IndexEntry entry) {
    if (!entry.lacksStart()) {
      return entry;
    }
    return store
        .state(entry)
        .map(SeriesState::definition)
        .or(() -> running(entry).map(series -> startingAt(entry, nextOf(series, entry))))
        .orElse(entry);
  }

  /**
   * Finds the series that the definition continues. Reads the states last, so that they include a
   * concurrent definition that has already stopped its predecessor.
   */
  private Optional<IndexEntry> running(IndexEntry definition) {
    Instant written = definition.position().timestamp();
    IndexRange earlier = IndexRange.all(definition.key(), definition.kind()).before(definition);
    IndexRange sinceChange =
        store.latest(earlier, EARLIER_REQUESTS).stream()
            .filter(request -> !ScheduleComparison.isUnchanged(request, definition))
            .findFirst()
            .map(earlier::after)
            .orElse(earlier);
    return store.states(sinceChange, EARLIER_REQUESTS).stream()
        .filter(state -> ranAt(state, written))
        .map(SeriesState::definition)
        .findFirst()
        .filter(series -> ScheduleComparison.isUnchanged(series, definition))
        .filter(series -> !isPurged(series, definition));
  }

  /** After an outage, a series with an end can finish at an occurrence that was due long before. */
  private static boolean ranAt(SeriesState series, Instant time) {
    return !series.endsAt().isBefore(time) || !series.continuation().claimedAt().isBefore(time);
  }

  /** Returns the first occurrence of a series that is not due before the definition was written. */
  private static Optional<Instant> nextOf(IndexEntry series, IndexEntry definition) {
    return Occurrence.recurrenceOf(series)
        .flatMap(times -> times.after(definition.position().timestamp().minusMillis(1)));
  }

  private static IndexEntry startingAt(IndexEntry definition, Optional<Instant> first) {
    return definition.withScheduled(
        first.map(due -> new MessageId(definition.key().delayId(), due)));
  }

  private boolean isPurged(IndexEntry series, IndexEntry definition) {
    var source =
        new SourceRecord(
            series.position().origin(), series.position().timestamp(), null, null, List.of());
    var target = new DeliveryTarget(series.key().topic(), null);
    return nextOf(series, definition)
        .map(due -> new DelayedMessage(source, target, new MessageId(series.key().delayId(), due)))
        .filter(next -> purges.cover(next, definition.position().timestamp()))
        .isPresent();
  }

  /**
   * Returns a definition without a start in the phase of one of its own occurrences, for a recovery
   * that has lost its entry.
   */
  public static IndexEntry inPhaseWith(IndexEntry definition, Instant occurrence) {
    Recurrence times = ScheduleComparison.asWritten(definition).orElse(null);
    if (times == null
        || !(times.rule() instanceof Recurrence.Interval interval)
        || times.matches(occurrence)) {
      return definition;
    }
    Instant written = definition.position().timestamp();
    long offset = Math.floorMod(written.until(occurrence).toMillis(), interval.period().toMillis());
    return startingAt(definition, Optional.of(written.plusMillis(offset)));
  }

  /** Returns the {@code delay-until} that states a definition's phase, if that is inherited. */
  public static Optional<String> inheritedStart(IndexEntry definition) {
    return Optional.of(definition)
        .filter(entry -> entry.lacksStart() && entry.isSeries())
        .flatMap(ScheduleComparison::asWritten)
        .filter(times -> !times.first().equals(Optional.of(definition.due())))
        .map(times -> Long.toString(definition.due().minus(times.spread()).toEpochMilli()));
  }
}
