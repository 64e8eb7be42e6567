package io.delayline.adapter.kafka.admin;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.feature.installation.ConsumerGroups;
import io.delayline.feature.journal.JournalEntry.SavedOffsets.Commit;
import io.delayline.model.CallRefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Examines consumer groups with an admin client, which the caller closes. Thread-safe. */
public record KafkaConsumerGroups(ClusterAdmin admin, KafkaSettings settings)
    implements ConsumerGroups {

  /** Only an ACL for all groups allows a client to describe this one. */
  private static final String ABSENT_GROUP = "absent-group-for-a-permission-check";

  /**
   * A search of all groups connects to every broker, which can take long on a serverless cluster.
   * Kafka's own tool allows this much.
   */
  static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(30);

  @Override
  public String clusterId() {
    return call("Describing the Kafka cluster", admin::clusterId);
  }

  @Override
  public List<String> members(String group) {
    return call(
        "Describing Kafka consumer group " + group,
        () -> {
          try {
            return admin.describeGroup(group).members().stream()
                .map(member -> member.host().substring(member.host().indexOf('/') + 1))
                .distinct()
                .toList();
          } catch (GroupIdNotFoundException _) {
            return List.of();
          }
        });
  }

  @Override
  public Set<String> committedTopics(String group) {
    return offsets(group).keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
  }

  private Map<TopicPartition, OffsetAndMetadata> offsets(String group) {
    return call(
        "Reading the offsets of Kafka consumer group " + group,
        () -> {
          try {
            return admin.committedOffsets(group);
          } catch (GroupIdNotFoundException _) {
            return Map.of();
          }
        });
  }

  @Override
  public boolean hasReplicaCommits(String group, Set<String> topics) {
    Predicate<OffsetAndMetadata> isOfReplica = replicaCommits(clusterId());
    return offsets(group).entrySet().stream()
        .anyMatch(it -> topics.contains(it.getKey().topic()) && isOfReplica.test(it.getValue()));
  }

  /** A replica's commits end with the id of the log. */
  private static Predicate<OffsetAndMetadata> replicaCommits(String cluster) {
    Pattern logId = Pattern.compile("(?:.* )?" + Pattern.quote(cluster) + "/\\S+");
    return commit -> logId.matcher(commit.metadata()).matches();
  }

  @Override
  public boolean copyOffsets(Set<String> from, String to, Set<String> topics) {
    Map<TopicPartition, OffsetAndMetadata> before = offsets(to);
    Map<TopicPartition, OffsetAndMetadata> highest = new HashMap<>(before);
    for (String group : from) {
      offsets(group)
          .forEach((partition, commit) ->
              highest.merge(partition, commit, (a, b) -> a.offset() > b.offset() ? a : b));
    }
    highest
        .entrySet()
        .removeIf(it ->
            !topics.contains(it.getKey().topic()) || it.getValue().equals(before.get(it.getKey())));
    if (!highest.isEmpty()) {
      commit(to, highest);
    }
    return !highest.isEmpty();
  }

  @Override
  public Map<Integer, Commit> commits(String group, String topic) {
    return offsets(group).entrySet().stream()
        .filter(it -> it.getKey().topic().equals(topic))
        .collect(
            Collectors.toMap(
                it -> it.getKey().partition(),
                it -> new Commit(it.getValue().offset(), it.getValue().metadata())));
  }

  @Override
  public void commit(String group, String topic, Map<Integer, Commit> partitions) {
    commit(
        group,
        partitions.entrySet().stream()
            .collect(
                Collectors.toMap(
                    it -> new TopicPartition(topic, it.getKey()),
                    it ->
                        new OffsetAndMetadata(it.getValue().offset(), it.getValue().metadata()))));
  }

  private void commit(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
    call(
        "Setting the offsets of Kafka consumer group " + group,
        () -> {
          admin.commitOffsets(group, offsets);
          return true;
        });
  }

  @Override
  public Map<Integer, Long> endOffsets(String topic) {
    return offsetsOfPartitions(topic, Map.of()).stream()
        .collect(Collectors.toMap(it -> it.partition(), it -> it.end()));
  }

  @Override
  public List<FirstRecord> firstRecordsWithoutOffset(String group, String topic) {
    var partitions =
        offsetsOfPartitions(topic, offsets(group)).stream()
            .filter(it -> it.committed().isEmpty())
            .toList();
    return call("Reading Kafka topic " + topic, () -> FirstRecordReader.read(settings, partitions));
  }

  @Override
  public long deletedUnread(String group, String topic) {
    return offsetsOfPartitions(topic, offsets(group)).stream()
        .mapToLong(it -> Math.max(0, it.begin() - it.committed().orElse(it.begin())))
        .sum();
  }

  @Override
  public String logId(String topic) {
    Uuid id = call("Describing Kafka topic " + topic, () -> admin.describeTopic(topic)).topicId();
    return clusterId() + "/" + (Uuid.ZERO_UUID.equals(id) ? topic : id);
  }

  @Override
  public long lag(String group, String topic) {
    Map<TopicPartition, OffsetAndMetadata> committed = offsets(group);
    if (committed.keySet().stream().anyMatch(partition -> partition.topic().equals(topic))) {
      return lag(topic, committed);
    }
    return call("Describing Kafka topic " + topic, () -> lagWithoutOffsets(topic));
  }

  /** Kafka silently omits the offsets of a topic that the client may not describe. */
  private long lagWithoutOffsets(String topic) {
    try {
      var _ = admin.describeTopic(topic);
      return 0;
    } catch (UnknownTopicOrPartitionException _) {
      return 0;
    } catch (TopicAuthorizationException _) {
      throw new CallRefusedException(
          KafkaProblems.denied("Describe", "DescribeTopic", "topic " + topic));
    }
  }

  @Override
  public boolean hasRecords(String topic) {
    return lag(topic, Map.of()) > 0;
  }

  private long lag(String topic, Map<TopicPartition, OffsetAndMetadata> committed) {
    return offsetsOfPartitions(topic, committed).stream()
        .mapToLong(ConsumerGroupLag.PartitionLag::lag)
        .sum();
  }

  private List<ConsumerGroupLag.PartitionLag> offsetsOfPartitions(
      String topic, Map<TopicPartition, OffsetAndMetadata> committed) {
    return call(
        "Reading the offsets of Kafka topic " + topic,
        () -> ConsumerGroupLag.of(partitions(Set.of(topic)), admin, committed));
  }

  private List<TopicPartition> partitions(Set<String> topics) {
    return topics.stream()
        .flatMap(topic ->
            IntStream.range(0, partitionCount(topic))
                .mapToObj(partition -> new TopicPartition(topic, partition)))
        .toList();
  }

  /** A deleted topic has no records and no readers. {@link TopicValidator} reports it. */
  private int partitionCount(String topic) {
    try {
      return admin.partitionCount(topic);
    } catch (UnknownTopicOrPartitionException _) {
      return 0;
    }
  }

  @Override
  public List<TopicReader> readers(Set<String> topics) {
    return call("Listing Kafka consumer groups", () -> listReaders(topics));
  }

  @Override
  public void requireAllVisible() {
    call(
        "Describing other Kafka consumer groups",
        () -> {
          try {
            return Optional.of(admin.describeGroup(ABSENT_GROUP));
          } catch (GroupIdNotFoundException _) {
            return Optional.empty();
          } catch (GroupAuthorizationException e) {
            throw new CallRefusedException(
                "Kafka hides other consumer groups from these credentials. Grant Describe on all"
                    + " groups.",
                e);
          }
        });
  }

  /**
   * Replicas are known by the log id in their commits or, if a tool has made those, by their client
   * id.
   */
  private List<TopicReader> listReaders(Set<String> topics) {
    ClusterAdmin search = admin.withTimeout(SEARCH_TIMEOUT);
    List<String> all = search.consumerGroups();
    if (all.isEmpty()) {
      return List.of();
    }
    var offsets = search.committedOffsets(all, partitions(topics));
    List<String> groups =
        all.stream().filter(group -> !offsets.getOrDefault(group, Map.of()).isEmpty()).toList();
    if (groups.isEmpty()) {
      return List.of();
    }
    Predicate<OffsetAndMetadata> isOfReplica = replicaCommits(admin.clusterId());
    List<TopicReader> readers = new ArrayList<>();
    Map<String, ConsumerGroupDescription> described = search.describeGroups(groups);
    for (String group : groups) {
      Optional<ConsumerGroupDescription> description = Optional.ofNullable(described.get(group));
      Stream<String> committed =
          offsets.getOrDefault(group, Map.of()).entrySet().stream()
              .filter(commit -> isOfReplica.test(commit.getValue()))
              .map(commit -> commit.getKey().topic());
      Stream<String> assigned =
          description.stream()
              .filter(KafkaConsumerGroups::hasReplicas)
              .flatMap(KafkaConsumerGroups::assignedTopics);
      // A group of replicas that cannot be described is not known to have stopped.
      Stream.concat(committed, assigned)
          .filter(topics::contains)
          .distinct()
          .map(topic ->
              new TopicReader(
                  group, topic, description.map(it -> isReading(it, topic)).orElse(true)))
          .forEach(readers::add);
    }
    return readers;
  }

  private static boolean hasReplicas(ConsumerGroupDescription group) {
    return group.members().stream()
        .map(MemberDescription::clientId)
        .anyMatch(ConsumerGroupMembers::isReplica);
  }

  private static Stream<String> assignedTopics(ConsumerGroupDescription group) {
    return group.members().stream()
        .flatMap(member -> member.assignment().topicPartitions().stream())
        .map(TopicPartition::topic);
  }

  /**
   * Returns whether the group is consuming the topic. Committed offsets do not show this, because a
   * group keeps them after it has left a topic. A rebalance hides the assignments, so a group with
   * members but no assignments counts as consuming.
   */
  private static boolean isReading(ConsumerGroupDescription group, String topic) {
    List<String> assigned = assignedTopics(group).toList();
    return assigned.isEmpty() ? !group.members().isEmpty() : assigned.contains(topic);
  }

  private <T> T call(String action, Supplier<T> call) {
    try {
      return call.get();
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(settings, action, e);
    }
  }
}
