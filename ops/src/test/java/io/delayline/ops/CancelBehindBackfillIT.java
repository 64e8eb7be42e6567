package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A long delay that can neither be dead-lettered nor wait in SQS holds each committed offset, as a
 * backfill does.
 */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class CancelBehindBackfillIT {
  @Test
  void reportsRequestsThatTheCommittedOffsetHasNotPassed(OpsTestDeployment deployment)
      throws Exception {
    try (Site site = PromotedSite.in(deployment.world(), "backfill");
        AwsProxy sqs = site.sqsProxy()) {
      String target = site.target("orders", 1);
      var settings = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
      var environment = new HashMap<>(settings);
      environment.putAll(sqs.environment());
      site.awaitServing(List.of(site.start(environment)));
      sqs.fault(Faults.unavailable().of("SendMessageBatch"));
      rejectLargeDeadLetters(site);
      try (var producer = site.kafka().producer(Map.of())) {
        for (int partition = 0; partition < Site.PARTITIONS; partition++) {
          var _ = producer.send(record(site, partition, target, "too-far", "900d"));
        }
        producer.send(record(site, 0, target, "reminder", "3d")).get();
      }
      InProcessCli cli = new InProcessCli(site.environment()).with(settings);
      String command = "%s " + target + " --id reminder";
      Awaitility.await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> cli.run(command.formatted("find")).output().contains("PARKED"));

      assertThat(cli.run(command.formatted("reschedule --for 4d")).output()).contains("MOVED");
      assertThat(cli.run(command.formatted("cancel")).output()).contains("CANCELLED");
      assertThat(cli.run(1, "cancel --timeout 10s --id unread " + target))
          .as("the message may be in the backfill")
          .contains("TIMED OUT");

      try (var admin = site.kafka().admin()) {
        assertThat(
                admin.listConsumerGroupOffsets(site.group()).partitionsToOffsetAndMetadata().get())
            .isNotEmpty()
            .allSatisfy((_, committed) -> assertThat(committed.offset()).isZero());
      }
    }
  }

  private static void rejectLargeDeadLetters(Site site) throws Exception {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, site.deadLetterTopic());
    var limit =
        new AlterConfigOp(new ConfigEntry("max.message.bytes", "2000"), AlterConfigOp.OpType.SET);
    try (var admin = site.kafka().admin()) {
      admin.incrementalAlterConfigs(Map.of(topic, List.of(limit))).all().get();
    }
  }

  private static ProducerRecord<byte[], byte[]> record(
      Site site, int partition, String target, String id, String delay) {
    byte[] value = new byte[4_000];
    new Random(partition).nextBytes(value);
    var record = new ProducerRecord<byte[], byte[]>(site.delayTopic(), partition, null, value);
    record
        .headers()
        .add("delay-topic", target.getBytes(UTF_8))
        .add("delay-id", id.getBytes(UTF_8))
        .add("delay-for", delay.getBytes(UTF_8));
    return record;
  }
}
