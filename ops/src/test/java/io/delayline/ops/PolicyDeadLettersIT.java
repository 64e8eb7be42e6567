package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.local.Topics;
import io.delayline.local.drill.Site;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import io.delayline.ops.wiring.InstallationPorts;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The commands find a retry policy's dead letters although the shell lacks the policy. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class PolicyDeadLettersIT {
  @Test
  void listsThePolicysTopicAndWithholdsTheFailure(OpsTestDeployment deployment) {
    try (Site site = deployment.newSite("policy");
        var ports = InstallationPorts.open(site.environment())) {
      addPolicy(deployment, ports, "policy-failed");
      var letter = new ProducerRecord<byte[], byte[]>("policy-failed", "canary".getBytes(UTF_8));
      letter.headers().add(HeaderNames.DELAYED_ERROR, "RETRIES_EXHAUSTED".getBytes(UTF_8));
      letter.headers().add(HeaderNames.FAILURE, "Cannot parse canary".getBytes(UTF_8));
      ports.cluster().produce(List.of(letter));
      var cli = new InProcessCli(site.environment());

      assertThat(cli.run(0, "dead-letters list")).contains("policy-failed-0-0", "1 dead letters");
      assertThat(cli.run(0, "dead-letters show") + cli.run(0, "dead-letters show --json"))
          .contains("RETRIES_EXHAUSTED")
          .doesNotContain("canary");
      assertThat(cli.run(0, "dead-letters show --payload")).contains("Cannot parse canary");
      assertThat(cli.run(0, "dead-letters show policy-failed-0-0")).contains("state: open");
    }
  }

  @Test
  void showsADeadLetterAsResentIfItsDuplicateInThePolicysTopicWas(OpsTestDeployment deployment) {
    try (Site site = deployment.newSite("twice");
        var ports = InstallationPorts.open(site.environment())) {
      addPolicy(deployment, ports, "twice-failed");
      String ownTopic = ports.own().config().deadLetterTopics().iterator().next();
      RecordOrigin own = reject(ports, ownTopic);
      RecordOrigin duplicate = reject(ports, "twice-failed");
      String hash = RejectedRecord.of(ports.cluster().read(duplicate).orElseThrow()).hash();
      var marker = new ProducerRecord<byte[], byte[]>("twice-failed", null);
      marker.headers().add(HeaderNames.DELAYED_RESENT_HASH, hash.getBytes(UTF_8));
      ports.cluster().produce(List.of(marker));

      assertThat(new InProcessCli(site.environment()).run(0, "dead-letters show " + own))
          .contains("state: resent");
    }
  }

  @Test
  void showsADeadLetterAlthoughThePolicysTopicIsMissing(OpsTestDeployment deployment) {
    try (Site site = deployment.newSite("gone");
        var ports = InstallationPorts.open(site.environment())) {
      recordPolicy(ports, "gone-failed");
      RecordOrigin own = reject(ports, ports.own().config().deadLetterTopics().iterator().next());

      assertThat(new InProcessCli(site.environment()).run(0, "dead-letters show " + own))
          .contains("RETRIES_EXHAUSTED", "state: unknown");
    }
  }

  private static RecordOrigin reject(InstallationPorts ports, String topic) {
    var letter = new ProducerRecord<byte[], byte[]>(topic, new byte[0]);
    letter.headers().add(HeaderNames.DELAYED_ERROR, "RETRIES_EXHAUSTED".getBytes(UTF_8));
    letter.headers().add(HeaderNames.DELAYED_ORIGIN, "delay-0-7".getBytes(UTF_8));
    letter.headers().add(HeaderNames.DELAYED_CREATED, "1700000000000".getBytes(UTF_8));
    return ports.cluster().produce(List.of(letter)).getFirst().origin();
  }

  private static void addPolicy(
      OpsTestDeployment deployment, InstallationPorts ports, String topic) {
    deployment.world().topics().create(List.of(topic), 1, Topics.LOG_APPEND_TIME);
    recordPolicy(ports, topic);
  }

  private static void recordPolicy(InstallationPorts ports, String topic) {
    Map<String, String> replicas = new HashMap<>(ports.own().config().recordedValues());
    replicas.put("DELAYLINE_RETRY_SLOW", "1m; dead-letter=" + topic);
    ports.table().stores().journal().put(new JournalEntry.Settings(Instant.now(), replicas, true));
  }
}
