package io.delayline.relay.headers;

import io.delayline.model.DecimalParser;
import io.delayline.model.RejectReason;
import io.delayline.model.WholeNumberParser;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses {@code delay-until} values: epoch milliseconds, or a date, time and zone as common
 * languages and databases print them. Independent of the system time zone and locale.
 */
public final class InstantParser {
  // Padding and an abbreviation's period are optional wherever a format omits them on some dates.
  private static final String WEEKDAY = "(?:(?<weekday>[a-z]{3,9})\\.?,? )?";
  private static final String DAY = "(?<day>\\d\\d?)";
  private static final String MONTH = "(?<month>[a-z]{3,9})\\.?";
  private static final String YEAR = "(?<year>\\d{4})";
  private static final String FRACTION = "(?:[.,](?<fraction>\\d++))?";
  private static final String SECOND = "(?<second>\\d\\d?)" + FRACTION;
  private static final String TIME =
      "(?<hour>\\d\\d?):(?<minute>\\d\\d?)(?::" + SECOND + ")?+(?: ?(?<half>[AP]M)\\b)?+";
  private static final String ZONE = " ?(?<zone>(?:[a-z+\\[-].{0,120})?)";

  private static final List<Pattern> EPOCH_MILLIS =
      List.of(
          pattern("(" + DecimalParser.SYNTAX + ")"),
          // .NET's JSON date, whose offset does not affect the instant
          pattern("\\\\?/Date\\((\\d++)(?:[+-]\\d{4})?\\)\\\\?/"));

  private static final List<Pattern> DATE_TIMES =
      List.of(
          // 2027-03-01T10:00Z, 2027-03-01 10:00:00+00: RFC 3339 and most languages and databases
          pattern(YEAR + "[-/] ?(?<month>\\d\\d?)[-/] ?" + DAY + "(?:T ?| )" + TIME + ZONE),
          // 20270301T100000Z: the basic format of ISO 8601
          pattern(
              "%s(?<month>\\d\\d)(?<day>\\d\\d)T(?<hour>\\d\\d)(?<minute>\\d\\d)(?:(?<second>\\d\\d)%s)?%s"
                  .formatted(YEAR, FRACTION, ZONE)),
          // Mon, 01 Mar 2027 10:00:00 GMT: RFC 2822, HTTP and cookies
          pattern(WEEKDAY + DAY + "[ -]" + MONTH + "[ -]" + YEAR + "(?:,| at)? " + TIME + ZONE),
          // Mon Mar 01 2027 11:00:00 GMT+0100: JavaScript
          pattern(WEEKDAY + MONTH + " " + DAY + ",? " + YEAR + "(?:,| at)? " + TIME + ZONE),
          // Mon Mar 1 10:00:00 UTC 2027: java.util.Date and date(1), also with the day first
          pattern(WEEKDAY + MONTH + " " + DAY + " " + TIME + ZONE + " " + YEAR),
          pattern(WEEKDAY + DAY + " " + MONTH + " " + TIME + ZONE + " " + YEAR),
          // Mon Mar 01 10:00:00 2027 UTC: PostgreSQL's traditional style and Git
          pattern(WEEKDAY + MONTH + " " + DAY + " " + TIME + " " + YEAR + ZONE));

  private static final Pattern SPACES = pattern("\\h++");
  private static final Pattern DATE_ONLY = pattern("\\d{4}-\\d\\d-\\d\\d");
  private static final Pattern LOCALIZED_DATE = pattern("\\d\\d?[-/.]\\d\\d?[-/.]\\d\\d.*");

  private InstantParser() {}

  /** Rounds fractions of a millisecond up, so that no message is early. Empty if invalid. */
  public static Optional<Instant> parse(String text) {
    return parseOrExplain(text) instanceof ParseResult.Valid<Instant>(Instant instant)
        ? Optional.of(instant)
        : Optional.empty();
  }

