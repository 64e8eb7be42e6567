package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.Schedule;
import io.delayline.codec.SampleMessages;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Site;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.runtime.MeterNames;
import io.delayline.testkit.PromotedSite;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the commands on records in the S3 tier. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class TierCommandsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Instant due =
      Instant.now().plus(Duration.ofDays(3)).truncatedTo(ChronoUnit.SECONDS);
  private final Site site;
  private final String target;
  private final Map<String, String> settings;

  TierCommandsIT(OpsTestDeployment deployment) {
    site = PromotedSite.in(deployment.world(), "tier");
    target = site.target("target", 1);
    settings = site.environment();
    settings.putAll(deployment.s3().createBucket("tier"));
    settings.putAll(Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on"));
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void findsListsInspectsCancelsAndReschedules(OpsTestDeployment deployment) throws Exception {
    site.awaitServing(List.of(site.start(settings)));
    byte[] small = SampleMessages.random(new Random(1), 30_000);
    byte[] large = SampleMessages.random(new Random(2), 600_000);
    String cancelled = store("stored", small);
    String moved = store("stored", small);
    String movedLarge = store("large", large);

    JsonNode found = new InProcessCli(settings).json("find " + select(moved)).at("/messages/0");
    assertThat(found.at("/evidence/slice").asText()).startsWith("s3://tier/32d/");
    assertThat(run("find " + found.at("/message/origin").asText())).contains("PARKED in s3://");
    assertThat(run("inspect --row " + found.at("/evidence/row").asText()))
        .contains("1 in s3://tier/", moved);

    truncateDelayTopic(deployment); // S3 now has the only copies
    settings.put("DELAYLINE_ID_INDEX", "off");
    assertThat(run("cancel " + select(cancelled) + " --due " + due)).contains("CANCELLED");
    assertThat(run("pending --from " + due + " --to " + due.plusSeconds(1)))
        .contains(moved, movedLarge)
        .doesNotContain(cancelled);
    run("reschedule --for 1s " + select(moved) + " --due " + due);
    assertThat(delivered(0).value()).isEqualTo(small);
    run("reschedule --for 1s " + select(movedLarge) + " --due " + due);
    assertThat(delivered(1).value()).isEqualTo(large);
  }

  /** Returns the id of a message in S3. After a timeout, the replica uses the table for a while. */
  private String store(String kind, byte[] value) {
    double before = counters().count(MeterNames.TIER_RECORDS, "kind", kind);
    return Awaitility.await()
        .atMost(TIMEOUT)
        .until(
            () -> park(value),
            _ -> counters().count(MeterNames.TIER_RECORDS, "kind", kind) > before);
  }

  private String park(byte[] value) {
    String id = UUID.randomUUID().toString();
    double before = counters().parked();
    try (var producer = site.kafka().producer(Map.of())) {
      var record = new ProducerRecord<>(target, new byte[1], value);
      var _ =
          producer.send(
              new DelayedRecordFactory(site.delayTopic())
                  .delay(record, Schedule.at(due).withId(id)));
    }
    Awaitility.await()
        .atMost(TIMEOUT)
        .until(
            this::counters, now -> now.parked() > before && now.sum("delayline_uncommitted") == 0);
    return id;
  }

  private Counters counters() {
    return Awaitility.await()
        .atMost(TIMEOUT)
        .ignoreException(UncheckedIOException.class)
        .until(() -> Counters.of(site.running()), Objects::nonNull);
  }

  private void truncateDelayTopic(OpsTestDeployment deployment) throws Exception {
    Map<TopicPartition, RecordsToDelete> all = new HashMap<>();
    for (int partition = 0; partition < Site.PARTITIONS; partition++) {
      all.put(new TopicPartition(site.delayTopic(), partition), RecordsToDelete.beforeOffset(-1));
    }
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", deployment.bootstrap()))) {
      admin.deleteRecords(all).all().get();
    }
  }

  private String select(String id) {
    return target + " --id " + id;
  }

  private String run(String arguments) {
    return new InProcessCli(settings).run(0, arguments);
  }

  private SourceRecord delivered(long offset) {
    try (var ports = InstallationPorts.open(settings)) {
      return Awaitility.await()
          .atMost(TIMEOUT)
          .until(
              () -> ports.cluster().read(new RecordOrigin(target, 0, offset)), Optional::isPresent)
          .orElseThrow();
    }
  }
}
