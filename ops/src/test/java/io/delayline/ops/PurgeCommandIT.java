package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Purges with the command, against a replica without cancellation. Messages that must meet a purge
 * are written after it with a timestamp in its range, so that no step depends on speed.
 */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class PurgeCommandIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** A purge outlasts its test, so each test needs its own table. */
  private static final AtomicInteger SITES = new AtomicInteger();

  private final Instant from = Instant.ofEpochSecond(Instant.now().getEpochSecond() - 600);
  private final Instant to = from.plusSeconds(60);
  private final Site site;
  private final String target;
  private final InProcessCli cli;

  PurgeCommandIT(OpsTestDeployment deployment) {
    site = PromotedSite.in(deployment.world(), "purge" + SITES.incrementAndGet());
    target = site.target("orders", 1);
    cli = new InProcessCli(site.environment());
  }

  @Test
  void dropsTheRangeUntilTheUndo() throws Exception {
    try (site;
        var producer = site.kafka().producer(Map.of())) {
      RelayProcess relay = site.start(Map.of());
      Instant tomorrow = to.plus(Duration.ofDays(1));
      send(producer, "tomorrow", from, tomorrow, 1);
      send(producer, "outside", from.minusMillis(1), tomorrow, 1);
      site.awaitServing(List.of(relay));
      Awaitility.await().atMost(TIMEOUT).until(() -> count(relay, "parked") >= 2);

      String purge = "purge %s --written-from %s --written-to %s".formatted(target, from, to);
      assertThat(cli.run(2, purge)).contains("  1 not yet due", "tomorrow", "Add --yes");
      JsonNode report = cli.json(purge + " --yes");
      assertThat(report.at("/replicas/confirmed")).hasSize(1);
      String id = report.at("/purge/id").asText();

      send(producer, "overdue", from, from, 1);
      send(producer, "large", to, Instant.now().plusSeconds(5), 600_000);
      send(producer, "after", to.plusMillis(1), Instant.now(), 1);
      String find = "find %s --id tomorrow --due %s".formatted(target, tomorrow);
      assertThat(cli.run(0, find)).contains("PURGED by purge " + id);
      assertThat(
              cli.run(0, "pending --from %s --to %s".formatted(tomorrow, tomorrow.plusSeconds(1))))
          .contains("outside")
          .doesNotContain("tomorrow");
      assertThat(cli.run(0, "backlog")).contains("purge %s of %s will drop".formatted(id, target));
      Awaitility.await()
          .atMost(TIMEOUT)
          .until(() -> count(relay, "purged") >= 2 && site.rows().chunks().isEmpty());

      assertThat(cli.run(0, "purge undo " + id)).contains("is undone");
      assertThat(cli.run(0, "backlog")).doesNotContain("will drop");
      send(producer, "restored", from, Instant.now(), 1);
      Awaitility.await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(RecordFixture.read(site.kafka(), target))
                  .extracting(record -> RecordFixture.text(record.key()))
                  .containsOnly("after", "restored"));
    }
  }

  @Test
  void previewsOnlyTheSeriesThatStillRun() throws Exception {
    try (site) {
      var settings = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
      site.awaitServing(List.of(site.start(settings)));
      InProcessCli indexed = cli.with(settings);
      for (String id : List.of("running", "stopped")) {
        indexed.run(0, "send %s --id %s --every 1h --value x".formatted(target, id));
      }
      indexed.run(0, "cancel %s --id stopped".formatted(target));

      assertThat(indexed.run(2, "purge %s --written-from 1h --written-to now".formatted(target)))
          .contains("1 series, which it ends", "running")
          .doesNotContain("stopped");
    }
  }

  /** The broker sees 127.0.0.1, where the replica does not listen. Linux routes all of 127/8. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void reachesAReplicaAtItsAdvertisedAddress() throws Exception {
    try (site) {
      RelayProcess relay =
          site.start(
              Map.of(
                  "DELAYLINE_HTTP_BIND_ADDRESS", "127.0.0.2",
                  "DELAYLINE_HTTP_ADVERTISED_ADDRESS", "127.0.0.2"));
      Awaitility.await().atMost(TIMEOUT).until(this::groupHasAMember);

      String purge = "purge %s --written-from %s --written-to %s".formatted(target, from, to);
      JsonNode report = cli.json(purge + " --yes");
      assertThat(report.at("/replicas/confirmed"))
          .extracting(JsonNode::asText)
          .containsExactly("127.0.0.2:" + relay.http().getPort());
      assertThat(relay.isReady()).as("answers at the address that the broker sees").isFalse();
    }
  }

  private boolean groupHasAMember() {
    var common = Map.of("bootstrap.servers", site.kafka().bootstrap());
    var kafka = new KafkaSettings(common, Map.of(), Map.of(), Map.of());
    var members = ConsumerGroupMembers.of(kafka, site.group(), 0, TIMEOUT);
    return members.isStable() && !members.addresses().isEmpty();
  }

  private static double count(RelayProcess relay, String kind) {
    return Counters.of(List.of(relay)).sum("delayline_records_" + kind + "_total");
  }

  private void send(
      Producer<byte[], byte[]> producer, String id, Instant written, Instant due, int bytes)
      throws Exception {
    var template =
        RecordFixture.record(
            site.delayTopic(),
            id,
            "delay-topic=" + target,
            "delay-id=" + id,
            "delay-until=" + due.toEpochMilli());
    byte[] value = new byte[bytes];
    new Random(1).nextBytes(value);
    producer
        .send(
            new ProducerRecord<>(
                site.delayTopic(),
                0,
                written.toEpochMilli(),
                template.key(),
                value,
                template.headers()))
        .get();
  }
}
