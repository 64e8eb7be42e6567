package io.delayline.ops.source;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.intake.RecordReader;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads records outside the consumer group. It throws as {@link Cluster} does. Not thread-safe. */
public interface TopicReader extends RecordReader, AutoCloseable {

  /**
   * Visits records, in order within each partition, until {@code visitor} returns false. The scan
   * then goes on with the next topic.
   *
   * @return whether every record was visited
   */
  boolean scan(Scan scan, Predicate<SourceRecord> visitor);

  /** Returns the first record in a range of offsets, whose end is exclusive. */
  Optional<SourceRecord> readFirst(SourcePartition partition, long offset, long end);

  /**
   * Returns empty if the partition does not exist, or has no record at this offset. Reads of nearby
   * offsets share their requests, so a record may be returned after its deletion.
   */
  @Override
  default Optional<SourceRecord> read(RecordOrigin position) {
    return readFirst(SourcePartition.of(position), position.offset(), position.offset() + 1);
  }

  /** Returns a view of {@link #read} that waits only this long for each answer of a broker. */
  RecordReader withTimeout(Duration timeout);

  @Override
  void close();
}
