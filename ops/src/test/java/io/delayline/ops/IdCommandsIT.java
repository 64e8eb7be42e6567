package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.client.DelayedRecordFactory;
import io.delayline.local.drill.Site;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.action.change.ChangeResult;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.console.ConsoleOptions;
import io.delayline.ops.console.ConsoleServer;
import io.delayline.ops.source.Scan;
import io.delayline.ops.wiring.ChangeWiring;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.testkit.PromotedSite;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives the commands and the console ids in every printed form. There is no events topic. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class IdCommandsIT {

  private static Site site;
  private static String indexed;
  private static String unindexed;
  private static InProcessCli cli;
  private static InstallationPorts ports;
  private static ConsoleServer console;

  private final Instant due = Instant.now().plus(Duration.ofDays(3)).truncatedTo(ChronoUnit.MILLIS);

  @BeforeAll
  static void start(OpsTestDeployment deployment) {
    site = PromotedSite.in(deployment.world(), "ids");
    indexed = site.target("indexed", 1);
    unindexed = site.target("plain", 1);
    Map<String, String> settings =
        Map.of(
            "DELAYLINE_CANCEL",
            "on",
            "DELAYLINE_ID_INDEX",
            indexed,
            "DELAYLINE_RETRY_SLOW",
            "2d,2d",
            "DELAYLINE_RETRY_FAST",
            "1s,1s",
            "DELAYLINE_SHORT_DELAY_MAX",
            "15m");
    site.awaitServing(List.of(site.start(settings)));
    cli = new InProcessCli(site.environment()).with(settings);
    ports = InstallationPorts.open(cli.environment());
    console = ConsoleServer.start(ports, ConsoleOptions.local(0));
  }

  @AfterAll
  static void stop() {
    console.close();
    ports.close();
    site.close();
  }

  @Test
  void theApplicationCancelsARetryThatTheConsoleHasMoved() throws Exception {
    Instant first = park(indexed, "order-1", "delay-retry=slow");
    assertThat(
            post(
                "reschedule",
                Map.of(
                    "topic",
                    indexed,
                    "id",
                    "order-1#1",
                    "due",
                    first.toString(),
                    "to",
                    due.toString())))
        .contains("\"outcome\":\"MOVED\"");
    assertThat(run(0, "find", indexed, "order-1"))
        .containsSubsequence("PARKED", "id order-1#1, due " + due, "MOVED to " + due);

    send(indexed, "order-1", "delay-cancel=true");
    await("find " + indexed + " --id order-1#1 --due " + due, "CANCELLED");
    assertThat(cli.run(0, "pending --to 7d")).doesNotContain("order-1");
    assertThat(post("cancel", Map.of("topic", indexed, "id", "order-1#1")))
        .contains("\"alreadyCancelled\":true");
  }

  @ParameterizedTest
  @CsvSource({"true, by-id, by-id", "true, by-retry, by-retry#2", "false, dated, dated#2@DUE"})
  void aMovedRetryArrivesWithItsAttempt(boolean hasIndex, String id, String given) {
    String topic = hasIndex ? indexed : unindexed;
    Instant first =
        park(topic, id, "delay-retry=slow", "delayed-attempt=1", "delayed-first-failure=no stock");
    run(0, "reschedule --for 0s", topic, given.replace("DUE", Long.toString(first.toEpochMilli())));
    await("find " + topic + " --id " + id + "#2", "that message is DELIVERED");

    List<String> headers = new ArrayList<>();
    ports
        .cluster()
        .forEach(
            Scan.of(topic),
            record -> {
              if (Arrays.equals(record.key(), id.getBytes(UTF_8))) {
                record
                    .headers()
                    .forEach(header -> headers.add(header.name() + "=" + header.text()));
              }
            });
    assertThat(headers).contains("delayed-attempt=2", "delayed-first-failure=no stock");
    assertThat(run(1, "cancel --due " + first, topic, id + "#2"))
        .contains("TOO LATE: The message was moved");
  }

  @Test
  void theIdOfARetryCancelsOnlyThatAttempt() {
    park(indexed, "pay", "delay-until=" + due);
    Instant one = park(indexed, "pay", "delay-retry=slow");
    Instant other = park(indexed, "pay", "delay-retry=slow");
    assertThat(run(2, "reschedule --for 1d", indexed, "pay#1")).contains("Give the due time");
    assertThat(run(0, "cancel", indexed, "pay#1"))
        .contains("cancelled  pay#1  due " + one, "cancelled  pay#1  due " + other);
    assertThat(run(0, "find --due " + due, indexed, "pay")).contains("PARKED");
  }

  @ParameterizedTest
  @CsvSource({"@@ops, @ops", "job#1, job", "-h, h"})
  void theLiteralIdWinsEvenAfterItIsCancelled(String literal, String other) {
    park(indexed, other, "delay-retry=slow");
    park(indexed, literal, "delay-until=" + due);
    assertThat(run(0, "cancel", indexed, literal))
        .contains("cancelled  " + literal + "  due " + due);
    assertThat(run(1, "cancel", indexed, literal)).contains("ALREADY CANCELLED");
    assertThat(run(0, "find", indexed, other)).contains("PARKED").doesNotContain("CANCELLED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anIdThatLooksLikeADelayedIdIsTakenLiterally(boolean hasIndex) {
    String topic = hasIndex ? indexed : unindexed;
    String literal = "user@" + due.toEpochMilli();
    park(topic, "user", "delay-until=" + due);
    park(topic, literal, "delay-for=5d");
    assertThat(run(0, "find", topic, literal)).contains("id " + literal + ",");
    run(hasIndex ? 0 : 2, "cancel", topic, literal);
    assertThat(run(0, "find", topic, "user")).contains("PARKED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void acceptsAnIdWithEscapedCharacters(boolean hasIndex) {
    String topic = hasIndex ? indexed : unindexed;
    park(topic, "a\tb\u200dc", "delay-until=" + due);
    String printed = TerminalText.line("a\tb\u200dc");
    assertThat(run(0, "find --due " + due, topic, printed)).contains("PARKED");
    assertThat(run(0, "cancel --due " + due, topic, printed)).contains("cancelled  " + printed);
  }

  @Test
  void findsAGeneratedIdAndSaysWhyItCannotBeCancelled() {
    var record = new ProducerRecord<byte[], byte[]>(indexed, new byte[0]);
    String id =
        ports
            .cluster()
            .produce(List.of(new DelayedRecordFactory(site.delayTopic()).delay(record, due)))
            .getFirst()
            .origin()
            .toString();
    await("find " + indexed + " --id " + id, "PARKED");
    assertThat(run(1, "cancel", indexed, id)).contains("without a delay-id");
  }

  @Test
  void acceptsTheIdOfAnOccurrence() {
    send(indexed, "daily#1", "delay-every=1d", "delay-until=" + due);
    String occurrence = "daily#1@" + due.toEpochMilli();
    await("series show " + indexed + " --id " + occurrence, "ACTIVE");
    assertThat(run(0, "cancel", indexed, occurrence))
        .contains("other occurrences are not affected");
    run(0, "series stop --yes", indexed, occurrence);
    assertThat(run(1, "reschedule --for 1d", indexed, "daily#1")).contains("ALREADY CANCELLED");
    String next = " --due " + due.plus(Duration.ofDays(1));
    assertThat(run(0, "find" + next, indexed, "daily#1")).contains("CANCELLED");
    assertThat(run(1, "cancel" + next, indexed, "daily#1")).contains("ALREADY CANCELLED");
  }

  @ParameterizedTest
  @CsvSource({"true, true, 1", "true, true, 12", "true, false, 3", "false, false, 3"})
  void followsEveryMove(boolean hasIndex, boolean byId, int moves) {
    String topic = hasIndex ? indexed : unindexed;
    String id = "ORDER#471" + moves;
    Instant present = park(topic, id, "delay-until=" + due);
    for (int i = 0; i < moves; i++) {
      present =
          park(
              topic,
              id,
              "delay-until=" + present.plusSeconds(60),
              "delay-replaces=" + (byId ? "any" : present));
    }
    assertThat(run(0, "find --due " + due, topic, id))
        .containsSubsequence("MOVED to " + due.plusSeconds(60), "PARKED", "due " + present)
        .doesNotContain("CANCELLED");
    for (String command : List.of("cancel", "reschedule --for 1d")) {
      assertThat(run(1, command + " --due " + due, topic, id))
          .contains("ALREADY MOVED: The message was moved from " + due + " to " + present);
    }
    run(0, "cancel --due " + present, topic, id);
    assertThat(run(1, "cancel --due " + due, topic, id)).contains("ALREADY CANCELLED");
  }

  @Test
  void anEarlierDeliveryDoesNotHideACancel() {
    send(indexed, "reused", "delay-for=6s");
    await("find " + indexed + " --id reused", "DELIVERED");
    park(indexed, "reused", "delay-until=" + due);
    run(0, "cancel", indexed, "reused");
    for (String command : List.of("cancel", "reschedule --for 1d")) {
      assertThat(run(1, command, indexed, "reused")).contains("ALREADY CANCELLED", due.toString());
    }
  }

  @Test
  void findsADeliveryAfterOneSecond() {
    send(indexed, "brief", "delay-for=1s");
    await("find " + indexed + " --id brief", "DELIVERED");
  }

  @Test
  void aSearchSinceATimeFindsAShortDelayBesideAPendingMessage() {
    park(indexed, "mixed", "delay-until=" + due);
    send(indexed, "mixed", "delay-for=1s");
    Awaitility.await()
        .untilAsserted(() ->
            assertThat(run(0, "find --since 1h", indexed, "mixed"))
                .containsSubsequence("DELIVERED", "PARKED"));
  }

  @Test
  void showsTheAttemptsAndTheDeadLetterOfExhaustedRetries() {
    send(indexed, "failing", "delay-retry=fast");
    send(indexed, "failing", "delay-retry=fast", "delayed-attempt=1");
    send(indexed, "failing", "delay-retry=fast", "delayed-attempt=2");
    Awaitility.await()
        .untilAsserted(() ->
            assertThat(cli.run("find " + indexed + " --id failing").output())
                .containsSubsequence(
                    "RETRIES_EXHAUSTED", "DELIVERED", "id failing#2", "DELIVERED", "id failing#1"));
  }

  @Test
  void movesOneOfSeveralMessagesOnlyByItsDueTime() {
    for (int i = 0; i < 3; i++) {
      park(indexed, "thrice", "delay-until=" + due.plusSeconds(i));
    }
    assertThat(run(2, "reschedule --for 1d", indexed, "thrice"))
        .contains("nothing was changed", due.plusSeconds(2).toString());
    assertThat(run(0, "reschedule --for 1d --due " + due.plusSeconds(2), indexed, "thrice"))
        .containsOnlyOnce("moved ")
        .doesNotContain("cancelled");
  }

  @ParameterizedTest
  @CsvSource({"value, --value b", "key, --value a --key other", "header, --value a --header h=1"})
  void movesNeitherOfTwoDifferentMessagesWithOneDueTime(String id, String content) {
    sendTwice(id, "--value a", content);

    assertThat(run(2, "reschedule --for 1d", indexed, id))
        .contains("differ in their content", "nothing was changed", "Cancel them");
    assertThat(run(2, "reschedule --for 1d --due " + due, indexed, id)).contains("differ");
    assertThat(run(0, "cancel", indexed, id)).contains("CANCELLED");
  }

  @Test
  void movesAMessageThatWasSentTwice() {
    sendTwice("repeated", "--value a", "--value a");

    assertThat(run(0, "reschedule --for 1d", indexed, "repeated")).contains("MOVED");
  }

  @Test
  void saysThatARepeatedMessageHasNoContentToCompare(OpsTestDeployment deployment)
      throws Exception {
    String soon = "delay-until=" + Instant.now().plusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
    RecordOrigin first = send(indexed, "expired", soon);
    RecordOrigin second = send(indexed, "expired", soon);
    Awaitility.await()
        .until(() -> ports.intakeWait().await(Duration.ZERO, Duration.ZERO, _ -> {}) == 0);
    try (var admin = Admin.create(Map.of("bootstrap.servers", deployment.bootstrap()))) {
      var partition = new TopicPartition(first.topic(), first.partition());
      admin
          .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(second.offset())))
          .all()
          .get();
    }

    assertThat(cli.run("reschedule --for 1d " + indexed + " --id expired").output())
        .contains("REJECTED", "Neither the table nor the delay topic has");
  }

  private void sendTwice(String id, String first, String second) {
    run(0, "send --until " + due + " " + first, indexed, id);
    run(0, "send --until " + due + " " + second, indexed, id);
    Awaitility.await()
        .until(() -> ports.intakeWait().await(Duration.ZERO, Duration.ZERO, _ -> {}) == 0);
  }

  @Test
  void namesAnUnknownTopicAndASpaceAroundTheId() throws Exception {
    for (String command : List.of("find", "cancel", "reschedule --for 1d")) {
      assertThat(cli.run(command + " ordres --id a").output())
          .contains("Topic ordres does not exist.");
      assertThat(run(1, command + " --due " + due, "ordres", "a"))
          .contains("Topic ordres does not exist.");
    }
    var cli = new InProcessCli(site.environment());
    for (String command :
        List.of(
            "pending --topic",
            "export --topic",
            "dead-letters list --topic",
            "series list --topic",
            "purge --written-from 1h --written-to now --dry-run")) {
      assertThat(cli.run(command + " ordres").output()).contains("Topic ordres does not exist.");
    }
    assertThat(post("cancel", Map.of("topic", indexed, "id", "order-42 ")))
        .contains("starts or ends with a space");
  }

  /** The id's partition is unknown until a replica has read a message. */
  @Test
  void aCancelHasAKnownOrderWithTheMessagesBeforeAndAfterIt() {
    String id = UUID.randomUUID().toString();
    RecordOrigin before = send(indexed, id, "delay-for=30d");
    RecordPosition request = cancelById(id);
    RecordOrigin after = send(indexed, id, "delay-for=30d");

    assertThat(WriteOrder.isUnknown(positionOf(before), request)).isFalse();
    assertThat(WriteOrder.isUnknown(request, positionOf(after))).isFalse();
  }

  @Test
  void aCancelOfAnUnknownIdIsStampedClearlyBetweenTheRecordsBeforeAndAfterIt() {
    String id = UUID.randomUUID().toString();
    RecordOrigin before = send(indexed, "other-" + id, "delay-for=30d");
    Instant requested = cancelById(id).timestamp();
    RecordOrigin after = send(indexed, id, "delay-for=30d");

    assertThat(positionOf(before).timestamp()).isBefore(requested.minus(WriteOrder.UNKNOWN_WITHIN));
    assertThat(positionOf(after).timestamp()).isAfter(requested.plus(WriteOrder.UNKNOWN_WITHIN));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRequestHasAKnownOrderWithTheNextMessageOfAnIdWithoutAKey(boolean isMove) {
    String id = UUID.randomUUID().toString();
    await("find " + sendWithoutKey(id, 0), "PARKED");
    var changes = ChangeWiring.service(ports, Duration.ofMinutes(1), _ -> {});
    ChangeResult result =
        isMove ? changes.reschedule(indexed, id, null, due) : changes.cancel(indexed, id, null);
    RecordOrigin next = sendWithoutKey(id, 1);

    RecordPosition request = positionOf(Objects.requireNonNull(result.request()));
    assertThat(WriteOrder.isUnknown(request, positionOf(next))).isFalse();
  }

  private static RecordOrigin sendWithoutKey(String id, int partition) {
    var record =
        new ProducerRecord<byte[], byte[]>(site.delayTopic(), partition, null, new byte[0]);
    return send(record, indexed, id, "delay-for=30d");
  }

  private static RecordPosition cancelById(String id) {
    ChangeResult cancel =
        ChangeWiring.service(ports, Duration.ofMinutes(1), _ -> {}).cancel(indexed, id, null);
    return positionOf(Objects.requireNonNull(cancel.request()));
  }

  private static RecordPosition positionOf(RecordOrigin origin) {
    return RecordPosition.of(ports.cluster().read(origin).orElseThrow());
  }

  private static RecordOrigin send(String topic, String id, String... headers) {
    var record = new ProducerRecord<>(site.delayTopic(), id.getBytes(UTF_8), new byte[0]);
    return send(record, topic, id, headers);
  }

  private static RecordOrigin send(
      ProducerRecord<byte[], byte[]> record, String topic, String id, String... headers) {
    Stream.concat(Stream.of("delay-topic=" + topic, "delay-id=" + id), Stream.of(headers))
        .map(header -> header.split("=", 2))
        .forEach(parts -> record.headers().add(parts[0], parts[1].getBytes(UTF_8)));
    return ports.cluster().produce(List.of(record)).getFirst().origin();
  }

  /** Sends a message, waits until it is parked, and returns its due time. */
  private static Instant park(String topic, String id, String... headers) {
    RecordOrigin origin = send(topic, id, headers);
    await("find " + origin, "PARKED");
    return ports
        .readSettings()
        .decode(ports.cluster().read(origin).orElseThrow())
        .messageToDeliver()
        .orElseThrow()
        .due();
  }

  private static String run(int exitCode, String command, String topic, String id) {
    return cli.run(exitCode, command + " " + topic + " --id " + id);
  }

  private static void await(String arguments, String part) {
    Awaitility.await(arguments)
        .untilAsserted(() -> assertThat(cli.run(arguments).output()).contains(part));
  }

  private static String post(String change, Map<String, String> body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(console.uri().resolve("/api/messages/" + change))
            .header("Authorization", "Bearer " + console.token())
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(QueryJson.line(body)))
            .build();
    try (var http = HttpClient.newHttpClient()) {
      return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
  }
}
