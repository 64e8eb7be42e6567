package io.delayline.adapter.kafka.admin;

import io.delayline.adapter.kafka.KafkaSettings;
import java.util.Map;

/**
 * The options with which {@link TopicSetup} creates topics.
 *
 * @param delayPartitions per delay topic; limits the number of replicas that can consume it
 * @param deadLetterPartitions per dead-letter topic
 * @param replication the replication factor, or {@link #BROKER_DEFAULT}
 * @param maxMessageBytes the limit of a delay topic; a dead-letter topic gets {@value
 *     KafkaSettings#HEADROOM_BYTES} more
 * @param configs further configs of all topics, by their Kafka names; they override the defaults
 * @param logAppendTime whether the broker sets the timestamps of records in delay topics
 */
public record TopicSetupOptions(
    int delayPartitions,
    int deadLetterPartitions,
    short replication,
    int maxMessageBytes,
    Map<String, String> configs,
    boolean logAppendTime) {
  /** Selects the cluster's default replication factor. */
  public static final short BROKER_DEFAULT = -1;

  private static final int MIB = 1 << 20;

  public TopicSetupOptions {
    if (delayPartitions < 1 || deadLetterPartitions < 1) {
      throw new IllegalArgumentException("a topic has at least one partition");
    }
    configs = Map.copyOf(configs);
  }

  /**
   * Returns the defaults: 64 partitions for a delay topic and 8 for a dead-letter topic, the
   * cluster's replication factor, values of up to 1 MiB, and {@code LogAppendTime}.
   */
  public static TopicSetupOptions defaults() {
    return new TopicSetupOptions(
        64, 8, BROKER_DEFAULT, MIB + KafkaSettings.HEADROOM_BYTES, Map.of(), true);
  }

  int deadLetterBytes() {
    return maxMessageBytes + KafkaSettings.HEADROOM_BYTES;
  }
}
