package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Site;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

/** Replicas and {@code check} agree on the topics that a team's own tool has created. */
class UnsafeTopicsIT extends AbstractInstallationScenario {
  UnsafeTopicsIT(OpsTestDeployment deployment) {
    super(deployment);
  }

  @Test
  void theFirstStartRefusesAnUnsafeDelayTopicUntilTheAdviceIsFollowed() throws Exception {
    create("own-tool");
    String topic = createWithOwnTool("own-tool-new", Map.of("cleanup.policy", "compact"));
    settings.put("DELAYLINE_TOPIC", topic);

    for (RelayProcess replica : List.of(site.start(settings), site.start(settings))) {
      await().atMost(Site.START_LIMIT).until(() -> !replica.isAlive());
      assertThat(replica.log()).contains(topic + " inherits CreateTime", "is compacted");
    }
    String advice = cli(1, "check");
    assertThat(advice)
        .containsPattern("PROBLEM .* inherits CreateTime")
        .containsPattern("PROBLEM .* is compacted");

    // The refused replicas have claimed nothing, so another group may have the table.
    settings.put("DELAYLINE_GROUP_ID", "own-tool-other");
    KafkaConfigsAdvice.follow(advice);
    await().atMost(Site.START_LIMIT).untilAsserted(() -> cli(0, "check"));
    start();
  }

  @Test
  void aUsedInstallationStartsAndReportsOnlyAnAddedDelayTopic() throws Exception {
    create("adding");
    String old = createWithOwnTool("adding-old", Map.of());
    settings.put("DELAYLINE_TOPIC", old);
    assertThat(cli(1, "check")).contains("DELAYLINE_SHARED_RESOURCES=warn");
    settings.put("DELAYLINE_SHARED_RESOURCES", "warn");
    start().stop();
    settings.remove("DELAYLINE_SHARED_RESOURCES");
    assertThat(cli(0, "check")).containsPattern("warning .* inherits CreateTime");

    String added = createWithOwnTool("adding-new", Map.of());
    settings.put("DELAYLINE_TOPIC", old + "," + added);
    RelayProcess replica = start();

    assertThat(problems(replica)).contains(added + " inherits CreateTime").doesNotContain(old);
    assertThat(cli(1, "check")).containsPattern("PROBLEM .*" + added);
    KafkaConfigsAdvice.follow(problems(replica));
    await().atMost(Site.START_LIMIT).until(() -> !problems(replica).contains(added));

    try (Admin admin = kafka.admin()) {
      admin.deleteTopics(List.of(added + ".dlt")).all().get();
    }
    await()
        .atMost(Site.START_LIMIT)
        .untilAsserted(
            () -> assertThat(cli(1, "check")).containsPattern("PROBLEM .*adding-new.dlt"));
  }

  /** Creates a delay topic and its dead-letter topic, but for their sizes with the defaults. */
  private String createWithOwnTool(String topic, Map<String, String> configs) {
    world.topics().create(List.of(topic), 1, configs);
    world.topics().create(List.of(topic + ".dlt"), 1, Map.of("max.message.bytes", "8000000"));
    return topic;
  }
}
