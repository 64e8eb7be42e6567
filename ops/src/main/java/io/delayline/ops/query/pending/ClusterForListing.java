package io.delayline.ops.query.pending;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.adapter.kafka.consumer.RegularSinceMetadata;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.topic.TopicRetention;
import io.delayline.ops.source.TopicAdmin;
import io.delayline.ops.source.TopicScanner;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** The installation's Kafka cluster. */
final class ClusterForListing implements PendingKafka {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Most transactions end much sooner. */
  private static final Duration TRANSACTION_TIME = Duration.ofSeconds(2);

  private final KafkaSettings kafka;
  private final Set<String> topics;
  private final TopicRetention retention;
  private final boolean hasReplicas;
  private final Instant regularSince;
  private final Map<TopicPartition, Long> begins = new HashMap<>();
  private final Map<TopicPartition, Long> unreadFrom = new HashMap<>();
  private final Map<TopicPartition, Long> ends = new HashMap<>();
  private final org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer;

  ClusterForListing(DeploymentClient client, Set<String> delayTopics) {
    this.kafka = client.kafka();
    this.topics = delayTopics;
    String group = client.groupId();
    this.retention = new TopicRetention(client.ports().cluster(), client.ports().wall());
    for (var lag : ConsumerGroupLag.of(kafka, group, topics, TIMEOUT)) {
      var partition = new TopicPartition(lag.topic(), lag.partition());
      begins.put(partition, lag.begin());
      unreadFrom.put(partition, lag.end() - lag.lag());
      ends.put(partition, lag.end());
    }
    try (ClusterAdmin admin = new KafkaClientFactory(kafka).admin(TIMEOUT)) {
      this.regularSince =
          admin.committedOffsets(group).entrySet().stream()
              .filter(commit -> ends.containsKey(commit.getKey()))
              .map(commit -> RegularSinceMetadata.of(commit.getValue()).orElseGet(Instant::now))
              .reduce(Instant.EPOCH, SearchRange::max);
    }
    this.hasReplicas = !ConsumerGroupMembers.of(kafka, group, 0, TIMEOUT).addresses().isEmpty();
    this.consumer = OperatorClients.consumer(kafka);
  }

  @Override
  public boolean hasReplicas() {
    return hasReplicas;
  }

  @Override
  public Instant regularSince() {
    return regularSince;
  }

  @Override
  public List<String> topicsBehindTransactions() {
    Deadline deadline = Deadline.after(TRANSACTION_TIME);
    while (true) {
      List<String> behind =
          consumer.endOffsets(ends.keySet(), TIMEOUT).entrySet().stream()
              .filter(stable -> stable.getValue() < ends.getOrDefault(stable.getKey(), 0L))
              .map(stable -> stable.getKey().topic())
              .distinct()
              .toList();
      if (behind.isEmpty() || deadline.hasPassed()) {
        return behind;
      }
      LockSupport.parkNanos(TRANSACTION_TIME.toNanos() / 20);
    }
  }

  @Override
  public Optional<Instant> unreadSince(Instant before) {
    Map<TopicPartition, Long> newer = offsetsAt(before);
    return unreadFrom.entrySet().stream()
        .filter(unread -> unread.getValue() < newer.getOrDefault(unread.getKey(), 0L))
        .flatMap(unread ->
            new TopicScanner(consumer, unread.getKey().topic())
                .readFirst(unread.getKey().partition(), unread.getValue(), Long.MAX_VALUE).stream())
        .map(SourceRecord::timestamp)
        .filter(before::isAfter)
        .min(Comparator.naturalOrder());
  }

  private Map<TopicPartition, Long> offsetsAt(Instant time) {
    long millis = Math.max(0, time.toEpochMilli());
    Map<TopicPartition, Long> offsets = new HashMap<>(ends);
    consumer
        .offsetsForTimes(
            ends.keySet().stream().collect(Collectors.toMap(each -> each, _ -> millis)), TIMEOUT)
        .forEach((partition, found) ->
            offsets.merge(partition, found == null ? Long.MAX_VALUE : found.offset(), Math::min));
    return offsets;
  }

  @Override
  public boolean isUnread(RecordOrigin origin) {
    var partition = new TopicPartition(origin.topic(), origin.partition());
    return origin.offset() >= unreadFrom.getOrDefault(partition, 0L);
  }

  @Override
  public boolean readDelayTopics(Instant since, Duration limit, Consumer<SourceRecord> visitor) {
    Map<TopicPartition, Long> starts = offsetsAt(since);
    unreadFrom.forEach((partition, offset) -> starts.merge(partition, offset, Math::min));
    boolean isComplete = true;
    for (String topic : topics) {
      isComplete &=
          new TopicScanner(consumer, topic)
              .readFrom(
                  starts,
                  limit,
                  record -> {
                    visitor.accept(record);
                    return true;
                  });
    }
    return isComplete;
  }

  @Override
  public List<String> topicsDeletedSince(Instant time) {
    return offsetsAt(time).entrySet().stream()
        .filter(
            first -> first.getValue() > 0 && first.getValue().equals(begins.get(first.getKey())))
        .map(first -> first.getKey().topic())
        .distinct()
        .filter(topic -> mayHaveDeleted(topic, time))
        .toList();
  }

  /** A partition that was idle lacks nothing, although its oldest record is young. */
  private boolean mayHaveDeleted(String delayTopic, Instant time) {
    try {
      return !keepsAllSince(delayTopic, time);
    } catch (ConfigurationException _) {
      return true; // The topic's configs may not be described.
    }
  }

  @Override
  public boolean keepsAllSince(String topic, Instant time) {
    return retention.completeSince(topic).filter(time::isBefore).isEmpty();
  }

  @Override
  public boolean isMissing(String topic) {
    try (var admin = new TopicAdmin(kafka)) {
      return admin.partitionCount(topic).isEmpty();
    } catch (ServiceUnavailableException _) {
      return false; // An operator may have no permission for a target.
    }
  }

  @Override
  public void read(String topic, Instant since, Consumer<SourceRecord> visitor) {
    TopicScanner.scan(
        kafka,
        List.of(topic),
        Optional.of(since),
        TopicScanner.ScanLimit.NONE,
        record -> {
          visitor.accept(record);
          return true;
        });
  }

  @Override
  public void close() {
    consumer.close();
  }
}
