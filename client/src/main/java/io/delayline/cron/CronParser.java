package io.delayline.cron;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses five cron fields, and rejects the forms that schedulers read differently. */
public final class CronParser {
  /** Enough to list every value of every field. */
  private static final int MAX_LENGTH = 500;

  /** A region, an offset, or an abbreviation such as CET, in upper case. */
  private static final Pattern ZONE =
      Pattern.compile("[A-Z]+/[A-Z].*|(UTC|GMT)([+-].*)?|[+-]\\d[\\d:]*|(?!OCT|SAT)[A-Z]{2,3}T");

  private static final Map<String, String> MACROS =
      Map.of(
          "@HOURLY", "0 * * * *",
          "@DAILY", "0 0 * * *",
          "@MIDNIGHT", "0 0 * * *",
          "@WEEKLY", "0 0 * * 0",
          "@MONTHLY", "0 0 1 * *",
          "@YEARLY", "0 0 1 1 *",
          "@ANNUALLY", "0 0 1 1 *");

  private static final String USE_INTERVAL = "use delay-every (Schedule.every in Java)";

  private static final Pattern SEPARATOR = Pattern.compile("\\h+");
  private static final Pattern RANGE =
      Pattern.compile(
          "(?:\\*|(?<from>\\d\\d?|[A-Z]{3})(?:-(?<to>\\d\\d?|[A-Z]{3}))?)(?:/(?<step>\\d\\d?))?");
  private static final Pattern WEEKDAY_OF_MONTH =
      Pattern.compile("(?<day>[0-7]|[A-Z]{3})(?<suffix>L|#(?<week>[1-5]))");
  private static final Pattern RELATIVE_DAY = Pattern.compile("(\\d+|L(-\\d+)?)W|L-\\d+");

  /** Debian's cron looks only for a leading *. It has no 0/15, which means the same as a step. */
  private static final Pattern WILDCARD = Pattern.compile("\\*|\\d+/");

  private enum Field {
    MINUTE("minute", 0, 59, "", "0-59"),
    HOUR("hour", 0, 23, "", "0-23"),
    DAY("day of the month", 1, 31, "", "1-31, L for the last day"),
    MONTH("month", 1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC", "1-12 or JAN-DEC"),
    WEEKDAY(
        "day of the week",
        0,
        7,
        "MON TUE WED THU FRI SAT SUN",
        "0-7 or SUN-SAT, MON#1 to MON#5 for the first to fifth Monday, FRIL for the last Friday");

    private final String label;
    private final int min;
    private final int max;
    private final String names;
    private final String advice;

    Field(String label, int min, int max, String names, String advice) {
      this.label = label;
      this.min = min;
      this.max = max;
      this.names = names;
      this.advice = advice;
    }

    /** The first name stands for 1. */
    List<String> names() {
      return List.of(names.split(" "));
    }

    int value(String text, String item) {
      boolean isNumber = Character.isDigit(text.charAt(0));
      int value = isNumber ? Integer.parseInt(text) : names().indexOf(text) + 1;
      if (value < (isNumber ? min : 1) || value > max) {
        throw invalid(item);
      }
      return value;
    }

    IllegalArgumentException invalid(String item) {
      return new IllegalArgumentException(
          "has '%.40s' as its %s. Use *, values from %s, or ranges from low to high, separated by commas"
              .formatted(item, label, advice));
    }
  }

  private CronParser() {}

  /**
   * Parses an expression in any letter case.
   *
   * @throws IllegalArgumentException with the cause and the fix. The message lacks a subject and
   *     the final full stop, as in "is too long. Use ranges and steps", and can quote the text.
   */
  public static CronExpression parse(String text) {
    require(text.strip().length() <= MAX_LENGTH, "is too long. Use ranges and steps");
    String upper = text.strip().toUpperCase(Locale.ROOT);
    String[] fields = SEPARATOR.split(MACROS.getOrDefault(upper, upper), -1);
    require(
        !upper.contains("TZ=")
            && (fields.length == 5
                || Arrays.stream(fields).noneMatch(field -> ZONE.matcher(field).matches())),
        "names a time zone. Put the zone into delay-zone (--zone in a command, the second argument"
            + " in Java), as a region such as Europe/Berlin");
    require(
        !fields[0].startsWith("@"),
        "is not @hourly, @daily, @weekly, @monthly or @yearly. Write five fields, or "
            + USE_INTERVAL);
    require(
        fields.length == 5,
        "does not have five fields: minute, hour, day of the month, month and day of the week, as"
            + " in '0 9 * * MON-FRI'. Leave out seconds, years and commands. For less than a"
            + " minute, "
            + USE_INTERVAL);
    CronExpression expression =
        new CronExpression(
            values(Field.MINUTE, fields[0]),
            values(Field.HOUR, fields[1]),
            values(Field.DAY, fields[2]),
            values(Field.MONTH, fields[3]),
            values(Field.WEEKDAY, fields[4]),
            !WILDCARD.matcher(fields[0]).lookingAt() && !WILDCARD.matcher(fields[1]).lookingAt());
    require(
        fields[2].equals("*") || fields[4].equals("*"),
        "restricts both the day of the month and the day of the week. Some schedulers then need"
            + " both to match, and others either. Set one of them to *, or define two series. The"
            + " first Monday of the month is MON#1");
    requireEveryYear(expression, fields[4].equals("*"));
    return expression;
  }

