package io.delayline.app;

import io.delayline.adapter.kafka.ClientSettingsValidator;
import io.delayline.adapter.kafka.ClusterPin;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.adapter.kafka.admin.OwnTopics;
import io.delayline.adapter.kafka.admin.TopicValidator;
import io.delayline.adapter.kafka.consumer.KafkaMessageSource;
import io.delayline.adapter.kafka.consumer.KafkaRecordReader;
import io.delayline.adapter.kafka.consumer.LaneMembers;
import io.delayline.adapter.kafka.producer.KafkaEventSink;
import io.delayline.adapter.kafka.producer.KafkaTopicMetadata;
import io.delayline.adapter.kafka.producer.RecordSender;
import io.delayline.config.AdvertisedAddress;
import io.delayline.config.Config;
import io.delayline.feature.events.EventSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The Kafka clients. They are created before anything is awaited, because creating them validates
 * their settings without needing a broker.
 */
public record KafkaAdapters(
    KafkaMessageSource source,
    KafkaRecordReader reader,
    RecordSender targets,
    RecordSender deadLetters,
    Optional<RecordSender> events,
    KafkaTopicMetadata topics,
    ClusterPin cluster) {
  /** The timeout of each Kafka admin request at startup. */
  public static final Duration ADMIN_TIMEOUT = Duration.ofSeconds(5);

  /** Dead letters are rare, so their producer gets the delivery buffer size divided by this. */
  private static final int DEAD_LETTER_SHARE = 4;

  /** The event producer's buffer size. Events that do not fit are dropped. */
  private static final long EVENT_BYTES = 1 << 20;

  /**
   * Opens the clients, in the same order as {@link #validateSettings}.
   *
   * @param httpPort advertised through the consumer group
   * @throws io.delayline.runtime.ConfigurationException if a client rejects its settings
   */
  static KafkaAdapters open(Config config, String groupId, int httpPort, ClusterPin cluster) {
    KafkaSettings settings = settings(config).pinnedBy(cluster);
    Duration timeout = config.kafka().deliveryTimeout();
    long buffer = config.inFlight().bytesPerSide();
    KafkaMessageSource source = openSource(config, groupId, httpPort, cluster);
    RecordSender targets = RecordSender.forTargets(settings, timeout, buffer);
    return new KafkaAdapters(
        source,
        KafkaRecordReader.open(settings),
        targets,
        RecordSender.forDeadLetters(settings, timeout, buffer / DEAD_LETTER_SHARE),
        config
            .cancellation()
            .eventsTopic()
            .map(topic -> RecordSender.forEvents(settings, timeout, EVENT_BYTES)),
        KafkaTopicMetadata.open(settings, targets),
        cluster);
  }

  private static KafkaMessageSource openSource(
      Config config, String groupId, int httpPort, ClusterPin cluster) {
    KafkaSettings member =
        ConsumerGroupMembers.advertise(
            settings(config).pinnedBy(cluster), AdvertisedAddress.of(config), httpPort);
    if (config.cancellation().mode().honoursMarkers()) {
      member = LaneMembers.advertise(member, config.rules().topicTargets());
    }
    return KafkaMessageSource.open(
        member, groupId, config.topics().delayTopics(), config.rules().topicTargets().keySet());
  }

  /** Replaces the unused consumer, because its client id says whether it honours cancels. */
  KafkaAdapters withSource(Config config, String groupId, int httpPort) {
    source.close();
    return new KafkaAdapters(
        openSource(config, groupId, httpPort, cluster),
        reader,
        targets,
        deadLetters,
        events,
        topics,
        cluster);
  }

  public static KafkaSettings settings(Config config) {
    return new KafkaSettings(
        config.kafka().common(),
        config.kafka().consumer(),
        config.kafka().producer(),
        config.kafka().admin());
  }

  public static OwnTopics ownTopics(Config config) {
    return new OwnTopics(
        config.topics().inOrder(),
        config.rules().deadLetterTopics(),
        config.cancellation().eventsTopic(),
        config.parking().ttlGrace(),
        config.rules().horizon());
  }

  /** One warning for each suspicious client setting. */
  public static List<String> warnings(Config config) {
    KafkaSettings settings = settings(config);
    List<String> warnings = new ArrayList<>(ClientSettingsValidator.warnings(settings));
    if (!ConsumerGroupMembers.canAdvertise(settings) && AdvertisedAddress.of(config).isPresent()) {
      warnings.add(
          "The replica cannot advertise its address, because the consumer's client.id is set."
              + " If NAT separates it from Kafka, purge, find and the console cannot reach it:"
              + " remove DELAYLINE_KAFKA_CLIENT_ID and DELAYLINE_CONSUMER_CLIENT_ID.");
    }
    return warnings;
  }

  /** Where the producers' timestamps were chosen, only cancels and retries suffer from them. */
  public static List<String> createTimeWarnings(Config config, TopicValidator topics) {
    return config.cancellation().mode() == Config.CancelMode.OFF
            && config.rules().retries().isEmpty()
        ? List.of()
        : config.topics().delayTopics().stream()
            .flatMap(topic -> topics.createTimeWarning(topic).stream())
            .toList();
  }

  /**
   * Validates the settings by creating and closing each kind of client.
   *
   * @throws io.delayline.runtime.ConfigurationException if a client rejects its settings
   */
  public static void validateSettings(Config config) {
    ClientSettingsValidator.validate(
        settings(config), config.topics().groupId(), config.kafka().deliveryTimeout());
  }

  /** Events use their own producer, so that they cannot delay deliveries. */
  EventSink eventSink(Config config) {
    return events
        .<EventSink>flatMap(sender ->
            config.cancellation().eventsTopic().map(topic -> new KafkaEventSink(sender, topic)))
        .orElse(EventSink.NONE);
  }

  /** Waits for outstanding acknowledgements, then closes the producers. */
  void closeSenders(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    targets.close(timeout);
    deadLetters.close(remaining(deadline));
    events.ifPresent(sender -> sender.close(remaining(deadline)));
  }

  private static Duration remaining(long deadline) {
    return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
  }

  /** Closes all clients after an aborted startup. */
  void closeUnused() {
    source.close();
    reader.close();
    closeSenders(Duration.ZERO);
    topics.close();
  }
}
