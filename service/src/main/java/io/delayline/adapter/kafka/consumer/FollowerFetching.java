package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.internals.ConsumerInternals;
import io.delayline.model.PrintableText;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches from the brokers in the consumer's rack while they are connected and the cluster is
 * healthy, and otherwise from the leaders. Used by the polling thread only.
 *
 * <p>By itself, a consumer stays with a follower for five minutes, even if the follower has stopped
 * replicating. A leader also keeps redirecting it to a follower that it cannot reach. Records and
 * cancels would be late in both cases.
 */
final class FollowerFetching {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerFetching.class);

  /** After a stall or a follower's failure, fetches stay with the leaders for this long. */
  static final Duration RECOVERY_TIME = Duration.ofMinutes(5);

  private enum Source {
    LEADERS,
    /** Fetches name the rack, but no leader has redirected one yet. */
    RACK_REQUESTED,
    FOLLOWER
  }

  private final String rack;
  private final ConsumerInternals internals;
  private final Predicate<TopicPartition> hasEndOffset;
  private final LongSupplier nanos;
  private final Consumer<String> warnings;
  private Source source = Source.LEADERS;
  private boolean hasCheckedRack;
  private long recoveredAtNanos;

  /**
   * @param hasEndOffset whether the admin client has read a partition's end offset, which reveals a
   *     silent follower. Until then it may ask that follower for the leader, and wait for a long
   *     time.
   */
  FollowerFetching(
      String rack,
      ConsumerInternals internals,
      Predicate<TopicPartition> hasEndOffset,
      LongSupplier nanos,
      Consumer<String> warnings) {
    this.rack = rack;
    this.internals = internals;
    this.hasEndOffset = hasEndOffset;
    this.nanos = nanos;
    this.warnings = warnings;
    this.recoveredAtNanos = nanos.getAsLong();
    LOG.info("Asking Kafka for brokers in rack {}", PrintableText.quoted(rack));
  }

  /**
   * Chooses the brokers for the next poll.
   *
   * @param isStalled whether fetches fail to return records that a leader has
   */
  void update(Set<TopicPartition> assigned, boolean isStalled) {
    List<PartitionInfo> partitions =
        assigned.stream().map(internals.cluster()::partition).filter(Objects::nonNull).toList();
    long now = nanos.getAsLong();
    if (isStalled || partitions.stream().anyMatch(FollowerFetching::hasFailedFollower)) {
      recoveredAtNanos = now + RECOVERY_TIME.toNanos();
      useLeaders(isStalled ? "fetches return no records" : "a broker is offline or out of sync");
    } else if (source == Source.LEADERS) {
      checkRackOnce(partitions);
      if (now - recoveredAtNanos >= 0
          && assigned.stream().allMatch(hasEndOffset)
          && connect(brokersInRack(partitions))) {
        source = Source.RACK_REQUESTED;
        internals.fetchFromRack(rack);
      } else {
        internals.fetchFromLeaders(); // The response to an earlier fetch can still name a follower.
      }
    } else if (brokersInRack(partitions).stream().anyMatch(internals::isDisconnected)) {
      useLeaders("the connection to a broker in the rack has failed");
    } else if (source == Source.RACK_REQUESTED
        && assigned.stream().anyMatch(internals::fetchesFromFollower)) {
      source = Source.FOLLOWER;
      LOG.info("Fetching from a follower in rack {}", PrintableText.quoted(rack));
    }
  }

  /** Call it only while all followers are online, because only their racks are known. */
  private void checkRackOnce(List<PartitionInfo> partitions) {
    if (hasCheckedRack || partitions.isEmpty()) {
      return;
    }
    hasCheckedRack = true;
    List<String> racks =
        internals.cluster().nodes().stream().filter(Node::hasRack).map(Node::rack).toList();
    if (!racks.contains(rack)) {
      warnings.accept(
          "No broker is in rack %s, so this replica fetches from the leaders. The brokers' racks are %s. Set DELAYLINE_CONSUMER_CLIENT_RACK to the broker.rack of this replica's zone."
              .formatted(
                  PrintableText.quoted(rack),
                  racks.stream().distinct().sorted().map(PrintableText::quoted).toList()));
    }
  }

  private void useLeaders(String cause) {
    if (source == Source.FOLLOWER) {
      LOG.info("Fetching from the leaders, because {}", cause);
    }
    source = Source.LEADERS;
    internals.fetchFromLeaders();
  }

  /** Returns whether there are any brokers, and all of them are ready for a fetch. */
  private boolean connect(List<Node> brokers) {
    return !brokers.isEmpty() && brokers.stream().allMatch(internals::connect);
  }

  private List<Node> brokersInRack(List<PartitionInfo> partitions) {
    return partitions.stream()
        .flatMap(partition -> Arrays.stream(partition.replicas()))
        .filter(broker -> rack.equals(broker.rack()))
        .distinct()
        .toList();
  }

  /**
   * Considers the followers of all racks, because the metadata omits the rack of an offline broker.
   */
  private static boolean hasFailedFollower(PartitionInfo partition) {
    return partition.inSyncReplicas().length < partition.replicas().length;
  }
}
