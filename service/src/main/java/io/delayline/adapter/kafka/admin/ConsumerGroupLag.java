package io.delayline.adapter.kafka.admin;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.consumer.ReadAheadMetadata;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.intake.PartitionOffsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Queries the lag of the relay's consumer group in the delay topics. */
public final class ConsumerGroupLag {
  private ConsumerGroupLag() {}

  /**
   * The offsets of one partition.
   *
   * @param committed empty if the group never committed or the offset expired; the group then reads
   *     from {@code begin}
   * @param begin the log start offset
   * @param stableEnd the last stable offset, at which the oldest open transaction begins
   * @param end the high watermark
   */
  public record PartitionLag(
      String topic, int partition, OptionalLong committed, long begin, long stableEnd, long end) {
    /** The part of {@link #lag} that no replica can read until a transaction ends. */
    public long behindTransactions() {
      return Math.min(lag(), end - stableEnd);
    }

    /** The part of {@link #lag} that the replicas can read. Only this shows that they are slow. */
    public long readableLag() {
      return lag() - behindTransactions();
    }

    /** An upper bound on the number of unsettled records. */
    public long lag() {
      return Math.max(0, end - Math.max(begin, committed.orElse(begin)));
    }
  }

  /**
   * Returns the offsets of every partition of the topics.
   *
   * @param timeout the timeout of each request
   * @throws ServiceUnavailableException if Kafka is unavailable or denies a request
   */
  public static List<PartitionLag> of(
      KafkaSettings settings, String group, Collection<String> topics, Duration timeout) {
    try (ClusterAdmin admin = new KafkaClientFactory(settings).admin(timeout)) {
      List<TopicPartition> all = new ArrayList<>();
      for (String topic : topics) {
        int partitions = admin.partitionCount(topic);
        for (int partition = 0; partition < partitions; partition++) {
          all.add(new TopicPartition(topic, partition));
        }
      }
      return of(all, admin, admin.committedOffsets(group));
    } catch (KafkaException e) {
      throw unavailable(settings, group, e);
    }
  }

  /**
   * Returns the groups that have an offset in the topic, as far as this principal may describe
   * them.
   *
   * @throws ServiceUnavailableException if Kafka is unavailable
   */
  public static List<String> groupsOf(KafkaSettings settings, String topic) {
    try (ClusterAdmin admin =
        new KafkaClientFactory(settings).admin(KafkaConsumerGroups.SEARCH_TIMEOUT)) {
      return admin.consumerGroups().stream()
          .filter(group -> hasOffsets(admin, group, List.of(topic)))
          .toList();
    } catch (KafkaException e) {
      throw KafkaProblems.startupFailure(settings, "Listing Kafka consumer groups", e);
    }
  }

  /**
   * Returns whether the group has an offset in any of the topics. A group that this principal may
   * not describe has none that it could use.
   *
   * @throws ServiceUnavailableException if Kafka is unavailable
   */
  public static boolean hasOffsets(
      KafkaSettings settings, String group, Collection<String> topics, Duration timeout) {
    try (ClusterAdmin admin = new KafkaClientFactory(settings).admin(timeout)) {
      return hasOffsets(admin, group, topics);
    } catch (KafkaException e) {
      throw KafkaProblems.startupFailure(
          settings, "Reading the offsets of Kafka consumer group " + group, e);
    }
  }

  private static boolean hasOffsets(ClusterAdmin admin, String group, Collection<String> topics) {
    try {
      return admin.committedOffsets(group).keySet().stream()
          .map(TopicPartition::topic)
          .anyMatch(topics::contains);
    } catch (GroupAuthorizationException | GroupIdNotFoundException e) {
      return false;
    }
  }

  /**
   * Returns how far the group has committed each partition, including its read-ahead.
   *
   * @throws ServiceUnavailableException if Kafka is unavailable or denies the request
   */
  public static Map<TopicPartition, PartitionOffsets> committed(
      KafkaSettings settings, ClusterAdmin admin, String group) {
    try {
      return admin.committedOffsets(group).entrySet().stream()
          .collect(
              Collectors.toMap(
                  Map.Entry::getKey, commit -> ReadAheadMetadata.offsetsOf(commit.getValue())));
    } catch (KafkaException e) {
      throw unavailable(settings, group, e);
    }
  }

  private static ServiceUnavailableException unavailable(
      KafkaSettings settings, String group, KafkaException cause) {
    return KafkaProblems.unavailable(
        settings, "Reading the offsets of Kafka consumer group " + group, cause);
  }

  static List<PartitionLag> of(
      List<TopicPartition> partitions,
      ClusterAdmin admin,
      Map<TopicPartition, OffsetAndMetadata> committed) {
    Map<TopicPartition, Long> begins = admin.listOffsets(partitions, OffsetSpec.earliest());
    Map<TopicPartition, Long> stableEnds = admin.lastStableOffsets(partitions);
    Map<TopicPartition, Long> ends = admin.listOffsets(partitions, OffsetSpec.latest());
    return partitions.stream()
        .map(each -> {
          OffsetAndMetadata offset = committed.get(each);
          return new PartitionLag(
              each.topic(),
              each.partition(),
              offset == null ? OptionalLong.empty() : OptionalLong.of(offset.offset()),
              begins.getOrDefault(each, 0L),
              stableEnds.getOrDefault(each, 0L),
              ends.getOrDefault(each, 0L));
        })
        .toList();
  }
}
