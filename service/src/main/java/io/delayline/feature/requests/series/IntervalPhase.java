package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.Recurrence;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
    IndexRange earlier = IndexRange.all(definition.key(), definition.kind()).before(definition);
    int limit = EARLIER_REQUESTS;
    List<IndexEntry> requests = store.latest(earlier, limit);
    if (requests.size() == limit
        && requests.stream().allMatch(each -> each.isDefinition() && !each.isSeries())) {
      limit = SeriesStopper.MAX_EARLIER_REQUESTS; // Instances have started after the series' end.
      requests = store.latest(earlier, limit);
    }
    List<IndexEntry> unchanged =
        requests.stream()
            .takeWhile(each -> ScheduleComparison.isUnchanged(each, definition))
            .toList();
    IndexRange sinceChange =
        unchanged.size() < requests.size()
            ? earlier.after(requests.get(unchanged.size()))
            : earlier;
    Optional<Instant> emptiedAt =
        unchanged.stream()
            .takeWhile(each -> !each.isSeries())
            .map(each -> each.position().timestamp())
            .min(Comparator.naturalOrder());
    return store.states(sinceChange, limit).stream()
        .findFirst()
        .filter(state -> ScheduleComparison.isUnchanged(state.definition(), definition))
        .filter(state -> isUnbroken(state, emptiedAt, definition.position().timestamp()))
        .map(SeriesState::definition)
        .filter(series -> !isPurged(series, definition));
  }

  /**
   * Returns whether a series ran until this time, or has only reached an end that has not yet cost
   * it an occurrence.
   *
   * @param emptiedAt when a definition whose end left no occurrence replaced the series
   */
  private static boolean isUnbroken(SeriesState series, Optional<Instant> emptiedAt, Instant time) {
    Recurrence times = Occurrence.recurrenceOf(series.definition()).orElseThrow();
    Instant firstOmitted =
        Stream.concat(times.ends().stream(), emptiedAt.stream())
            .min(Comparator.naturalOrder())
            .flatMap(times.endless()::from)
            .orElse(Instant.MAX);
    // A series with an end can finish at an occurrence that was due long before: after an outage,
    // or if its predecessor has delivered the later ones.
    Instant ranUntil =
        Collections.max(
            List.of(
                series.endsAt(),
                series.continuation().claimedAt(),
                series.lastClaimed().plusMillis(1)));
    return !firstOmitted.isBefore(time)
        && (!ranUntil.isBefore(time)
            || times.endless().from(ranUntil).equals(Optional.of(firstOmitted)));
  }

  /** Returns the series' first time that is not before the definition, whatever their ends. */
  private static Optional<Instant> nextOf(IndexEntry series, IndexEntry definition) {
    return Occurrence.recurrenceOf(series)
        .flatMap(times -> times.endless().from(definition.position().timestamp()));
  }

  private static IndexEntry startingAt(IndexEntry definition, Optional<Instant> first) {
    Instant end = ScheduleComparison.endOf(definition);
    return definition.withScheduled(
        first.filter(end::isAfter).map(due -> new MessageId(definition.key().delayId(), due)));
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
   * Returns the entry of a definition without a start, for a recovery that has lost it. That is the
   * entry that a replica would store, unless it lacks this occurrence of the definition's own.
   */
  public IndexEntry inPhaseWith(IndexEntry definition, Instant occurrence) {
    IndexEntry derived = resolve(definition);
    if (derived.isSeries()
        && Occurrence.recurrenceOf(derived)
            .flatMap(times -> times.from(occurrence))
            .equals(Optional.of(occurrence))) {
      return derived;
    }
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
