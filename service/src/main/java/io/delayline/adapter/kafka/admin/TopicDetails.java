package io.delayline.adapter.kafka.admin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.TopicConfig;

/**
 * A topic's partition count and configs.
 *
 * @param settings by their Kafka names; empty without DescribeConfigs permission
 * @param inherited the configs that have the cluster's default, although the topic could set them
 */
record TopicDetails(
    String name, int partitions, Map<String, String> settings, Set<String> inherited) {
  /**
   * An upper bound on dead-letter headers: their names, the origin and 500 characters of detail.
   */
  static final int DEAD_LETTER_HEADER_BYTES = 8 << 10;

  private static final String UNCOMPRESSED = "uncompressed";

  private static final Set<ConfigSource> CLUSTER_SOURCES =
      Set.of(
          ConfigSource.DEFAULT_CONFIG,
          ConfigSource.STATIC_BROKER_CONFIG,
          ConfigSource.DYNAMIC_BROKER_CONFIG,
          ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);

  TopicDetails {
    settings = Map.copyOf(settings);
    inherited = Set.copyOf(inherited);
  }

  static TopicDetails of(String name, int partitions, List<ConfigEntry> configs) {
    return new TopicDetails(
        name,
        partitions,
        configs.stream().collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)),
        configs.stream()
            .filter(entry -> CLUSTER_SOURCES.contains(entry.source()) && !entry.isReadOnly())
            .map(ConfigEntry::name)
            .collect(Collectors.toSet()));
  }

  boolean usesCreateTime() {
    return "CreateTime".equals(settings.get(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG));
  }

  /** Whether the topic uses {@code CreateTime} only because nobody has tried to set the type. */
  boolean inheritsCreateTime() {
    return usesCreateTime()
        && inherited.contains(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG)
        && maxMessageBytes().orElse(0) != TopicSetup.BYTES_WITHOUT_LOG_APPEND_TIME;
  }

  boolean isCompacted() {
    return settings
        .getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "")
        .contains(TopicConfig.CLEANUP_POLICY_COMPACT);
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
