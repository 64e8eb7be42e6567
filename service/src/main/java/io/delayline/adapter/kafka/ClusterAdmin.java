package io.delayline.adapter.kafka;

import io.delayline.adapter.kafka.internals.AuthenticationRetrier.TransientFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * A blocking admin client. Each call returns within the timeout or throws a {@link KafkaException},
 * except that it waits longer while the brokers limit new connections. Describing a topic never
 * creates it. Thread-safe.
 */
public final class ClusterAdmin implements AutoCloseable {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  /** Lets the client's own timeout, which names the operation, expire first. */
  private static final long GRACE_MS = 500;

  /** How long a request is repeated while the brokers reject connections. */
  private static final Duration REJECTION_TIMEOUT = Duration.ofSeconds(15);

  private final Admin admin;
  private final int timeoutMs;
  private final Supplier<Optional<TransientFailure>> lastFailure;

  public ClusterAdmin(
      Admin admin, Duration timeout, Supplier<Optional<TransientFailure>> lastFailure) {
    this.admin = admin;
    this.timeoutMs = Math.toIntExact(timeout.toMillis());
    this.lastFailure = lastFailure;
  }

  /** Shares this client's connections. Closing either one closes both. */
  public ClusterAdmin withTimeout(Duration timeout) {
    return new ClusterAdmin(admin, timeout, lastFailure);
  }

  public String clusterId() {
    return await(() -> requestClusterId(timeoutMs));
  }

  /**
   * Returns when any broker has answered. A request stays with a silent broker until it times out,
   * so a second one follows, which the client sends to a less busy broker.
   */
  public void ping(Duration secondRequestAfter, int timeoutMs) {
    await(
        () -> {
          CompletableFuture<String> first = requestClusterId(timeoutMs);
          return completesWithin(first, secondRequestAfter)
              ? first
              : first.applyToEither(requestClusterId(timeoutMs), id -> id);
        },
        timeoutMs);
  }

  private CompletableFuture<String> requestClusterId(int timeoutMs) {
    var options = new DescribeClusterOptions().timeoutMs(timeoutMs);
    return admin.describeCluster(options).clusterId().toCompletionStage().toCompletableFuture();
  }

