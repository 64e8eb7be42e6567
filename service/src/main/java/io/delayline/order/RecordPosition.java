package io.delayline.order;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import java.time.Duration;
import java.time.Instant;

/**
 * Where and when a record was written. To compare two positions, use a {@link WriteOrder}.
 *
 * @param timestamp the record's timestamp, in millisecond precision. A producer may have set it.
 */
public record RecordPosition(Instant timestamp, RecordOrigin origin) {
  /** A timestamp that is further ahead comes from a wrong clock. */
  public static final Duration MAX_TIMESTAMP_AHEAD = Duration.ofMinutes(1);

  /** The length of a sort key without its topic. */
  private static final int SORT_KEY_CHARS = 47;

  public static RecordPosition of(SourceRecord record) {
    return new RecordPosition(record.timestamp(), record.origin());
  }

  /**
   * Returns text that sorts by timestamp, delay topic, partition and offset. The text is stored.
   */
  public String sortKey() {
    StringBuilder key = new StringBuilder(SORT_KEY_CHARS + origin.topic().length());
    appendTime(key, timestamp).append(' ').append(origin.topic()).append(' ');
    appendPadded(key, origin.partition(), 10).append(' ');
    return appendPadded(key, origin.offset(), 19).toString();
  }

  /** Returns the start of the sort keys with this timestamp. */
  public static String sortKeyPrefix(Instant timestamp) {
    return appendTime(new StringBuilder(), timestamp).toString();
  }

  private static StringBuilder appendTime(StringBuilder key, Instant timestamp) {
    return appendPadded(key, Math.max(0, timestamp.toEpochMilli()), 15);
  }

  /** Every comparison of index entries calls this, and {@link String#format} is much slower. */
  private static StringBuilder appendPadded(StringBuilder key, long number, int width) {
    String digits = Long.toString(number);
    return key.repeat('0', Math.max(0, width - digits.length())).append(digits);
  }

  /** Records with equal timestamps in different partitions have no order. */
  boolean isStampedAfter(RecordPosition other) {
    if (!timestamp.equals(other.timestamp)) {
      return timestamp.isAfter(other.timestamp);
    }
    return sharesPartition(other) && origin.offset() > other.origin.offset();
  }

  public boolean sharesPartition(RecordPosition other) {
    return origin.topic().equals(other.origin.topic())
        && origin.partition() == other.origin.partition();
  }
}
