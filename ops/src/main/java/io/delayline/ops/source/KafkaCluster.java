package io.delayline.ops.source;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.adapter.kafka.consumer.ReadAheadMetadata;
import io.delayline.adapter.kafka.consumer.RegularSinceMetadata;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.base.TopicSpec;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reaches a cluster with one admin client and shared consumers, which connect on first use. */
public final class KafkaCluster implements Cluster {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final Supplier<KafkaSettings> settings;
  private final Supplier<String> group;
  private final int httpPort;
  private final Lazy<ClusterAdmin> admin;
  private final Lazy<ClusterAdmin> consumerAdmin;
  private final KafkaReaders readers;
  private final KafkaReaders uncommittedReaders;
  private final Duration timeout;

  /**
   * @param httpPort the HTTP port of replicas that advertise none
   */
  public KafkaCluster(Supplier<KafkaSettings> settings, Supplier<String> group, int httpPort) {
    this.settings = settings;
    this.group = new Lazy<>(group);
    this.httpPort = httpPort;
    this.admin = new Lazy<>(() -> new KafkaClientFactory(settings.get()).admin(TIMEOUT));
    this.consumerAdmin =
        new Lazy<>(() -> OperatorClients.adminLike(settings.get(), settings.get().consumer()));
    Supplier<ClusterAdmin> ofConsumers =
        () ->
            (settings.get().consumer().equals(settings.get().admin()) ? admin : consumerAdmin)
                .get();
    this.readers = new KafkaReaders(settings, ofConsumers, OperatorClients::committedConsumer);
    this.uncommittedReaders =
        new KafkaReaders(settings, ofConsumers, OperatorClients::uncommittedConsumer);
    this.timeout = TIMEOUT;
  }

  private KafkaCluster(KafkaCluster shared, Duration timeout) {
    this.settings = shared.settings;
    this.group = shared.group;
    this.httpPort = shared.httpPort;
    this.admin = shared.admin;
    this.consumerAdmin = shared.consumerAdmin;
    this.readers = shared.readers;
    this.uncommittedReaders = shared.uncommittedReaders;
    this.timeout = timeout;
  }

  @Override
  public Cluster withTimeout(Duration other) {
    return new KafkaCluster(this, other);
  }

  @Override
  public KafkaSettings settings() {
    return settings.get();
  }

  private ClusterAdmin admin() {
    return admin.get().withTimeout(timeout);
  }

  private <T> T call(String action, Supplier<T> request) {
    try {
      return request.get();
    } catch (UnknownTopicOrPartitionException e) {
      throw new ConfigurationException(String.valueOf(e.getMessage()), e);
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(settings(), action, e);
    }
  }

  @Override
  public Set<String> topicNames() {
    return call("Listing the topics", () -> admin().topicNames());
  }

  @Override
  public OptionalInt partitionCount(String topic) {
    return call(
        "Describing topic " + topic,
        () -> {
          try {
            return OptionalInt.of(admin().partitionCount(topic));
          } catch (UnknownTopicOrPartitionException | InvalidTopicException _) {
            return OptionalInt.empty();
          }
        });
  }

  @Override
  public Map<String, String> configs(String topic) {
    return call("Describing topic " + topic, () -> admin().topicConfigs(topic));
  }

  @Override
  public boolean create(TopicSpec topic, Map<String, String> configs) {
    if (partitionCount(topic.name()).isPresent()) {
      return false; // without needing the permission to create it
    }
    try {
      admin()
          .createTopic(
              new NewTopic(topic.name(), Optional.of(topic.partitions()), Optional.empty())
                  .configs(configs));
    } catch (TopicExistsException _) {
      return false;
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(settings(), "Creating topic " + topic.name(), e);
    }
    Deadline deadline = Deadline.after(TIMEOUT);
    while (partitionCount(topic.name()).isEmpty()) {
      if (deadline.hasPassed()) {
        throw new ServiceUnavailableException(
            "Kafka created topic %s, but its brokers do not list it yet. Check the brokers and run the command again."
                .formatted(topic.name()));
      }
      Deadline.after(POLL_INTERVAL).await();
    }
    return true;
  }

  @Override
  public List<PartitionRange> ranges(Collection<String> topics) {
    return call(
        "Reading the offsets of " + String.join(", ", topics),
        () -> {
          List<TopicPartition> all =
              topics.stream()
                  .flatMap(topic ->
                      IntStream.range(0, admin().partitionCount(topic))
                          .mapToObj(partition -> new TopicPartition(topic, partition)))
                  .toList();
          Map<TopicPartition, Long> begins = admin().listOffsets(all, OffsetSpec.earliest());
          Map<TopicPartition, Long> stableEnds = admin().lastStableOffsets(all);
          Map<TopicPartition, Long> ends = admin().listOffsets(all, OffsetSpec.latest());
          return all.stream()
              .map(each ->
                  new PartitionRange(
                      partitionOf(each),
                      begins.getOrDefault(each, 0L),
                      stableEnds.getOrDefault(each, 0L),
                      ends.getOrDefault(each, 0L)))
              .toList();
        });
  }