  private static boolean completesWithin(Future<?> request, Duration time) {
    try {
      request.get(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | java.util.concurrent.TimeoutException e) {
      // The caller reads the outcome from the future.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return request.isDone();
  }

  public Set<String> topicNames() {
    return await(() -> admin.listTopics(new ListTopicsOptions().timeoutMs(timeoutMs)).names());
  }

  public int partitionCount(String topic) {
    return describeTopic(topic).partitions().size();
  }

  public TopicDescription describeTopic(String topic) {
    DescribeTopicsOptions options = new DescribeTopicsOptions().timeoutMs(timeoutMs);
    try {
      return Objects.requireNonNull(
          await(() -> admin.describeTopics(List.of(topic), options).allTopicNames()).get(topic));
    } catch (UnknownTopicOrPartitionException e) {
      throw new UnknownTopicOrPartitionException(KafkaProblems.missingTopic(topic), e);
    }
  }

  /** Returns the topic's configs; empty without DescribeConfigs permission, which is optional. */
  public Map<String, String> topicConfigs(String topic) {
    return topicConfigEntries(topic).stream()
        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
  }

  /** Like {@link #topicConfigs}, with the source of each value. */
  public List<ConfigEntry> topicConfigEntries(String topic) {
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    DescribeConfigsOptions options = new DescribeConfigsOptions().timeoutMs(timeoutMs);
    try {
      return await(() -> admin.describeConfigs(List.of(resource), options).all()).values().stream()
          .flatMap(config -> config.entries().stream())
          .filter(entry -> entry.value() != null)
          .toList();
    } catch (AuthorizationException e) {
      return List.of();
    }
  }

  /** Returns this principal's operations on a topic; empty if the cluster does not report them. */
  public Set<AclOperation> authorizedOperations(String topic) {
    var options =
        new DescribeTopicsOptions().includeAuthorizedOperations(true).timeoutMs(timeoutMs);
    return await(() -> admin.describeTopics(List.of(topic), options).allTopicNames())
        .values()
        .stream()
        .flatMap(description -> Stream.ofNullable(description.authorizedOperations()))
        .flatMap(Set::stream)
        .collect(Collectors.toSet());
  }

  /**
   * Whether this principal may join a group. The probe removes a nonexistent member, which needs
   * the same permission and changes nothing.
   */
  public boolean mayJoin(String group) {
    var absentMember = new MemberToRemove("permission-check-" + UUID.randomUUID());
    var options =
        new RemoveMembersFromConsumerGroupOptions(List.of(absentMember)).timeoutMs(timeoutMs);
    try {
      await(() -> admin.removeMembersFromConsumerGroup(group, options).memberResult(absentMember));
      return true;
    } catch (GroupAuthorizationException e) {
      return false;
    } catch (UnknownMemberIdException | GroupIdNotFoundException e) {
      return true;
    }
  }

  /** Returns the consumer groups that this principal may describe. Fails if any broker does. */
  public List<String> consumerGroups() {
    var options = ListGroupsOptions.forConsumerGroups().timeoutMs(timeoutMs);
    return await(() -> admin.listGroups(options).all()).stream()
        .map(GroupListing::groupId)
        .toList();
  }

  /** Omits partitions without a committed offset. */
  public Map<TopicPartition, OffsetAndMetadata> committedOffsets(String group) {
    var options = new ListConsumerGroupOffsetsOptions().timeoutMs(timeoutMs);
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    await(() -> admin.listConsumerGroupOffsets(group, options).partitionsToOffsetAndMetadata())
        .forEach((partition, offset) -> {
          if (offset != null) {
            offsets.put(partition, offset);
          }
        });
    return offsets;
  }

  /**
   * Returns the committed offsets of several groups in the given partitions, by group. Omits groups
   * that were just deleted, or that this principal may not describe.
   */
  public Map<String, Map<TopicPartition, OffsetAndMetadata>> committedOffsets(
      Collection<String> groups, Collection<TopicPartition> partitions) {
    var spec = new ListConsumerGroupOffsetsSpec().topicPartitions(partitions);
    var specs = groups.stream().distinct().collect(Collectors.toMap(group -> group, _ -> spec));
    var options = new ListConsumerGroupOffsetsOptions().timeoutMs(timeoutMs);
    var result = admin.listConsumerGroupOffsets(specs, options);
    var offsets =
        ofEach(groups, group -> result(result.partitionsToOffsetAndMetadata(group), timeoutMs));
    offsets.replaceAll((_, commits) -> new HashMap<>(commits));
    offsets.values().forEach(commits -> commits.values().removeIf(Objects::isNull));
    return offsets;
  }

  /**
   * Describes several groups, by name. Omits groups that were just deleted, that this principal may
   * not describe, or whose assignments the client cannot parse.
   */
  public Map<String, ConsumerGroupDescription> describeGroups(Collection<String> groups) {
    var options = new DescribeConsumerGroupsOptions().timeoutMs(timeoutMs);
    var described = admin.describeConsumerGroups(groups, options).describedGroups();
    try {
      return ofEach(
          groups, group -> result(Objects.requireNonNull(described.get(group)), timeoutMs));
    } catch (KafkaException e) {
      if (e instanceof ApiException || Thread.currentThread().isInterrupted()) {
        throw e;
      }
      // One malformed assignment fails all groups of the same response.
      Map<String, ConsumerGroupDescription> readable = new TreeMap<>();
      if (groups.size() > 1) {
        groups.forEach(group -> readable.putAll(describeGroups(List.of(group))));
      }
      return readable;
    }
  }

  /** Omits the groups that have just been deleted, or that this principal may not describe. */
  private static <T> Map<String, T> ofEach(Collection<String> groups, Function<String, T> reading) {
    Map<String, T> results = new TreeMap<>();
    for (String group : groups) {
      try {
        results.put(group, reading.apply(group));
      } catch (AuthorizationException | GroupIdNotFoundException expected) {
        // A principal with Describe on the cluster lists groups that it may not describe. A group
        // with group.protocol=consumer also needs Describe on each of its topics (KAFKA-18813).
      }
    }
    return results;
  }

  /** Sets committed offsets. Kafka refuses that while the group has members. */
  public void commitOffsets(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
    var options = new AlterConsumerGroupOffsetsOptions().timeoutMs(timeoutMs);
    await(() -> admin.alterConsumerGroupOffsets(group, offsets, options).all());
  }

  /** Throws {@link GroupIdNotFoundException} if the group does not exist. */
  public ConsumerGroupDescription describeGroup(String group) {
    var options = new DescribeConsumerGroupsOptions().timeoutMs(timeoutMs);
    return await(() -> admin.describeConsumerGroups(List.of(group), options).all())
        .values()
        .iterator()
        .next();
  }

  public Map<TopicPartition, Long> listOffsets(
      Collection<TopicPartition> partitions, OffsetSpec spec) {
    return listOffsets(partitions, spec, IsolationLevel.READ_UNCOMMITTED);
  }

  /** Returns the offsets up to which a {@code read_committed} consumer can read. */
  public Map<TopicPartition, Long> lastStableOffsets(Collection<TopicPartition> partitions) {
    return listOffsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
  }

  private Map<TopicPartition, Long> listOffsets(
      Collection<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation) {
    return requestOffsets(partitions, spec, isolation).entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().offset()));
  }

