package io.delayline.ops.fact.topic;

import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.source.PartitionRange;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the size of partitions by the records that a command has read anyway. Not every cluster
 * tells the size. Not thread-safe.
 */
public final class PartitionSizes {
  /** The header of a batch, in case each record has its own. */
  private static final int BATCH_BYTES = 61;

  private record Read(long records, long bytes) {}

  private final Map<SourcePartition, Read> byPartition = new HashMap<>();

  /** Call it at most once for each record. */
  public void add(SourceRecord record) {
    byPartition.merge(
        SourcePartition.of(record.origin()),
        new Read(1, record.footprint() + BATCH_BYTES),
        (one, other) -> new Read(one.records + other.records, one.bytes + other.bytes));
  }

  /** Returns the most bytes that a partition can hold, if each unread offset is a full batch. */
  double atMost(PartitionRange range, long maxBatchBytes) {
    Read read = byPartition.getOrDefault(range.partition(), new Read(0, 0));
    long unread = Math.max(0, range.end() - range.begin() - read.records);
    return read.bytes + (double) unread * maxBatchBytes;
  }
}
