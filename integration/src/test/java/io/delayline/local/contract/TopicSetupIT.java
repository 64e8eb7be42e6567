package io.delayline.local.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.kafka.admin.OwnTopics;
import io.delayline.adapter.kafka.admin.TopicSetup;
import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import io.delayline.adapter.kafka.admin.TopicValidationReport;
import io.delayline.adapter.kafka.admin.TopicValidator;
import io.delayline.feature.installation.TopicFault;
import io.delayline.local.Timing;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicSetupIT {
  @RegisterExtension static final SharedKafkaExtension KAFKA = new SharedKafkaExtension();

  private static final Duration WEEK = Duration.ofDays(7);

  @Test
  void createsMissingTopicsThatPassValidation() {
    SequencedMap<String, String> topics =
        pair(SharedKafkaExtension.uniqueName("delay"), SharedKafkaExtension.uniqueName("dead"));

    List<String> created = setup(topics);
    List<String> again = setup(topics);
    TopicValidationReport report = check(topics);

    assertThat(created).hasSize(2).allMatch(line -> line.contains("created"));
    assertThat(again).hasSize(2).allMatch(line -> line.contains("left as it is"));
    assertThat(report.faults()).isEmpty();
    assertThat(report.warnings()).isEmpty();
    assertThat(report.found())
        .anyMatch(line -> line.contains(topics.firstEntry().getKey() + ": 64 partitions"))
        .anyMatch(line -> line.contains("max.message.bytes " + ((1 << 20) + (64 << 10))))
        .anyMatch(line -> line.contains("max.message.bytes " + ((1 << 20) + (128 << 10))));
  }

  @Test
  void sizesANewDeadLetterTopicForTheExistingDelayTopic() {
    var configs = Map.of("max.message.bytes", "4000000", "message.timestamp.type", "LogAppendTime");
    var topics =
        pair(KAFKA.createTopic("delay", 1, configs), SharedKafkaExtension.uniqueName("dead"));

    setup(topics);

    assertThat(problems(check(topics))).isEmpty();
  }

  @Test
  void namesEachMissingTopic() {
    String delay = SharedKafkaExtension.uniqueName("delay");
    String dead = SharedKafkaExtension.uniqueName("dead");

    TopicValidationReport report = check(pair(delay, dead));

    assertThat(problems(report))
        .anyMatch(problem -> problem.contains(delay))
        .anyMatch(problem -> problem.contains(dead))
        .hasSize(2);
    assertThat(KAFKA.exists(delay)).isFalse();
  }

  @Test
  void reportsATooSmallDeadLetterTopic() {
    String delay = KAFKA.createTopic("delay", 1, Map.of("max.message.bytes", "1000000"));
    String dead = KAFKA.createTopic("dead", 1, Map.of("max.message.bytes", "1000000"));

    assertThat(problems(check(pair(delay, dead))))
        .singleElement()
        .asString()
        .contains(dead, "max.message.bytes", "1008192");
  }

  @Test
  void warnsOfADelayTopicThatKeepsCompression() {
    String delay = KAFKA.createTopic("delay", 1, Map.of("max.message.bytes", "1000000"));
    String dead = KAFKA.createTopic("dead", 1, Map.of("max.message.bytes", "1100000"));

    TopicValidationReport report = check(pair(delay, dead));

    assertThat(problems(report)).isEmpty();
    assertThat(report.warnings())
        .singleElement()
        .asString()
        .contains(delay, "compression.type producer");
  }

  @Test
  void validatesAndListsEachTopicOnce() {
    SequencedMap<String, String> topics = new LinkedHashMap<>();
    for (String name : List.of("first", "second")) {
      String delay = KAFKA.createTopic(name, 1, Map.of("max.message.bytes", "1000000"));
      topics.put(
          delay, KAFKA.createTopic(name + "-dead", 1, Map.of("max.message.bytes", "2000000")));
    }
    String retries = KAFKA.createTopic("retries", 1, Map.of("max.message.bytes", "1000000"));

    TopicValidationReport report = check(topics, Set.of(retries));

    assertThat(report.found()).hasSize(6).doesNotHaveDuplicates();
    assertThat(problems(report)).hasSize(2).allMatch(problem -> problem.contains(retries));
  }

  @Test
  void reportsAMissingEventTopic() {
    var topics =
        pair(SharedKafkaExtension.uniqueName("delay"), SharedKafkaExtension.uniqueName("dead"));
    setup(topics);
    var events = Optional.of(SharedKafkaExtension.uniqueName("events"));
    try (TopicValidator check = TopicValidator.open(KAFKA.settings(), Timing.TIMEOUT)) {
      assertThat(problems(check.run(new OwnTopics(topics, Set.of(), events, WEEK, WEEK))))
          .singleElement()
          .asString()
          .contains(events.get() + " does not exist");
    }
  }

  @Test
  void throwsUnavailableIfKafkaIsUnreachable() {
    try (TopicValidator check =
        TopicValidator.open(SharedKafkaExtension.unreachable(), Duration.ofSeconds(1))) {
      SequencedMap<String, String> topics = pair("delay", "dead");
      assertThatThrownBy(() -> check.run(own(topics, Set.of())))
          .isInstanceOf(ServiceUnavailableException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"compression.type", "min.insync.replicas", "compression.type-min.insync.replicas"})
  void omitsOnlyTheConfigsThatAManagedClusterRefuses(String refused) {
    String delay = SharedKafkaExtension.uniqueName(refused);

    List<String> lines = setup(delay, Map.of("min.insync.replicas", "2"), false);

    assertThat(lines)
        .filteredOn(line -> line.startsWith("warning"))
        .hasSameSizeAs(refused.split("-", -1));
    assertThat(config(delay, "min.insync.replicas"))
        .isEqualTo(refused.contains("insync") ? "1" : "2");
    assertThat(config(delay, "compression.type"))
        .isEqualTo(refused.contains("compression") ? "producer" : "uncompressed");
  }

  @ParameterizedTest
  @CsvSource({
    "retention.bytes,-1",
    "retention.ms,604800000",
    "cleanup.policy,delete",
    "message.timestamp.type,LogAppendTime"
  })
  void createsAUsableDelayTopicOnAClusterThatRefusesAConfig(String name, String value) {
    String delay = SharedKafkaExtension.uniqueName(name);

    assertThat(setup(delay, Map.of(), true))
        .filteredOn(line -> line.startsWith("warning"))
        .singleElement()
        .asString()
        .contains("refused " + name + "=" + value);
    assertThat(check(pair(delay, delay + ".dlt")).faults())
        .extracting(TopicFault::kind)
        .containsExactly(TopicFault.Kind.MISSING_DEAD_LETTER_TOPIC);
    assertThat(config(delay, "compression.type")).isEqualTo("uncompressed");
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms,1000",
    "retention.bytes,1000",
    "compression.type,gzip",
    "min.insync.replicas,two"
  })
  void failsForOtherRefusedOrInvalidConfigs(String name, String value) {
    String delay = SharedKafkaExtension.uniqueName(name);

    assertThatThrownBy(() -> setup(delay, Map.of(name, value), false))
        .isInstanceOf(ConfigurationException.class);
    assertThat(KAFKA.exists(delay)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"true,LogAppendTime", "false,CreateTime"})
  void setsLogAppendTimeOnRequestAndFindsAFaultWithoutIt(boolean requested, String type) {
    String delay = SharedKafkaExtension.uniqueName("delay");
    setup(delay, Map.of(), requested);

    assertThat(config(delay, "message.timestamp.type")).isEqualTo(type);
    assertThat(check(pair(delay, delay + ".dlt")).faults())
        .filteredOn(fault -> fault.message().contains("inherits CreateTime"))
        .hasSize(requested ? 0 : 1);
  }

  @Test
  void onlyWarnsOfACreateTimeThatWasSetOnTheTopic() {
    String delay = SharedKafkaExtension.uniqueName("mirror");
    setup(delay, Map.of("message.timestamp.type", "CreateTime"), true);

    assertThat(check(pair(delay, delay + ".dlt")).faults())
        .extracting(TopicFault::kind)
        .containsExactly(TopicFault.Kind.MISSING_DEAD_LETTER_TOPIC);
    try (TopicValidator check = TopicValidator.open(KAFKA.settings(), Timing.TIMEOUT)) {
      assertThat(check.createTimeWarning(delay).orElseThrow()).contains("a mirror or an outbox");
    }
  }

  @Test
  void warnsOfACompactedDeadLetterTopic() {
    String dead = KAFKA.createTopic("dead", 1, Map.of("cleanup.policy", "compact"));

    assertThat(check(pair(KAFKA.createTopic("delay", 1, Map.of()), dead)).warnings())
        .anyMatch(warning -> warning.contains(dead + " is compacted"));
  }

  @Test
  void warnsOfShortRetentionInTheDelayTopicUntilItIsRaised() {
    Map<String, String> limits = Map.of("retention.ms", "86400000", "retention.bytes", "1000000");
    String delay = KAFKA.createTopic("delay", 1, limits);
    var topics = pair(delay, KAFKA.createTopic("dead", 1, limits));
    assertThat(check(topics).warnings())
        .filteredOn(warning -> warning.contains("delayline recover"))
        .singleElement()
        .asString()
        .contains(delay, "retention.ms=604800000,retention.bytes=-1");

    var fix =
        Stream.of(
                new ConfigEntry("retention.ms", "604800000"),
                new ConfigEntry("retention.bytes", "-1"))
            .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
            .toList();
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, delay);
    SharedKafkaExtension.await(
        KAFKA.admin().incrementalAlterConfigs(Map.of(resource, fix)).all()::get);
    Awaitility.await()
        .untilAsserted(
            () -> assertThat(check(topics).warnings()).noneMatch(line -> line.contains("recover")));
  }

  /** Most topics of these tests inherit CreateTime, which is omitted here. */
  private static List<String> problems(TopicValidationReport report) {
    return report.faults().stream()
        .filter(fault -> fault.kind() != TopicFault.Kind.UNSAFE_DELAY_TOPIC)
        .map(TopicFault::message)
        .toList();
  }

  private static OwnTopics own(SequencedMap<String, String> topics, Set<String> more) {
    return new OwnTopics(topics, more, Optional.empty(), WEEK, WEEK);
  }

  private static String config(String topic, String name) {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    var configs =
        SharedKafkaExtension.await(KAFKA.admin().describeConfigs(List.of(resource)).all()::get);
    return configs.values().iterator().next().get(name).value();
  }

  private static TopicValidationReport check(SequencedMap<String, String> topics) {
    return check(topics, Set.of());
  }

  private static TopicValidationReport check(
      SequencedMap<String, String> topics, Set<String> more) {
    try (TopicValidator check = TopicValidator.open(KAFKA.settings(), Timing.TIMEOUT)) {
      return check.run(own(topics, more));
    }
  }

  private static List<String> setup(SequencedMap<String, String> topics) {
    try (TopicSetup setup = TopicSetup.open(KAFKA.settings(), Timing.TIMEOUT)) {
      return setup.run(own(topics, Set.of()), TopicSetupOptions.defaults());
    }
  }

  private static List<String> setup(
      String delay, Map<String, String> configs, boolean logAppendTime) {
    var sizes =
        new TopicSetupOptions(
            1, 1, TopicSetupOptions.BROKER_DEFAULT, 1_000_000, configs, logAppendTime);
    try (TopicSetup setup = TopicSetup.open(KAFKA.settings(), Timing.TIMEOUT)) {
      return setup.run(own(pair(delay, SharedKafkaExtension.uniqueName("dead")), Set.of()), sizes);
    }
  }

  private static SequencedMap<String, String> pair(String delay, String dead) {
    return new LinkedHashMap<>(Map.of(delay, dead));
  }
}
