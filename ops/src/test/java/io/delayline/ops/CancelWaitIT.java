package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Site;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.OverviewWiring;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A transaction that is open in every partition makes messages wait for the cancels behind it. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class CancelWaitIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @Test
  void explainsTheWaitAndReportsItsResults(OpsTestDeployment deployment) throws Exception {
    try (Site site = PromotedSite.in(deployment.world(), "cancel-wait");
        var producer = site.kafka().producer(Map.of());
        var blocker = transactional(site, "other");
        var firstBlocker = transactional(site, "first")) {
      String indexed = site.target("indexed", 1);
      String plain = site.target("plain", 1);
      String first = site.delayTopic() + "-first";
      site.createDelayTopic(first, 1);
      var settings =
          Map.of(
              "DELAYLINE_TOPIC",
              first + "," + site.delayTopic(),
              "DELAYLINE_CANCEL",
              "on",
              "DELAYLINE_ID_INDEX",
              indexed);
      site.awaitServing(List.of(site.start(settings)));
      InProcessCli cli =
          new InProcessCli(site.environment())
              .with(settings)
              .with(Map.of("DELAYLINE_TOPIC", first));

      Instant due = Instant.now().plusSeconds(50).truncatedTo(ChronoUnit.SECONDS);
      for (String id : List.of("kept", "paid", "late", "exact")) {
        producer.send(record(first, indexed, id, due)).get();
      }
      producer.send(record(first, plain, "moved", due)).get();
      producer.send(with(record(first, indexed, "hourly", due), "delay-every", "1h")).get();
      block(firstBlocker, first, 1);
      block(blocker, site.delayTopic(), Site.PARTITIONS);
      producer.send(with(record(first, indexed, "paid", due), "delay-cancel", "true")).get();

      String findKept = "find --id kept " + indexed;
      String findMoved = "find --id moved --due " + due + " " + plain;
      await(cli, findKept, "WAITING until the replicas have read the cancels");
      JsonNode kept = cli.json(findKept).at("/messages/0");
      assertThat(kept.path("state").asText()).isEqualTo("QUEUED");
      assertThat(kept.at("/evidence/waitsForCancels").asBoolean()).isTrue();
      await(cli, "find --id hourly " + indexed, "WAITING until");
      await(cli, findMoved, "WAITING, if it was sent,");
      awaitWaitInOverview(cli);
      assertTimeoutExplainsTheWait(cli.run(1, "cancel --timeout 1s --id paid " + indexed));

      // With one partition free, overdue messages still wait, so late requests take effect.
      firstBlocker.abortTransaction();
      assertThat(cli.run(0, "cancel --id late " + indexed)).contains("CANCELLED: ");
      assertThat(cli.run(0, "cancel --id exact --due " + due + " " + indexed))
          .contains("CANCELLED: ");
      assertThat(cli.run(1, "cancel --id unseen --due " + due + " " + plain))
          .contains("UNCONFIRMED");
      Instant later = due.plus(Duration.ofDays(1));
      producer
          .send(with(record(first, plain, "moved", later), "delay-replaces", due.toString()))
          .get();
      await(cli, findMoved, "MOVED to " + later);

      blocker.abortTransaction();
      await(cli, findKept, "DELIVERED");
      await(cli, "find --id hourly " + indexed, "DELIVERED");
      await(cli, "find --id paid " + indexed, "CANCELLED");
      assertThat(cli.run(1, "cancel --id kept " + indexed)).contains("TOO LATE");
    }
  }

  /** The setup that docs/operator/configuration.md recommends for a Flink job. */
  @Test
  void aTransactionInADelayTopicWithAListRaisesNoAlarm(OpsTestDeployment deployment)
      throws Exception {
    try (Site site = PromotedSite.in(deployment.world(), "own-topic");
        var producer = site.kafka().producer(Map.of());
        var job = transactional(site, "job")) {
      String orders = site.target("orders", 1);
      String invoices = site.target("invoices", 1);
      String billing = site.delayTopic() + "-billing";
      site.createDelayTopic(billing, 1);
      var settings =
          Map.of(
              "DELAYLINE_TOPIC",
              site.delayTopic() + "," + billing,
              "DELAYLINE_TOPIC_TARGETS",
              site.delayTopic() + "=" + orders + ";" + billing + "=" + invoices,
              "DELAYLINE_CANCEL",
              "on",
              "DELAYLINE_ID_INDEX",
              "on");
      RelayProcess relay = site.start(settings);
      site.awaitServing(List.of(relay));
      InProcessCli cli = new InProcessCli(site.environment()).with(settings);

      Instant due = Instant.now().plusSeconds(45).truncatedTo(ChronoUnit.SECONDS);
      producer.send(record(site.delayTopic(), orders, "order", due)).get();
      job.beginTransaction();
      job.send(record(billing, invoices, "kept", due)).get();
      job.send(record(billing, invoices, "paid", due)).get();
      job.commitTransaction();
      job.beginTransaction();
      job.send(with(record(billing, invoices, "paid", due), "delay-cancel", "true")).get();

      await(cli, "find --id kept " + invoices, "WAITING until");
      await(cli, "find --id order " + orders, "DELIVERED");
      Awaitility.await().atMost(TIMEOUT).until(() -> Instant.now().isAfter(due.plusSeconds(15)));
      assertThat(relay.metrics()).contains("delayline_problems 0.0", "delayline_kafka_lag 0.0");
      assertThat(relay.log()).doesNotContain("open transaction");
      assertThat(cli.run(0, "backlog"))
          .contains("consumer lag: 0", "unread behind open transactions: 1");
      assertThat(cli.run(0, "check")).doesNotContain("transaction");
      awaitOverview(
          cli,
          overview ->
              assertThat(overview.findPath("consumerLag").path("value").asText()).isEqualTo("0"));
      String late = lateCounter(relay);

      job.commitTransaction();
      await(cli, "find --id kept " + invoices, "DELIVERED");
      await(cli, "find --id paid " + invoices, "CANCELLED");
      assertThat(lateCounter(relay)).isEqualTo(late);
    }
  }

  private static String lateCounter(RelayProcess relay) {
    return relay
        .metrics()
        .lines()
        .filter(line -> line.startsWith("delayline_records_late_total"))
        .findAny()
        .orElseThrow();
  }

  private static void assertTimeoutExplainsTheWait(String output) {
    assertThat(output)
        .contains("TIMED OUT", "open transaction", "at least 30s after the request waits for it");
  }

  private static Producer<byte[], byte[]> transactional(Site site, String name) {
    var producer =
        site.kafka()
            .producer(
                Map.of(
                    "transactional.id", site.group() + name, "transaction.timeout.ms", "900000"));
    producer.initTransactions();
    return producer;
  }

  private static void block(Producer<byte[], byte[]> producer, String topic, int partitions) {
    producer.beginTransaction();
    for (int partition = 0; partition < partitions; partition++) {
      var _ = producer.send(new ProducerRecord<>(topic, partition, null, null));
    }
    producer.flush();
  }

  private static void awaitWaitInOverview(InProcessCli cli) {
    String problem = "Messages that can be cancelled have been waiting";
    awaitOverview(
        cli,
        overview ->
            assertThat(overview.findPath("reasons"))
                .anySatisfy(reason -> {
                  assertThat(reason.path("text").asText()).contains(problem);
                  String runbook = "ops/runbooks/" + reason.path("runbook").asText() + ".md";
                  assertThat(BashRunner.root().resolve(runbook)).content().contains(problem);
                }));
  }

  private static void awaitOverview(InProcessCli cli, Consumer<JsonNode> assertion) {
    try (var ports = InstallationPorts.open(cli.environment());
        var monitor = OverviewWiring.startMonitor(ports, List.of())) {
      Awaitility.await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> assertion.accept(QueryJson.MAPPER.valueToTree(monitor.overview())));
    }
  }

  private static void await(InProcessCli cli, String command, String expected) {
    Awaitility.await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> assertThat(cli.run(command).output()).contains(expected));
  }

  private static ProducerRecord<byte[], byte[]> record(
      String delayTopic, String target, String id, Instant due) {
    var record = new ProducerRecord<byte[], byte[]>(delayTopic, 0, null, new byte[1]);
    record
        .headers()
        .add("delay-topic", target.getBytes(UTF_8))
        .add("delay-id", id.getBytes(UTF_8))
        .add("delay-until", due.toString().getBytes(UTF_8));
    return record;
  }

  private static ProducerRecord<byte[], byte[]> with(
      ProducerRecord<byte[], byte[]> record, String header, String value) {
    record.headers().add(header, value.getBytes(UTF_8));
    return record;
  }
}
