package io.delayline.ops.client;

import io.delayline.model.DurationFormat;
import io.delayline.model.PrintableText;
import io.delayline.relay.headers.InstantParser;
import java.time.Instant;

/** Parses time arguments: a {@code delay-until} value, or a duration relative to now. */
public final class TimeArguments {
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
    return InstantParser.parse(text).orElseThrow(() -> invalid(text, ""));
  }

  private static Instant parse(String text, Instant now, int direction) {
    return DurationFormat.parse(text)
        .filter(_ -> !text.contains(":")) // 10:00:00 could mean a time of day
        .map(duration -> now.plus(duration.multipliedBy(direction)))
        .or(() -> InstantParser.parse(text))
        .orElseThrow(() ->
            invalid(
                text,
                " A duration also works, such as 90m for 90 minutes %s."
                    .formatted(direction < 0 ? "ago" : "from now")));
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
