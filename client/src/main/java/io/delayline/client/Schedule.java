package io.delayline.client;

import io.delayline.cron.CronParser;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * The due time of a record, or the due times of a series, with an optional id, expiry and spread.
 * Immutable. Fractions of a millisecond are rounded up.
 *
 * <pre>{@code
 * Schedule.after(Duration.ofDays(3)).withId("reminder-7").withExpiry(Duration.ofMinutes(10))
 * Schedule.cron("0 9 * * MON-FRI", ZoneId.of("Europe/Berlin")).withId("daily-report")
 * }</pre>
 */
public final class Schedule {
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(10);
  private static final Duration MIN_SPREAD = Duration.ofSeconds(1);
  private static final Duration MAX_SPREAD = Duration.ofDays(1);

  private final Map<ControlHeader, String> headers;

  private Schedule(Map<ControlHeader, String> headers) {
    this.headers = headers;
  }

  /** Makes a record due this long after it is sent. A negative delay counts as zero. */
  public static Schedule after(Duration delay) {
    String value = HeaderValues.duration(delay.isNegative() ? Duration.ZERO : delay);
    return new Schedule(Map.of(ControlHeader.FOR, value));
  }

  /**
   * Makes a record due at this time. The relay delivers it at once if the time has passed.
   *
   * @throws IllegalArgumentException if the time is not within the years 2001 to 9999
   */
  public static Schedule at(Instant due) {
    return new Schedule(Map.of(ControlHeader.UNTIL, HeaderValues.dueTime(due)));
  }

  /**
   * Makes a series that repeats at this interval. It needs an {@linkplain #withId id}, and the
   * relay needs cancellation and the id index enabled. Sending it again replaces the series.
   *
   * <p>The first occurrence is due one interval after the record is sent. If you send the same
   * schedule again, such as at every start of your application, the running series keeps its times.
   * To begin the interval anew, set a {@linkplain #withStart(Duration) start}.
   *
   * @throws IllegalArgumentException if the interval is shorter than 10 seconds
   */
  public static Schedule every(Duration interval) {
    if (interval.compareTo(MIN_INTERVAL) < 0) {
      throw new IllegalArgumentException(
          "The interval must be at least 10 seconds, but is " + interval + ".");
    }
    return new Schedule(Map.of(ControlHeader.EVERY, HeaderValues.duration(interval)));
  }

  /** Short for {@link #cron(String, ZoneId)} in UTC. */
  public static Schedule cron(String expression) {
    String text = expression.strip();
    try {
      CronParser.parse(text);
    } catch (IllegalArgumentException mistake) {
      throw new IllegalArgumentException(
          "The cron expression '%s' %s.".formatted(text, mistake.getMessage()), mistake);
    }
    return new Schedule(Map.of(ControlHeader.CRON, text));
  }

  /**
   * Makes a series that follows a cron expression. It needs an {@linkplain #withId id}, and the
   * relay needs cancellation and the id index enabled. Sending it again replaces the series.
   *
   * <p>A time that a clock change skips is due at the end of the gap. A time that it repeats is due
   * twice if the minute or the hour starts with {@code *} or with an open step such as {@code
   * 0/15}, and otherwise once.
   *
   * @param expression five fields, such as {@code 0 9 * * MON-FRI}, or a name such as
   *     {@code @daily}. The day of the month can be {@code L} for the last day. The day of the week
   *     can be {@code MON#1} for the first Monday, or {@code FRIL} for the last Friday. These three
   *     forms need a relay of version 0.4.0 or later.
   * @throws IllegalArgumentException if the expression is invalid or ambiguous, or if the zone is
   *     neither a region nor UTC
   */
  public static Schedule cron(String expression, ZoneId zone) {
    return cron(expression).with(ControlHeader.ZONE, HeaderValues.zone(zone));
  }

  /**
   * Returns a copy of a series with no occurrence before this time. An interval counts from it. A
   * start in the past delivers no past occurrences.
   *
   * @throws IllegalStateException if this is not a series
   * @throws IllegalArgumentException unless the time is within the years 2001 to 9999
   */
  public Schedule withStart(Instant start) {
    return withSeries(ControlHeader.UNTIL, HeaderValues.dueTime(start));
  }

  /**
   * Like {@link #withStart(Instant)}, but this long after the record is sent. A negative delay
   * counts as zero, with which an interval's first occurrence is due at once.
   */
  public Schedule withStart(Duration delay) {
    return withSeries(
        ControlHeader.FOR, HeaderValues.duration(delay.isNegative() ? Duration.ZERO : delay));
  }

