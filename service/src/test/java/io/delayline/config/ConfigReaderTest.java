package io.delayline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.model.PartitionerRule;
import io.delayline.model.PartitionerRule.KeyHash;
import io.delayline.model.RetryPolicy;
import io.delayline.model.TopicPatterns;
import io.delayline.runtime.AwsPrices;
import io.delayline.runtime.ConfigurationException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigReaderTest {
  private static final long HEAP = 500 << 20;

  private static final List<Duration> LADDER =
      Stream.of(
              1, 5, 10, 30, 60, 120, 180, 240, 300, 360, 420, 480, 540, 600, 1200, 1800, 3600, 7200)
          .map(Duration::ofSeconds)
          .toList();

  private static final String[] EVERY_KEY = {
    "TOPIC",
    "later, delay",
    "GROUP_ID",
    "g",
    "TARGETS_ALLOWED",
    "orders.*,audit",
    "LEVELS",
    "1s,2s 1m",
    "HORIZON",
    "P30D",
    "TARGET_GRACE",
    "0s",
    "RETRY_A",
    "0s",
    "DELAY_QUEUE",
    "https://sqs.eu-central-1.amazonaws.com/123456789012/q",
    "LEAD",
    "3s",
    "SHORT_DELAY_MAX",
    "800s",
    "BUNDLE_BYTES",
    "200000",
    "MAX_IN_FLIGHT_RECORDS",
    "500",
    "MAX_IN_FLIGHT_BYTES",
    "5000000",
    "MAX_UNCOMMITTED",
    "600",
    "HTTP_PORT",
    "0",
    "HTTP_BIND_ADDRESS",
    "::1",
    "HTTP_ADVERTISED_ADDRESS",
    "10.0.1.7",
    "MAX_CLOCK_SKEW",
    "5s",
    "SHUTDOWN_BUDGET",
    "115s",
    "PRICES",
    "sqs=0,fifo=0.6,write=12,read=999.999999"
  };

  private final ConfigReader reader =
      new ConfigReader(
          HEAP,
          setting ->
              Map.of(
                      "acks", "delivered means acknowledged (all)",
                      "group.id", "DELAYLINE_GROUP_ID names the group",
                      "delivery.timeout.ms", "it has a key of its own")
                  .entrySet()
                  .stream()
                  .filter(entry -> entry.getKey().equals(setting))
                  .map(Map.Entry::getValue)
                  .findAny());

  @Test
  void appliesDefaults() {
    Config config = read();
    assertThat(config.topics())
        .isEqualTo(
            new Config.TopicSettings(
                new LinkedHashMap<>(Map.of("delay", "delay.dlt")), "delayline", Optional.empty()));
    assertThat(config.rules())
        .isEqualTo(
            new Config.RecordRules(
                List.of("*"),
                Map.of(),
                LADDER,
                Duration.ofDays(400),
                Duration.ofMinutes(5),
                Map.of()));
    assertThat(config.shortDelay())
        .isEqualTo(
            new Config.ShortDelaySettings(
                "delayline-delay", Duration.ofSeconds(2), Duration.ofMinutes(15), 61_440));
    assertThat(config.inFlight())
        .isEqualTo(
            new Config.InFlightLimits(
                20_000, HEAP / 5, 10_000, MarkerLimits.forReplica(HEAP, HEAP / 5)));
    assertThat(config.service())
        .isEqualTo(
            new Config.ProcessSettings(
                InetAddress.ofLiteral("0.0.0.0"),
                Optional.empty(),
                8080,
                Duration.ofSeconds(2),
                Duration.ofSeconds(25),
                new AwsPrices(0.4, 0.5, 0.625, 0.125),
                Config.SharingPolicy.REFUSE));
    assertThat(config.kafka())
        .isEqualTo(
            new Config.KafkaProperties(
                Map.of("bootstrap.servers", "localhost:9092"),
                Map.of(),
                Map.of(),
                Map.of(),
                Duration.ofSeconds(8),
                List.of()));
  }

  @Test
  void readsEverySetting() {
    Config config = read(EVERY_KEY);
    assertThat(config.topics().delayTopics()).containsExactly("later", "delay");
    assertThat(config.topics().deadLetterByDelayTopic())
        .isEqualTo(Map.of("later", "later.dlt", "delay", "delay.dlt"));
    assertThat(config.topics().groupId()).isEqualTo("g");
    assertThat(config.rules())
        .isEqualTo(
            new Config.RecordRules(
                List.of("orders.*", "audit"),
                Map.of(),
                List.of(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofMinutes(1)),
                Duration.ofDays(30),
                Duration.ZERO,
                Map.of("a", new RetryPolicy(List.of(Duration.ZERO), 0, Optional.empty()))));
    assertThat(config.shortDelay())
        .isEqualTo(
            new Config.ShortDelaySettings(
                "https://sqs.eu-central-1.amazonaws.com/123456789012/q",
                Duration.ofSeconds(3),
                Duration.ofSeconds(800),
                200_000));
    assertThat(config.inFlight())
        .isEqualTo(
            new Config.InFlightLimits(500, 5_000_000, 600, MarkerLimits.withCache(HEAP / 10 * 3)));
    assertThat(config.service())
        .isEqualTo(
            new Config.ProcessSettings(
                InetAddress.ofLiteral("::1"),
                Optional.of(InetAddress.ofLiteral("10.0.1.7")),
                0,
                Duration.ofSeconds(5),
                Duration.ofSeconds(115),
                new AwsPrices(0, 0.6, 12, 999.999999),
                Config.SharingPolicy.REFUSE));
  }

  @Test
  void oneDeadLetterTopicServesAllDelayTopics() {
    Config config = read("TOPIC", "a,b", "DEAD_LETTER_TOPIC", "rejected");
    assertThat(config.topics().deadLetterByDelayTopic())
        .isEqualTo(Map.of("a", "rejected", "b", "rejected"));
    assertThat(config.topics().deadLetterTopics()).containsExactly("rejected");
  }

  @Test
  void kafkaSettingsArePassedThrough() {
    Config.KafkaProperties kafka =
        read(
                "KAFKA_SECURITY_PROTOCOL", "SASL_SSL",
                "KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM", "",
                "CONSUMER_MAX_POLL_RECORDS", "100",
                "PRODUCER_COMPRESSION_TYPE", "zstd",
                "PRODUCER_DELIVERY_TIMEOUT_MS", "15000",
                "ADMIN_REQUEST_TIMEOUT_MS", "5000")
            .kafka();
    assertThat(kafka)
        .isEqualTo(
            new Config.KafkaProperties(
                Map.of(
                    "bootstrap.servers", "localhost:9092",
                    "security.protocol", "SASL_SSL",
                    "ssl.endpoint.identification.algorithm", ""),
                Map.of("max.poll.records", "100"),
                Map.of("compression.type", "zstd"),
                Map.of("request.timeout.ms", "5000"),
                Duration.ofSeconds(15),
                List.of()));
  }

  @Test
  void requiresBootstrapServers() {
    assertThatThrownBy(() -> reader.read(Map.of()))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage(
            "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS is not set, but required: host:port"
                + " (comma-separated), at least one.");
  }

  @ParameterizedTest
  @CsvSource({
    "DELAYLINE_TOPICS, DELAYLINE_TOPIC",
    "DELAYLINE_SHORT_DELAY, DELAYLINE_SHORT_DELAY_MAX",
    "DELAYLINE_BUNDLE_SIZE, DELAYLINE_BUNDLE_BYTES",
    "DELAYLINE_lead, DELAYLINE_LEAD",
    "DELAYLINE_KAFK_BOOTSTRAP_SERVERS, DELAYLINE_KAFKA_BOOTSTRAP_SERVERS",
    "LEAD, DELAYLINE_LEAD",
    "DELAYLINE_PORT, DELAYLINE_HTTP_PORT",
  })
  void suggestsTheNearestNameForAnUnknownSetting(String name, String nearest) {
    assertThatThrownBy(() ->
            reader.read(Map.of(name, "x", "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "localhost:9092")))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage(
            "'%s' is not a known setting; the nearest is %s, and 'delayline run --help' lists all. Correct or remove it."
                .formatted(name, nearest));
  }

  @Test
  void rejectsABareClientPrefix() {
    assertThatThrownBy(() -> reader.read(Map.of("DELAYLINE_CONSUMER_", "x")))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("'DELAYLINE_CONSUMER_' is not a known setting");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PRODUCER_ACKS     | 1  | acks must not be set: delivered means acknowledged (all).
          KAFKA_ACKS        | 1  | acks must not be set: delivered means acknowledged (all).
          CONSUMER_GROUP_ID | g  | group.id must not be set: DELAYLINE_GROUP_ID names the group.
          KAFKA_DELIVERY_TIMEOUT_MS | 1 | delivery.timeout.ms must not be set: it has a key of its own.
          """)
  void lockedKafkaSettingsAreRefusedWithTheReason(String key, String value, String rest) {
    assertThatThrownBy(() -> read(key, value))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage("DELAYLINE_%s is '%s', but %s Remove it.".formatted(key, value, rest));
  }

  @Test
  void reportsAnInsufficientHeap() {
    var small = new ConfigReader(16 << 20, setting -> Optional.empty());
    assertThatThrownBy(() -> small.read(texts()))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("the heap of 16777216 bytes (-Xmx)");
  }

  @Test
  void validatesDerivedDeadLetterTopicNames() {
    String topic = "a".repeat(246);
    assertThatThrownBy(() -> read("TOPIC", topic))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("DELAYLINE_DEAD_LETTER_TOPIC is 'aaa");
    assertThatThrownBy(() -> read("TOPIC", "a,a.dlt"))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("DELAYLINE_DEAD_LETTER_TOPIC is 'a.dlt' by default; allowed:");
  }

  @Test
  void reportsAllWrongSettingsButNoConsequences() {
    assertThatThrownBy(() ->
            read(
                "BANANA",
                "1",
                "EVENTS_TOPIC",
                "a/b",
                "HISTORY",
                "on",
                "LEVELS",
                "401d",
                "PRODUCER_ACKS",
                "1",
                "RETRY_A",
                "x"))
        .isInstanceOfSatisfying(
            ConfigurationException.class,
            error ->
                assertThat(error.problems())
                    .contains(
                        "'DELAYLINE_BANANA' is not a known setting; 'delayline run --help' lists"
                            + " all. Correct or remove it.")
                    .map(problem -> problem.replaceAll("^'?DELAYLINE_|'? .*", ""))
                    .containsExactly(
                        "BANANA", "EVENTS_TOPIC", "LEVELS", "PRODUCER_ACKS", "RETRY_A"));
  }

  @ParameterizedTest
  @CsvSource({"true, ON", "ON, ON", "Yes, ON", "False, OFF", "0, OFF", "Obey, OBEY"})
  void readsSwitchesInAnySpelling(String text, Config.CancelMode mode) {
    assertThat(read("CANCEL", text).cancellation().mode()).isEqualTo(mode);
  }

  @Test
  void removesQuotesExceptFromKafkaProperties() {
    Config config = read("GROUP_ID", "'g'", "KAFKA_SSL_KEY_PASSWORD", "'p'");
    assertThat(config.topics().groupId()).isEqualTo("g");
    assertThat(config.topics().quotedGroupId()).contains("'g'");
    assertThat(config.kafka().common()).containsEntry("ssl.key.password", "'p'");
  }

  @Test
  void readsPartitionersInOrder() {
    assertThat(read("PARTITIONERS", "a.b=murmur2, a.* = FNV-1a,crc32").kafka().partitioners())
        .containsExactly(
            rule("a.b", KeyHash.MURMUR2), rule("a.*", KeyHash.FNV1A), rule("*", KeyHash.CRC32));
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders", "orders=md5", "=crc32", "a(=crc32", "a=crc32,b="})
  void rejectsMalformedPartitioners(String text) {
    assertThatThrownBy(() -> read("PARTITIONERS", text))
        .hasMessageContainingAll("DELAYLINE_PARTITIONERS", "murmur2 or crc32 or fnv1a");
  }

  private static PartitionerRule rule(String glob, KeyHash hash) {
    return new PartitionerRule(new TopicPatterns(List.of(glob)), hash);
  }

  private Config read(String... keysAndValues) {
    return reader.read(texts(keysAndValues));
  }

  private static Map<String, String> texts(String... keysAndValues) {
    Map<String, String> texts = new HashMap<>();
    texts.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "localhost:9092");
    for (int i = 0; i < keysAndValues.length; i += 2) {
      texts.put("DELAYLINE_" + keysAndValues[i], keysAndValues[i + 1]);
    }
    return texts;
  }
}
