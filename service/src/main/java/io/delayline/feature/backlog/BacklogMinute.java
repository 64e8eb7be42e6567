package io.delayline.feature.backlog;

import java.time.Instant;
import java.util.stream.LongStream;

/**
 * The accepted records that are due in one minute.
 *
 * @param start the start of the minute, in epoch seconds
 * @param bytes the total size of the records' keys, values and headers
 * @param secondMask bit n is set if a record may be due in second n of the minute
 * @param cancelled the results {@code cancelled} and {@code moved}, which can exceed the records
 */
public record BacklogMinute(long start, long records, long bytes, long secondMask, long cancelled) {
  private static final int SECONDS = 60;
  private static final int HOUR = 60 * SECONDS;

  /** The mask of a minute whose due seconds are unknown. */
  public static final long ANY_SECOND = (1L << SECONDS) - 1;

  public BacklogMinute {
    if (start % SECONDS != 0) {
      throw new IllegalArgumentException(start + " is not the beginning of a minute");
    }
  }

  /** A count without cancels. */
  public BacklogMinute(long start, long records, long bytes, long secondMask) {
    this(start, records, bytes, secondMask, 0);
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

  /**
   * Returns the count for a single cancel. The count includes the cancel's due second, so that the
   * stored hour keeps its list of due seconds.
   */
  public static BacklogMinute ofCancel(Instant due) {
    BacklogMinute record = of(due, 0);
    return new BacklogMinute(record.start, 0, 0, record.secondMask, 1);
  }

  /**
   * Returns the number of cancelled records. It is capped at the number of records, because a
   * cancel by due time can be repeated or match no record.
   */
  public long cancelledRecords() {
    return Math.min(records, cancelled);
  }

  /** Truncates an epoch second to the hour. */
  public static long hour(long second) {
    return second - second % HOUR;
  }

  /** Adds another count for the same minute. */
  public BacklogMinute plus(BacklogMinute other) {
    return new BacklogMinute(
        start,
        records + other.records,
        bytes + other.bytes,
        secondMask | other.secondMask,
        cancelled + other.cancelled);
  }

  /** The fraction of this minute's due seconds that lies between two instants. */
  double fractionBetween(Instant from, Instant to) {
    long seconds = secondMask & maskFrom(from) & ~maskFrom(to);
    return (double) Long.bitCount(seconds) / Math.max(1, Long.bitCount(secondMask));
  }

  /** Selects the second that contains the time, and the later ones. */
  private long maskFrom(Instant time) {
    return -1L << Math.clamp(time.getEpochSecond() - start, 0, SECONDS);
  }
}
