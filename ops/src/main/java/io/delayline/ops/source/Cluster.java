package io.delayline.ops.source;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.model.CallRefusedException;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.TopicSpec;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * An installation's Kafka cluster, and the replicas' consumer group in it. Thread-safe.
 *
 * <p>A call throws {@link ConfigurationException} if no address is set or a topic is missing,
 * {@link CallRefusedException} if a permission is missing, and {@link ServiceUnavailableException}
 * for any other failure. Only the producers throw Kafka's own exceptions.
 */
public interface Cluster extends AutoCloseable {

  /** Returns the same cluster with another timeout for each request. Readers keep theirs. */
  Cluster withTimeout(Duration timeout);

  KafkaSettings settings();

  Set<String> topicNames();

  /** Returns empty if the topic does not exist. */
  OptionalInt partitionCount(String topic);

  /** Returns an existing topic's configs; none without the DescribeConfigs permission. */
  Map<String, String> configs(String topic);

  /**
   * Creates a topic with the cluster's replication factor, and waits until it is visible.
   *
   * @return false if the topic already exists; it is not changed
   */
  boolean create(TopicSpec topic, Map<String, String> configs);

  /** Returns the offsets of every partition of the topics, in order. */
  List<PartitionRange> ranges(Collection<String> topics);

  /** Returns each partition's first record at or after a time. Omits partitions without one. */
  Map<SourcePartition, RecordPosition> firstSince(
      Collection<SourcePartition> partitions, Instant time);

  /**
   * Returns the number of records that the producers which a partition remembers have written to
   * it. It omits those whose last record is older than a time. Empty if the cluster does not say.
   */
  OptionalLong recordsOfActiveProducers(SourcePartition partition, Instant since);

  String groupId();

  /** Returns the group's commits. Omits partitions without one. */
  Map<SourcePartition, GroupCommit> commits();

  /** Whether this principal may set the group's offsets. True if the cluster does not say. */
  boolean mayCommit();

  /** Sets the group's offsets. Kafka refuses that while the group has members. */
  void commit(Map<SourcePartition, Long> offsets);

  ConsumerGroupMembers members();

  /** Opens a reader of committed records. */
  TopicReader reader();

  /** Opens a reader that also sees open and aborted transactions. */
  TopicReader uncommittedReader();

  /** Like {@link TopicReader#scan}, with a reader of its own. */
  default boolean scan(Scan scan, Predicate<SourceRecord> visitor) {
    try (TopicReader reader = reader()) {
      return reader.scan(scan, visitor);
    }
  }

  /** Like {@link #scan}, for a visitor that never ends the scan. */
  default boolean forEach(Scan scan, Consumer<SourceRecord> visitor) {
    return scan(
        scan,
        record -> {
          visitor.accept(record);
          return true;
        });
  }

  /** Like {@link TopicReader#read}, with a reader of its own. */
  default Optional<SourceRecord> read(RecordOrigin position) {
    try (TopicReader reader = reader()) {
      return reader.read(position);
    }
  }

  /** Follows topics from their end or beginning. It reads every record that is produced later. */
  TopicFollower follow(Collection<String> topics, boolean fromBeginning);

  /**
   * Follows topics from their end, and every topic that is created later. Those may belong to other
   * applications, so a failed read is only reported and retried.
   */
  TopicFollower followWithNewTopics(Collection<String> topics, Consumer<String> warnings);

  /** Opens a producer that never creates topics. */
  Producer<byte[], byte[]> producer();

  /** Opens a transactional producer, which fences earlier ones with the same id. */
  Producer<byte[], byte[]> producer(String transactionalId);

  /**
   * Writes at least one record, waits for all acknowledgements, and returns where each one is.
   *
   * @throws ServiceUnavailableException if a write fails; the others may have succeeded
   */
  default List<RecordPosition> produce(List<ProducerRecord<byte[], byte[]>> records) {
    try (var producer = producer()) {
      return RecordWriter.write(producer, records).stream()
          .map(each ->
              new RecordPosition(
                  Instant.ofEpochMilli(each.timestamp()),
                  new RecordOrigin(each.topic(), each.partition(), each.offset())))
          .toList();
    }
  }

  @Override
  void close();
}
