package io.delayline.testrelay;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.config.Config;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The test relay's questions to the Kafka cluster. Every method throws {@link
 * ServiceUnavailableException} if Kafka does not answer or refuses.
 */
final class TestCluster implements AutoCloseable {
  /** Long enough for a broker that is starting on a busy build machine. */
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** A new broker creates its offsets topic on the first request, which then has to be repeated. */
  private static final int RETRY_BACKOFF_MS = 20;

  /** The client id of a replica's consumer starts with this, unless the operator has set one. */
  private static final String REPLICA_CLIENT_ID = "delayline-http-";

  private final Config.TopicSettings topics;
  private final KafkaSettings kafka;
  private final Admin admin;

  TestCluster(Config.TopicSettings topics, KafkaSettings kafka) {
    Map<String, Object> settings = new HashMap<>();
    settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
    settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
    settings.put(AdminClientConfig.RETRY_BACKOFF_MS_CONFIG, RETRY_BACKOFF_MS);
    settings.put(AdminClientConfig.RETRY_BACKOFF_MAX_MS_CONFIG, 5 * RETRY_BACKOFF_MS);
    settings.putAll(kafka.common());
    settings.putAll(kafka.admin());
    this.topics = topics;
    this.kafka = kafka;
    admin = Admin.create(settings);
  }

  void requireReachable() {
    await(admin.describeCluster().clusterId(), "Describing the cluster");
  }

  /** Throws {@link ConfigurationException} if a real relay uses the cluster, or has used it. */
  void requireNoRealRelay() {
    Stream.concat(Stream.of(topics.groupId()), topics.quotedGroupId().stream())
        .forEach(this::requireUnused);
    // A test's settings rarely name the group of an installation that it reaches by mistake.
    var stable = new ListGroupsOptions().inGroupStates(Set.of(GroupState.STABLE));
    for (GroupListing group : await(admin.listGroups(stable).valid(), "Listing consumer groups")) {
      if (group.protocol().equals("consumer")
          && members(group.groupId()).stream().anyMatch(this::isReplicaOfDelayTopic)) {
        throw realRelay(group.groupId(), "has replicas that read the delay topic");
      }
    }
  }

  private void requireUnused(String group) {
    if (!members(group).isEmpty()) {
      throw realRelay(group, "has members");
    }
    var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata();
    if (await(offsets, "Reading the offsets of consumer group " + group).values().stream()
        .anyMatch(Objects::nonNull)) {
      throw realRelay(group, "has committed offsets");
    }
  }

  private Collection<MemberDescription> members(String group) {
    try {
      return await(
              admin.describeConsumerGroups(List.of(group)).all(),
              "Describing consumer group " + group)
          .values()
          .stream()
          .map(ConsumerGroupDescription::members)
          .flatMap(Collection::stream)
          .toList();
    } catch (ServiceUnavailableException e) {
      if (e.getCause() instanceof GroupIdNotFoundException) {
        return List.of();
      }
      throw e;
    }
  }

  private boolean isReplicaOfDelayTopic(MemberDescription member) {
    return member.clientId().startsWith(REPLICA_CLIENT_ID)
        && member.assignment().topicPartitions().stream()
            .anyMatch(partition -> topics.delayTopics().contains(partition.topic()));
  }

  private ConfigurationException realRelay(String group, String evidence) {
    return new ConfigurationException(
        "Consumer group %s %s, so a real relay uses the Kafka cluster at %s. The test relay refuses this cluster, because it would deliver real messages early. Give it a broker that only tests use."
            .formatted(group, evidence, kafka.bootstrapServers()));
  }

  /** Returns the end of every partition of the delay topics, including open transactions. */
  Map<TopicPartition, Long> endOffsets() {
    Map<TopicPartition, OffsetSpec> partitions = new HashMap<>();
    admin
        .describeTopics(topics.delayTopics())
        .topicNameValues()
        .forEach((topic, description) ->
            await(description, "Describing topic " + topic)
                .partitions()
                .forEach(each ->
                    partitions.put(
                        new TopicPartition(topic, each.partition()), OffsetSpec.latest())));
    var options = new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED);
    return await(admin.listOffsets(partitions, options).all(), "Reading the delay topics' offsets")
        .entrySet()
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, end -> end.getValue().offset()));
  }

  private <T> T await(KafkaFuture<T> future, String action) {
    try {
      return future.toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new ServiceUnavailableException(describe(cause, action), cause);
    }
  }

  private String describe(Throwable cause, String action) {
    if (cause instanceof UnknownTopicOrPartitionException) {
      return action + " failed, because a delay topic was deleted. Create it again.";
    }
    KafkaException error =
        cause instanceof KafkaException known ? known : new KafkaException(cause);
    String message = KafkaProblems.unavailable(kafka, action, error).getMessage();
    return cause instanceof TimeoutException && action.contains("consumer group ")
        ? message + " A single broker also needs offsets.topic.replication.factor=1."
        : String.valueOf(message);
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
