package io.delayline.adapter.kafka.admin;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.DurationFormat;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Finds the configs with which a topic can lose records or deliver them early, and gives the
 * command that corrects each. A config that may not be described is not reported.
 */
record TopicAdvice(KafkaSettings settings) {
  static final String LOG_APPEND_TIME = "message.timestamp.type=LogAppendTime";

  Optional<String> inheritedCreateTime(TopicDetails delay) {
    return Optional.of(delay)
        .filter(TopicDetails::inheritsCreateTime)
        .map(_ ->
            "Delay topic %s inherits CreateTime from the cluster, so a delay counts from the timestamp that its producer sets, and a record with an old one (as from Kafka Streams) arrives early. Run %s. If a mirror or an outbox writes the topic, set CreateTime with that command instead."
                .formatted(delay.name(), alter(delay.name(), LOG_APPEND_TIME)));
  }

  Optional<String> compaction(TopicDetails topic) {
    return Optional.of(topic)
        .filter(TopicDetails::isCompacted)
        .map(_ ->
            "Topic %s is compacted, so it rejects records without a key and drops older records with the same key. Run %s."
                .formatted(topic.name(), alter(topic.name(), "cleanup.policy=delete")));
  }

  Optional<String> delayRetention(TopicDetails delay, Duration needed) {
    return shortRetention(delay, needed)
        .map(limit ->
            "Delay topic %s retains %s, so Kafka can delete unread records during an outage (DELAYLINE_TTL_GRACE), or those that 'delayline recover' needs. Run %s."
                .formatted(delay.name(), limit.description(), alter(delay.name(), limit.fix())));
  }

  Optional<String> deadLetterRetention(TopicDetails topic, Duration needed) {
    return shortRetention(topic, needed)
        .map(limit ->
            "Dead-letter topic %s retains %s, so Kafka can delete the only copy of a message before it is due (DELAYLINE_HORIZON). Run %s."
                .formatted(topic.name(), limit.description(), alter(topic.name(), limit.fix())));
  }

  private record Limit(String description, String fix) {
    Limit and(Limit other) {
      return new Limit(description + " and " + other.description, fix + "," + other.fix);
    }
  }

  /** One command raises both limits, and leaves one that is sufficient alone. */
  private static Optional<Limit> shortRetention(TopicDetails topic, Duration needed) {
    Optional<Limit> time =
        topic
            .limit(TopicConfig.RETENTION_MS_CONFIG)
            .filter(millis -> millis < needed.toMillis())
            .map(millis ->
                new Limit(
                    "records for only " + DurationFormat.of(Duration.ofMillis(millis)),
                    "retention.ms=" + needed.toMillis()));
    Optional<Limit> size =
        topic
            .limit(TopicConfig.RETENTION_BYTES_CONFIG)
            .map(bytes ->
                new Limit("only %d bytes per partition".formatted(bytes), "retention.bytes=-1"));
    return Stream.concat(time.stream(), size.stream()).reduce(Limit::and);
  }

  /** Returns the command, in quotes. */
  String alter(String topic, String configs) {
    return "'kafka-configs.sh --bootstrap-server %s --alter --entity-type topics --entity-name %s --add-config %s'"
        .formatted(settings.bootstrapServers().replace(" ", ""), topic, configs);
  }
}
