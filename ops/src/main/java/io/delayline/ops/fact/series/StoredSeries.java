package io.delayline.ops.fact.series;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesContinuer;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.Recurrence;
import io.delayline.model.TimeZoneRules;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The stored state of one series, with the due times that follow from its definition.
 *
 * @param recurrence empty if this program cannot read the schedule, for example because its JDK
 *     lacks the time zone. Such a series can still be listed and stopped.
 */
public record StoredSeries(SeriesState state, Optional<Recurrence> recurrence) {
  private static final String UNREADABLE =
      "This program cannot read the schedule of a series, so it does not know the next occurrences."
          + " Use the same versions of Delayline and Java as the replicas.";

  private static final DateTimeFormatter LOCAL_TIME =
      DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm:ss xxx", Locale.ENGLISH);

  static StoredSeries of(SeriesState state) {
    return new StoredSeries(state, Occurrence.recurrenceOf(state.definition()));
  }

  /** Returns the schedule's next due time, even if the series was stopped before it. */
  Optional<Instant> after(Instant time) {
    return recurrence.flatMap(known -> known.after(time));
  }

  public RecordPosition position() {
    return state.definition().position();
  }

  /** Returns whether a stop at this time would end the series. */
  public boolean isStoppable(Instant now) {
    return state.endsAt().isAfter(now);
  }

  /** Returns the due time of the latest claimed occurrence. */
  public Optional<Instant> claimed() {
    return Optional.of(state.claimed()).filter(Instant.EPOCH::isBefore);
  }

  /** Returns the first occurrence that is not yet claimed; empty if none will be. */
  public Optional<Instant> unclaimed() {
    return after(state.lastClaimed()).filter(state.endsAt()::isAfter);
  }

  /** Like {@link #unclaimed}, but passes the occurrences that were skipped after an outage. */
  private Optional<Instant> awaited(Instant now) {
    return after(state.passedUpTo(now)).filter(state.endsAt()::isAfter);
  }

  /** Returns the occurrence that is due, but neither claimed nor skipped. */
  public Optional<Instant> overdue(Instant now) {
    return awaited(now).filter(due -> !due.isAfter(now));
  }

  /** Returns the first future occurrence that is not yet claimed. */
  public Optional<Instant> upcoming(Instant now) {
    return dueAfter(now).findFirst();
  }

  private Stream<Instant> dueAfter(Instant now) {
    return recurrence.stream()
        .flatMap(known -> known.allAfter(Collections.max(List.of(now, state.lastClaimed()))))
        .takeWhile(state.endsAt()::isAfter);
  }

  /** Returns the occurrence that the schedule has in this second, even if it was stopped. */
  public Optional<Instant> dueInSecond(Instant time) {
    Instant second = time.truncatedTo(ChronoUnit.SECONDS);
    return after(second.minusMillis(1))
        .filter(due -> due.isBefore(second.plusSeconds(1)) && due.isAfter(state.startsAfter()));
  }

  public IndexedMessage occurrence(Instant due) {
    IndexKey key = state.definition().key();
    return new IndexedMessage(
        new CancelKey(key.topic(), new MessageId(key.delayId(), due)), position(), true);
  }

  /** Returns the next occurrence, even if it was stopped, an overdue one, and the claimed one. */
  public List<IndexedMessage> currentOccurrences(Instant now) {
    Optional<Instant> next = upcoming(now).or(() -> after(state.lastClaimed()));
    List<IndexedMessage> current =
        Stream.of(next, overdue(now), claimed())
            .flatMap(Optional::stream)
            .distinct()
            .map(this::occurrence)
            .toList();
    return current.isEmpty() ? List.of(occurrence(firstDue())) : current;
  }

  private Instant firstDue() {
    return recurrence
        .flatMap(Recurrence::first)
        .orElseGet(() -> state.definition().scheduled().orElseThrow().due());
  }

