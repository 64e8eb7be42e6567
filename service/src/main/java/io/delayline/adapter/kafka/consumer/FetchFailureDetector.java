package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.KafkaErrorClassifier;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Detects fetch failures that a poll does not throw. Used by the polling thread only. */
final class FetchFailureDetector {
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(5);

  /** A healthy follower learns within 500 ms that a record is committed. */
  private static final Duration FOLLOWER_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration BACKOFF = Duration.ofSeconds(1);

  /** An idle partition shows that it is allowed again only by not being denied after a backoff. */
  private static final Duration DENIAL_TIMEOUT = Duration.ofSeconds(3);

  /** A failure lasts until the partition's position changes. */
  private record FetchFailure(long position, long atNanos, String cause) {}

  private final ToLongFunction<TopicPartition> positions;
  private final ToLongFunction<TopicPartition> lastStableOffsets;
  private final LongSupplier nanos;
  private final Map<TopicPartition, FetchFailure> corrupt = new HashMap<>();
  private final Map<TopicPartition, FetchFailure> denied = new HashMap<>();
  private final Map<TopicPartition, FetchFailure> stalled = new HashMap<>();

  FetchFailureDetector(
      ToLongFunction<TopicPartition> positions,
      ToLongFunction<TopicPartition> lastStableOffsets,
      LongSupplier nanos) {
    this.positions = positions;
    this.lastStableOffsets = lastStableOffsets;
    this.nanos = nanos;
  }

  void failed(TopicPartition partition, KafkaException error) {
    String cause = KafkaErrorClassifier.describe(error);
    if (error instanceof TopicAuthorizationException) {
      denied.put(partition, failure(partition, cause));
    } else {
      corrupt.put(partition, failure(partition, "the log is corrupt: " + cause));
    }
  }

  boolean isDenied(TopicPartition partition) {
    return denied.containsKey(partition);
  }

  boolean isBackingOff(TopicPartition partition) {
    FetchFailure failure = isDenied(partition) ? denied.get(partition) : corrupt.get(partition);
    return failure != null && !isOlder(failure, BACKOFF);
  }

  /**
   * Records the result of a poll. Partitions with a backlog take turns, and a turn can last for
   * minutes. A poll that returns a part of any backlog therefore ends all stalls, and only one that
   * leaves nothing to read begins a stall. It need not be empty, because one broker can keep
   * returning new records while another is silent.
   *
   * @param withRecords the partitions for which the poll has returned records
   * @param hasReadAll whether it has reached the end of each of those, as of their last fetch
   */
  void polled(Set<TopicPartition> unpaused, Set<TopicPartition> withRecords, boolean hasReadAll) {
    boolean readsBacklog =
        withRecords.stream().anyMatch(each -> stalled.containsKey(each) || isBehind(each));
    if (readsBacklog) {
      stalled.clear();
    }
    corrupt.entrySet().removeIf(this::hasMoved);
    denied.entrySet().removeIf(this::hasMoved);
    denied
        .entrySet()
        .removeIf(
            each -> unpaused.contains(each.getKey()) && isOlder(each.getValue(), DENIAL_TIMEOUT));
    stalled.entrySet().removeIf(this::hasMoved);
    stalled.keySet().removeIf(each -> !unpaused.contains(each) || !isBehind(each));
    if (hasReadAll && !readsBacklog) {
      unpaused.stream()
          .filter(this::isBehind)
          .forEach(each ->
              stalled.putIfAbsent(each, failure(each, "records exist, but fetches return none")));
    }
  }

  void remove(Collection<TopicPartition> partitions) {
    corrupt.keySet().removeAll(partitions);
    denied.keySet().removeAll(partitions);
    stalled.keySet().removeAll(partitions);
  }

  /** Whether a partition is corrupt, or has been stalled for longer than a follower may lag. */
  boolean isStalled() {
    return !corrupt.isEmpty()
        || stalled.values().stream().anyMatch(each -> isOlder(each, FOLLOWER_TIMEOUT));
  }

  /** The cause of one current failure. */
  Optional<String> cause(Cluster cluster, List<String> topics) {
    if (cluster.isBootstrapConfigured() || cluster.nodes().isEmpty()) {
      return Optional.of("no broker is available");
    }
    for (String topic : topics) {
      if (cluster.partitionCountForTopic(topic) == null) {
        boolean isDenied = cluster.unauthorizedTopics().contains(topic);
        return Optional.of(
            "delay topic " + topic + (isDenied ? " is not authorized" : " does not exist"));
      }
      for (var partition : cluster.partitionsForTopic(topic)) {
        if (partition.leader() == null) {
          return Optional.of(topic + "-" + partition.partition() + " has no leader");
        }
      }
    }
    return Stream.concat(
            Stream.concat(corrupt.values().stream(), denied.values().stream()),
            stalled.values().stream().filter(each -> isOlder(each, STALL_TIMEOUT)))
        .map(FetchFailure::cause)
        .findFirst();
  }

  private FetchFailure failure(TopicPartition partition, String cause) {
    long position = positions.applyAsLong(partition);
    return new FetchFailure(
        position, nanos.getAsLong(), partition + " at offset " + position + ": " + cause);
  }

  private boolean hasMoved(Map.Entry<TopicPartition, FetchFailure> entry) {
    return positions.applyAsLong(entry.getKey()) != entry.getValue().position();
  }

  private boolean isBehind(TopicPartition partition) {
    return positions.applyAsLong(partition) < lastStableOffsets.applyAsLong(partition);
  }

  private boolean isOlder(FetchFailure failure, Duration age) {
    return nanos.getAsLong() - failure.atNanos() >= age.toNanos();
  }
}
