package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.local.Topics;
import io.delayline.local.drill.Site;
import io.delayline.model.HeaderNames;
import io.delayline.ops.client.DeploymentClient;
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
        var client = DeploymentClient.create(null, site.environment())) {
      deployment.world().topics().create(List.of("policy-failed"), 1, Topics.LOG_APPEND_TIME);
      Map<String, String> replicas = new HashMap<>(client.config().recordedValues());
      replicas.put("DELAYLINE_RETRY_SLOW", "1m; dead-letter=policy-failed");
      client.table().journal().put(new JournalEntry.Settings(Instant.now(), replicas, true));
      var letter = new ProducerRecord<byte[], byte[]>("policy-failed", "canary".getBytes(UTF_8));
      letter.headers().add(HeaderNames.DELAYED_ERROR, "RETRIES_EXHAUSTED".getBytes(UTF_8));
      letter.headers().add(HeaderNames.FAILURE, "Cannot parse canary".getBytes(UTF_8));
      client.produce(List.of(letter));
      var cli = new InProcessCli(site.environment());

      assertThat(cli.run(0, "dead-letters list")).contains("policy-failed-0-0", "1 dead letters");
      assertThat(cli.run(0, "dead-letters show") + cli.run(0, "dead-letters show --json"))
          .contains("RETRIES_EXHAUSTED")
          .doesNotContain("canary");
      assertThat(cli.run(0, "dead-letters show --payload")).contains("Cannot parse canary");
      assertThat(cli.run(0, "dead-letters show policy-failed-0-0")).contains("state: open");
    }
  }
}
