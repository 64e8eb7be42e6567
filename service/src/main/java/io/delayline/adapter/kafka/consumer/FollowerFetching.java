package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.internals.ConsumerInternals;
import io.delayline.model.PrintableText;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches from the brokers in the consumer's rack while the cluster is healthy, and otherwise from
 * the leaders. Used by the polling thread only.
 *
 * <p>By itself, a consumer stays with a follower for five minutes, even if the follower has stopped
 * replicating. A leader also keeps redirecting it to a follower that it cannot reach. Records and
 * cancels would be late in both cases.
 */
final class FollowerFetching {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerFetching.class);

  /** Fetches return to the rack after this long without a problem. */
  static final Duration RECOVERY_TIME = Duration.ofMinutes(5);

  private final String rack;
  private final ConsumerInternals internals;
  private final LongSupplier nanos;
  private boolean wasRedirected;
  private OptionalLong lastProblemAt = OptionalLong.empty();

  FollowerFetching(String rack, ConsumerInternals internals, LongSupplier nanos) {
    this.rack = rack;
    this.internals = internals;
    this.nanos = nanos;
    internals.fetchFromRack(rack);
    LOG.info("Asking Kafka for brokers in rack {}", PrintableText.quoted(rack));
  }

  /**
   * Chooses the brokers for the next poll.
   *
   * @param isStalled whether fetches fail to return records that a leader has
   */
  void update(Set<TopicPartition> assigned, boolean isStalled) {
    if (!wasRedirected && assigned.stream().anyMatch(internals::fetchesFromFollower)) {
      wasRedirected = true;
      LOG.info("Fetching from a follower in rack {}", PrintableText.quoted(rack));
    }
    long now = nanos.getAsLong();
    if (isStalled || assigned.stream().anyMatch(this::hasFailedFollower)) {
      if (lastProblemAt.isEmpty()) {
        LOG.info(
            "Fetching from the leaders, because {}",
            isStalled ? "fetches return no records" : "a broker is offline or out of sync");
      }
      lastProblemAt = OptionalLong.of(now);
    }
    if (lastProblemAt.isEmpty()) {
      return;
    }
    if (now - lastProblemAt.getAsLong() < RECOVERY_TIME.toNanos()) {
      internals.fetchFromLeaders(); // The response to an earlier fetch can still name a follower.
    } else {
      LOG.info("Asking Kafka for brokers in rack {} again", PrintableText.quoted(rack));
      lastProblemAt = OptionalLong.empty();
      internals.fetchFromRack(rack);
    }
  }

  /**
   * Considers the followers of all racks, because the metadata omits the rack of an offline broker.
   */
  private boolean hasFailedFollower(TopicPartition partition) {
    PartitionInfo info = internals.cluster().partition(partition);
    return info != null && info.inSyncReplicas().length < info.replicas().length;
  }
}
