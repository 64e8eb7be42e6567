package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.drill.Site;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.fact.topic.TopicRetention;
import io.delayline.ops.wiring.InstallationPorts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a command learns from a real broker about the records that a topic has deleted. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class CompleteTopicsIT {
  private static final Duration RETENTION = Duration.ofDays(1);

  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final Instant oldest = now.minusSeconds(60);
  private final Site site;

  CompleteTopicsIT(OpsTestDeployment deployment) {
    site = deployment.newSite("complete");
  }

  @Test
  void findsSinceWhenATopicHasAllItsRecords() throws Exception {
    String intact = target("intact", Map.of());
    String compacted = target("compacted", Map.of("cleanup.policy", "compact,delete"));
    String expired = target("expired", Map.of());
    String truncated = target("truncated", Map.of());
    String sized = target("sized", Map.of("retention.bytes", "1000000"));
    String unlimited = target("unlimited", Map.of("retention.ms", "-1"));
    // A partition does not know a producer without idempotence, like one that was idle for days.
    writeTwoAndDeleteOne(false, List.of(expired, sized, unlimited));
    writeTwoAndDeleteOne(true, List.of(truncated, site.delayTopic()));

    try (site;
        var ports = InstallationPorts.open(CommandSettings.of(relaySettings()))) {
      var kafka = new TopicRetention(ports.cluster(), ports.wall());

      assertThat(kafka.completeSince(intact)).isEmpty();
      assertThat(kafka.completeSince(compacted)).contains(Instant.MAX);
      assertThat(kafka.completeSince(expired).orElseThrow())
          .isBetween(now.minus(RETENTION), Instant.now().minus(RETENTION));
      assertThat(kafka.completeSince(truncated)).contains(oldest);
      assertThat(kafka.completeSince(sized)).contains(oldest);
      assertThat(kafka.completeSince(unlimited)).contains(oldest);
      assertThat(kafka.oldestAfterDeletion(List.of(site.delayTopic()))).contains(oldest);
      assertThat(
              ports.cluster().ranges(List.of(site.delayTopic())).stream()
                  .mapToLong(range -> range.end() - range.begin())
                  .sum())
          .isOne();
    }
  }

  private Map<String, String> relaySettings() {
    Map<String, String> settings = new HashMap<>(site.environment());
    settings.keySet().removeIf(name -> name.startsWith("AWS_"));
    return settings;
  }

  private String target(String name, Map<String, String> overrides) {
    Map<String, String> configs = new HashMap<>(overrides);
    configs.putIfAbsent("retention.ms", String.valueOf(RETENTION.toMillis()));
    configs.put("message.timestamp.type", "CreateTime");
    return site.target(name, 1, configs);
  }

  private void writeTwoAndDeleteOne(boolean idempotent, List<String> topics) throws Exception {
    try (var producer = site.kafka().producer(Map.of("enable.idempotence", "" + idempotent));
        var admin = site.kafka().admin()) {
      for (String topic : topics) {
        for (Instant time : List.of(oldest.minusSeconds(1), oldest)) {
          producer
              .send(new ProducerRecord<>(topic, 0, time.toEpochMilli(), new byte[1], new byte[1]))
              .get();
        }
        admin
            .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(1)))
            .all()
            .get();
      }
    }
  }
}
