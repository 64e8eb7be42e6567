package io.delayline.ops.recovery;

import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** What a recovery reads from Kafka, and the one thing that it writes there. Thread-safe. */
public interface RecoveryKafka {

  /**
   * Visits a topic's committed records up to its present end.
   *
   * @param since the timestamp to seek to; empty for the beginning
   */
  void read(String topic, Optional<Instant> since, Consumer<SourceRecord> visitor);

  /** Reads the committed offsets and the end offsets, to which the other methods refer. */
  void readOffsets();

  /** Whether the group has committed other offsets since {@link #readOffsets}. */
  boolean haveOffsetsMoved();

  /** Whether this record of a delay topic was written after {@link #readOffsets}. */
  boolean isNew(SourceRecord record);

  /**
   * Returns the time since which the latest offset commits rule out an irregular record. Empty
   * unless every commit carries such a time, and has passed every record that is not {@linkplain
   * #isNew new}.
   */
  Optional<Instant> regularSince();

  /** Whether the next replica skips this record of a delay topic. */
  boolean isSettled(SourceRecord record);

  /**
   * Returns the time since which the delay topics have all their records; empty if they have never
   * deleted one.
   */
  Optional<Instant> completeSince();

  /**
   * Returns the time since which a target or dead-letter topic has every record that the relay
   * wrote to it; empty if it has never deleted one, and {@link Instant#MAX} if it is compacted.
   *
   * <p>Throws a {@code KafkaException}, {@code ConfigurationException} or {@code
   * ServiceUnavailableException} if that is unknown, for example without {@code DescribeConfigs}.
   */
  Optional<Instant> completeSince(String topic);

  /** The number of offsets that the delay topics hold. */
  long delayTopicRecords();

  /** The number of members of the relay's consumer group. */
  int runningReplicas();

  /**
   * Whether the group has lost the offsets of a topic. Its records before the damage then count as
   * settled, and {@link #commitExpiredOffsets} makes that true.
   */
  boolean haveOffsetsExpired();

  /** Lets the records before this offset count as settled too. Nothing may be read meanwhile. */
  void raiseExpiredOffset(SourcePartition partition, long offset);

  void commitExpiredOffsets();
}