  private static void requireEveryYear(CronExpression expression, boolean byDate) {
    if (!CronExpression.CALENDAR_CYCLE.stream().allMatch(expression::matchesIn)) {
      require(
          byDate,
          "has no match in some years, because few months have a fifth such weekday. Add months,"
              + " or use the last such weekday, as in MONL");
      throw new IllegalArgumentException(
          CronExpression.CALENDAR_CYCLE.stream().anyMatch(expression::matchesIn)
              ? "matches only 29 February. Choose a date that every year has, or L for the last day"
              : "never matches, because none of its months has such a day. Correct the day or the"
                  + " month, or use L for the last day");
    }
  }

  private static long values(Field field, String list) {
    require(
        !list.endsWith(","), "has a list that ends with a comma. Remove it, or the space after it");
    long values = 0;
    for (String item : list.split(",", -1)) {
      require(
          !item.equals("?"),
          "uses ? of the Quartz syntax. Write * for ?, and name the days, as in MON: Quartz counts"
              + " Monday as 2, and this syntax as 1");
      values |=
          switch (field) {
            case DAY -> days(item);
            case WEEKDAY -> weekdays(item);
            case MINUTE, HOUR, MONTH -> range(field, item);
          };
    }
    return values;
  }

  private static long days(String item) {
    require(
        !RELATIVE_DAY.matcher(item).matches(),
        "uses W or L-N of the Quartz syntax, which are not supported. Use a day from 1 to 31, L for"
            + " the last day, or a day of the week such as FRIL for the last Friday");
    return item.equals("L") ? CronExpression.LAST_DAY : range(Field.DAY, item);
  }

  private static long weekdays(String item) {
    Matcher single = WEEKDAY_OF_MONTH.matcher(item);
    if (single.matches()) {
      int day = Field.WEEKDAY.value(single.group("day"), item);
      if (Character.isDigit(item.charAt(0))) {
        throw numberedWeekday(day, single.group("suffix"));
      }
      String week = single.group("week");
      return CronExpression.weekdayBit(
          day, week == null ? CronExpression.LAST_WEEK : Integer.parseInt(week));
    }
    long days = range(Field.WEEKDAY, item);
    long values = 0;
    for (int day = 0; day <= 7; day++) {
      for (int week = 1; week <= 5 && (days >> day & 1) != 0; week++) {
        values |= CronExpression.weekdayBit(day, week);
      }
    }
    return values;
  }

  /** These forms come from Quartz, so the number is as likely to be in its numbering as in ours. */
  private static IllegalArgumentException numberedWeekday(int day, String suffix) {
    List<String> names = Field.WEEKDAY.names();
    String inQuartz =
        day == 0
            ? ""
            : ", or %s if you count as Quartz does".formatted(names.get((day + 5) % 7) + suffix);
    return new IllegalArgumentException(
        "has '%s' as its day of the week. Schedulers number the days differently, so L and # need a name. Write %s%s"
            .formatted(day + suffix, names.get((day + 6) % 7) + suffix, inQuartz));
  }

  private static long range(Field field, String item) {
    Matcher range = RANGE.matcher(item);
    if (!range.matches()) {
      throw field.invalid(item);
    }
    boolean hasStep = range.group("step") != null;
    int step = hasStep ? Integer.parseInt(range.group("step")) : 1;
    int from = field.min;
    int to = field.max;
    if (range.group("to") != null) {
      from = field.value(range.group("from"), item);
      to = field.value(range.group("to"), item);
      if (field == Field.WEEKDAY && from > to) {
        // Sunday is the first day in SUN-THU, and the last one in 5-0.
        from %= 7;
        to = to == 0 && from > 0 ? 7 : to;
      }
    } else if (range.group("from") != null) {
      from = field.value(range.group("from"), item);
      from = field == Field.WEEKDAY ? from % 7 : from; // SUN/2 is 0/2.
      to = hasStep ? to : from;
    }
    return steps(field, item, from, to, step);
  }

  private static long steps(Field field, String item, int from, int to, int step) {
    if (from > to) {
      throw new IllegalArgumentException(
          "has '%s' as its %s, which runs backwards. Write two ranges from low to high, as in 22-23,0-2"
              .formatted(item, field.label));
    } else if (step == 0 || step > field.max) {
      throw new IllegalArgumentException(
          "has '%s' as its %s. A step must be from 1 to %d. For a longer one, %s"
              .formatted(item, field.label, field.max, USE_INTERVAL));
    }
    long values = 0;
    for (int value = from; value <= to; value += step) {
      values |= 1L << value;
    }
    return values;
  }

  private static void require(boolean condition, String mistake) {
    if (!condition) {
      throw new IllegalArgumentException(mistake);
    }
  }
}
