package io.delayline.adapter.kafka.admin;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.config.TopicConfig;

/**
 * A topic's partition count and configs.
 *
 * @param settings by their Kafka names; empty without DescribeConfigs permission
 */
record TopicDetails(String name, int partitions, Map<String, String> settings) {
  /**
   * An upper bound on dead-letter headers: their names, the origin and 500 characters of detail.
   */
  static final int DEAD_LETTER_HEADER_BYTES = 8 << 10;

  private static final String UNCOMPRESSED = "uncompressed";

  TopicDetails {
    settings = Map.copyOf(settings);
  }

  @Override
  public String toString() {
    OptionalInt limit = maxMessageBytes();
    String size =
        limit.isPresent()
            ? "max.message.bytes " + limit.getAsInt()
            : "max.message.bytes unknown (not authorised to describe its settings)";
    return "topic " + name + ": " + partitions + " partitions, " + size;
  }

  /** Empty if unknown. */
  private OptionalInt maxMessageBytes() {
    String limit = settings.get(TopicConfig.MAX_MESSAGE_BYTES_CONFIG);
    return limit == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(limit));
  }

  /**
   * The {@code compression.type}, unless it is unknown or {@code uncompressed}. With any other
   * type, {@code max.message.bytes} does not bound a record's size in memory.
   */
  Optional<String> compression() {
    return Optional.ofNullable(settings.get(TopicConfig.COMPRESSION_TYPE_CONFIG))
        .filter(type -> !type.equals(UNCOMPRESSED));
  }

  /** The value of a numeric config; empty if it is unknown or unlimited. */
  Optional<Long> limit(String config) {
    return Optional.ofNullable(settings.get(config)).map(Long::valueOf).filter(value -> value >= 0);
  }

  /** Whether this topic accepts every record of {@code delayTopic} plus dead-letter headers. */
  boolean acceptsDeadLettersOf(TopicDetails delayTopic) {
    OptionalInt limit = maxMessageBytes();
    return limit.isEmpty()
        || delayTopic.maxMessageBytes().isEmpty()
        || limit.getAsInt() >= delayTopic.maxDeadLetterBytes();
  }

  /** The size limit that a topic or producer needs to dead-letter any record of this topic. */
  long maxDeadLetterBytes() {
    return (long) maxMessageBytes().orElse(0) + DEAD_LETTER_HEADER_BYTES;
  }
}
