package io.delayline.cron;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Year;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The local times that a cron expression matches. Each field is a set in which bit N stands for the
 * value N. {@link CronParser} ensures that every year has a match.
 *
 * @param days bit 0 stands for the last day of the month
 * @param weekdays seven bits, from Sunday, for each of the first to fifth and the last such weekday
 *     of the month
 * @param fixedTime whether neither the minute nor the hour is a wildcard
 */
public record CronExpression(
    long minutes, long hours, long days, long months, long weekdays, boolean fixedTime) {
  /** Until 2099, the calendar repeats after 28 years. One more includes every turn of the year. */
  public static final List<Year> CALENDAR_CYCLE =
      IntStream.rangeClosed(2027, 2027 + 28).mapToObj(Year::of).toList();

  static final long LAST_DAY = 1;
  static final int LAST_WEEK = 6;

  /** Returns the bit of a weekday from 0 to 7, in a week from 1 to 5 or {@link #LAST_WEEK}. */
  static long weekdayBit(int weekday, int week) {
    return 1L << ((week - 1) * 7 + weekday % 7);
  }

  /** Returns the first match that is not before the given whole minute. */
  public LocalDateTime firstMatch(LocalDateTime from) {
    LocalDateTime time = from;
    while (true) {
      if (!matches(time.toLocalDate())) {
        time = time.toLocalDate().plusDays(1).atStartOfDay();
      } else if (!has(hours, time.getHour())) {
        time = time.withMinute(0).plusHours(1);
      } else if (!has(minutes, time.getMinute())) {
        time = time.plusMinutes(1);
      } else {
        return time;
      }
    }
  }

  /** Returns whether the expression matches some time of that date. */
  public boolean matches(LocalDate date) {
    if (!has(months, date.getMonthValue())) {
      return false;
    }
    int day = date.getDayOfMonth();
    int daysLeft = date.lengthOfMonth() - day;
    int weekday = date.getDayOfWeek().getValue();
    long asDay = 1L << day | (daysLeft == 0 ? LAST_DAY : 0);
    long asWeekday =
        weekdayBit(weekday, (day + 6) / 7) | (daysLeft < 7 ? weekdayBit(weekday, LAST_WEEK) : 0);
    return (days & asDay) != 0 && (weekdays & asWeekday) != 0;
  }

  boolean matchesIn(Year year) {
    for (LocalDate date = year.atDay(1);
        date.getYear() == year.getValue();
        date = has(months, date.getMonthValue()) ? date.plusDays(1) : date.plusMonths(1)) {
      if (matches(date)) {
        return true;
      }
    }
    return false;
  }

  private static boolean has(long values, int value) {
    return (values >> value & 1) != 0;
  }
}