  /** Returns each partition's first record at or after a time. Omits partitions without one. */
  public Map<TopicPartition, ListOffsetsResultInfo> firstRecordsSince(
      Collection<TopicPartition> partitions, long epochMillis) {
    var spec = OffsetSpec.forTimestamp(epochMillis);
    var found = new HashMap<>(requestOffsets(partitions, spec, IsolationLevel.READ_UNCOMMITTED));
    found.values().removeIf(first -> first.offset() < 0);
    return found;
  }

  private Map<TopicPartition, ListOffsetsResultInfo> requestOffsets(
      Collection<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation) {
    var specs = partitions.stream().collect(Collectors.toMap(each -> each, each -> spec));
    var options = new ListOffsetsOptions(isolation).timeoutMs(timeoutMs);
    return await(() -> admin.listOffsets(specs, options).all());
  }

  /**
   * Returns the number of records that the idempotent producers which a partition remembers have
   * written to it. By default, it remembers a producer for a day after its last write.
   *
   * @param since omits the producers whose last record is older
   */
  public long recordsOfActiveProducers(TopicPartition partition, Instant since) {
    var options = new DescribeProducersOptions().timeoutMs(timeoutMs);
    return await(
            () -> admin.describeProducers(List.of(partition), options).partitionResult(partition))
        .activeProducers()
        .stream()
        .filter(producer -> producer.lastTimestamp() >= since.toEpochMilli())
        .mapToLong(producer -> producer.lastSequence() + 1L)
        .sum();
  }

  public void createTopic(NewTopic topic) {
    CreateTopicsOptions options = new CreateTopicsOptions().timeoutMs(timeoutMs);
    await(() -> admin.createTopics(List.of(topic), options).all());
  }

  /**
   * Returns the value that a config of this topic would have, without creating it. The result is
   * empty without DescribeConfigs permission. Throws as {@link #createTopic} would.
   */
  public Optional<String> configIfCreated(NewTopic topic, String name) {
    var options = new CreateTopicsOptions().validateOnly(true).timeoutMs(timeoutMs);
    try {
      return Optional.ofNullable(
              await(() -> admin.createTopics(List.of(topic), options).config(topic.name()))
                  .get(name))
          .map(ConfigEntry::value);
    } catch (AuthorizationException | UnsupportedVersionException e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    admin.close(CLOSE_TIMEOUT);
  }

  private <T> T await(Supplier<Future<T>> request) {
    return await(request, timeoutMs);
  }

  private <T> T await(Supplier<Future<T>> request, int timeoutMs) {
    long start = System.nanoTime();
    while (true) {
      long attemptedAt = System.nanoTime();
      try {
        return result(request.get(), timeoutMs);
      } catch (TimeoutException e) {
        TransientFailure last =
            lastFailure
                .get()
                .filter(failure -> failure.atNanos() - attemptedAt >= 0)
                .orElseThrow(() -> e);
        if (System.nanoTime() - start >= REJECTION_TIMEOUT.toNanos()) {
          throw new TimeoutException(
              "the brokers keep rejecting new connections: " + last.cause(), e);
        }
      }
    }
  }

  private static <T> T result(Future<T> future, int timeoutMs) {
    try {
      return future.get(timeoutMs + GRACE_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof KafkaException cause) {
        throw cause;
      }
      throw new KafkaException(e.getCause());
    } catch (java.util.concurrent.TimeoutException e) {
      throw new TimeoutException("the request timed out", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KafkaException("interrupted", e);
    }
  }
}
