package io.delayline.testrelay;

import static io.delayline.ops.RecordFixture.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.MessageHandle;
import io.delayline.client.Schedule;
import io.delayline.client.testing.TestRelayClient;
import io.delayline.client.testing.TestRelayExtension;
import io.delayline.compat.JsonFields;
import io.delayline.compat.Released;
import io.delayline.local.KafkaBroker;
import io.delayline.local.Topics;
import io.delayline.local.drill.KafkaClients;
import io.delayline.ops.RecordFixture;
import io.delayline.ops.base.QueryJson;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code delayline test-relay} against a broker, through the client's JUnit extension. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // JUnit sets the fields
class ApplicationTestRelayIT {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static KafkaBroker broker;
  private static KafkaClients kafka;
  private static Producer<byte[], byte[]> producer;

  @RegisterExtension
  static final TestRelayExtension relay =
      TestRelayFixture.extension(
              () -> broker.bootstrap(),
              Map.of(
                  "DELAYLINE_TOPIC", "delay,appended",
                  "DELAYLINE_CANCEL", "on",
                  "DELAYLINE_MAX_IN_FLIGHT_BYTES", "4194304"))
          .withTopics("narrow", "wide:3");

  private final String target = "target-" + UUID.randomUUID();

  @BeforeAll
  static void startBroker(@TempDir Path directory) throws Exception {
    broker = KafkaBroker.start(directory);
    kafka = new KafkaClients(broker.bootstrap());
    producer = kafka.producer(Map.of());
    new Topics(broker.bootstrap()).create(List.of("appended"), 4, Topics.LOG_APPEND_TIME);
    new Topics(broker.bootstrap()).create(List.of("shared"), 2, Map.of());
    producer.send(RecordFixture.record("appended", "from an earlier run")).get();
    relay.advance(Duration.ZERO);
    assertThat(values("appended.dlt")).isEmpty();
  }

  @AfterAll
  static void stopBroker() {
    producer.close();
    broker.close();
  }

  @BeforeEach
  void createTarget() {
    new Topics(broker.bootstrap()).create(List.of(target), 1, Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"delay", "appended"})
  void countsEachDelayFromTheClockAtItsSend(String delayTopic) throws Exception {
    for (int day = 0; day < 20; day++) {
      producer
          .send(record(delayTopic, "day " + day, "delay-for=47h", "delay-expires-after=1ms"))
          .get();
      relay.advance(DAY);
      assertThat(values(target)).hasSize(day);
    }
  }

  @Test
  void deliversAnAbsoluteTimeOfItsClockInRealTime() throws Exception {
    Instant advanced = relay.advance(DAY);
    assertThat(advanced).isBetween(Instant.now().plus(DAY).minus(TIMEOUT), Instant.now().plus(DAY));
    send("soon", "delay-until=" + relay.clock().instant().plusMillis(300));

    Awaitility.await().atMost(TIMEOUT).until(() -> values(target).equals(List.of("soon")));
  }

  /** Follows "By due time" in docs/developer/cancellation.md, without the id index. */
  @Test
  void cancelsWithAStoredHandleButNotWithAWrongDueTime() throws Exception {
    var records = new DelayedRecordFactory("delay");
    Instant due = relay.clock().instant().plus(Duration.ofMinutes(30));
    Map<String, String> stored = new HashMap<>();
    for (String id : List.of("paid", "unpaid", "wrong-time")) {
      var timeout = new ProducerRecord<>(target, id.getBytes(UTF_8), id.getBytes(UTF_8));
      var scheduled = records.schedule(timeout, Schedule.at(due).withId(id));
      producer.send(scheduled.record()).get();
      stored.put(id, scheduled.handle().mapKey(bytes -> new String(bytes, UTF_8)).toText());
    }
    relay.advance(Duration.ofMinutes(20));

    var paid = MessageHandle.parse(requireNonNull(stored.get("paid")));
    producer.send(records.cancel(paid.mapKey(text -> text.getBytes(UTF_8)))).get();
    byte[] key = "wrong-time".getBytes(UTF_8);
    producer.send(records.cancel(target, key, "wrong-time", paid.due().minusMillis(1))).get();
    relay.advance(DAY);

    assertThat(values(target)).containsExactly("unpaid", "wrong-time");
  }