  @Override
  public Map<SourcePartition, RecordPosition> firstSince(
      Collection<SourcePartition> partitions, Instant time) {
    List<TopicPartition> keys = partitions.stream().map(KafkaCluster::keyOf).toList();
    Map<SourcePartition, RecordPosition> found = new HashMap<>();
    call("Seeking a time", () -> admin().firstRecordsSince(keys, millisOf(time)))
        .forEach((key, first) ->
            found.put(
                partitionOf(key),
                new RecordPosition(
                    Instant.ofEpochMilli(first.timestamp()),
                    new RecordOrigin(key.topic(), key.partition(), first.offset()))));
    return found;
  }

  @Override
  public OptionalLong recordsOfActiveProducers(SourcePartition partition, Instant since) {
    try {
      return OptionalLong.of(admin().recordsOfActiveProducers(keyOf(partition), since));
    } catch (KafkaException _) {
      return OptionalLong.empty();
    }
  }

  @Override
  public String groupId() {
    return group.get();
  }

  @Override
  public Map<SourcePartition, GroupCommit> commits() {
    Map<SourcePartition, GroupCommit> commits = new HashMap<>();
    call(
            "Reading the offsets of Kafka consumer group " + groupId(),
            () -> admin().committedOffsets(groupId()))
        .forEach((key, commit) ->
            commits.put(
                partitionOf(key),
                new GroupCommit(
                    ReadAheadMetadata.offsetsOf(commit),
                    ReadAheadMetadata.of(commit).map(ReadAheadMetadata::version1Offset).orElse(0L),
                    RegularSinceMetadata.of(commit))));
    return commits;
  }

  /** Committing offsets needs the same permission as joining the group. */
  @Override
  public boolean mayCommit() {
    try {
      return admin().mayJoin(groupId());
    } catch (KafkaException _) {
      return true;
    }
  }

  @Override
  public void commit(Map<SourcePartition, Long> offsets) {
    Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();
    offsets.forEach((each, offset) -> commits.put(keyOf(each), new OffsetAndMetadata(offset)));
    try {
      admin().commitOffsets(groupId(), commits);
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(
          settings(), "Setting the offsets of Kafka consumer group " + groupId(), e);
    }
  }

  @Override
  public ConsumerGroupMembers members() {
    return membersOf(groupId());
  }

  /** Returns the consumer groups that have offsets in a topic. */
  public List<String> groupsOf(String topic) {
    return ConsumerGroupLag.groupsOf(settings(), topic);
  }

  /** Like {@link #members()}, for any group. */
  public ConsumerGroupMembers membersOf(String other) {
    return call(
        "Describing Kafka consumer group " + other,
        () -> ConsumerGroupMembers.of(admin(), other, httpPort));
  }

  @Override
  public TopicReader reader() {
    return readers.reader();
  }

  @Override
  public TopicReader uncommittedReader() {
    return uncommittedReaders.reader();
  }

  @Override
  public TopicFollower follow(Collection<String> topics, boolean fromBeginning) {
    return readers.follower(topics, fromBeginning);
  }

  @Override
  public TopicFollower followWithNewTopics(Collection<String> topics, Consumer<String> warnings) {
    KafkaTopicFollower follower = readers.follower(topics, false);
    return call("Listing the topics", () -> follower.withNewTopics(warnings));
  }

  @Override
  public Producer<byte[], byte[]> producer() {
    return OperatorClients.producer(settings());
  }

  @Override
  public Producer<byte[], byte[]> producer(String transactionalId) {
    return OperatorClients.producer(settings(), transactionalId);
  }

  @Override
  public void close() {
    readers.close();
    uncommittedReaders.close();
    consumerAdmin.ifPresent(ClusterAdmin::close);
    admin.ifPresent(ClusterAdmin::close);
  }

  static TopicPartition keyOf(SourcePartition partition) {
    return new TopicPartition(partition.topic(), partition.partition());
  }

  static SourcePartition partitionOf(TopicPartition key) {
    return new SourcePartition(key.topic(), key.partition());
  }

  /** Kafka gives negative timestamps other meanings. */
  static long millisOf(Instant time) {
    return time.isBefore(Instant.EPOCH) ? 0 : time.toEpochMilli();
  }
}
