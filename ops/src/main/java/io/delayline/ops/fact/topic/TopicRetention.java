package io.delayline.ops.fact.topic;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.model.SourcePartition;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.TopicFacts;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Tells what retention and compaction have removed from a topic. Throws as {@link Cluster} does.
 */
public record TopicRetention(Cluster cluster, InstantSource wall) {
  private static final String RETENTION_MS = "retention.ms";

  /** Kafka's default, for a topic whose configs may not be described. */
  private static final String DEFAULT_RETENTION_MS = "604800000";

  /** Returns the time before which a topic's configs let records expire by age. */
  public static Instant expiresBefore(Map<String, String> configs, Instant now) {
    long millis = Long.parseLong(configs.getOrDefault(RETENTION_MS, DEFAULT_RETENTION_MS));
    return millis < 0 ? Instant.MIN : now.minusMillis(millis);
  }

  /** Returns the latest time at which a partition begins that has lost records, if any has. */
  public Optional<Instant> oldestAfterDeletion(Collection<String> topics) {
    return latestStart(cluster.ranges(topics), (_, oldest) -> oldest);
  }

  /**
   * Returns the time since which the topic has every record that the relay wrote to it: empty if it
   * has never deleted one, and {@link Instant#MAX} if it is compacted. A partition that was idle is
   * complete for its whole retention period, although its oldest record is younger. A delivery's
   * timestamp is the time at which the relay wrote it.
   *
   * @throws ConfigurationException if the topic's configs may not be described
   */
  public Optional<Instant> completeSince(String topic) {
    return completeSince(topic, new PartitionSizes());
  }

  /**
   * Like the other method, with what a reading has seen. A size limit never shrinks a partition
   * below that limit, so a smaller partition has lost its latest deleted record by age.
   */
  public Optional<Instant> completeSince(String topic, PartitionSizes sizes) {
    Map<String, String> configs = cluster.configs(topic);
    String policy = configs.get("cleanup.policy");
    if (policy == null) {
      throw new ConfigurationException(
          KafkaProblems.denied(
              "DescribeConfigs", "DescribeTopicDynamicConfiguration", "topic " + topic));
    }
    if (policy.contains("compact")) {
      return Optional.of(Instant.MAX);
    }
    long millis = Long.parseLong(configs.getOrDefault(RETENTION_MS, "-1"));
    long bytes = Long.parseLong(configs.getOrDefault("retention.bytes", "-1"));
    Instant retained = wall.instant().minusMillis(millis);
    long maxBatchBytes = new TopicFacts(false, 0, configs).maxBatchBytes();
    return latestStart(
        cluster.ranges(List.of(topic)),
        (range, oldest) ->
            millis >= 0
                    && (bytes < 0 || sizes.atMost(range, maxBatchBytes) < bytes)
                    && retained.isBefore(oldest)
                    && !mayHaveDeletedEarly(range, retained)
                ? retained
                : oldest);
  }

  /**
   * Returns the topics that may have deleted a record with this timestamp or a later one. A topic
   * needs no configs to be cleared, if each partition that has lost records still has an older one.
   *
   * @param ranges those of the topics' partitions
   */
  public List<String> mayHaveDeletedSince(
      Collection<PartitionRange> ranges, Instant time, PartitionSizes sizes) {
    List<PartitionRange> cut = withDeletions(ranges);
    Map<SourcePartition, RecordPosition> firsts = firstSince(cut, time);
    return cut.stream()
        .filter(range -> {
          RecordPosition first = firsts.get(range.partition());
          return range.begin() == (first == null ? range.end() : first.origin().offset());
        })
        .map(range -> range.partition().topic())
        .distinct()
        .filter(topic -> mayBeIncomplete(topic, time, sizes))
        .toList();
  }

  private boolean mayBeIncomplete(String topic, Instant since, PartitionSizes sizes) {
    try {
      return completeSince(topic, sizes).filter(since::isBefore).isPresent();
    } catch (ConfigurationException _) {
      return true;
    }
  }

  /**
   * Kafka does not say when a deleted record was written, so this starts from the oldest that
   * remains.
   *
   * @param start maps a partition and the time of its oldest record to the partition's result
   */
  private Optional<Instant> latestStart(
      List<PartitionRange> ranges, BiFunction<PartitionRange, Instant, Instant> start) {
    List<PartitionRange> cut = withDeletions(ranges);
    Map<SourcePartition, RecordPosition> firsts = firstSince(cut, Instant.EPOCH);
    Instant now = wall.instant().truncatedTo(ChronoUnit.SECONDS);
    return cut.stream()
        .map(range -> {
          RecordPosition oldest = firsts.get(range.partition());
          return start.apply(range, oldest == null ? now : oldest.timestamp());
        })
        .max(Comparator.naturalOrder());
  }

  private static List<PartitionRange> withDeletions(Collection<PartitionRange> ranges) {
    return ranges.stream().filter(range -> range.begin() > 0).toList();
  }

  private Map<SourcePartition, RecordPosition> firstSince(
      List<PartitionRange> ranges, Instant time) {
    return ranges.isEmpty()
        ? Map.of()
        : cluster.firstSince(ranges.stream().map(PartitionRange::partition).toList(), time);
  }

  /**
   * The configs show neither a {@code deleteRecords} call nor a retention that was shorter. Both
   * leave a partition with fewer records than its recent producers have written. Not every cluster
   * describes its producers.
   */
  private boolean mayHaveDeletedEarly(PartitionRange range, Instant retained) {
    return cluster.recordsOfActiveProducers(range.partition(), retained).orElse(Long.MAX_VALUE)
        > range.end() - range.begin();
  }
}