  /** The last request follows the advice of the client's error for an unchanged due time. */
  @Test
  void replacesOnlyTheContentWithAHandleOrADueTime() throws Exception {
    var records = new DelayedRecordFactory("delay");
    Instant due =
        relay.clock().instant().plus(Duration.ofMinutes(30)).truncatedTo(ChronoUnit.MILLIS);
    byte[] key = {7};
    var old = new ProducerRecord<>(target, key, "old".getBytes(UTF_8));
    var changed = new ProducerRecord<>(target, key, "new".getBytes(UTF_8));
    Schedule schedule = Schedule.at(due).withId("handle");
    var scheduled = records.schedule(old, schedule);
    producer.send(scheduled.record()).get();
    producer.send(records.reschedule(scheduled.handle(), changed, schedule).record()).get();
    producer.send(records.delay(old, schedule.withId("due"))).get();
    producer
        .send(records.reschedule(changed, Schedule.at(due.plusMillis(1)).withId("due"), due))
        .get();
    relay.advance(DAY);

    assertThat(values(target)).containsExactly("new", "new");
  }

  @Test
  void anAttachedExtensionMovesTheClockAndLeavesTheTestRelayRunning() throws Exception {
    TestRelayExtension attached = TestRelayExtension.attach(relay.uri());
    send("tomorrow", "delay-for=23h");

    Instant advanced = attached.advance(DAY);
    attached.stop();

    assertThat(values(target)).containsExactly("tomorrow");
    assertThat(relay.clock().instant()).isAfterOrEqualTo(advanced);
  }

  @Test
  @SuppressWarnings("NullAway") // the extension does not use its context
  void doesNotStartAgainForAClockThatOutlivesItsTests() {
    TestRelayExtension finished = TestRelayExtension.start("127.0.0.1:1").withCommand("unused");
    finished.beforeAll(null);
    finished.afterAll(null);

    assertThatIllegalStateException()
        .isThrownBy(finished.clock()::instant)
        .withMessageContaining("has stopped");
  }

  @Test
  void purgesARangeOfItsOwnClockUntilTheUndo() throws Exception {
    send("before", "delay-for=36h");
    relay.advance(DAY);
    send("dropped", "delay-for=1h");
    send("restored", "delay-for=2d");
    relay.advance(Duration.ofMinutes(1));
    String purge = call("POST", "/purges/add?writtenFrom=1h&writtenTo=now&topic=" + target).body();
    send("after", "delay-for=13h");
    assertThat(call("GET", "/purges").body()).contains(target, purge.strip());

    relay.advance(DAY);
    call("POST", "/purges/undo?id=" + new ObjectMapper().readTree(purge).path("id").asText());
    relay.advance(DAY);
    assertThat(values(target)).containsExactly("before", "after", "restored");
  }

  @Test
  void dropsMessagesAndTheOffsetOnReset() throws Exception {
    send("read", "delay-for=2d");
    relay.advance(DAY);
    send("perhaps unread", "delay-for=1h");
    relay.reset();
    assertThat(relay.clock().instant()).isBeforeOrEqualTo(Instant.now());

    send("new", "delay-for=1h");
    relay.advance(DAY.multipliedBy(9));
    assertThat(values(target)).containsExactly("new");
  }

  @Test
  void advancesToAFutureTimeButNotBack() throws Exception {
    Instant time = Instant.now().plus(DAY.multipliedBy(400)).truncatedTo(ChronoUnit.MILLIS);
    send("due", "delay-for=1h");
    relay.advanceTo(time.minus(DAY));
    send("at the time", "delay-until=" + time);
    send("later", "delay-until=" + time.plus(TIMEOUT));

    assertThat(relay.advanceTo(time)).isBetween(time, time.plus(TIMEOUT));
    assertThat(values(target)).containsExactly("due", "at the time");
    assertThatIllegalStateException()
        .isThrownBy(() -> relay.advanceTo(time.minus(DAY)))
        .withMessageContainingAll("400", "cannot move back");
  }

