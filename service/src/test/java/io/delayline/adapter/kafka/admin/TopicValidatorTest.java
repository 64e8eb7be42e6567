package io.delayline.adapter.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.KafkaSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicValidatorTest {
  private static final int MAX_REQUEST_BYTES = 16 << 20;
  private static final Duration WEEK = Duration.ofDays(7);
  private static final Duration YEAR = Duration.ofDays(365);
  private static final TopicAdvice ADVICE =
      new TopicAdvice(
          new KafkaSettings(
              Map.of("bootstrap.servers", "a:9092, b:9092"), Map.of(), Map.of(), Map.of()));

  @Test
  void requiresHeadroomForDeadLetterHeaders() {
    assertThat(
            TopicValidator.sizeFaults(
                topic("delay", 1_000_000), topic("dead", 1_008_192), MAX_REQUEST_BYTES))
        .isEmpty();
    assertThat(
            TopicValidator.sizeFaults(
                topic("delay", 1_000_000), topic("dead", 1_008_191), MAX_REQUEST_BYTES))
        .singleElement()
        .asString()
        .contains("dead", "delay", "1008192");
  }

  @Test
  void requiresMaxRequestSizeToCoverTheDelayTopic() {
    int most = Integer.MAX_VALUE;
    assertThat(
            TopicValidator.sizeFaults(
                topic("delay", 20_000_000), topic("dead", most), MAX_REQUEST_BYTES))
        .singleElement()
        .asString()
        .contains("DELAYLINE_PRODUCER_MAX_REQUEST_SIZE", "20008192");
  }

  @Test
  void acceptsATopicWithUnreadableConfigs() {
    TopicDetails hidden = details("dead", 8, Map.of());

    assertThat(TopicValidator.sizeFaults(topic("delay", 1_000_000), hidden, MAX_REQUEST_BYTES))
        .isEmpty();
    assertThat(hidden.toString()).contains("unknown");
  }

  @ParameterizedTest
  @ValueSource(strings = {"producer", "gzip", "zstd"})
  void warnsAboutACompressedDelayTopic(String type) {
    assertThat(TopicValidator.compressionWarning(compressed(type)))
        .hasValueSatisfying(warning ->
            assertThat(warning).contains("delay", "compression.type " + type, "uncompressed"));
  }

  @Test
  void doesNotWarnIfCompressionIsOffOrUnknown() {
    assertThat(TopicValidator.compressionWarning(compressed("uncompressed"))).isEmpty();
    assertThat(TopicValidator.compressionWarning(details("delay", 8, Map.of()))).isEmpty();
  }

  @Test
  void plansEachTopicOnce() {
    SequencedMap<String, String> topics = new LinkedHashMap<>();
    topics.put("delay", "dead");
    topics.put("delay-2", "dead");

    Map<String, NewTopic> plan =
        TopicSetup.plan(
            new OwnTopics(topics, Set.of("dead", "orders.dlt"), Optional.of("events"), WEEK, YEAR),
            new TopicSetupOptions(
                16, 4, TopicSetupOptions.BROKER_DEFAULT, 1_000_000, Map.of(), false),
            0);

    assertThat(plan.keySet()).containsExactly("delay", "delay-2", "dead", "orders.dlt", "events");
    assertThat(plan.get("delay"))
        .isEqualTo(
            new NewTopic("delay", Optional.of(16), Optional.empty())
                .configs(
                    Map.of(
                        "max.message.bytes",
                        "1000000",
                        "compression.type",
                        "uncompressed",
                        "retention.ms",
                        "604800000",
                        "cleanup.policy",
                        "delete",
                        "retention.bytes",
                        "-1")));
    for (String name : List.of("dead", "orders.dlt")) {
      assertThat(plan.get(name))
          .isEqualTo(
              new NewTopic(name, Optional.of(4), Optional.empty())
                  .configs(
                      Map.of(
                          "max.message.bytes", "1065536",
                          "retention.ms", "31536000000",
                          "retention.bytes", "-1",
                          "cleanup.policy", "delete")));
    }
    assertThat(plan.get("events"))
        .isEqualTo(
            new NewTopic("events", Optional.of(4), Optional.empty())
                .configs(Map.of("max.message.bytes", "1065536")));
  }

  @Test
  void aPlannedDelayTopicNeedsNoWarningWithTheDefaultsOfMskServerless() {
    Map<String, String> configs = new LinkedHashMap<>();
    configs.put("compression.type", "producer");
    configs.put("retention.bytes", Long.toString(250L << 30));
    configs.put("retention.ms", "604800000");
    NewTopic planned =
        TopicSetup.plan(topics(WEEK), TopicSetupOptions.defaults(), 0).firstEntry().getValue();
    configs.putAll(planned.configs());

    TopicDetails created = details("delay", 8, configs);

    assertThat(ADVICE.delayRetention(created, WEEK)).isEmpty();
    assertThat(TopicValidator.compressionWarning(created)).isEmpty();
  }

  @Test
  void customConfigsOverrideDefaultsForAllTopics() {
    Map<String, String> given = Map.of("min.insync.replicas", "2", "compression.type", "producer");

    Map<String, NewTopic> plan =
        TopicSetup.plan(
            topics(WEEK), new TopicSetupOptions(16, 4, (short) 3, 1_000_000, given, false), 0);

    assertThat(Objects.requireNonNull(plan.get("delay")).configs())
        .containsAllEntriesOf(given)
        .containsEntry("max.message.bytes", "1000000");
    assertThat(Objects.requireNonNull(plan.get("dead")).configs())
        .containsAllEntriesOf(given)
        .containsEntry("max.message.bytes", "1065536");
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, 604799999, --add-config retention.ms=604800000",
    "retention.ms, 86400000, retains records for only 1d",
    "retention.ms, 0, --add-config retention.ms=604800000",
    "retention.bytes, 1073741824, --add-config retention.bytes=-1"
  })
  void warnsOfRetentionThatIsTooShort(String config, String value, String text) {
    TopicDetails topic = details("t", 8, Map.of(config, value));

    assertThat(ADVICE.delayRetention(topic, WEEK).orElseThrow()).contains("Delay topic t ", text);
    assertThat(ADVICE.deadLetterRetention(topic, WEEK).orElseThrow())
        .contains("Dead-letter topic t ", "--bootstrap-server a:9092,b:9092 ", text);
  }

  @ParameterizedTest
  @CsvSource({"retention.ms, 604800000", "retention.ms, -1", "retention.bytes, -1", "other, 1"})
  void acceptsSufficientOrUnknownRetention(String config, String value) {
    TopicDetails topic = details("t", 8, Map.of(config, value));

    assertThat(ADVICE.delayRetention(topic, WEEK)).isEmpty();
    assertThat(ADVICE.deadLetterRetention(topic, WEEK)).isEmpty();
  }

  @Test
  void aShortGracePeriodStillLeavesThreeDaysForARecovery() {
    assertThat(topics(Duration.ofDays(1)).delayRetention()).hasDays(3);
  }

  @ParameterizedTest
  @CsvSource({"-1, -1", "999, 1000", "1000, 1000", "9223372036854775807, 9223372036854775807"})
  void neverSetsLessRetentionThanTheCluster(String inherited, String expected) {
    assertThat(TopicSetup.longerRetention(inherited, "1000")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "CreateTime, DEFAULT_CONFIG, false, true",
    "CreateTime, STATIC_BROKER_CONFIG, false, true",
    "CreateTime, DYNAMIC_BROKER_CONFIG, false, true",
    "CreateTime, DYNAMIC_DEFAULT_BROKER_CONFIG, false, true",
    "CreateTime, DYNAMIC_TOPIC_CONFIG, false, false",
    "CreateTime, UNKNOWN, false, false",
    "CreateTime, DEFAULT_CONFIG, true, false",
    "LogAppendTime, STATIC_BROKER_CONFIG, false, false"
  })
  void objectsOnlyToACreateTimeThatTheTopicInheritsAndCanChange(
      String type, ConfigSource source, boolean isReadOnly, boolean objects) {
    var entry =
        new ConfigEntry(
            "message.timestamp.type",
            type,
            source,
            false,
            isReadOnly,
            List.of(),
            ConfigEntry.ConfigType.STRING,
            "");

    assertThat(ADVICE.inheritedCreateTime(TopicDetails.of("t", 1, List.of(entry))).isPresent())
        .isEqualTo(objects);
  }

  @Test
  void configsThatMayNotBeDescribedAreNoFault() {
    TopicDetails hidden = TopicDetails.of("t", 1, List.of());

    assertThat(ADVICE.inheritedCreateTime(hidden)).isEmpty();
    assertThat(ADVICE.compaction(hidden)).isEmpty();
  }

  private static OwnTopics topics(Duration ttlGrace) {
    var names = new LinkedHashMap<>(Map.of("delay", "dead"));
    return new OwnTopics(names, Set.of(), Optional.empty(), ttlGrace, YEAR);
  }

  private static TopicDetails details(String name, int partitions, Map<String, String> configs) {
    return new TopicDetails(name, partitions, configs, Set.of());
  }

  private static TopicDetails compressed(String type) {
    return details("delay", 8, Map.of("compression.type", type));
  }

  private static TopicDetails topic(String name, int maxMessageBytes) {
    return details(name, 8, Map.of("max.message.bytes", Integer.toString(maxMessageBytes)));
  }
}
