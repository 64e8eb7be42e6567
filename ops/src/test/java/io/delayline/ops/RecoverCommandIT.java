package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.Queues;
import io.delayline.local.Tables;
import io.delayline.local.World;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Site;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * The command's refusals, its plan, and what it does with Kafka. The drill {@code recover} covers
 * the manual's steps.
 */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class RecoverCommandIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final List<String> ATTRIBUTES =
      List.of(
          "\"MaximumMessageSize\":\"524288\"",
          "\"MessageRetentionPeriod\":\"86400\"",
          "\"KmsMasterKeyId\":\"alias/delay\"");

  private static final AtomicInteger sites = new AtomicInteger();

  private final Site site;
  private final String target;
  private final InProcessCli cli;
  private final String bootstrap;
  private final World world;

  RecoverCommandIT(OpsTestDeployment deployment) {
    site = deployment.newSite("recover" + sites.incrementAndGet());
    target = site.target("orders", 1);
    bootstrap = deployment.bootstrap();
    world = deployment.world();
    cli = new InProcessCli(site.environment());
  }

  @Test
  void setsExpiredOffsetsWithoutRepeatingOldRecords() throws Exception {
    try (site;
        var producer = site.kafka().producer(Map.of());
        var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      Instant old = now.minus(Duration.ofHours(1));
      Instant stopped = now.minusSeconds(60);
      // No replica has run, so the group has no offsets, and the table has none of these records.
      send(producer, "deleted", old.minusSeconds(1), now);
      send(producer, "long-delivered", old, old);
      send(producer, "pending", old, now);
      send(producer, "just-delivered", old, stopped);
      send(producer, "unread", now, old);
      var delivered =
          RecordFixture.record(
              target,
              "just-delivered",
              "delayed-origin=" + site.delayTopic() + "-0-3",
              "delayed-created=" + old.toEpochMilli());
      producer.send(delivered).get();
      admin
          .deleteRecords(
              Map.of(new TopicPartition(site.delayTopic(), 0), RecordsToDelete.beforeOffset(1)))
          .all()
          .get();
      site.rows().control("cursor#9", "second", AttributeValue.fromS("malformed"));
      String recover = "recover --damaged-at " + stopped;

      assertThat(cli.run(0, "backlog --partitions")).contains("no committed offset");
      assertThat(cli.run(2, recover)).contains("Add --yes or --dry-run");
      assertThat(cli.run(2, "recover --damaged-at 2999-01-01T00:00:00Z")).contains("in the future");
      assertThat(cli.run(2, "recover --damaged-at 1800000000")).contains("epoch milliseconds");
      assertThat(cli.run(2, "recover --damaged-at noon")).contains("90m for 90 minutes ago");
      assertThat(cli.run(2, "recover --damaged-at 1m..2m")).contains("earlier time first");
      assertThat(cli.run(1, recover + " --dry-run --restored-table absent"))
          .contains("absent", "Check --restored-table");
      assertThat(cli.run(0, recover + " --dry-run"))
          .contains(
              "store 1 message", "missing offsets", "written before " + old, "Nothing was changed");
      assertThat(site.rows().control()).hasSize(1);
      assertThat(cli.run(0, "recover --damaged-at 1m --dry-run"))
          .contains("In every further run, use --damaged-at 2");

      // The deleted record is lost.
      JsonNode report = cli.json(1, recover + " --yes");

      assertThat(report.path("recovered").asBoolean()).isFalse();
      assertThat(report.at("/plan/gaps/0").asText()).contains("written before " + old);
      assertThat(report.at("/plan/messages").asInt()).isOne();
      assertThat(site.rows().cursors()).containsOnly(site.rows().frontier()).hasSize(4);

      site.awaitServing(List.of(site.start(Map.of())));
      assertThat(cli.run(1, recover + " --yes")).contains("needs all replicas stopped");
      Awaitility.await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(RecordFixture.read(site.kafka(), target))
                  .extracting(record -> RecordFixture.text(record.key()))
                  .containsExactlyInAnyOrder("just-delivered", "pending", "unread"));
    }
  }

  @Test
  void recoversAPurgedQueueWhileTheReplicasRunWithTheirSettings() throws Exception {
    String compacted = site.delayTopic() + "-compacted";
    try (site;
        var producer = site.kafka().producer(Map.of());
        var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      var topic =
          new NewTopic(compacted, 1, (short) 1).configs(Map.of("cleanup.policy", "compact"));
      admin.createTopics(List.of(topic)).all().get();
      var replica =
          site.start(
              Map.of(
                  "DELAYLINE_SHORT_DELAY_MAX", "40s",
                  "DELAYLINE_TICK_PERIOD", "5s",
                  "DELAYLINE_TICK_VISIBILITY", "5s",
                  "DELAYLINE_LEVELS", "30s"));
      site.awaitServing(List.of(replica));
      awaitJournal(2);
      for (String each : List.of(target, compacted)) {
        producer
            .send(
                RecordFixture.record(
                    site.delayTopic(), "lost", "delay-topic=" + each, "delay-level=1"))
            .get();
      }
      Instant due = Instant.now().plusSeconds(30);
      Awaitility.await()
          .atMost(TIMEOUT)
          .until(() -> cli.json("backlog").path("lag").toString().equals("[]"));
      String recover = "recover --yes --damaged-at " + Instant.now();
      try (SqsClient sqs = Queues.client(world.sqs())) {
        String url =
            sqs.getQueueUrl(
                    request -> request.queueName(site.environment().get("DELAYLINE_DELAY_QUEUE")))
                .queueUrl();
        sqs.purgeQueue(request -> request.queueUrl(url));
      }
      Awaitility.await().atMost(TIMEOUT).until(() -> Instant.now().isAfter(due.plusSeconds(1)));

      assertThat(cli.run(1, recover))
          .contains(compacted, "--unverified")
          .doesNotContain("search the whole table");
      JsonNode plan = cli.json(recover + " --unverified skip").path("plan");

      assertThat(plan.path("queueOnly").asBoolean()).isTrue();
      assertThat(plan.path("gaps")).isEmpty();
      assertThat(plan.path("messages").asInt()).isOne();
      Awaitility.await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> assertThat(RecordFixture.read(site.kafka(), target)).hasSize(1));
      assertThat(RecordFixture.read(site.kafka(), compacted)).isEmpty();
    }
  }

  @Test
  void createsDeletedQueuesAsTheyWere() throws Exception {
    String burst = site.delayTopic() + "-burst";
    List<String> queues =
        List.of(
            Objects.requireNonNull(site.environment().get("DELAYLINE_DELAY_QUEUE")),
            burst,
            site.tickQueue());
    List<String> created = new CopyOnWriteArrayList<>();
    try (site;
        AwsProxy proxy = site.sqsProxy();
        SqsClient sqs = Queues.client(world.sqs());
        var producer = site.kafka().producer(Map.of())) {
      sqs.createQueue(request -> request.queueName(burst));
      proxy.fault(reportsAttributes(created));
      Map<String, String> settings = new HashMap<>(proxy.environment());
      settings.put("DELAYLINE_BURST_QUEUE", burst);
      site.awaitServing(List.of(site.start(settings)));
      send(producer, "lost", Instant.now(), Instant.now().plusSeconds(20));
      Awaitility.await()
          .atMost(TIMEOUT)
          .until(() -> cli.json("backlog").path("lag").toString().equals("[]"));
      awaitJournal(queues.size());
      String recover = "recover --yes --damaged-at " + Instant.now();
      for (String queue : queues) {
        String url = sqs.getQueueUrl(request -> request.queueName(queue)).queueUrl();
        sqs.deleteQueue(request -> request.queueUrl(url));
      }

      assertThat(cli.with(proxy.environment()).run(0, recover))
          .contains("until SQS allows the name again")
          .doesNotContain("No replica has recorded", "was not restored");

      assertThat(created)
          .hasSize(queues.size())
          .allSatisfy(
              request -> assertThat(request).contains(ATTRIBUTES).doesNotContain("SqsManagedSse"));
      Awaitility.await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> assertThat(RecordFixture.read(site.kafka(), target)).isNotEmpty());
    }
  }

  /** A ready replica records its queues first, and its settings after it has read the frontier. */
  private void awaitJournal(int queues) {
    Awaitility.await()
        .atMost(TIMEOUT)
        .until(() -> itemsWith("queue") >= queues && itemsWith("newTable") > 0);
  }

  private long itemsWith(String attribute) {
    try (var dynamo = Tables.client(world.dynamo())) {
      return dynamo.scan(request -> request.tableName(site.table())).items().stream()
          .filter(item -> item.containsKey(attribute))
          .count();
    }
  }

  /** Adds what the emulator lacks: these attributes, and the wait for a deleted queue's name. */
  private static Fault reportsAttributes(List<String> created) {
    var tooSoon = new AtomicBoolean(true);
    return (call, api) -> {
      if (call.action().equals("CreateQueue")) {
        if (tooSoon.getAndSet(false)) {
          return reply(400, "{\"__type\":\"com.amazonaws.sqs#QueueDeletedRecently\"}");
        }
        created.add(call.text());
      }
      Fault.Reply real = api.answer(call);
      return call.action().equals("GetQueueAttributes") && real.status() == 200
          ? reply(
              200,
              real.text().replaceFirst("}\\s*}\\s*$", "," + String.join(",", ATTRIBUTES) + "}}"))
          : real;
    };
  }

  private static Fault.Reply reply(int status, String body) {
    return new Fault.Reply(status, Map.of(), body.getBytes(UTF_8));
  }

  private void send(Producer<byte[], byte[]> producer, String key, Instant written, Instant due)
      throws Exception {
    var template =
        RecordFixture.record(
            site.delayTopic(), key, "delay-topic=" + target, "delay-until=" + due.toEpochMilli());
    producer
        .send(
            new ProducerRecord<>(
                site.delayTopic(),
                0,
                written.toEpochMilli(),
                template.key(),
                template.value(),
                template.headers()))
        .get();
  }
}