  @Test
  void replaysOnlyTheRangeAndAsIfItHadJustEnded() throws Exception {
    Instant end = Instant.now().minus(DAY);
    for (int minutes : List.of(3, 1, 4, 0, -1)) {
      var record = record("delay", minutes + " minutes before", "delay-for=1h");
      long timestamp = end.minusSeconds(60L * minutes).toEpochMilli();
      producer
          .send(new ProducerRecord<>("delay", 0, timestamp, null, record.value(), record.headers()))
          .get();
    }
    relay.advance(Duration.ZERO);
    int overdue = values(target).size();

    new TestRelayClient(relay.uri()).resetAndReplay(end.minusSeconds(120), end);
    relay.advance(Duration.ofMinutes(30));
    assertThat(values(target)).hasSize(overdue);
    relay.advance(DAY);
    assertThat(values(target).stream().skip(overdue))
        .containsExactly("1 minutes before", "0 minutes before");
  }

  @Test
  void replaysATimelyCancelOfAMessageThatIsOverdueByThen() throws Exception {
    Instant due = Instant.now().minusSeconds(3_600);
    String until = "delay-until=" + due.toEpochMilli();
    Instant end = Instant.now().minus(DAY.multipliedBy(2));
    long written = end.minusSeconds(7_200).toEpochMilli();
    for (var record :
        List.of(
            record("delay", "cancelled", "delay-id=a", until),
            record("delay", "kept", "delay-id=b", until),
            record("delay", "", "delay-id=a", "delay-cancel=true", until))) {
      producer
          .send(new ProducerRecord<>("delay", 0, written, null, record.value(), record.headers()))
          .get();
    }
    relay.advance(Duration.ZERO);
    int beforeReplay = values(target).size();

    new TestRelayClient(relay.uri()).resetAndReplay(Instant.ofEpochMilli(written), end);
    relay.advance(Duration.ZERO);

    assertThat(values(target).stream().skip(beforeReplay)).containsExactly("kept");
  }

  @Test
  void waitsInRealTimeForACancelBehindAnOpenTransaction() throws Exception {
    try (var transactional =
        kafka.producer(Map.of("transactional.id", target, "transaction.timeout.ms", "300000"))) {
      transactional.initTransactions();
      String until = "delay-until=" + relay.clock().instant().plusSeconds(35).toEpochMilli();
      send("cancelled", "delay-id=a", until);
      send("kept", "delay-id=b", until);
      send("no id", until);
      transactional.beginTransaction();
      transactional.send(record("delay", "aborted", "delay-for=1h")).get();
      send("", "delay-id=a", "delay-cancel=true", until);

      Awaitility.await()
          .atMost(TIMEOUT.multipliedBy(2))
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> values(target).contains("no id"));
      transactional.abortTransaction();
    }

