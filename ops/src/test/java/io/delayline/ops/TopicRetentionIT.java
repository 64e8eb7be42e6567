package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.BrokerOptions;
import io.delayline.local.KafkaBroker;
import io.delayline.local.Topics;
import io.delayline.local.drill.Site;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The relay's topics keep their records on a cluster whose defaults would delete them. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class TopicRetentionIT {
  private static Site site;
  private static KafkaBroker forgetful;

  @BeforeAll
  static void start(OpsTestDeployment deployment, @TempDir Path directory) {
    site = deployment.newSite("retention");
    Map<String, String> defaults =
        Map.of(
            "log.retention.ms", "30000",
            "log.retention.bytes", "1000000",
            "log.cleanup.policy", "compact");
    forgetful = KafkaBroker.start(directory, new BrokerOptions(0, 0, defaults));
  }

  @AfterAll
  static void stop() {
    forgetful.close();
    site.close();
  }

  @Test
  void newTopicsKeepTheirRecordsExceptForTheEvents() throws Exception {
    Map<String, String> settings = settings(forgetful.bootstrap(), "shop,billing");
    settings.put("DELAYLINE_TTL_GRACE", "10d");
    settings.put("DELAYLINE_EVENTS_TOPIC", "events");
    settings.put("DELAYLINE_RETRY_ONCE", "1s; dead-letter=retries");

    setup(settings);

    for (String topic : List.of("shop", "billing")) {
      assertThat(retention(settings, topic)).containsExactly(days(10), "-1", "delete");
    }
    for (String topic : List.of("shop.dlt", "billing.dlt", "retries")) {
      assertThat(retention(settings, topic)).containsExactly(days(400), "-1", "delete");
    }
    assertThat(retention(settings, "events")).containsExactly("30000", "1000000", "compact");
    assertThat(check(settings)).doesNotContain("kafka-configs");
  }

  @Test
  void aLongerDefaultOfTheClusterWins(OpsTestDeployment deployment) throws Exception {
    Map<String, String> settings = settings(deployment.bootstrap(), "retention-short");
    settings.put("DELAYLINE_TTL_GRACE", "1d");
    settings.put("DELAYLINE_HORIZON", "2d");

    setup(settings);

    assertThat(retention(settings, "retention-short")).startsWith(days(7));
    assertThat(retention(settings, "retention-short.dlt")).startsWith(days(7));
  }

  @Test
  void theOperatorsConfigWins() throws Exception {
    Map<String, String> settings = settings(forgetful.bootstrap(), "chosen");

    setup(settings, "--topic-config=retention.ms=1000");

    assertThat(retention(settings, "chosen")).startsWith("1000");
    assertThat(retention(settings, "chosen.dlt")).startsWith("1000");
  }

  @Test
  void setupLeavesExistingTopicsAndCheckGivesTheCommandsThatEndItsWarnings() throws Exception {
    var topics = new Topics(forgetful.bootstrap());
    topics.create(
        List.of("old"),
        1,
        Map.of("cleanup.policy", "delete", "message.timestamp.type", "LogAppendTime"));
    topics.create(List.of("old.dlt"), 1, Map.of("max.message.bytes", "8000000"));
    Map<String, String> settings = settings(forgetful.bootstrap(), "old");
    setup(settings);
    assertThat(retention(settings, "old.dlt")).containsExactly("30000", "1000000", "compact");

    KafkaConfigsAdvice.follow(check(settings));

    await()
        .atMost(Site.START_LIMIT)
        .untilAsserted(() -> assertThat(check(settings)).doesNotContain("kafka-configs"));
    assertThat(retention(settings, "old")).containsExactly(days(7), "-1", "delete");
    assertThat(retention(settings, "old.dlt")).containsExactly(days(400), "-1", "delete");
  }

  private static Map<String, String> settings(String bootstrap, String delayTopics) {
    Map<String, String> settings = site.environment();
    settings.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", bootstrap);
    settings.put("DELAYLINE_TOPIC", delayTopics);
    return settings;
  }

  private static void setup(Map<String, String> settings, String... more) {
    String arguments = "setup --partitions=1 --dead-letter-partitions=1 " + String.join(" ", more);
    assertThat(new InProcessCli(settings).run(0, arguments)).doesNotContain("warning");
  }

  private static String check(Map<String, String> settings) {
    return new InProcessCli(settings).run(0, "check");
  }

  private static List<String> retention(Map<String, String> settings, String topic)
      throws Exception {
    Object bootstrap = settings.getOrDefault("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "");
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
      Config configs =
          admin.describeConfigs(List.of(resource)).all().get().values().iterator().next();
      return Stream.of("retention.ms", "retention.bytes", "cleanup.policy")
          .map(name -> configs.get(name).value())
          .toList();
    }
  }

  private static String days(int count) {
    return Long.toString(Duration.ofDays(count).toMillis());
  }
}
