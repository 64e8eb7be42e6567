package io.delayline.adapter.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.kafka.producer.RecordSender;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaSettingsTest {
  private static final Map<String, String> BOOTSTRAP = Map.of("bootstrap.servers", "localhost:1");
  private static final Duration EIGHT_SECONDS = Duration.ofSeconds(8);

  @Test
  void theEventProducerWaitsForASlowFirstConnectionUnlessConfigured() {
    var defaults = new KafkaSettings(Map.of(), Map.of(), Map.of(), Map.of());
    var configured = new KafkaSettings(Map.of(), Map.of(), Map.of("max.block.ms", "200"), Map.of());

    assertThat(defaults.forEventProducer(Duration.ofSeconds(9), 0))
        .containsEntry("max.block.ms", 6_000L);
    assertThat(configured.forEventProducer(Duration.ofSeconds(9), 0))
        .containsEntry("max.block.ms", "200");
  }

  @Test
  void eventsLingerWithinTheirDeliveryTimeout() {
    KafkaSettings defaults = settings(Map.of(), Map.of(), Map.of());

    assertThat(defaults.forEventProducer(Duration.ofSeconds(9), 0)).containsEntry("linger.ms", 25L);
    assertThat(defaults.forEventProducer(Duration.ofMillis(200), 0))
        .containsEntry("linger.ms", 10L);
  }

  @Test
  void scalesMaxPollRecordsWithTheHeap() {
    assertThat(KafkaSettings.pollRecords(256L << 20)).isEqualTo(51);
    assertThat(KafkaSettings.pollRecords(16L << 20)).isEqualTo(10);
    assertThat(KafkaSettings.pollRecords(24L << 30)).isEqualTo(500);
  }

  @Test
  void configuresTheConsumerForAtLeastOnceDelivery() {
    Map<String, Object> consumer = settings(Map.of(), Map.of(), Map.of()).forConsumer("relay");

    assertThat(consumer)
        .containsEntry("group.id", "relay")
        .containsEntry("group.protocol", "classic")
        .containsEntry("partition.assignment.strategy", List.of(CooperativeStickyAssignor.class))
        .containsEntry("session.timeout.ms", 10_000)
        .containsEntry("heartbeat.interval.ms", 1_000)
        .containsEntry("isolation.level", "read_committed")
        .containsEntry("enable.auto.commit", false)
        .containsEntry("auto.offset.reset", "earliest")
        .containsEntry("allow.auto.create.topics", false);
    assertThat(new ConsumerConfig(consumer).getInt("max.poll.records")).isEqualTo(500);
  }

  @Test
  void configuresTheProducerForAtLeastOnceDelivery() {
    Map<String, Object> producer =
        settings(Map.of(), Map.of(), Map.of()).forProducer(EIGHT_SECONDS, 64 << 20);

    assertThat(producer)
        .containsEntry("acks", "all")
        .containsEntry("enable.idempotence", true)
        .containsEntry("delivery.timeout.ms", 8_000)
        .containsEntry("max.block.ms", 1_000)
        .containsEntry("linger.ms", 1)
        .containsEntry("buffer.memory", 64L << 20)
        .doesNotContainKey("compression.type");
    int request = new ProducerConfig(producer).getInt("request.timeout.ms");
    assertThat(request).as("allows one slow response and a retry").isBetween(5_900, 6_000);
  }

  @Test
  void clientSettingsOverrideCommonSettingsAndDefaults() {
    KafkaSettings settings =
        settings(
            Map.of("client.id", "all", "max.poll.records", "10", "linger.ms", "3"),
            Map.of("max.poll.records", "20"),
            Map.of("client.id", "mine"));

    assertThat(settings.forConsumer("relay"))
        .containsEntry("max.poll.records", "20")
        .containsEntry("client.id", "all");
    assertThat(settings.forProducer(EIGHT_SECONDS, 0))
        .containsEntry("linger.ms", "3")
        .containsEntry("client.id", "mine");
    assertThat(settings.forAdmin()).containsEntry("client.id", "all");
  }

  @Test
  void lockedSettingsCannotBeOverridden() {
    Map<String, String> everything = new HashMap<>();
    LockedClientSettings.REASONS.keySet().forEach(setting -> everything.put(setting, "tampered"));
    KafkaSettings settings = settings(everything, everything, everything);

    Map<String, Object> consumer = settings.forConsumer("relay");
    Map<String, Object> producer = settings.forProducer(EIGHT_SECONDS, 0);

    for (String setting : settings(Map.of(), Map.of(), Map.of()).forConsumer("relay").keySet()) {
      assertThat(consumer.get(setting)).as(setting).isNotEqualTo("tampered");
    }
    for (String setting :
        List.of("acks", "enable.idempotence", "delivery.timeout.ms", "key.serializer")) {
      assertThat(producer.get(setting)).as(setting).isNotEqualTo("tampered");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "enable.auto.commit",
        "isolation.level",
        "auto.offset.reset",
        "acks",
        "enable.idempotence",
        "key.serializer",
        "value.serializer",
        "key.deserializer",
        "value.deserializer",
        "group.id",
        "group.protocol",
        "group.instance.id",
        "partition.assignment.strategy",
        "allow.auto.create.topics",
        "transactional.id",
        "delivery.timeout.ms"
      })
  void explainsEachLockedSetting(String setting) {
    assertThat(KafkaSettings.lockReason(setting)).isPresent();
  }

  @Test
  void otherSettingsAreNotLocked() {
    assertThat(KafkaSettings.lockReason("sasl.mechanism")).isEmpty();
  }

  @Test
  void compressesDeadLettersWithGzipByDefault() {
    KafkaSettings plain = settings(Map.of(), Map.of(), Map.of());
    KafkaSettings overridden = settings(Map.of(), Map.of(), Map.of("compression.type", "zstd"));

    assertThat(plain.forDeadLetterProducer(EIGHT_SECONDS, 0))
        .containsEntry("compression.type", "gzip");
    assertThat(overridden.forDeadLetterProducer(EIGHT_SECONDS, 0))
        .containsEntry("compression.type", "zstd");
  }

  /** Kafka's producer rejects a record that is larger than its buffer. */
  @Test
  void growsTheBufferWithMaxRequestSize() {
    KafkaSettings raised = settings(Map.of(), Map.of(), Map.of("max.request.size", "200000000"));

    assertThat(raised.forProducer(EIGHT_SECONDS, 0))
        .containsEntry("max.request.size", "200000000")
        .containsEntry("buffer.memory", 200_000_000L);
    assertThat(raised.forDeadLetterProducer(EIGHT_SECONDS, 0))
        .containsEntry("max.request.size", "200000000")
        .containsEntry("buffer.memory", 200_000_000L);
  }

  @Test
  void namesTheKeyOfABadSetting() {
    KafkaSettings own = settings(Map.of(), Map.of("fetch.max.bytes", "lots"), Map.of());
    KafkaSettings common = settings(Map.of("security.protocol", "HTTP"), Map.of(), Map.of());

    assertThatThrownBy(() -> new KafkaClientFactory(own).consumer("relay"))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("DELAYLINE_CONSUMER_FETCH_MAX_BYTES: ")
        .hasMessageContaining("lots");
    assertThatThrownBy(() -> new KafkaClientFactory(common).admin(EIGHT_SECONDS))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("DELAYLINE_KAFKA_SECURITY_PROTOCOL: ");
  }

  @Test
  void namesTheKeyOfAMissingBroker() {
    KafkaSettings nowhere = new KafkaSettings(Map.of(), Map.of(), Map.of(), Map.of());

    assertThatThrownBy(() -> RecordSender.forTargets(nowhere, EIGHT_SECONDS, 0))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS: ");
  }

  @Test
  void rejectsARequestTimeoutAboveTheDeliveryTimeout() {
    KafkaSettings slow = settings(Map.of("request.timeout.ms", "30000"), Map.of(), Map.of());

    assertThatThrownBy(() -> RecordSender.forTargets(slow, EIGHT_SECONDS, 0))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("DELAYLINE_KAFKA_REQUEST_TIMEOUT_MS: ");
  }

  private static KafkaSettings settings(
      Map<String, String> common, Map<String, String> consumer, Map<String, String> producer) {
    Map<String, String> all = new HashMap<>(BOOTSTRAP);
    all.putAll(common);
    return new KafkaSettings(all, consumer, producer, Map.of());
  }

  @Test
  void backsOffForASecondBeforeItAuthenticatesAgain() {
    var sasl =
        new KafkaSettings(Map.of("security.protocol", "SASL_SSL"), Map.of(), Map.of(), Map.of());
    var tuned =
        new KafkaSettings(
            sasl.common(), Map.of(), Map.of(), Map.of("reconnect.backoff.ms", "5000"));
    var plain = new KafkaSettings(Map.of(), Map.of(), Map.of(), Map.of());

    assertThat(
            List.of(
                sasl.forConsumer("g"),
                sasl.forProducer(EIGHT_SECONDS, 0),
                sasl.forAdmin(),
                sasl.forConsumerAdmin(EIGHT_SECONDS)))
        .allSatisfy(config -> assertThat(config).containsEntry("reconnect.backoff.ms", 1_000));
    assertThat(tuned.forAdmin())
        .containsEntry("reconnect.backoff.ms", "5000")
        .doesNotContainKey("reconnect.backoff.max.ms");
    assertThat(plain.forAdmin()).isEmpty();
  }
}