    Awaitility.await().atMost(TIMEOUT).until(() -> values(target).contains("kept"));
    assertThat(values(target)).containsExactly("no id", "kept");
  }

  /** Two cached Spring contexts take turns on one broker. */
  @Test
  @SuppressWarnings("NullAway") // the extension does not use its context
  void eachTestOfAnApplicationBeginsWithTheSeriesOfItsStartup() throws Exception {
    TestRelayExtension first = startApplication("first");
    try {
      first.beforeEach(null);
      URI uri = first.uri();
      producer.send(record("shared", "", "delay-id=first", "delay-cancel=true")).get();
      producer.send(record("shared", "of a test", "delay-id=test", "delay-every=1d")).get();
      first.afterEach(null);

      first.beforeEach(null);
      first.advance(DAY);
      first.afterEach(null);
      assertThat(values(target)).containsExactly("first");
      assertThat(first.uri()).isEqualTo(uri);

      TestRelayExtension second = startApplication("second");
      try {
        second.beforeEach(null);
        second.advance(DAY);
      } finally {
        second.stop();
      }
      assertThat(values(target)).containsExactly("first", "second");
      assertThatIllegalStateException()
          .isThrownBy(first.clock()::instant)
          .withMessageContaining("has stopped");
    } finally {
      first.stop();
    }
  }

  private TestRelayExtension startApplication(String name) throws Exception {
    Instant start = Instant.now();
    producer.send(record("shared", name, "delay-id=" + name, "delay-every=1d")).get();
    var settings =
        Map.of("DELAYLINE_TOPIC", "shared", "DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
    return TestRelayFixture.extension(broker::bootstrap, settings).forApplicationStartedAt(start);
  }

  @Test
  void refusesToAdvancePastAnOpenTransaction() throws Exception {
    try (var transactional = kafka.producer(Map.of("transactional.id", target))) {
      transactional.initTransactions();
      transactional.beginTransaction();
      transactional.send(record("delay", "aborted", "delay-for=1h")).get();
      assertThatIllegalStateException()
          .isThrownBy(() -> relay.advance(DAY))
          .withMessageContainingAll("409", "has not moved", "delay-0", "transaction is open");
      assertThat(relay.clock().instant()).isBeforeOrEqualTo(Instant.now());

      transactional.abortTransaction();
      transactional.beginTransaction();
      transactional.send(record("delay", "committed", "delay-for=1h")).get();
      transactional.commitTransaction();
      relay.advance(DAY);
    }
    assertThat(values(target)).containsExactly("committed");
  }

  @Test
  void refusesToAdvanceWhenItsMemoryIsFull() throws Exception {
    for (int i = 0; i < 40; i++) {
      send("x".repeat(250_000), "delay-for=1h");
    }
    assertThatIllegalStateException()
        .isThrownBy(() -> relay.advance(DAY))
        .withMessageContainingAll("409", "DELAYLINE_MAX_IN_FLIGHT_BYTES");

    relay.reset();
    relay.advance(DAY);
    assertThat(values(target)).isEmpty();
  }

  @Test
  void refusesToStartOrAdvanceWhileTheRelaysGroupHasOffsets() throws Exception {
    try (var admin = kafka.admin()) {
      var offsets = Map.of(new TopicPartition("delay", 0), new OffsetAndMetadata(0));
      admin.alterConsumerGroupOffsets("delayline", offsets).all().get();
      try {
        assertThatIllegalStateException()
            .isThrownBy(() -> relay.advance(DAY))
            .withMessageContaining("Consumer group delayline has committed offsets");
        var second =
            TestRelayFixture.extension(broker::bootstrap, Map.of("DELAYLINE_TOPIC", "refused"));
        assertThatIllegalStateException()
            .isThrownBy(second::uri)
            .withMessageContainingAll("did not start", "has committed offsets");
        assertThat(admin.listTopics().names().get()).doesNotContain("refused");
      } finally {
        admin.deleteConsumerGroups(List.of("delayline")).all().get();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "delayline, anything, has members",
    "production, delayline-http-8080, has replicas that read the delay topic"
  })
  void refusesToAdvanceWhileARealRelayRuns(String group, String clientId, String message) {
    try (var _ = joinGroup(group, clientId)) {
      assertThatIllegalStateException()
          .isThrownBy(() -> relay.advance(DAY))
          .withMessageContaining("Consumer group " + group + " " + message);
      assertThatIllegalStateException()
          .isThrownBy(
              () -> new TestRelayClient(relay.uri()).resetAndReplay(Instant.EPOCH, Instant.now()))
          .withMessageContaining("Consumer group " + group + " " + message);
    }
  }

  @Test
  void toleratesAnApplicationThatReadsTheDelayTopic() throws Exception {
    try (var _ = joinGroup("application", "audit")) {
      send("a", "delay-for=1h");
      relay.advance(DAY);
    }
    assertThat(values(target)).containsExactly("a");
  }

  @Test
  void namesTheMissingTopicsThatMessagesWaitFor() throws Exception {
    String later = target + "-later";
    producer.send(RecordFixture.record("delay", "a", "delay-topic=" + later, "delay-for=1d")).get();
    assertThat(call("POST", "/clock/advance?by=1d").body())
        .contains("\"waitingForTopics\":[\"" + later + "\"]");

    new Topics(broker.bootstrap()).create(List.of(later), 1, Map.of());
    assertThat(call("POST", "/clock/advance?by=1+day").body()).contains("\"waitingForTopics\":[]");
    assertThat(values(later)).containsExactly("a");
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /clock/advance, 400, exactly one parameter",
    "POST, /clock/advance?by=1d&by=2d, 400, exactly one parameter",
    "POST, /clock/advance?by=1d&to=2100-01-01T00:00:00Z, 400, exactly one parameter",
    "POST, /clock/advance?to=, 400, exactly one parameter",
    "POST, /clock/advance?to=2020-01-01T09:00:00+01:00, 400, to 2020-01-01T08:00:00Z. It starts",
    "POST, /clock/advance?to=3d, 400, is not a time",
    "POST, /clock/advance?to=2100-01-01T09:00:00, 400, has no time zone",
    "POST, /clock/advance?to=9999-01-01T00:00:00Z, 400, at most 36500d",
    "POST, /reset?replayFrom=1h, 400, exactly the parameters",
    "POST, /reset?replayFrom=1m&replayTo=1h, 400, Swap them",
    "POST, /clock/advance?by=3, 400, has no unit",
    "POST, /purges/add?topic=a, 400, exactly the parameters",
    "POST, /purges/add?topic=a&writtenFrom=1h&writtenTo=2999-01-01T00:00:00Z, 400, in the future",
    "POST, /purges/undo?id=unknown, 409, There is no purge",
    "POST, /clock/advance?by=-3d, 400, is negative",
    "POST, /clock/advance?by=99999999999999999999d, 400, at most 36500d",
    "GET, /clock/advance?by=3d, 405, needs the method POST",
    "GET, /reset, 405, needs the method POST",
    "POST, /advance?by=3d, 404, POST /clock/advance"
  })
  void explainsABadRequestAndKeepsTheClock(String method, String path, int status, String message)
      throws Exception {
    HttpResponse<String> response = call(method, path);

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(message);
    assertThat(call("GET", "/clock").body()).contains("\"offsetMillis\":0");
  }

  @Test
  void keepsTheReleasedRoutesAndFields() throws Exception {
    producer.send(RecordFixture.record("delay", "x", "delay-topic=none", "delay-for=1s")).get();
    List<String> entries = new ArrayList<>();
    String purgeId = "";
    for (String route : Released.linesOfAllReleases("tables/test-relay-routes.txt")) {
      String[] parts = route.replace("<id>", purgeId).split(" ", 2);
      HttpResponse<String> response = call(parts[0], parts[1]);
      entries.add(route + " " + response.statusCode());
      entries.addAll(JsonFields.of(route, response.body()));
      purgeId = QueryJson.MAPPER.readTree(response.body()).path("id").asText(purgeId);
    }
    Released.assertStillOffered("interface/test-relay.txt", entries);
  }

  @Test
  void createsTheRequestedTargetTopics() {
    assertThat(producer.partitionsFor("narrow")).hasSize(1);
    assertThat(producer.partitionsFor("wide")).hasSize(3);
  }

  @Test
  void listensOnLoopback() {
    assertThat(relay.uri().getHost()).isEqualTo("127.0.0.1");
  }

  private static KafkaConsumer<byte[], byte[]> joinGroup(String group, String clientId) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            broker.bootstrap(),
            "group.id",
            group,
            "client.id",
            clientId,
            "fetch.max.wait.ms",
            10,
            "enable.auto.commit",
            false);
    var member =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    member.subscribe(List.of("delay"));
    Awaitility.await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .until(
            () -> member.poll(Duration.ofMillis(50)).isEmpty() && !member.assignment().isEmpty());
    return member;
  }

  private static HttpResponse<String> call(String method, String path) throws Exception {
    try (var http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(relay.uri().resolve(path))
              .method(method, HttpRequest.BodyPublishers.noBody());
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  private void send(String value, String... headers) throws Exception {
    producer.send(record("delay", value, headers)).get();
  }

  private ProducerRecord<byte[], byte[]> record(
      String delayTopic, String value, String... headers) {
    return RecordFixture.record(
        delayTopic,
        value,
        Stream.concat(Stream.of("delay-topic=" + target), Stream.of(headers))
            .toArray(String[]::new));
  }

  private static List<String> values(String topic) {
    return RecordFixture.read(kafka, topic).stream().map(each -> text(each.value())).toList();
  }
}
