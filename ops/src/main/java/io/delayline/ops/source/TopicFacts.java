package io.delayline.ops.source;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.model.CallRefusedException;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;

/** What a sender can learn about a topic. A sender often has no permission to describe a target. */
public record TopicFacts(boolean missing, int partitions, Map<String, String> configs) {
  public static final String NO_COMPRESSION = "none";

  /** A topic against which nothing is known. */
  public static final TopicFacts UNKNOWN = new TopicFacts(false, Integer.MAX_VALUE, Map.of());

  /** Throws {@link ServiceUnavailableException} if Kafka is unreachable. */
  public static TopicFacts of(Cluster cluster, String topic) {
    try {
      OptionalInt partitions = cluster.partitionCount(topic);
      return partitions.isEmpty()
          ? new TopicFacts(true, 0, Map.of())
          : new TopicFacts(false, partitions.getAsInt(), cluster.configs(topic));
    } catch (CallRefusedException _) {
      return UNKNOWN;
    }
  }

  public boolean isCompacted() {
    return configs
        .getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "")
        .contains(TopicConfig.CLEANUP_POLICY_COMPACT);
  }

  public boolean hasKnownSizeLimit() {
    return configs.containsKey(TopicConfig.MAX_MESSAGE_BYTES_CONFIG);
  }

  /** Returns Kafka's default if the topic's limit is unknown. */
  public long maxBatchBytes() {
    return Long.parseLong(configs.getOrDefault(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, "1048588"));
  }

  /** Whether the topic may refuse the record unless it is compressed. */
  public boolean mayBeTooLarge(SourceRecord record) {
    // The footprint exceeds the encoded size, so checking it first avoids encoding most records.
    return record.footprint() > maxBatchBytes()
        && OperatorClients.batchBytes(record, NO_COMPRESSION) > maxBatchBytes();
  }

  /**
   * Whether the topic is known to refuse the record from a producer with this compression. The
   * broker checks a batch as it arrives, and again after converting it to the topic's compression.
   */
  public boolean isTooLarge(SourceRecord record, String compression) {
    String stored =
        switch (configs.getOrDefault(TopicConfig.COMPRESSION_TYPE_CONFIG, "producer")) {
          case "producer" -> compression;
          case "uncompressed" -> NO_COMPRESSION;
          case String codec -> codec;
        };
    return hasKnownSizeLimit()
        && mayBeTooLarge(record)
        && Stream.of(compression, stored)
            .distinct()
            .anyMatch(codec -> OperatorClients.batchBytes(record, codec) > maxBatchBytes());
  }
}
