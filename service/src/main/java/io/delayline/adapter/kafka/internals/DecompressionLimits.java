package io.delayline.adapter.kafka.internals;

/**
 * Limits the decompressed size of one record and of one poll. Used by the polling thread only.
 *
 * <p>The zstd window and the message formats before Kafka 0.11 are not limited. A snappy block may
 * have three times the limit of a record; above that, its whole batch is skipped. Skipping a record
 * still costs the time to decompress it.
 */
final class DecompressionLimits {
  /** A record's size limit divided by this number is the most headers that the record may have. */
  private static final int BYTES_PER_HEADER = 64;

  private static final int POLL_BYTES = 8 << 20;

  private final int maxRecordBytes;
  private long polledBytes;

  DecompressionLimits(int maxRecordBytes) {
    this.maxRecordBytes = maxRecordBytes;
  }

  int maxRecordBytes() {
    return maxRecordBytes;
  }

  int maxHeaders() {
    return maxRecordBytes / BYTES_PER_HEADER;
  }

  void beginPoll() {
    polledBytes = 0;
  }

  /** Whether the current poll has capacity for a record. The first record always fits. */
  boolean fitsPoll(int recordBytes) {
    return polledBytes == 0 || polledBytes + recordBytes <= POLL_BYTES;
  }

  void addToPoll(long bytes) {
    polledBytes += bytes;
  }
}
