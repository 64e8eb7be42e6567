package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.KafkaErrorClassifier;
import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.SourcePartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the end offsets and the group's commits for all partitions of the delay topics.
 * Thread-safe.
 */
final class GroupProgressReader {
  /** A broker with outdated metadata also reports an unknown topic, but not for this long. */
  private static final Duration DELETED_AFTER = Duration.ofSeconds(15);

  private final Admin admin;
  private final String group;
  private final List<String> topics;
  private final LongSupplier nanos;
  private final Map<String, Long> unknownSinceNanos = new ConcurrentHashMap<>();
  private volatile @Nullable String clusterId;

  GroupProgressReader(Admin admin, String group, Collection<String> topics, LongSupplier nanos) {
    this.nanos = nanos;
    this.admin = admin;
    this.group = group;
    this.topics = List.copyOf(topics);
  }

  /** See {@link io.delayline.relay.intake.MessageSource#readGroupProgress}. */
  Map<SourcePartition, PartitionProgress> read() {
    try {
      Map<TopicPartition, Uuid> topicIds = new HashMap<>();
      Map<TopicPartition, OffsetSpec> online = new HashMap<>();
      for (TopicDescription topic : describeTopics()) {
        topic
            .partitions()
            .forEach(info -> {
              var partition = new TopicPartition(topic.name(), info.partition());
              topicIds.put(partition, topic.topicId());
              if (info.leader() != null
                  && !info.leader().isEmpty()) { // Others would only time out.
                online.put(partition, OffsetSpec.latest());
              }
            });
      }
      ListOffsetsResult highWatermarks =
          admin.listOffsets(online, new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED));
      ListOffsetsResult stable =
          admin.listOffsets(online, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED));
      return read(topicIds, ends(online.keySet(), highWatermarks), ends(online.keySet(), stable));
    } catch (KafkaException e) {
      throw KafkaErrorClassifier.failed("Reading the progress of consumer group " + group, e);
    }
  }

  private Map<SourcePartition, PartitionProgress> read(
      Map<TopicPartition, Uuid> topicIds,
      Map<TopicPartition, Long> ends,
      Map<TopicPartition, Long> stableEnds) {
    var commits = await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
    Map<SourcePartition, PartitionProgress> progress = new HashMap<>();
    topicIds.forEach((partition, topicId) -> {
      OffsetAndMetadata commit = commits.get(partition);
      Long end = ends.get(partition);
      progress.put(
          new SourcePartition(partition.topic(), partition.partition()),
          new PartitionProgress(
              end == null ? OptionalLong.empty() : OptionalLong.of(end),
              stableEnds.getOrDefault(partition, Long.MAX_VALUE),
              commit == null || PartitionPositions.isOfDeletedTopic(commit, clusterId(), topicId)
                  ? PartitionOffsets.at(0)
                  : ReadAheadMetadata.offsetsOf(commit)));
    });
    return progress;
  }

  /** See {@link io.delayline.relay.intake.MessageSource#groupHasMembers}. */
  boolean hasMembers() {
    try {
      return await(admin.describeConsumerGroups(List.of(group)).all()).values().stream()
          .anyMatch(description -> !description.members().isEmpty());
    } catch (KafkaException e) {
      return false; // A new group does not exist yet.
    }
  }

  /** Omits deleted topics, which have no requests left to wait for. */
  private List<TopicDescription> describeTopics() {
    List<TopicDescription> existing = new ArrayList<>();
    for (var topic : admin.describeTopics(topics).topicNameValues().entrySet()) {
      try {
        existing.add(await(topic.getValue()));
        unknownSinceNanos.remove(topic.getKey());
      } catch (UnknownTopicOrPartitionException e) {
        long now = nanos.getAsLong();
        if (now - unknownSinceNanos.computeIfAbsent(topic.getKey(), _ -> now)
            < DELETED_AFTER.toNanos()) {
          throw e;
        }
      }
    }
    return existing;
  }

  private static Map<TopicPartition, Long> ends(
      Set<TopicPartition> partitions, ListOffsetsResult result) {
    Map<TopicPartition, Long> ends = new HashMap<>();
    for (TopicPartition partition : partitions) {
      try {
        ends.put(partition, await(result.partitionResult(partition)).offset());
      } catch (KafkaException e) {
        // The partition counts as offline, and its owner reports the cause.
      }
    }
    return ends;
  }

  private String clusterId() {
    String id = clusterId;
    if (id == null) {
      id = String.valueOf(await(admin.describeCluster().clusterId()));
      clusterId = id;
    }
    return id;
  }

  /** The client's own timeout ends the wait. */
  private static <T> T await(KafkaFuture<T> result) {
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KafkaException("interrupted", e);
    }
  }
}
