package io.delayline.local.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.compat.CommandChecks;
import io.delayline.compat.JsonFields;
import io.delayline.compat.Released;
import io.delayline.local.RelayProcess;
import io.delayline.local.Tables;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.DynamoJson;
import io.delayline.testkit.ScaledTimes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** The jar, observed from outside, still offers everything that the released jars offered. */
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class ReleasedRelayIT {
  private static final Pattern SAMPLE = Pattern.compile("(delayline_\\w+)(\\{.*})? .*");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
  private static final Pattern EXIT_CODE = Pattern.compile("(?m)^  (\\d+)  ");

  /** The values of these labels depend on the AWS calls that a run happens to make. */
  private static final Set<String> VARYING_LABELS = Set.of("action", "purpose");

  @Test
  void jarKeepsItsPathFlagsAndExitCodes() throws IOException {
    RelayCommandResult help = RelayCommandResult.run(Map.of(), "--help");
    List<String> entries = new ArrayList<>(CommandChecks.flags(help.out()).toList());
    EXIT_CODE
        .matcher(help.out())
        .results()
        .forEach(code -> entries.add("help lists exit code " + code.group(1)));
    entries.add("help exits with " + help.exit());
    entries.add(
        "unknown flag exits with " + RelayCommandResult.run(Map.of(), "--no-such-flag").exit());
    try (JarFile jar =
        new JarFile(Released.REPOSITORY.resolve("service/target/delayline.jar").toFile())) {
      entries.add("main class " + jar.getManifest().getMainAttributes().getValue("Main-Class"));
    }

    Released.assertStillOffered(
        "interface/jar.txt",
        entries,
        "--check",
        "--setup",
        "--shards=",
        "--partitions=",
        "--dead-letter-partitions=",
        "--replication=",
        "--topic-config=");
  }

  @Test
  void replicaKeepsItsHeadersEventsRoutesAndMetrics(World world) throws Exception {
    try (Site site = Site.in(world, "released");
        HttpClient http = HttpClient.newHttpClient()) {
      String target = site.target("target", 1);
      String events = site.target("events", 1);
      Map<String, String> settings = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
      settings.put("DELAYLINE_CANCEL", "on");
      settings.put("DELAYLINE_HISTORY", "on");
      settings.put("DELAYLINE_EVENTS_TOPIC", events);
      settings.put("DELAYLINE_RETRY_ORDERS", "1s");
      settings.put("DELAYLINE_METRIC_TARGETS", target);
      String indexed = site.target("indexed", 1);
      settings.put("DELAYLINE_ID_INDEX", indexed);
      world.queues().createDelayQueue("released-bursts");
      settings.put("DELAYLINE_BURST_QUEUE", "released-bursts");
      settings.putAll(world.s3().createBucket("released"));
      settings.put("DELAYLINE_SHARED_RESOURCES", "warn"); // The table is newer than this commit.
      commitReadAheadOffset(site, target);
      String purged = site.target("purged", 1);
      storeReleasedPurge(world, site);
      RelayProcess relay = site.start(settings);
      site.awaitServing(List.of(relay));

      Set<String> observed = new TreeSet<>();
      try (var producer = site.kafka().producer(Map.of());
          var consumer =
              site.kafka()
                  .reader(List.of(target, indexed, purged, events, site.deadLetterTopic()))) {
        // Sent on every attempt: a busy replica may read a record too late to park it.
        Awaitility.await()
            .atMost(Duration.ofMinutes(2))
            .pollInterval(Duration.ofSeconds(2))
            .pollInSameThread()
            .untilAsserted(() -> {
              recordsForEveryPath(target).forEach(draft -> draft.send(producer, site.delayTopic()));
              cancelById(indexed).send(producer, site.delayTopic());
              series(indexed).forEach(draft -> draft.send(producer, site.delayTopic()));
              purgedRecord(purged).send(producer, site.delayTopic());
              consumer
                  .poll(Duration.ofMillis(100))
                  .forEach(record ->
                      observed.addAll(
                          record.topic().equals(events) ? eventFields(record) : headers(record)));
              observed.addAll(routes(http, relay.http()));
              assertThat(observed)
                  .contains("released-target parked delayed-id")
                  .contains("released-target deferred delayed-id")
                  .contains("released-target unread delayed-id")
                  .contains("released-indexed occurrence delayed-traceparent")
                  .contains("event ended .event", "event stopped .event", "event purged .event");
              Released.assertStillOffered("interface/replica.txt", observed);
            });
      }
      assertThat(observed)
          .as("records that the released commit metadata marks as settled")
          .noneMatch(entry -> entry.startsWith("released-target settled"));
      assertThat(observed)
          .as("records that the released purge covers")
          .noneMatch(entry -> entry.startsWith(purged));
      assertThat(relay.stop()).as("exit code after SIGTERM").isZero();
    }
  }

  /** Leaves partition 0 as a 0.2.0 replica does that has committed offset 1 and read ahead to 3. */
  private static void commitReadAheadOffset(Site site, String target) throws Exception {
    TestRecordBuilder settled = TestRecordBuilder.to(target, "delay-for", "0s").value("settled");
    TestRecordBuilder deferred =
        TestRecordBuilder.to(target, "delay-for", "20m")
            .timestamp(System.currentTimeMillis() - Duration.ofMinutes(20).toMillis())
            .value("deferred");
    TestRecordBuilder unread = TestRecordBuilder.to(target, "delay-for", "0s").value("unread");
    String topic = site.delayTopic();
    try (var producer = site.kafka().producer(Map.of());
        Admin admin = site.kafka().admin()) {
      for (TestRecordBuilder draft : List.of(settled, deferred, settled, unread)) {
        var record = draft.build(topic);
        producer
            .send(
                new ProducerRecord<>(
                    topic, 0, record.timestamp(), record.key(), record.value(), record.headers()))
            .get();
      }
      Uuid topicId =
          admin
              .describeTopics(List.of(topic))
              .allTopicNames()
              .get()
              .values()
              .iterator()
              .next()
              .topicId();
      String metadata =
          Released.lines("0.2.0/kafka/commit-metadata.txt")
              .getFirst()
              .replace("<cluster id>", admin.describeCluster().clusterId().get())
              .replace("<topic id>", topicId.toString());
      admin
          .alterConsumerGroupOffsets(
              site.group(),
              Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(1, metadata)))
          .all()
          .get();
    }
  }

  private static void storeReleasedPurge(World world, Site site) throws IOException {
    var item = DynamoJson.parse(Released.lines("0.3.0/dynamodb/purges.jsonl").getFirst());
    try (DynamoDbClient client = Tables.client(world.dynamo())) {
      client.putItem(request -> request.tableName(site.table()).item(item));
    }
  }

  /** One series ends after its first occurrence, and another is stopped before its first. */
  private static List<TestRecordBuilder> series(String target) {
    long now = System.currentTimeMillis();
    return List.of(
        TestRecordBuilder.to(target, "delay-every", "1h")
            .header("delay-id", "ends-" + now)
            .header("delay-for", "3s")
            .header("delay-ends", Long.toString(now + 600_000))
            .header("traceparent", "00-1-2-01")
            .header("tracestate", "a=b")
            .value("occurrence"),
        TestRecordBuilder.to(target, "delay-cron", "@yearly").header("delay-id", "stops-" + now),
        TestRecordBuilder.to(target, "delay-cancel", "true").header("delay-id", "stops-" + now));
  }

  private static TestRecordBuilder purgedRecord(String target) {
    return TestRecordBuilder.to(target, "delay-for", "3s").value("purged");
  }

  private static TestRecordBuilder cancelById(String target) {
    return new TestRecordBuilder()
        .header("delay-topic", target)
        .header("delay-id", "unknown")
        .header("delay-cancel", "true");
  }

  private static List<TestRecordBuilder> recordsForEveryPath(String target) {
    long now = System.currentTimeMillis();
    String inAnHour = Long.toString(now + 3_600_000);
    return List.of(
        TestRecordBuilder.to(target, "delay-level", "1")
            .header("delay-partition", "0")
            .value("level"),
        TestRecordBuilder.to(target, "delay-for", "6s").value("queued"),
        TestRecordBuilder.to(target, "delay-for", "PT13S").value("parked"),
        TestRecordBuilder.to(target, "delay-until", Instant.ofEpochMilli(now).toString())
            .value("until"),
        TestRecordBuilder.to(target, "delay-retry", "orders")
            .header("delay-failure", "timeout")
            .value("retry"),
        TestRecordBuilder.to(target, "delay-for", "soon").value("rejected"),
        TestRecordBuilder.to(target, "delay-for", "2h")
            .header("delay-id", "moved")
            .header("delay-replaces", inAnHour),
        TestRecordBuilder.to(target, "delay-until", Long.toString(now - 60_000))
            .header("delay-expires-after", "1s")
            .value("expired"),
        cancel(target, inAnHour),
        cancel(target, Long.toString(now)));
  }

  private static TestRecordBuilder cancel(String target, String due) {
    return TestRecordBuilder.to(target, "delay-until", due)
        .header("delay-id", "cancelled")
        .header("delay-cancel", "true");
  }

  private static List<String> headers(ConsumerRecord<byte[], byte[]> record) {
    String source = record.topic() + " " + new String(record.value(), UTF_8);
    return Stream.of(record.headers().toArray())
        .map(header -> source + " " + header.key())
        .toList();
  }

  private static Set<String> eventFields(ConsumerRecord<byte[], byte[]> record) {
    String json = new String(record.value(), UTF_8);
    return JsonFields.of(json.replaceFirst(".*\"event\":\"([\\w-]+)\".*", "event $1"), json);
  }

  private static List<String> routes(HttpClient http, URI base)
      throws IOException, InterruptedException {
    List<String> entries = new ArrayList<>();
    for (String route : Released.lines("tables/routes.txt")) {
      var request =
          HttpRequest.newBuilder(base.resolve(route)).timeout(Duration.ofMinutes(1)).build();
      var response = http.send(request, BodyHandlers.ofString());
      String type = response.headers().firstValue("Content-Type").orElse("").split(";", -1)[0];
      entries.add(route + " " + response.statusCode() + " " + type);
      if (type.equals("application/json")) {
        entries.addAll(JsonFields.of(route, response.body()));
      } else if (route.equals("/metrics")) {
        response
            .body()
            .lines()
            .flatMap(ReleasedRelayIT::metric)
            .forEach(entry -> entries.add(route + " " + entry));
      }
    }
    return entries;
  }

  /** Describes a line of Prometheus text: the type of a metric, or the labels of a sample. */
  private static Stream<String> metric(String line) {
    if (line.matches("# TYPE (delayline|jvm_memory|jvm_threads)_.*")) {
      return Stream.of(line.substring("# TYPE ".length()));
    }
    Matcher sample = SAMPLE.matcher(line);
    return sample.matches()
        ? LABEL
            .matcher(line)
            .results()
            .map(label ->
                sample.group(1)
                    + " "
                    + (VARYING_LABELS.contains(label.group(1))
                        ? label.group(1) + "=*"
                        : label.group()))
        : Stream.empty();
  }
}
