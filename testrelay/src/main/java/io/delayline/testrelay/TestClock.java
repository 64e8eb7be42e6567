package io.delayline.testrelay;

import io.delayline.model.DurationFormat;
import io.delayline.model.MessageId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Real time plus an offset, in whole milliseconds. It also converts the timestamps of records,
 * which producers and brokers take from real time. Thread-safe.
 */
final class TestClock {
  /** Keeps every due time far below the year 9999, the last that a header can express. */
  static final Duration MAX_OFFSET = Duration.ofDays(36_500);

  /** How long a record may stay in its producer's buffer and still count as sent before. */
  private static final Duration MAX_SEND_TIME = Duration.ofSeconds(5);

  /** The time and its distance from real time. */
  record Reading(Instant now, Duration offset) {}

  private final InstantSource realTime;

  /** The offset before each recent advance, by the real time of the advance. */
  private final NavigableMap<Instant, Duration> earlierOffsets = new TreeMap<>();

  private Duration offset = Duration.ZERO;

  TestClock(InstantSource realTime) {
    this.realTime = realTime;
  }

  synchronized Reading read() {
    return new Reading(realNow().plus(offset), offset);
  }

  Instant now() {
    return read().now();
  }

  /** Throws {@link IllegalArgumentException} if the advance would exceed {@link #MAX_OFFSET}. */
  synchronized void checkAdvance(Duration by) {
    if (offset.plus(by).compareTo(MAX_OFFSET) > 0) {
      throw new IllegalArgumentException(
          "The clock can be at most %s ahead of real time, and it is %s ahead already. Advance by less, or reset it."
              .formatted(DurationFormat.of(MAX_OFFSET), DurationFormat.of(offset)));
    }
  }

  /** Returns the advance that reaches this time, or zero if the clock has passed it. */
  Duration until(Instant time) {
    Duration distance = Duration.between(now(), time);
    return distance.isNegative() ? Duration.ZERO : distance;
  }

  synchronized void advance(Duration by) {
    Instant now = realNow();
    earlierOffsets.headMap(now.minus(MAX_SEND_TIME)).clear();
    earlierOffsets.putIfAbsent(now, offset);
    offset = offset.plus(by);
  }

  synchronized void reset() {
    earlierOffsets.clear();
    offset = Duration.ZERO;
  }

  /**
   * Converts the timestamp of a record that has just been read.
   *
   * @param fromThisMachine whether the timestamp comes from this machine's clock. Only then can it
   *     prove that the record was sent before an advance, although it arrived afterwards.
   */
  synchronized Instant convert(Instant timestamp, boolean fromThisMachine) {
    Instant now = realNow();
    boolean fromThisClock = timestamp.isAfter(now.plus(offset.dividedBy(2)));
    if (fromThisClock || timestamp.isBefore(MessageId.EARLIEST_DUE)) {
      return timestamp;
    }
    Map.Entry<Instant, Duration> nextAdvance = earlierOffsets.ceilingEntry(timestamp);
    boolean sentBeforeAdvance =
        fromThisMachine && nextAdvance != null && timestamp.isAfter(now.minus(MAX_SEND_TIME));
    return timestamp.plus(sentBeforeAdvance ? nextAdvance.getValue() : offset);
  }

  private Instant realNow() {
    return Instant.ofEpochMilli(realTime.millis());
  }
}
