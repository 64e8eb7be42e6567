package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.KafkaErrorClassifier;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Measures a replica's lag: last stable offset minus committed offset, summed over its partitions.
 * The records behind an open transaction do not count, because no replica can read them yet.
 *
 * <p>A separate thread queries the brokers, so the value also changes while the consumer does not
 * fetch. A replica without partitions reports those that no member owns, so the lag is visible when
 * no replica can join the group. An offset that cannot be queried keeps its last value.
 * Thread-safe.
 */
final class ConsumerLagMonitor implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final String group;
  private final List<String> topics;
  private final Map<TopicPartition, Long> starts = new HashMap<>();
  private final Map<TopicPartition, Long> stableEnds = new ConcurrentHashMap<>();
  private final List<String> errors = new CopyOnWriteArrayList<>();
  private final OpenTransactionDetector transactions;
  private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
  private volatile Set<TopicPartition> assignment = Set.of();
  private volatile Optional<String> failure = Optional.empty();
  private volatile Optional<String> openTransactions = Optional.empty();
  private volatile Predicate<String> isIgnored = _ -> false;
  private volatile long records;

  private volatile @Nullable Thread thread;

  ConsumerLagMonitor(String group, Collection<String> topics, Set<String> withTargetLists) {
    this.transactions = new OpenTransactionDetector(withTargetLists);
    this.group = group;
    this.topics = List.copyOf(topics);
  }

  /** Starts measuring, and closes the client at the end. */
  void start(Admin admin, Sleeper sleeper, LongSupplier nanos) {
    thread = Thread.ofPlatform().name("kafka-lag").daemon().start(() -> run(admin, sleeper, nanos));
  }

  void assigned(Set<TopicPartition> partitions) {
    assignment = partitions;
  }

  void ignore(Predicate<String> topics) {
    isIgnored = topics;
  }

  long records() {
    return records;
  }

  /** Why the last measurement was incomplete. */
  Optional<String> failure() {
    return failure;
  }

  /** Describes the partitions that a transaction has blocked for several seconds. */
  Optional<String> openTransactions() {
    return openTransactions;
  }

  /** The offset up to which a {@code read_committed} consumer can read; 0 if unknown. */
  long lastStableOffset(TopicPartition partition) {
    return stableEnds.getOrDefault(partition, 0L);
  }

  boolean hasEndOffset(TopicPartition partition) {
    return stableEnds.containsKey(partition);
  }

  /**
   * The client asks any broker for the group's coordinator, so a silent follower can make a call
   * for the group time out. Only the end offsets reveal that follower. They are therefore read
   * first, and the time that a round takes counts towards the interval.
   */
  private void run(Admin admin, Sleeper sleeper, LongSupplier nanos) {
    try {
      sleeper.sleep(INTERVAL);
      while (true) {
        long nextRound = nanos.getAsLong() + INTERVAL.toNanos();
        errors.clear();
        try {
          measure(admin);
        } catch (RuntimeException e) {
          errors.add(KafkaErrorClassifier.describe(e));
        }
        failure = errors.stream().findFirst();
        sleeper.sleep(Duration.ofNanos(Math.max(0, nextRound - nanos.getAsLong())));
      }
    } catch (InterruptedException _) {
      // close() was called.
    } finally {
      admin.close(Duration.ZERO);
    }
  }

  private Optional<ConsumerGroupDescription> describeGroup(Admin admin)
      throws InterruptedException {
    return await(
            "DescribeGroups for group " + group, admin.describeConsumerGroups(List.of(group)).all())
        .map(groups -> groups.get(group));
  }

  private void measure(Admin admin) throws InterruptedException {
    Set<TopicPartition> owned = assignment;
    Set<TopicPartition> partitions = owned.isEmpty() ? unowned(admin) : owned;
    if (partitions.isEmpty() && !errors.isEmpty()) {
      openTransactions = Optional.empty();
      return;
    }
    var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata();
    updateOffsets(admin, partitions);
    committed = await("OffsetFetch for group " + group, offsets).orElse(committed);
    stableEnds.keySet().retainAll(partitions);
    records =
        partitions.stream()
            .filter(each -> !isIgnored.test(each.topic()))
            .mapToLong(this::lag)
            .sum();
  }

  private void updateOffsets(Admin admin, Collection<TopicPartition> partitions)
      throws InterruptedException {
    var latest =
        partitions.stream().collect(Collectors.toMap(each -> each, _ -> OffsetSpec.latest()));
    var earliest =
        partitions.stream().collect(Collectors.toMap(each -> each, _ -> OffsetSpec.earliest()));
    ListOffsetsResult start = admin.listOffsets(earliest);
    ListOffsetsResult end = admin.listOffsets(latest);
    ListOffsetsResult stable =
        admin.listOffsets(latest, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED));
    starts.putAll(offsets(partitions, start));
    Map<TopicPartition, Long> newEnds = offsets(partitions, end);
    Map<TopicPartition, Long> newStableEnds = offsets(partitions, stable);
    stableEnds.putAll(newStableEnds);
    openTransactions = transactions.update(newEnds, newStableEnds, System.nanoTime());
  }

  /** Omits the partitions whose query failed. */
  private Map<TopicPartition, Long> offsets(
      Collection<TopicPartition> partitions, ListOffsetsResult result) throws InterruptedException {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    for (TopicPartition partition : partitions) {
      await("ListOffsets for " + partition, result.partitionResult(partition))
          .ifPresent(info -> offsets.put(partition, info.offset()));
    }
    return offsets;
  }

  private long lag(TopicPartition partition) {
    OffsetAndMetadata offset = committed.get(partition);
    long from = Math.max(starts.getOrDefault(partition, 0L), offset == null ? 0 : offset.offset());
    return Math.max(0, lastStableOffset(partition) - from);
  }

  private Set<TopicPartition> unowned(Admin admin) throws InterruptedException {
    Set<TopicPartition> partitions = new HashSet<>();
    for (var topic : admin.describeTopics(topics).topicNameValues().entrySet()) {
      await("Metadata for topic " + topic.getKey(), topic.getValue()).stream()
          .flatMap(description -> description.partitions().stream())
          .forEach(info -> partitions.add(new TopicPartition(topic.getKey(), info.partition())));
    }
    describeGroup(admin).stream()
        .flatMap(description -> description.members().stream())
        .forEach(member -> partitions.removeAll(member.assignment().topicPartitions()));
    return partitions;
  }

  private <T> Optional<T> await(String operation, KafkaFuture<T> result)
      throws InterruptedException {
    try {
      return Optional.of(result.get());
    } catch (ExecutionException e) {
      errors.add(
          operation
              + ": "
              + KafkaErrorClassifier.describe(Objects.requireNonNullElse(e.getCause(), e)));
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    Thread running = thread;
    if (running != null) {
      running.interrupt();
    }
  }
}
