package io.delayline.adapter.kafka.admin;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.ServiceUnavailableException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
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
    /** An upper bound on the number of unsettled records. */
    public long lag() {
      return Math.max(0, end - Math.max(begin, committed.orElse(begin)));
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
