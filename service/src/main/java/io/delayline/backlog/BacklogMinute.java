package io.delayline.backlog;

import java.time.Instant;
import java.util.stream.LongStream;

/**
 * The accepted records that are due in one minute.
 *
 * @param start the start of the minute, in epoch seconds
 * @param bytes the total size of the records' keys, values and headers
 * @param secondMask bit n is set if a record may be due in second n of the minute
 */
public record BacklogMinute(long start, long records, long bytes, long secondMask) {
  private static final int SECONDS = 60;
  private static final int HOUR = 60 * SECONDS;

  /** The mask of a minute whose due seconds are unknown. */
  public static final long ANY_SECOND = (1L << SECONDS) - 1;

  public BacklogMinute {
    if (start % SECONDS != 0) {
      throw new IllegalArgumentException(start + " is not the beginning of a minute");
    }
  }

  /** A count whose due seconds are unknown. */
  public BacklogMinute(long start, long records, long bytes) {
    this(start, records, bytes, ANY_SECOND);
  }

  /** Returns the epoch seconds in which records may be due, in order. */
  public LongStream dueSeconds() {
    return LongStream.range(0, SECONDS)
        .filter(n -> (secondMask & (1L << n)) != 0)
        .map(n -> start + n);
  }

  /** The count for a single record. */
  public static BacklogMinute of(Instant due, long bytes) {
    long second = due.getEpochSecond();
    return new BacklogMinute(second - second % SECONDS, 1, bytes, 1L << (second % SECONDS));
  }

  /** Truncates an epoch second to the hour. */
  public static long hour(long second) {
    return second - second % HOUR;
  }

  /** Adds another count for the same minute. */
  public BacklogMinute plus(BacklogMinute other) {
    return new BacklogMinute(
        start, records + other.records, bytes + other.bytes, secondMask | other.secondMask);
  }

  /** The fraction of this minute that lies between two instants. */
  double fractionBetween(Instant from, Instant to) {
    long begin = Math.max(start * 1000, from.toEpochMilli());
    long end = Math.min((start + SECONDS) * 1000, to.toEpochMilli());
    return Math.max(0, end - begin) / (SECONDS * 1000.0);
  }
}
