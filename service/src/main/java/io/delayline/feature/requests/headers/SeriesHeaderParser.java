package io.delayline.feature.requests.headers;

import io.delayline.cron.CronParser;
import io.delayline.model.CronSchedule;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DurationFormat;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.NameSuggester;
import io.delayline.model.PrintableText;
import io.delayline.model.Recurrence;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.ControlHeaders;
import io.delayline.relay.headers.DueTimeParser;
import io.delayline.relay.headers.ParseResult;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRulesProvider;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Derives the {@link Recurrence} of a series from its definition or from one of its occurrences,
 * which has the same headers and timestamp. The result depends on neither the clock nor the
 * configuration; {@link DefinitionParser} applies those limits to a definition.
 */
public final class SeriesHeaderParser {
  /** The shortest {@code delay-every}. */
  public static final Duration MIN_INTERVAL = Duration.ofSeconds(10);

  /** Longer than any region. It bounds the time spent on a suggestion. */
  private static final int MAX_ZONE_LENGTH = 64;

  private SeriesHeaderParser() {}

  /** Returns whether the headers belong to a definition or an occurrence. Parses nothing. */
  public static boolean isSeries(List<Header> headers) {
    for (Header header : headers) {
      if (header.name().equals(HeaderNames.EVERY) || header.name().equals(HeaderNames.CRON)) {
        return HeaderNormalizer.contains(headers, HeaderNames.EVERY)
            || HeaderNormalizer.contains(headers, HeaderNames.CRON);
      }
    }
    return false;
  }

  /** Returns whether a definition is an interval without a start. Parses nothing. */
  public static boolean lacksStart(List<Header> headers) {
    return HeaderNormalizer.contains(headers, HeaderNames.EVERY)
        && !HeaderNormalizer.contains(headers, HeaderNames.UNTIL)
        && !HeaderNormalizer.contains(headers, HeaderNames.FOR);
  }

  /** Returns the due times of the message's series; empty if it has none or its headers are bad. */
  public static Optional<Recurrence> recurrenceOf(DelayedMessage message) {
    SourceRecord source = message.source();
    return recurrenceOf(
        source.headers(), source.timestamp(), message.target().topic(), message.id().delayId());
  }

  /**
   * Like {@link #recurrenceOf(DelayedMessage)}, for a caller that has only the headers.
   *
   * @param timestamp the timestamp of the definition
   */
  public static Optional<Recurrence> recurrenceOf(
      List<Header> headers, Instant timestamp, String topic, String id) {
    return isSeries(headers)
            && RequestHeaders.parse(headers, HeaderNames.STORED)
                    .flatMap(control -> parse(control, timestamp, topic, id))
                instanceof ParseResult.Valid<Recurrence>(var recurrence)
        ? Optional.of(recurrence)
        : Optional.empty();
  }

  static ParseResult<Recurrence> parse(
      ControlHeaders headers, Instant timestamp, String topic, String id) {
    return start(headers, timestamp)
        .flatMap(start ->
            rule(headers, start, timestamp)
                .flatMap(rule ->
                    DueTimeParser.spread(headers, topic, id)
                        .flatMap(spread ->
                            ends(headers)
                                .map(ends -> {
                                  // The timestamp limits the time with spread, because a replaced
                                  // series ends there.
                                  Instant earliest =
                                      start
                                          .map(time -> time.plus(spread))
                                          .filter(timestamp::isBefore)
                                          .orElse(timestamp);
                                  return new Recurrence(rule, spread, earliest, ends);
                                }))));
  }

  private static ParseResult<Recurrence.Rule> rule(
      ControlHeaders headers, Optional<Instant> start, Instant timestamp) {
    Optional<String> cron = headers.get(HeaderNames.CRON);
    if (cron.isPresent()) {
      return zone(headers.get(HeaderNames.ZONE).orElse("UTC"))
          .flatMap(zone -> cron(cron.get(), zone));
    }
    String text = headers.get(HeaderNames.EVERY).orElseThrow();
    return DueTimeParser.duration(HeaderNames.EVERY, text)
        .flatMap(period ->
            period.compareTo(MIN_INTERVAL) < 0
                ? DueTimeParser.badTime(
                    "delay-every is %s. Use an interval of at least %s."
                        .formatted(PrintableText.quoted(text), DurationFormat.of(MIN_INTERVAL)))
                : new ParseResult.Valid<>(
                    new Recurrence.Interval(start.orElse(timestamp.plus(period)), period)));
  }

  private static ParseResult<Recurrence.Rule> cron(String text, ZoneId zone) {
    try {
      return new ParseResult.Valid<>(new CronSchedule(CronParser.parse(text), zone));
    } catch (IllegalArgumentException e) {
      String mistake = PrintableText.sanitize(String.valueOf(e.getMessage()), Integer.MAX_VALUE);
      return DueTimeParser.badTime(
          "delay-cron is %s, which %s.".formatted(PrintableText.quoted(text), mistake));
    }
  }

  /** Java also knows abbreviations and offsets, which are ambiguous or miss daylight saving. */
  private static ParseResult<ZoneId> zone(String text) {
    if (text.equalsIgnoreCase("UTC")) {
      return new ParseResult.Valid<>(ZoneOffset.UTC);
    }
    Set<String> known = ZoneRulesProvider.getAvailableZoneIds();
    if (text.contains("/") && known.contains(text)) {
      return new ParseResult.Valid<>(ZoneId.of(text));
    }
    String mistake =
        text.contains("/") && text.length() < MAX_ZONE_LENGTH
            ? "is not in the time zone database"
                + NameSuggester.closest(text, known)
                    .map(" (did you mean %s?)"::formatted)
                    .orElse("")
            : "is not a region. An abbreviation can have several meanings, and an offset does not"
                + " follow daylight saving time";
    return DueTimeParser.badTime(
        "delay-zone is %s, which %s. Use a region such as Europe/Berlin or America/Chicago, or UTC."
            .formatted(PrintableText.quoted(text), mistake));
  }

  private static ParseResult<Optional<Instant>> ends(ControlHeaders headers) {
    return headers
        .get(HeaderNames.ENDS)
        .map(text -> DueTimeParser.until(HeaderNames.ENDS, text).map(Optional::of))
        .orElse(new ParseResult.Valid<>(Optional.empty()));
  }

  /** Returns the start of a series, if it has one. */
  private static ParseResult<Optional<Instant>> start(ControlHeaders headers, Instant timestamp) {
    Optional<String> until = headers.get(HeaderNames.UNTIL);
    Optional<String> delay = headers.get(HeaderNames.FOR);
    if (until.isPresent()) {
      return delay.isPresent()
          ? DueTimeParser.ambiguous(List.of(HeaderNames.UNTIL, HeaderNames.FOR))
          : DueTimeParser.until(HeaderNames.UNTIL, until.get()).map(Optional::of);
    }
    return delay.isEmpty()
        ? new ParseResult.Valid<>(Optional.empty())
        : DueTimeParser.duration(HeaderNames.FOR, delay.get())
            .map(timestamp::plus)
            .map(Optional::of);
  }
}
