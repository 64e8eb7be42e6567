package io.delayline.index;

import io.delayline.model.CronSchedule;
import io.delayline.model.HeaderNames;
import io.delayline.model.Recurrence;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares the schedules of definitions by their meaning. The results follow from the entries
 * alone.
 *
 * @param parser returns the due times of a definition, and empty for any other entry
 */
record ScheduleComparison(Function<IndexEntry, Optional<Recurrence>> parser) {
  /**
   * Returns whether both entries are definitions, and the earlier one would have the same due times
   * if it had been written in place of the later one.
   */
  boolean isUnchanged(IndexEntry earlier, IndexEntry later) {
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
    return parser
        .apply(resent)
        .flatMap(old -> parser.apply(later).filter(old::hasSameTimes))
        .isPresent();
  }

  /** A region can have several names. */
  private boolean hasSameZoneRules(IndexEntry one, IndexEntry other) {
    return parser.apply(one).map(Recurrence::rule).orElse(null) instanceof CronSchedule first
        && parser.apply(other).map(Recurrence::rule).orElse(null) instanceof CronSchedule second
        && first.zone().getRules().equals(second.zone().getRules());
  }

  /** Returns whether a message was moved away from a time that is in this request's schedule. */
  boolean isMovedOccurrence(IndexEntry message, IndexEntry request) {
    return message
        .movedFrom()
        .flatMap(due -> parser.apply(request).filter(times -> times.matches(due)))
        .isPresent();
  }

  /** Returns the definition's first occurrence after this time. */
  Optional<Instant> after(IndexEntry definition, Instant time) {
    return parser.apply(definition).flatMap(times -> times.after(time));
  }
}
