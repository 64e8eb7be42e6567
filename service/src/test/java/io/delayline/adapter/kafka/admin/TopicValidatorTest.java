package io.delayline.adapter.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.runtime.ConfigurationException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicValidatorTest {
  private static final int MAX_REQUEST_BYTES = 16 << 20;

  @Test
  void requiresHeadroomForDeadLetterHeaders() {
    assertThat(
            TopicValidator.sizeProblems(
                topic("delay", 1_000_000), topic("dead", 1_008_192), MAX_REQUEST_BYTES))
        .isEmpty();
    assertThat(
            TopicValidator.sizeProblems(
                topic("delay", 1_000_000), topic("dead", 1_008_191), MAX_REQUEST_BYTES))
        .singleElement()
        .asString()
        .contains("dead", "delay", "1008192");
  }

  @Test
  void requiresMaxRequestSizeToCoverTheDelayTopic() {
    int most = Integer.MAX_VALUE;
    assertThat(
            TopicValidator.sizeProblems(
                topic("delay", 20_000_000), topic("dead", most), MAX_REQUEST_BYTES))
        .singleElement()
        .asString()
        .contains("DELAYLINE_PRODUCER_MAX_REQUEST_SIZE", "20008192");
  }

  @Test
  void acceptsATopicWithUnreadableConfigs() {
    TopicDetails hidden = new TopicDetails("dead", 8, Map.of());

    assertThat(TopicValidator.sizeProblems(topic("delay", 1_000_000), hidden, MAX_REQUEST_BYTES))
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
    assertThat(TopicValidator.compressionWarning(new TopicDetails("delay", 8, Map.of()))).isEmpty();
  }

  @Test
  void reportsAllProblemsTogether() {
    new TopicValidationReport(List.of("topic a"), List.of("One."), List.of(), false)
        .throwIfInvalid();
    TopicValidationReport bad =
        new TopicValidationReport(List.of(), List.of(), List.of("One.", "Two."), false);

    assertThatThrownBy(bad::throwIfInvalid)
        .isInstanceOf(ConfigurationException.class)
        .hasMessage("One. Two.");
  }

  @Test
  void plansEachTopicOnce() {
    SequencedMap<String, String> topics = new LinkedHashMap<>();
    topics.put("delay", "dead");
    topics.put("delay-2", "dead");

    Map<String, NewTopic> plan =
        TopicSetup.plan(
            topics,
            Set.of("dead", "orders.dlt"),
            new TopicSetupOptions(
                16, 4, TopicSetupOptions.BROKER_DEFAULT, 1_000_000, Map.of(), false));

    assertThat(plan.keySet()).containsExactly("delay", "delay-2", "dead", "orders.dlt");
    assertThat(plan.get("delay"))
        .isEqualTo(
            new NewTopic("delay", Optional.of(16), Optional.empty())
                .configs(
                    Map.of(
                        "max.message.bytes",
                        "1000000",
                        "compression.type",
                        "uncompressed",
                        "retention.bytes",
                        "-1")));
    assertThat(plan.get("dead"))
        .isEqualTo(
            new NewTopic("dead", Optional.of(4), Optional.empty())
                .configs(Map.of("max.message.bytes", "1065536")));
  }

  @Test
  void aPlannedDelayTopicNeedsNoWarningWithTheDefaultsOfMskServerless() {
    Map<String, String> configs = new LinkedHashMap<>();
    configs.put("compression.type", "producer");
    configs.put("retention.bytes", Long.toString(250L << 30));
    configs.put("retention.ms", "604800000");
    SequencedMap<String, String> topics = new LinkedHashMap<>(Map.of("delay", "dead"));
    NewTopic planned =
        TopicSetup.plan(topics, Set.of(), TopicSetupOptions.defaults()).firstEntry().getValue();
    configs.putAll(planned.configs());

    TopicDetails created = new TopicDetails("delay", 8, configs);

    assertThat(TopicValidator.retentionWarnings(created)).isEmpty();
    assertThat(TopicValidator.compressionWarning(created)).isEmpty();
  }

  @Test
  void customConfigsOverrideDefaultsForAllTopics() {
    Map<String, String> given = Map.of("min.insync.replicas", "2", "compression.type", "producer");
    SequencedMap<String, String> topics = new LinkedHashMap<>(Map.of("delay", "dead"));

    Map<String, NewTopic> plan =
        TopicSetup.plan(
            topics, Set.of(), new TopicSetupOptions(16, 4, (short) 3, 1_000_000, given, false));

    assertThat(Objects.requireNonNull(plan.get("delay")).configs())
        .containsAllEntriesOf(given)
        .containsEntry("max.message.bytes", "1000000");
    assertThat(Objects.requireNonNull(plan.get("dead")).configs())
        .containsAllEntriesOf(given)
        .containsEntry("max.message.bytes", "1065536");
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, 259199999, Set retention.ms to 259200000 or more",
    "retention.ms, 86400000, retains records for 1d",
    "retention.ms, 0, needs 3d",
    "retention.bytes, 1073741824, Set retention.bytes to -1"
  })
  void warnsOfRetentionThatIsTooShortForARecovery(String config, String value, String text) {
    assertThat(
            TopicValidator.retentionWarnings(new TopicDetails("delay", 8, Map.of(config, value))))
        .singleElement()
        .asString()
        .contains("Delay topic delay ", text);
  }

  @ParameterizedTest
  @CsvSource({"retention.ms, 259200000", "retention.ms, -1", "retention.bytes, -1", "other, 1"})
  void acceptsSufficientOrUnknownRetention(String config, String value) {
    assertThat(
            TopicValidator.retentionWarnings(new TopicDetails("delay", 8, Map.of(config, value))))
        .isEmpty();
  }

  private static TopicDetails compressed(String type) {
    return new TopicDetails("delay", 8, Map.of("compression.type", type));
  }

  private static TopicDetails topic(String name, int maxMessageBytes) {
    return new TopicDetails(
        name, 8, Map.of("max.message.bytes", Integer.toString(maxMessageBytes)));
  }
}