  /**
   * Returns a copy of a series with no occurrence at or after this time. If that leaves no
   * occurrence, the definition ends the series that has its id.
   *
   * @throws IllegalStateException if this is not a series
   * @throws IllegalArgumentException unless the time is within the years 2001 to 9999
   */
  public Schedule withEnd(Instant end) {
    return withSeries(ControlHeader.ENDS, HeaderValues.dueTime(end));
  }

  /**
   * Returns a copy that is due later by an {@linkplain #spreadOffset offset} within this window, so
   * that many messages with one due time do not arrive together. All occurrences of a series get
   * the same offset.
   *
   * @throws IllegalArgumentException unless the window is from one second to one day
   */
  public Schedule withSpread(Duration window) {
    return with(ControlHeader.SPREAD, HeaderValues.duration(checkedSpread(window)));
  }

  /**
   * Returns the offset that {@link #withSpread} adds to the due time of a message with an id. A
   * cancel by due time must include it, as a {@link MessageHandle} does.
   *
   * @param topic the target topic
   * @throws IllegalArgumentException unless the window is from one second to one day
   */
  public static Duration spreadOffset(String topic, String id, Duration window) {
    return HeaderValues.spreadOffset(topic, HeaderValues.id(id), checkedSpread(window));
  }

  private static Duration checkedSpread(Duration window) {
    if (window.compareTo(MIN_SPREAD) < 0 || window.compareTo(MAX_SPREAD) > 0) {
      throw new IllegalArgumentException(
          "The spread must be from one second to one day, but is " + window + ".");
    }
    return window;
  }

  /**
   * Returns a copy with the id by which the message can be found, cancelled and rescheduled.
   * Messages with the same target, id and due time count as duplicates of each other. If you set
   * the header with Spring's {@code setHeader} instead, pass a String: a UUID gets JSON quotes.
   *
   * @throws IllegalArgumentException unless the id has 1 to 256 bytes of UTF-8
   */
  public Schedule withId(String id) {
    return with(ControlHeader.ID, HeaderValues.id(id));
  }

  /**
   * Returns a copy whose message is dead-lettered as {@code EXPIRED} once it is overdue by more
   * than this.
   *
   * @throws IllegalArgumentException unless the duration is positive
   */
  public Schedule withExpiry(Duration maxLateness) {
    if (maxLateness.isNegative() || maxLateness.isZero()) {
      throw new IllegalArgumentException(
          "The expiry must be positive, but is " + maxLateness + ".");
    }
    return with(ControlHeader.EXPIRES_AFTER, HeaderValues.duration(maxLateness));
  }

  private Schedule with(ControlHeader header, String value) {
    Map<ControlHeader, String> copy = new EnumMap<>(headers);
    copy.put(header, value);
    return new Schedule(copy);
  }

  private Schedule withSeries(ControlHeader header, String value) {
    if (!isSeries()) {
      throw new IllegalStateException(
          "Only a series has a start and an end. Begin with Schedule.every or Schedule.cron.");
    }
    Map<ControlHeader, String> copy = new EnumMap<>(headers);
    if (header != ControlHeader.ENDS) {
      copy.remove(ControlHeader.UNTIL);
      copy.remove(ControlHeader.FOR);
    }
    copy.put(header, value);
    return new Schedule(copy);
  }

  /** Requires a schedule that is made with {@link #at}. */
  Schedule oneMillisecondLater() {
    long until = Long.parseLong(Objects.requireNonNull(headers.get(ControlHeader.UNTIL)));
    return with(ControlHeader.UNTIL, HeaderValues.dueTime(Instant.ofEpochMilli(until + 1)));
  }

  boolean isSeries() {
    return headers.containsKey(ControlHeader.EVERY) || headers.containsKey(ControlHeader.CRON);
  }

  /** Returns the due time of a single message, spread included, unless its delay is relative. */
  Optional<Instant> dueTime(String topic, String id) {
    String spread = headers.get(ControlHeader.SPREAD);
    Duration offset =
        spread == null
            ? Duration.ZERO
            : spreadOffset(topic, id, Duration.ofMillis(Long.parseLong(spread.replace("ms", ""))));
    return Optional.ofNullable(headers.get(ControlHeader.UNTIL))
        .map(until -> Instant.ofEpochMilli(Long.parseLong(until)).plus(offset));
  }

  void applyTo(ProducerRecord<?, ?> record) {
    headers.forEach((header, value) -> header.set(record, value));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Schedule schedule && headers.equals(schedule.headers);
  }

  @Override
  public int hashCode() {
    return headers.hashCode();
  }

  @Override
  public String toString() {
    return "Schedule" + headers;
  }
}
