package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.KafkaClients;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** The steps of a test that starts real replicas of one installation, and follows their advice. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
abstract class AbstractInstallationScenario {
  static final String ACCEPT = "setup --accept-change";

  final World world;
  final Map<String, String> settings = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
  Site site;
  String target;
  KafkaClients kafka;

  @SuppressWarnings("NullAway.Init") // Each test first creates its installation.
  AbstractInstallationScenario(OpsTestDeployment deployment) {
    world = deployment.world();
  }

  @AfterEach
  void close() {
    site.close();
  }

  void create(String name) {
    site = Site.in(world, name);
    kafka = site.kafka();
    target = site.target("orders", 1);
  }

  RelayProcess install(String name) {
    create(name);
    return start();
  }

  RelayProcess start() {
    RelayProcess relay = site.start(settings);
    relay.awaitReady(Site.START_LIMIT);
    return relay;
  }

  /** Asserts that a replica and {@code check} give the same refusal, and returns it. */
  String assertRefused(String... texts) {
    RelayProcess relay = site.start(settings);
    await().atMost(Site.START_LIMIT).until(() -> !relay.isAlive() || relay.isReady());
    assertThat(relay.isAlive()).as(relay.log()).isFalse();
    assertThat(relay.log()).contains(texts);
    assertThat(cli(1, "check")).contains(texts);
    return relay.log();
  }

  static String find(String pattern, String text) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertThat(found.find()).as(text).isTrue();
    return found.group(1);
  }

  String cli(int exitCode, String arguments) {
    return new InProcessCli(site.environment()).with(settings).run(exitCode, arguments);
  }

  void send(String key, String delay) throws Exception {
    send(
        RecordFixture.record(
            site.delayTopic(), key, "delay-topic=" + target, "delay-for=" + delay));
  }

  void send(ProducerRecord<byte[], byte[]> record) throws Exception {
    try (var producer = kafka.producer(Map.of())) {
      producer.send(record).get();
    }
  }

  void deliver(String key) throws Exception {
    send(key, "0s");
    await().atMost(Site.START_LIMIT).until(() -> delivered().contains(key));
  }

  void awaitExactly(String... keys) {
    await().atMost(Site.START_LIMIT).until(() -> delivered().containsAll(List.of(keys)));
    await()
        .during(Duration.ofSeconds(3))
        .atMost(Site.START_LIMIT)
        .failFast(() -> assertThat(delivered()).containsExactlyInAnyOrder(keys))
        .until(() -> true);
  }

  List<String> delivered() {
    return RecordFixture.read(kafka, target).stream()
        .map(record -> RecordFixture.text(record.key()))
        .toList();
  }

  static String problems(RelayProcess relay) {
    return relay.status().path("problems").toString();
  }

  /** Waits until the replicas have read the delay topic, and have handled a tick since. */
  void awaitSettled() {
    await()
        .atMost(Site.START_LIMIT)
        .until(() ->
            new InProcessCli(site.environment())
                .with(settings)
                .json("backlog")
                .path("lag")
                .isEmpty());
    long now = Instant.now().getEpochSecond();
    await().atMost(Site.START_LIMIT).until(() -> site.rows().frontier() > now + 9);
  }

  /**
   * Makes the calls of the first {@code kafka-consumer-groups.sh} in the advice with this option.
   */
  void resetOffsets(String advice, String option) throws Exception {
    String command = find("'(kafka-consumer-groups.sh [^']*%s [^']*)'".formatted(option), advice);
    OffsetSpec wanted =
        switch (option) {
          case "--to-earliest" -> OffsetSpec.earliest();
          case "--to-latest" -> OffsetSpec.latest();
          default ->
              OffsetSpec.forTimestamp(
                  Instant.parse(find("--to-datetime (\\S+)", command)).toEpochMilli());
        };
    String topic = find("--topic (\\S+)", command);
    try (Admin admin = kafka.admin()) {
      Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
      for (OffsetSpec spec : List.of(OffsetSpec.latest(), wanted)) {
        var request =
            IntStream.range(0, Site.PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .collect(Collectors.toMap(partition -> partition, _ -> spec));
        admin.listOffsets(request).all().get().entrySet().stream()
            .filter(found -> found.getValue().offset() >= 0)
            .forEach(it -> offsets.put(it.getKey(), new OffsetAndMetadata(it.getValue().offset())));
      }
      admin.alterConsumerGroupOffsets(find("--group (\\S+)", command), offsets).all().get();
    }
  }
}
