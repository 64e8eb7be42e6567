package io.delayline.relay.headers;

import io.delayline.model.DecimalParser;
import io.delayline.model.DurationFormat;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.RejectReason;
import io.delayline.model.Spread;
import io.delayline.model.WholeNumberParser;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Computes the due time from exactly one of {@link HeaderNames#TIMES}, and checks it against the
 * horizon. Only a retry can also have {@code delay-until}.
 *
 * @param levels the delays for {@code delay-level}, starting with level 1
 * @param horizon how far ahead of now a record may be due
 */
public record DueTimeParser(List<Duration> levels, Duration horizon) {
  private static final Instant YEAR_10000 = Instant.parse("+10000-01-01T00:00:00Z");
  private static final Instant YEAR_2200 = Instant.parse("2200-01-01T00:00:00Z");

  /** Debezium sends a column without a zone in microseconds, as if its local time were UTC. */
  private static final String ZONED_COLUMN =
      " In an outbox table, use a type with a time zone, such as timestamptz.";

  public DueTimeParser {
    levels = List.copyOf(levels);
  }

  /**
   * Returns a parser with the longest horizon, for a message that was already accepted. The
   * configured horizon may have been lowered since.
   */
  DueTimeParser withLongestHorizon() {
    return new DueTimeParser(levels, Collections.max(List.of(horizon, MessageId.LONGEST_HORIZON)));
  }

  /**
   * @param timestamp the time that relative delays count from
   * @param retry supplies the backoff; called only if the record has {@code delay-retry}
   */
  ParseResult<Instant> parse(
      ControlHeaders headers,
      Instant timestamp,
      Instant now,
      Supplier<ParseResult<Duration>> retry) {
    List<String> given = new ArrayList<>(HeaderNames.TIMES);
    given.removeIf(name -> !headers.has(name));

    if (given.isEmpty()) {
      return ParseResult.invalid(
          RejectReason.MISSING_TIME,
          "The record has no due time. Set one of delay-until, delay-for, delay-level or"
              + " delay-retry.");
    }
    if (given.size() == 2 && headers.has(HeaderNames.RETRY) && headers.has(HeaderNames.UNTIL)) {
      // An exported retry keeps its time. Its policy still limits the attempts.
      return retry
          .get()
          .flatMap(_ -> parse(headers.without(HeaderNames.RETRY), timestamp, now, retry));
    }
    if (given.size() > 1) {
      return ambiguous(given);
    }
    String name = given.getFirst();
    String text = headers.get(name).orElseThrow();
    ParseResult<Instant> due =
        switch (name) {
          case HeaderNames.UNTIL -> until(name, text).flatMap(time -> checkUnit(name, time));
          case HeaderNames.FOR -> after(duration(name, text), name, timestamp);
          case HeaderNames.LEVEL -> after(level(text), name, timestamp);
          default -> after(retry.get(), name, timestamp);
        };
    return due.flatMap(instant -> withinHorizon(instant, now, name, text))
        .flatMap(instant -> expiry(headers).map(_ -> instant));
  }

  public static <T> ParseResult<T> ambiguous(List<String> names) {
    return ParseResult.invalid(
        RejectReason.AMBIGUOUS_TIME,
        "The record has more than one due time (%s). Keep exactly one of these headers."
            .formatted(String.join(" and ", names)));
  }

  /** Adds the offset of {@code delay-spread}, if the record has that header. */
  ParseResult<MessageId> withSpread(
      ControlHeaders headers, String topic, MessageId id, Instant now) {
    Optional<String> text = headers.get(HeaderNames.SPREAD);
    return text.isEmpty()
        ? new ParseResult.Valid<>(id)
        : spread(headers, topic, id.delayId())
            .flatMap(
                offset -> withinHorizon(id.due().plus(offset), now, HeaderNames.SPREAD, text.get()))
            .map(due -> new MessageId(id.delayId(), due));
  }

  /** Returns the offset of {@code delay-spread}, or zero without that header. */
  public static ParseResult<Duration> spread(ControlHeaders headers, String topic, String id) {
    Optional<String> text = headers.get(HeaderNames.SPREAD);
    return text.isEmpty()
        ? new ParseResult.Valid<>(Duration.ZERO)
        : duration(HeaderNames.SPREAD, text.get())
            .flatMap(window ->
                window.compareTo(Spread.MIN_WINDOW) < 0 || window.compareTo(Spread.MAX_WINDOW) > 0
                    ? badTime(
                        "delay-spread is %s. Use a window from 1s to 1d, or omit the header."
                            .formatted(quote(text.get())))
                    : new ParseResult.Valid<>(Spread.offset(topic, id, window)));
  }

  /** Rejects zero, which means "never" in some systems and "at once" in others. */
  public static ParseResult<Duration> expiry(ControlHeaders headers) {
    return headers
        .get(HeaderNames.EXPIRES_AFTER)
        .map(text -> duration(HeaderNames.EXPIRES_AFTER, text))
        .orElse(new ParseResult.Valid<>(DurationFormat.LONGEST))
        .flatMap(limit ->
            limit.isZero()
                ? badTime(
                    "delay-expires-after is zero. Set a positive duration, or omit the header if"
                        + " the record never expires.")
                : new ParseResult.Valid<>(limit));
  }

  /** Parses an absolute time and checks it against the horizon. */
  public ParseResult<Instant> parseAbsolute(String name, String text, Instant now) {
    return until(name, text)
        .flatMap(instant -> checkUnit(name, instant))
        .flatMap(instant -> withinHorizon(instant, now, name, text));
  }

  public static ParseResult<Instant> until(String name, String text) {
    return switch (InstantParser.parseOrExplain(text)) {
      case ParseResult.Valid<Instant>(var instant) -> notBefore2001(instant, name, text);
      case ParseResult.Invalid<Instant>(var mistake) ->
          badTime(
              "%s is %s, which %s; expected epoch milliseconds (1767225600000) or a date and time with an offset (2026-01-01T00:00:00Z)."
                  .formatted(name, quote(text), mistake.detail()));
    };
  }

  private static ParseResult<Instant> notBefore2001(Instant instant, String name, String text) {
    if (!instant.isBefore(MessageId.EARLIEST_DUE)) {
      return new ParseResult.Valid<>(instant);
    }
    boolean number = text.matches(DecimalParser.SYNTAX);
    String hint = number ? ". Use epoch milliseconds, not seconds." : ". Check the year.";
    return badTime(
        "%s is %s, which reads as %s, before 2001%s".formatted(name, quote(text), instant, hint));
  }

  private static ParseResult<Instant> after(
      ParseResult<Duration> delay, String name, Instant timestamp) {
    if (timestamp.isBefore(MessageId.EARLIEST_DUE)) {
      // An invalid header value is reported in preference to the timestamp.
      return delay.flatMap(ignored ->
          badTime(
              "%s counts from the record's timestamp, which is %s, before 2001. Let the producer set the timestamp, or set message.timestamp.type=LogAppendTime on the delay topic."
                  .formatted(name, timestamp.toEpochMilli())));
    }
    return delay.flatMap(
        valid -> checkUnit("The record's timestamp", timestamp).map(start -> start.plus(valid)));
  }

  /** Rejects a number of milliseconds that is a plausible time only in a smaller unit. */
  public static ParseResult<Instant> checkUnit(String subject, Instant time) {
    long number = time.toEpochMilli();
    boolean nanos = number / 1_000 >= YEAR_2200.toEpochMilli();
    Instant meant = Instant.ofEpochMilli(number / (nanos ? 1_000_000 : 1_000));
    return meant.isBefore(MessageId.EARLIEST_DUE) || meant.isAfter(YEAR_2200)
        ? new ParseResult.Valid<>(time)
        : ParseResult.invalid(
            RejectReason.TOO_FAR,
            "%s is %d, which looks like epoch %s (%s). Use epoch milliseconds: %d.%s"
                .formatted(
                    subject,
                    number,
                    nanos ? "nanoseconds" : "microseconds",
                    meant,
                    meant.toEpochMilli(),
                    subject.startsWith(HeaderNames.CONTROL_PREFIX) ? ZONED_COLUMN : ""));
  }

  public static ParseResult<Duration> duration(String name, String text) {
    return DurationFormat.parse(text)
        .<ParseResult<Duration>>map(ParseResult.Valid::new)
        .orElseGet(() ->
            badTime(
                "%s is %s%s; expected a non-negative duration such as %s."
                    .formatted(
                        name,
                        quote(text),
                        DurationFormat.mistake(text).map(", which "::concat).orElse(""),
                        DurationFormat.FORMS)));
  }

  private ParseResult<Duration> level(String text) {
    OptionalLong level = WholeNumberParser.parse(text);
    if (level.isEmpty() || level.getAsLong() < 1 || level.getAsLong() > levels.size()) {
      return badTime(
          "delay-level is %s; expected a level from 1 to %s (DELAYLINE_LEVELS: %s)."
              .formatted(quote(text), levels.size(), describeLevels()));
    }
    return new ParseResult.Valid<>(levels.get((int) level.getAsLong() - 1));
  }

  private String describeLevels() {
    return String.join(" ", levels.stream().map(DurationFormat::of).toList());
  }

  public ParseResult<Instant> withinHorizon(Instant due, Instant now, String name, String text) {
    Instant latest = now.plus(horizon);
    return due.isAfter(latest)
        ? ParseResult.invalid(
            RejectReason.TOO_FAR,
            "%s is %s, which is due %s; the maximum delay is %s (until %s). Use an earlier time or raise DELAYLINE_HORIZON."
                .formatted(
                    name,
                    quote(text),
                    describeTime(due),
                    DurationFormat.of(horizon),
                    latest.truncatedTo(ChronoUnit.MILLIS)))
        : new ParseResult.Valid<>(due);
  }

  /** Avoids printing years with more than four digits, which are unreadable. */
  private static String describeTime(Instant due) {
    return due.isBefore(YEAR_10000) ? "at " + due : "after the year 9999";
  }

  private static String quote(String text) {
    return PrintableText.quoted(text);
  }

  public static <T> ParseResult<T> badTime(String detail) {
    return ParseResult.invalid(RejectReason.BAD_TIME, detail);
  }
}
