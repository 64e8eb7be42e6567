package io.delayline.feature.requests.series;

import static io.delayline.feature.requests.series.Occurrence.recurrenceOf;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.CronSchedule;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.Recurrence;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the schedules of definitions by their meaning. The results follow from the entries
 * alone.
 */
public final class ScheduleComparison {
  private ScheduleComparison() {}

  /**
   * Returns whether both entries are definitions, and the earlier one would have the same due times
   * if it had been written in place of the later one.
   */
  public static boolean isUnchanged(IndexEntry earlier, IndexEntry later) {
    if (!earlier.isDefinition() || !later.isDefinition()) {
      return false;
    }
    if (earlier.schedule().equals(later.schedule())) {
      return true;
    }
    Map<String, String> schedule = new HashMap<>(earlier.schedule());
    if (hasSameZoneRules(earlier, later)) {
      schedule.put(HeaderNames.ZONE, later.schedule().getOrDefault(HeaderNames.ZONE, "UTC"));
    }
    var resent =
        new IndexEntry(
            later.key(), later.kind(), later.position(), later.scheduled(), later.upTo(), schedule);
    return asWritten(resent).flatMap(old -> asWritten(later).filter(old::hasSameTimes)).isPresent();
  }

  /** Returns the due times that follow from the record alone, without an {@link IntervalPhase}. */
  static Optional<Recurrence> asWritten(IndexEntry definition) {
    return SeriesHeaderParser.recurrenceOf(
        definition.schedule().entrySet().stream()
            .map(each -> Header.of(each.getKey(), each.getValue()))
            .toList(),
        definition.position().timestamp(),
        definition.key().topic(),
        definition.key().delayId());
  }

  /** A region can have several names. */
  private static boolean hasSameZoneRules(IndexEntry one, IndexEntry other) {
    return recurrenceOf(one).map(Recurrence::rule).orElse(null) instanceof CronSchedule first
        && recurrenceOf(other).map(Recurrence::rule).orElse(null) instanceof CronSchedule second
        && first.zone().getRules().equals(second.zone().getRules());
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