  /** Returns the state of a series that nothing has stopped or purged. */
  SeriesView.State progress(Instant now) {
    if (recurrence.isEmpty() && !state.hasEnded()) {
      return SeriesView.State.UNKNOWN;
    }
    if (unclaimed().isEmpty()) {
      return SeriesView.State.ENDED;
    }
    return awaited(now)
            .filter(due -> due.plus(SeriesContinuer.OVERDUE_AFTER).isBefore(now))
            .isPresent()
        ? SeriesView.State.OVERDUE
        : SeriesView.State.ACTIVE;
  }

  /** Describes the series with up to {@code count} future occurrences. */
  SeriesView view(
      SeriesView.State shown,
      Instant now,
      int count,
      Predicate<IndexedMessage> isCancelled,
      Optional<String> purgeNote) {
    IndexEntry definition = state.definition();
    Map<String, String> schedule = definition.schedule();
    String zone = schedule.getOrDefault(HeaderNames.ZONE, "UTC");
    List<Instant> next = dueAfter(now).limit(shown == SeriesView.State.PURGED ? 0 : count).toList();
    return new SeriesView(
        definition.key().topic(),
        definition.key().delayId(),
        shown,
        detail(shown, now),
        schedule.get(HeaderNames.EVERY),
        schedule.get(HeaderNames.CRON),
        zone,
        schedule.containsKey(HeaderNames.CRON) ? TimeZoneRules.VERSION : null,
        schedule.get(HeaderNames.SPREAD),
        position().origin(),
        position().timestamp(),
        claimed().orElse(null),
        end(shown).orElse(null),
        ConcurrentReads.map(
            next,
            due ->
                new SeriesView.Occurrence(
                    due,
                    LOCAL_TIME.format(due.atZone(zoneId(zone))),
                    isCancelled.test(occurrence(due)))),
        Stream.concat(scheduleNote().stream(), purgeNote.stream()).toList());
  }

  /** The stored end of a finished series is just after its last occurrence. */
  private Optional<Instant> end(SeriesView.State shown) {
    Optional<Instant> defined = recurrence.flatMap(Recurrence::ends);
    boolean isFinished = shown == SeriesView.State.ENDED && defined.isPresent() && hasReachedEnd();
    return state.hasEnded() && !isFinished ? Optional.of(state.endsAt()) : defined;
  }

  private boolean hasReachedEnd() {
    return after(state.lastClaimed()).isEmpty() || after(state.endsAt()).isEmpty();
  }

  private Optional<String> scheduleNote() {
    return recurrence.map(TimeZoneRules::signWarning).orElse(Optional.of(UNREADABLE));
  }

  private static ZoneId zoneId(String zone) {
    return zone.equalsIgnoreCase("UTC") ? ZoneOffset.UTC : ZoneId.of(zone);
  }

  private String detail(SeriesView.State shown, Instant now) {
    return switch (shown) {
      case ACTIVE -> "The series is running.";
      case OVERDUE ->
          "No replica has started to deliver the occurrence that was due at %s. %s"
              .formatted(
                  awaited(now).orElseThrow(),
                  state.continuation().definitionStored()
                      ? "If it was lost, the relay sends it again within two minutes. If the series"
                          + " stays overdue, check that the target accepts records, and check"
                          + " 'delayline backlog' for lag, during which occurrences wait for"
                          + " unread cancels."
                      : "The relay cannot continue the series, because its definition is not"
                          + " stored. Check 'delayline backlog' for lag. If there is none, send"
                          + " the definition again.");
      case STOPPED ->
          "A cancel or a replacement has stopped the series. No occurrence that is due after %s is delivered."
              .formatted(lastDue());
      case PURGED ->
          "A purge covers the definition, so no further occurrence is delivered. Send the"
              + " definition again to restart the series.";
      case UNKNOWN -> "The series has not been stopped, but its progress is unknown.";
      case ENDED -> recurrence.isEmpty() ? "The series has ended." : endedDetail();
    };
  }

  private String endedDetail() {
    return hasReachedEnd()
        ? "The series has reached its delay-ends."
        : "The series has ended early, without a cancel. 'delayline find --history' shows"
            + " why. Send the definition again to restart it.";
  }

  /** Returns the time after which no occurrence of this ended series is due. */
  public Instant lastDue() {
    return Collections.max(List.of(state.endsAt(), state.lastClaimed()));
  }
}
