package io.delayline.ops.base;

import io.delayline.model.DurationFormat;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.relay.headers.InstantParser;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses time arguments: a {@code delay-until} value, or a duration relative to now. {@code 2h ago}
 * and {@code in 2h} mean the same in every argument.
 */
public final class TimeArguments {
  /** A spreadsheet's form with fewer digits than epoch milliseconds have, or the six of printf. */
  private static final Pattern ROUNDED =
      Pattern.compile("\\d(?:\\.\\d{1,11})?E\\+\\d+|\\d(?:\\.\\d{1,5})?[eE]\\+?\\d+");

  private static final Pattern ABBREVIATION =
      Pattern.compile("(?i)(?<![a-z/])([a-z]{2,3}t)\\b(?<!sat|oct|sept)");
  private static final Pattern NUMBER = Pattern.compile("[+-]?[\\d.]+");
  private static final Pattern OFFSET = Pattern.compile(":\\d.*[+-]\\d\\d");

  /** People use these names of standard time all year. */
  private static final Map<String, String> REGIONS =
      Map.of(
          "WET", "Europe/Lisbon",
          "CET", "Europe/Berlin",
          "EET", "Europe/Athens",
          "EST", "America/New_York",
          "MST", "America/Denver",
          "PST", "America/Los_Angeles",
          "AKST", "America/Anchorage",
          "AEST", "Australia/Sydney",
          "ACST", "Australia/Adelaide",
          "NZST", "Pacific/Auckland");

  private TimeArguments() {}

  /**
   * Parses a time where {@code 2h} means two hours ago.
   *
   * @throws IllegalArgumentException if the text is invalid
   */
  public static Instant past(String text, Instant now) {
    return parse(text, now, -1);
  }

  /** Like {@link #past}, but {@code 2h} means two hours from now. */
  public static Instant future(String text, Instant now) {
    return parse(text, now, 1);
  }

  /** Parses a time that cannot be a duration. Throws as {@link #past} does. */
  public static Instant absolute(String text) {
    return requireOneMeaning(text).orElseThrow(() -> invalid(text, ""));
  }

  /**
   * Refuses what the relay takes literally, because programs print it exactly, but a spreadsheet or
   * a person often does not.
   *
   * @return empty if the text is no point in time
   * @throws IllegalArgumentException if the text may stand for another time
   */
  public static Optional<Instant> requireOneMeaning(String text) {
    Optional<Instant> time = InstantParser.parse(text);
    if (time.isPresent() && ROUNDED.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "%s is a number in scientific notation, which may have lost digits. Export the times again from their source, with the column formatted as text."
              .formatted(PrintableText.quoted(text)));
    }
    Matcher abbreviation = ABBREVIATION.matcher(text);
    if (time.isPresent() && abbreviation.find() && !OFFSET.matcher(text).find()) {
      String name = abbreviation.group(1).toUpperCase(Locale.ROOT);
      String standard = name.replaceFirst("^([WCE])EST$", "$1ET").replaceFirst("DT$", "ST");
      String region = REGIONS.get(standard);
      if (region != null
          && ZoneId.of(region).getRules().isDaylightSavings(time.get()) == name.equals(standard)) {
        throw new IllegalArgumentException(
            "%s is ambiguous: %s does not use %s on that date. Write that region, or an offset."
                .formatted(PrintableText.quoted(text), region, name));
      }
    }
    return time;
  }

  private static Instant parse(String text, Instant now, int direction) {
    return relative(text, now, direction)
        .or(() -> requireOneMeaning(text).map(time -> requireUnit(text, time)))
        .orElseThrow(() ->
            invalid(
                text,
                " A duration also works, such as 90m for 90 minutes %s, '2h ago' or 'in 2h'."
                    .formatted(direction < 0 ? "ago" : "from now")));
  }

  /** A small number lacks its unit, or is in epoch seconds. Zero stands for the beginning. */
  private static Instant requireUnit(String text, Instant time) {
    if (NUMBER.matcher(text).matches()
        && time.isBefore(MessageId.EARLIEST_DUE)
        && !time.equals(Instant.EPOCH)) {
      throw new IllegalArgumentException(
          "%s has no unit. Write a duration such as 10m or 10h, a date and time, or epoch milliseconds, which have 13 digits."
              .formatted(PrintableText.quoted(text)));
    }
    return time;
  }

  private static Optional<Instant> relative(String text, Instant now, int direction) {
    int sign = text.startsWith("in ") ? 1 : text.endsWith(" ago") ? -1 : direction;
    return DurationFormat.parse(text.replaceFirst("^in | ago$", ""))
        .filter(_ -> !text.contains(":")) // 10:00:00 could mean a time of day
        .map(duration -> now.plus(duration.multipliedBy(sign)));
  }

  private static IllegalArgumentException invalid(String text, String alternative) {
    return new IllegalArgumentException(
        "%s is not a time: it %s. Write a date and time that ends with Z for UTC or with an offset, such as 2026-01-01T09:00:00Z or 2026-01-01T09:00:00+01:00, or epoch milliseconds.%s"
            .formatted(
                PrintableText.quoted(text),
                InstantParser.problem(text).orElseThrow(),
                alternative));
  }
}
