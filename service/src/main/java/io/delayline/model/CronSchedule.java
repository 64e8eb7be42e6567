package io.delayline.model;

import io.delayline.cron.CronExpression;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/**
 * The times at which a cron expression matches the clocks of a time zone. A time that a clock
 * change skips is due at the end of the gap. A time that it repeats is due twice, unless the
 * expression has a fixed time. As in Debian's cron, that is due only the first time.
 */
public record CronSchedule(CronExpression expression, ZoneId zone) implements Recurrence.Rule {
  @Override
  public Instant after(Instant time) {
    ZoneRules rules = zone.getRules();
    ZoneOffset offset = rules.getOffset(time);
    LocalDateTime match = expression.firstMatch(nextMinute(time, offset));
    ZoneOffsetTransition change = rules.nextTransition(time);
    while (change != null && !match.isBefore(change.getDateTimeBefore())) {
      if (match.isBefore(change.getDateTimeAfter())) {
        return change.getInstant(); // The match is in the gap.
      }
      if (change.isOverlap() && !expression.fixedTime()) {
        match = expression.firstMatch(change.getDateTimeAfter());
      }
      offset = change.getOffsetAfter();
      change = rules.nextTransition(change.getInstant());
    }
    return match.toInstant(offset);
  }

  /** Returns the first local minute after this time that can be due. */
  private LocalDateTime nextMinute(Instant time, ZoneOffset offset) {
    LocalDateTime local = LocalDateTime.ofInstant(time, offset);
    ZoneOffsetTransition overlap = zone.getRules().getTransition(local);
    boolean isRepeated = overlap != null && offset.equals(overlap.getOffsetAfter());
    return isRepeated && expression.fixedTime()
        ? overlap.getDateTimeBefore()
        : local.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
  }

  /** Counts only whole days without a match, in every combination of dates and weekdays. */
  @Override
  public boolean hasPauseLongerThan(Duration limit) {
    long idleDays = limit.minusNanos(1).toDays() + 1;
    LocalDate reached = CronExpression.CALENDAR_CYCLE.getFirst().atDay(1);
    LocalDate end = reached.plusYears(CronExpression.CALENDAR_CYCLE.size());
    while (reached.isBefore(end)) {
      // Searching backwards from the limit skips the matches in between.
      LocalDate date = reached.plusDays(idleDays);
      while (!expression.matches(date)) {
        date = date.minusDays(1);
      }
      if (!date.isAfter(reached)) {
        return true;
      }
      reached = date;
    }
    return false;
  }
}
