package io.delayline.feature.requests.series;

import static io.delayline.feature.requests.series.Occurrence.recurrenceOf;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.CronSchedule;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.Recurrence;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the schedules of definitions by their meaning. The results follow from the entries
 * alone.
 */
public final class ScheduleComparison {
  private ScheduleComparison() {}

  /**
   * Returns whether both entries are definitions, and the later one keeps the schedule of the
   * earlier one. It has the same rule, and either no start, or the same start headers, or a start
   * that gives the series' next time. The ends may differ.
   *
   * @param earlier the entry as it is stored, with its {@link IntervalPhase}
   */
  public static boolean isUnchanged(IndexEntry earlier, IndexEntry later) {
    if (!earlier.isDefinition() || !later.isDefinition()) {
      return false;
    }
    if (earlier.schedule().equals(later.schedule())) {
      return true;
    }
    Recurrence running = recurrenceOf(earlier).orElse(null);
    Recurrence wanted = asWritten(later).orElse(null);
    if (running == null || wanted == null || !isSameRule(running.rule(), wanted.rule())) {
      return false;
    }
    // An entry without an occurrence does not store its phase, so no start contradicts it.
    if (!hasStart(later) || (earlier.lacksStart() && !earlier.isSeries())) {
      return running.spread().equals(wanted.spread());
    }
    Instant now = SeriesStopper.later(earlier.position().timestamp(), later.position().timestamp());
    Optional<Instant> next = wanted.endless().from(now);
    return Stream.concat(
            Stream.of(running), asWritten(earlier, later.position().timestamp()).stream())
        .anyMatch(times -> times.endless().from(now).equals(next));
  }

  private static boolean hasStart(IndexEntry definition) {
    return definition.schedule().containsKey(HeaderNames.UNTIL)
        || definition.schedule().containsKey(HeaderNames.FOR);
  }

  /** An interval's start is no part of its rule, and a region can have several names. */
  private static boolean isSameRule(Recurrence.Rule one, Recurrence.Rule other) {
    return switch (one) {
      case Recurrence.Interval first ->
          other instanceof Recurrence.Interval second && first.period().equals(second.period());
      case CronSchedule first ->
          other instanceof CronSchedule second
              && first.expression().equals(second.expression())
              && first.zone().getRules().equals(second.zone().getRules());
    };
  }

  /** Returns the due times that follow from the record alone, without an {@link IntervalPhase}. */
  static Optional<Recurrence> asWritten(IndexEntry definition) {
    return asWritten(definition, definition.position().timestamp());
  }

  private static Optional<Recurrence> asWritten(IndexEntry definition, Instant written) {
    return SeriesHeaderParser.recurrenceOf(
        definition.schedule().entrySet().stream()
            .map(each -> Header.of(each.getKey(), each.getValue()))
            .toList(),
        written,
        definition.key().topic(),
        definition.key().delayId());
  }

  /** Returns whether a definition's end excludes both times of a moved occurrence. */
  static boolean isBeyondEnd(IndexEntry message, IndexEntry definition) {
    if (message.scheduled().isEmpty() || message.movedFrom().isEmpty() || message.isRetry()) {
      return false;
    }
    Instant end = endOf(definition);
    return !message.due().isBefore(end) && !message.movedFrom().orElseThrow().isBefore(end);
  }

  /** Returns {@link Instant#MAX} for a request without {@code delay-ends}. */
  static Instant endOf(IndexEntry request) {
    return request.schedule().containsKey(HeaderNames.ENDS)
        ? asWritten(request).flatMap(Recurrence::ends).orElse(Instant.MAX)
        : Instant.MAX;
  }

  /** Returns whether an entry moves or skips a time that is in this request's schedule. */
  static boolean isMovedOccurrence(IndexEntry message, IndexEntry request) {
    return message
        .movedFrom()
        .filter(_ -> !message.isRetry())
        .flatMap(due -> recurrenceOf(request).filter(times -> times.matches(due)))
        .isPresent();
  }
}
