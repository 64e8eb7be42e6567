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

  public static RecordPosition of(SourceRecord record) {
    return new RecordPosition(record.timestamp(), record.origin());
  }

  /**
   * Returns text that sorts by timestamp, delay topic, partition and offset. The text is stored.
   */
  public String sortKey() {
    return sortKeyPrefix(timestamp)
        + " "
        + origin.topic()
        + " "
        + padded(origin.partition(), 10)
        + " "
        + padded(origin.offset(), 19);
  }

  /** Returns the start of the sort keys with this timestamp. */
  public static String sortKeyPrefix(Instant timestamp) {
    return padded(Math.max(0, timestamp.toEpochMilli()), 15);
  }

  /** Every comparison of index entries calls this, and {@link String#format} is much slower. */
  private static String padded(long number, int width) {
    String digits = Long.toString(number);
    return "0".repeat(Math.max(0, width - digits.length())) + digits;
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