  /**
   * Returns why a text is invalid, as a clause such as "has no time zone"; empty if it is valid.
   */
  public static Optional<String> problem(String text) {
    return parseOrExplain(text) instanceof ParseResult.Invalid<Instant>(var rejection)
        ? Optional.of(rejection.detail())
        : Optional.empty();
  }

  /** The detail of a rejection is a clause such as "has no time zone". */
  static ParseResult<Instant> parseOrExplain(String text) {
    OptionalLong plainMillis = WholeNumberParser.parse(text); // the common case needs no pattern
    if (plainMillis.isPresent()) {
      return new ParseResult.Valid<>(Instant.ofEpochMilli(plainMillis.getAsLong()));
    }
    Optional<Matcher> number = firstMatch(EPOCH_MILLIS, text);
    if (number.isPresent()) {
      long millis = DecimalParser.ceiling(DecimalParser.parse(number.get().group(1)));
      return new ParseResult.Valid<>(Instant.ofEpochMilli(millis));
    }
    return firstMatch(DATE_TIMES, SPACES.matcher(text).replaceAll(" "))
        .map(InstantParser::instant)
        .orElseGet(() -> invalid(mistake(text)));
  }

  private static String mistake(String text) {
    if (DATE_ONLY.matcher(text).matches()) {
      return "has no time of day and no time zone";
    }
    return LOCALIZED_DATE.matcher(text).matches()
        ? "is ambiguous: the order of day and month depends on the locale"
        : "is not in a known format";
  }

  private static ParseResult<Instant> instant(Matcher fields) {
    LocalDateTime local;
    try {
      local =
          LocalDateTime.of(
              number(fields, "year"),
              month(field(fields, "month")),
              number(fields, "day"),
              hour(fields),
              number(fields, "minute"),
              number(fields, "second"));
    } catch (DateTimeException e) {
      return invalid("is not a valid date and time");
    }
    DayOfWeek weekday = local.getDayOfWeek();
    if (!startsWith(weekday, field(fields, "weekday"))) {
      return invalid("has a weekday that does not match its date");
    }
    BigDecimal fraction = DecimalParser.parse("." + field(fields, "fraction") + "0");
    long millis = DecimalParser.ceiling(fraction.movePointRight(3));
    return TimeZoneParser.offsetAt(local, field(fields, "zone"))
        .map(offset -> local.toInstant(offset).plusMillis(millis));
  }

  private static Month month(String text) {
    return Character.isDigit(text.charAt(0))
        ? Month.of(Integer.parseInt(text))
        : Stream.of(Month.values())
            .filter(month -> startsWith(month, text))
            .findFirst()
            .orElseThrow(() -> new DateTimeException("Unknown month " + text));
  }

  private static int hour(Matcher fields) {
    int hour = number(fields, "hour");
    String half = field(fields, "half");
    if (half.isEmpty()) {
      return hour;
    }
    int hourOfHalf = hour == 12 ? 0 : ChronoField.HOUR_OF_AMPM.checkValidIntValue(hour);
    return half.equalsIgnoreCase("PM") ? hourOfHalf + 12 : hourOfHalf;
  }

  private static boolean startsWith(Enum<?> constant, String prefix) {
    return constant.name().regionMatches(true, 0, prefix, 0, prefix.length());
  }

  /** Returns 0 for an omitted field. */
  private static int number(Matcher fields, String name) {
    return Integer.parseInt("0" + field(fields, name));
  }

  /** Returns an empty string for an omitted field. */
  private static String field(Matcher fields, String name) {
    return fields.namedGroups().containsKey(name) ? Objects.toString(fields.group(name), "") : "";
  }

  private static Optional<Matcher> firstMatch(List<Pattern> formats, String text) {
    return formats.stream()
        .map(format -> format.matcher(text))
        .filter(Matcher::matches)
        .findFirst();
  }

  private static Pattern pattern(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
  }

  private static ParseResult<Instant> invalid(String clause) {
    return ParseResult.invalid(RejectReason.BAD_TIME, clause);
  }
}
