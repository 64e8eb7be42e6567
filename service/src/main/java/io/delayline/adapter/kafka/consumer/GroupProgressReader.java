package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.KafkaErrorClassifier;
import io.delayline.model.SourcePartition;
import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.PartitionOffsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the end offsets and the group's commits for all partitions of the delay topics.
 *
 * <p>A topic that an ACL denies may still hold unread requests, but must not hide the progress of
 * the other topics. Its last known partitions count as offline, and keep their last known commits.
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
  private volatile Map<SourcePartition, PartitionProgress> lastReading = Map.of();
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
      Set<String> denied = new HashSet<>();
      Map<TopicPartition, Uuid> topicIds = new HashMap<>();
      Map<TopicPartition, OffsetSpec> online = new HashMap<>();
      for (TopicDescription topic : describeTopics(denied)) {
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
      Map<SourcePartition, PartitionProgress> progress =
          read(
              topicIds,
              ends(online.keySet(), highWatermarks, denied),
              ends(online.keySet(), stable, denied));
      denied.forEach(topic -> markOffline(topic, progress));
      lastReading = Map.copyOf(progress);
      return progress;
    } catch (KafkaException e) {
      throw KafkaErrorClassifier.failed("Reading the progress of consumer group " + group, e);
    }
  }

  private Map<SourcePartition, PartitionProgress> read(
      Map<TopicPartition, Uuid> topicIds,
      Map<TopicPartition, Long> ends,
      Map<TopicPartition, Long> stableEnds) {
    var commits = commits(topicIds.keySet());
    Map<SourcePartition, PartitionProgress> progress = new HashMap<>();
    topicIds.forEach((partition, topicId) -> {
      var source = new SourcePartition(partition.topic(), partition.partition());
      if (!commits.containsKey(partition)) {
        progress.put(source, offline(source));
        return;
      }
      OffsetAndMetadata commit = commits.get(partition);
      Long end = ends.get(partition);
      progress.put(
          source,
          new PartitionProgress(
              end == null ? OptionalLong.empty() : OptionalLong.of(end),
              stableEnds.getOrDefault(partition, Long.MAX_VALUE),
              commit == null || PartitionPositions.isOfDeletedTopic(commit, clusterId(), topicId)
                  ? PartitionOffsets.at(0)
                  : ReadAheadMetadata.offsetsOf(commit)));
    });
    return progress;
  }

  /**
   * Maps a partition without a commit to null, and omits a denied one. The request names the
   * partitions, because the answer for a whole group omits both.
   */
  private Map<TopicPartition, OffsetAndMetadata> commits(Set<TopicPartition> partitions) {
    var request = Map.of(group, new ListConsumerGroupOffsetsSpec().topicPartitions(partitions));
    return await(admin.listConsumerGroupOffsets(request).partitionsToOffsetAndMetadata(group));
  }

  /** Every topic has a partition 0, which stands for a topic that was never described. */
  private void markOffline(String topic, Map<SourcePartition, PartitionProgress> progress) {
    Set<SourcePartition> known = new HashSet<>(lastReading.keySet());
    known.addAll(progress.keySet());
    known.add(new SourcePartition(topic, 0));
    known.stream()
        .filter(partition -> partition.topic().equals(topic))
        .forEach(partition -> progress.put(partition, offline(partition)));
  }

  /** Repeats the last commit, because any change of it would count as progress of the group. */
  private PartitionProgress offline(SourcePartition partition) {
    PartitionProgress last = lastReading.get(partition);
    return new PartitionProgress(
        OptionalLong.empty(),
        Long.MAX_VALUE,
        last == null ? PartitionOffsets.at(0) : last.committed());
  }

  /** Empty if the call fails, as it does for a new group that does not exist yet. */
  Optional<ConsumerGroupDescription> describeGroup() {
    try {
      return Optional.ofNullable(
          await(admin.describeConsumerGroups(List.of(group)).all()).get(group));
    } catch (KafkaException e) {
      return Optional.empty();
    }
  }

  /** Returns no ids if the group cannot be described. */
  Set<String> memberIds() {
    return describeGroup().stream()
        .flatMap(found -> found.members().stream())
        .map(MemberDescription::consumerId)
        .collect(Collectors.toSet());
  }

  /** Omits deleted topics, which have no requests left to wait for, and collects denied ones. */
  private List<TopicDescription> describeTopics(Set<String> denied) {
    List<TopicDescription> existing = new ArrayList<>();
    for (var topic : admin.describeTopics(topics).topicNameValues().entrySet()) {
      try {
        existing.add(await(topic.getValue()));
        unknownSinceNanos.remove(topic.getKey());
      } catch (TopicAuthorizationException e) {
        denied.add(topic.getKey());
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
      Set<TopicPartition> partitions, ListOffsetsResult result, Set<String> denied) {
    Map<TopicPartition, Long> ends = new HashMap<>();
    for (TopicPartition partition : partitions) {
      try {
        ends.put(partition, await(result.partitionResult(partition)).offset());
      } catch (TopicAuthorizationException e) {
        denied.add(partition.topic());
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
