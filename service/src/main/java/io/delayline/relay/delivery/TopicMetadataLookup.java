package io.delayline.relay.delivery;

/** The port to Kafka topic metadata. Lookups never create a topic. */
public interface TopicMetadataLookup {
  /** The partition count reported for a topic that does not exist. */
  int MISSING = 0;

  /**
   * The partition count reported for a topic that the relay may not describe, and therefore cannot
   * write to.
   */
  int UNAUTHORIZED = Integer.MAX_VALUE;

  /**
   * Returns the partition count, {@link #MISSING}, or {@link #UNAUTHORIZED} if both the admin
   * client and the producer are denied. Also loads the producer's metadata, so that the first send
   * does not block. Returns within a bounded time.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the lookup fails or times out
   */
  int partitions(String topic);

  /** Like {@link #partitions}, but first gives a recent change time to reach the brokers. */
  default int confirmPartitions(String topic) {
    return partitions(topic);
  }

  /** Whether the cluster responds within 10 s. Produces no record. */
  boolean isReachable();
}
