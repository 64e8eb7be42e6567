package io.delayline.ops.fact.topic;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag.PartitionLag;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Tells how far back a topic is complete.
 *
 * @param group any consumer group that may be described
 */
public record TopicRetention(KafkaSettings kafka, String group) {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** Returns the latest time at which a partition begins that has lost records, if any has. */
  public Optional<Instant> oldestAfterDeletion(Collection<String> topics) {
    return completeSince(ConsumerGroupLag.of(kafka, group, topics, TIMEOUT), (_, oldest) -> oldest);
  }

  /**
   * Returns the time since which the topic has every record that the relay wrote to it. A partition
   * that was idle is complete for its whole retention period, although its oldest record is
   * younger. A delivery's timestamp is the time at which the relay wrote it.
   */
  public Optional<Instant> completeSince(String topic) {
    try (ClusterAdmin admin = new KafkaClientFactory(kafka).admin(TIMEOUT)) {
      Map<String, String> configs = admin.topicConfigs(topic);
      String policy = configs.get(TopicConfig.CLEANUP_POLICY_CONFIG);
      if (policy == null) {
        throw new ConfigurationException(
            KafkaProblems.denied(
                "DescribeConfigs", "DescribeTopicDynamicConfiguration", "topic " + topic));
      }
      if (policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT)) {
        return Optional.of(Instant.MAX);
      }
      long millis = Long.parseLong(configs.getOrDefault(TopicConfig.RETENTION_MS_CONFIG, "-1"));
      long bytes = Long.parseLong(configs.getOrDefault(TopicConfig.RETENTION_BYTES_CONFIG, "-1"));
      Instant retained = Instant.now().minusMillis(millis);
      boolean onlyByAge = millis >= 0 && bytes < 0;
      return completeSince(
          ConsumerGroupLag.of(kafka, group, List.of(topic), TIMEOUT),
          (partition, oldest) ->
              onlyByAge && retained.isBefore(oldest) && !mayHaveDeletedEarly(admin, partition)
                  ? retained
                  : oldest);
    }
  }

  /**
   * Kafka does not say when a deleted record was written, so this starts from the oldest that
   * remains.
   *
   * @param since maps a partition and the time of its oldest record to the partition's result
   */
  private Optional<Instant> completeSince(
      List<PartitionLag> all, BiFunction<PartitionLag, Instant, Instant> since) {
    try (var consumer = OperatorClients.consumer(kafka)) {
      return all.stream()
          .filter(partition -> partition.begin() > 0)
          .map(partition -> {
            TopicPartition key = key(partition);
            OffsetAndTimestamp oldest = consumer.offsetsForTimes(Map.of(key, 0L)).get(key);
            return since.apply(
                partition,
                oldest == null
                    ? Instant.now().truncatedTo(ChronoUnit.SECONDS)
                    : Instant.ofEpochMilli(oldest.timestamp()));
          })
          .max(Comparator.naturalOrder());
    }
  }

  /**
   * The configs show neither a {@code deleteRecords} call nor a retention that was shorter. Both
   * leave a partition with fewer records than its recent producers have written.
   */
  private static boolean mayHaveDeletedEarly(ClusterAdmin admin, PartitionLag partition) {
    try {
      return admin.recordsOfActiveProducers(key(partition)) > partition.end() - partition.begin();
    } catch (KafkaException _) {
      return true; // Not every cluster describes its producers.
    }
  }

  private static TopicPartition key(PartitionLag partition) {
    return new TopicPartition(partition.topic(), partition.partition());
  }
}
