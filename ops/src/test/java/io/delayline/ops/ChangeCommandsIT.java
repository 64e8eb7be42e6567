package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.Schedule;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.journal.JournalEntry.Settings;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.local.drill.Site;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.query.pending.DueHistogram;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.PendingWiring;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Finds, lists, cancels and reschedules messages with the commands. There is no events topic. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class ChangeCommandsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final byte[] KEY = "line one\nline two".getBytes(UTF_8);
  private static final String TRACE = "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01";

  private static Site site;
  private static String indexed;
  private static String unindexed;
  private static InProcessCli cli;

  @BeforeAll
  static void start(OpsTestDeployment deployment) {
    site = PromotedSite.in(deployment.world(), "change");
    indexed = site.target("indexed", 1);
    unindexed = site.target("plain", 1);
    Map<String, String> settings =
        Map.of(
            "DELAYLINE_CANCEL",
            "packed",
            "DELAYLINE_ID_INDEX",
            indexed,
            "DELAYLINE_SHORT_DELAY_MAX",
            "15m");
    site.awaitServing(List.of(site.start(settings)));
    cli = new InProcessCli(site.environment()).with(settings);
  }

  @AfterAll
  static void stop() {
    site.close();
  }

  /** Sends a message and returns its due time. */
  private static Instant send(String topic, String id, Duration delay, byte[] value) {
    Instant due = Instant.now().plus(delay).truncatedTo(ChronoUnit.MILLIS);
    var record = new ProducerRecord<>(topic, KEY, value);
    record.headers().add("mine", new byte[] {-1}).add("traceparent", TRACE.getBytes(UTF_8));
    try (var producer = site.kafka().producer(Map.of())) {
      var _ =
          producer.send(
              new DelayedRecordFactory(site.delayTopic())
                  .delay(record, Schedule.at(due).withId(id)));
    }
    return due;
  }

  private static String await(String arguments, String part) {
    return Awaitility.await(arguments)
        .atMost(TIMEOUT)
        .until(() -> cli.run(arguments).output(), output -> output.contains(part));
  }

  private static void assertDelivered(String topic, byte[] value) {
    try (var ports = InstallationPorts.open(site.environment())) {
      SourceRecord record =
          Awaitility.await()
              .atMost(TIMEOUT)
              .until(() -> ports.cluster().read(new RecordOrigin(topic, 0, 0)), Optional::isPresent)
              .orElseThrow();
      assertThat(record.key()).isEqualTo(KEY);
      assertThat(record.value()).isEqualTo(value);
      assertThat(TerminalText.header(record.headers(), "mine")).isEqualTo("0xff");
      assertThat(TerminalText.header(record.headers(), "traceparent")).isEqualTo(TRACE);
    }
  }

  @Test
  void listsFindsAndCancelsAParkedMessageByItsId() {
    Instant due = send(indexed, "reminder-7", Duration.ofDays(3), new byte[0]);
    String message = indexed + " --id reminder-7";
    assertThat(await("pending --to 7d --payload", "reminder-7"))
        .contains("key: line one\\nline two")
        .doesNotContainPattern("\\.\\d{4,}Z");
    assertThat(cli.run(0, "pending")).contains("--to shows later ones");
    assertThat(cli.run(0, "pending --from 500d")).doesNotContain("later ones");
    assertThat(await("find --json " + message, "\"state\":\"PARKED\""))
        .contains("\"due\":\"" + due)
        .doesNotContain("line one");
    assertThat(cli.run(1, "reschedule --for 900d " + message)).contains("REJECTED: TOO_FAR");
    assertThat(cli.run(0, "cancel " + message)).contains("cancelled  reminder-7  due " + due);
    assertThat(cli.run(0, "pending --to 7d")).doesNotContain("reminder-7");
    assertThat(cli.run(1, "cancel --json " + message))
        .contains("\"outcome\":\"NOT_FOUND\"", "\"alreadyCancelled\":true");
    assertThat(cli.run(1, "cancel " + message + " --due " + due)).contains("ALREADY CANCELLED: ");
    assertThat(cli.run(1, "cancel --json " + message + "7")).contains("\"alreadyCancelled\":false");
  }

  @Test
  void aCancelByTheOldDueTimeOfAMovedMessageDoesNotSucceed() {
    Instant due = send(indexed, "moved-7", Duration.ofDays(30), new byte[0]);
    String message = indexed + " --id moved-7";
    await("find --json " + message, "\"state\":\"PARKED\"");
    cli.run(0, "reschedule --for 40d " + message);

    assertThat(cli.run(1, "cancel --json " + message + " --due " + due))
        .contains("\"outcome\":\"NOT_FOUND\"", "\"alreadyCancelled\":false");
    assertThat(cli.run(0, "cancel " + message)).contains("cancelled  moved-7");
  }

  /** Only the marker is left to find once the record is too old for a search of the delay topic. */
  @Test
  void reportsARepeatedCancelWithoutTheIndex() {
    Instant due = Instant.now().plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.MILLIS);
    try (var producer = site.kafka().producer(Map.of())) {
      var records = new DelayedRecordFactory(site.delayTopic());
      var _ = producer.send(records.cancel(unindexed, KEY, "old", due));
    }
    String message = unindexed + " --id old --due " + due;
    await("find " + message, "CANCELLED");

    assertThat(cli.run(1, "cancel " + message)).contains("ALREADY CANCELLED: ");
  }

  @Test
  void findPendingAndRecoverSeePackedCancels() {
    Instant due = Instant.now().plus(Duration.ofDays(20)).truncatedTo(ChronoUnit.MILLIS);
    List<String> ids = IntStream.range(0, 16).mapToObj(i -> "timeout-" + i).toList();
    var records = new DelayedRecordFactory(site.delayTopic());
    var record = new ProducerRecord<>(indexed, KEY, new byte[0]);
    String pending = "pending --from 19d --to 21d";
    // The key and the linger put all cancels into one batch, so they reach the replica together.
    try (var producer = site.kafka().producer(Map.of("linger.ms", "60000"))) {
      Stream.concat(ids.stream(), Stream.of("kept"))
          .forEach(id -> {
            var _ = producer.send(records.delay(record, Schedule.at(due).withId(id)));
          });
      producer.flush();
      await(pending, "timeout-15");
      ids.forEach(id -> {
        var _ = producer.send(records.cancel(indexed, KEY, id, due));
      });
    }

    try (var ports = InstallationPorts.open(site.environment())) {
      // A scan can miss the markers that the replica moves meanwhile.
      List<ScannedItem.Marker> markers =
          Awaitility.await("the scan finds every marker")
              .atMost(TIMEOUT)
              .until(() -> scanMarkers(ports, due), found -> found.size() == ids.size());
      assertThat(markers).allMatch(found -> found.state() == MarkerState.CANCELLED);
      assertThat(markers.stream().map(found -> found.marker().shard()).distinct())
          .as("none is a single marker")
          .allMatch(key ->
              FixtureMarkers.read(ports.table().stores().markerStore(), MarkerRange.all(key))
                  .isEmpty());
    }
    String message = indexed + " --id timeout-7";
    assertThat(cli.run(0, "find " + message)).contains("CANCELLED").doesNotContain("PARKED");
    assertThat(cli.run(0, "find " + message + " --due " + due)).startsWith("CANCELLED");
    assertThat(cli.run(1, "cancel " + message)).contains("ALREADY CANCELLED: ");
    assertThat(await(pending, "kept")).doesNotContain("timeout-");
  }

  /** Returns the markers of a due second that {@code recover} reads. */
  private static List<ScannedItem.Marker> scanMarkers(InstallationPorts ports, Instant due) {
    List<ScannedItem.Marker> markers = new ArrayList<>();
    TableMaintenance table = ports.table().maintenance();
    for (int segment = 0; segment < TableMaintenance.SEGMENTS; segment++) {
      table.scan(
          segment,
          item -> {
            if (item instanceof ScannedItem.Marker found
                && found.marker().shard().second() == due.getEpochSecond()) {
              markers.add(found);
            }
          });
    }
    return markers.stream().distinct().toList();
  }

  @Test
  void listsSkipsAndStopsASeries() {
    Instant first = Instant.now().plus(Duration.ofDays(10)).truncatedTo(ChronoUnit.SECONDS);
    Instant second = first.plus(Duration.ofDays(1));
    String series = indexed + " --id report";
    cli.run(0, "send " + series + " --value x --header delay-every=1d --until " + first);

    assertThat(await("pending --to 11d", "report (series)")).doesNotContain("Incomplete");
    assertThat(cli.run(0, "series list")).containsPattern("ACTIVE .* report +every 1d");
    assertThat(cli.run(1, "reschedule --for 0s " + series)).contains("belongs to a series");
    assertThat(cli.run(0, "cancel " + series + " --due " + second)).contains("CANCELLED");
    assertThat(cli.run(0, "find " + series + "@" + second.toEpochMilli()))
        .containsSubsequence("SERIES ACTIVE", "cancelled or moved  (" + second, "CANCELLED");

    assertThat(cli.run(2, "series stop " + series)).contains("Add --yes");
    assertThat(cli.run(0, "series stop --yes " + series)).contains("STOPPED: ");
    assertThat(cli.run(0, "pending --to 11d")).doesNotContain("report");
  }

  /** The journal has the settings of replicas that no longer accept the target. */
  @ParameterizedTest
  @ValueSource(strings = {"TOPIC_TARGETS", "TARGETS_ALLOWED", "ID_INDEX"})
  void stopsASeriesWhoseTargetWasTakenOutOfASetting(String setting) {
    String series = indexed + " --id " + setting;
    cli.run(0, "send " + series + " --value canary --every 1d");
    await("series show " + series, "ACTIVE");
    await("series show --payload " + series, "value: canary");
    assertThat(cli.run(0, "series show --json " + series)).doesNotContain("canary");
    String value = setting.equals("TOPIC_TARGETS") ? site.delayTopic() + "=other" : "other";

    BashRunner.ScriptResult result;
    try (var ports = InstallationPorts.open(site.environment())) {
      JournalStore journal = ports.table().stores().journal();
      Settings actual = journal.read(Settings.class, Instant.EPOCH).getLast();
      Map<String, String> changed = new HashMap<>(actual.values());
      changed.put("DELAYLINE_" + setting, value);
      journal.put(new Settings(actual.at().plusMillis(1), changed, false));
      try {
        result = cli.run("series stop --yes " + series);
      } finally {
        journal.put(new Settings(actual.at().plusMillis(2), actual.values(), false));
      }
    }

    assertThat(result.output()).contains("STOPPED: ", "stopped in the table");
    assertThat(result.exitCode()).isZero();
    assertThat(cli.run(0, "series show " + series)).contains("STOPPED");
  }

  @Test
  void reschedulesALargeMessageWithItsContent() {
    byte[] value = new byte[600_000];
    new Random(1).nextBytes(value);
    send(indexed, "large", Duration.ofDays(30), value);
    String message = indexed + " --id large";
    await("find " + message, "PARKED");
    assertThat(cli.run(0, "reschedule --for 1s " + message)).contains("MOVED", "A stored handle");
    assertDelivered(indexed, value);
    assertThat(cli.run(0, "find " + message))
        .containsSubsequence("DELIVERED", "MOVED to", "that message is DELIVERED")
        .doesNotContain("CANCELLED");
    assertThat(cli.run(0, "find --history " + message))
        .contains("No history: DELAYLINE_EVENTS_TOPIC is not set");
    assertThat(cli.run(1, "cancel " + message)).contains("TOO LATE");
  }

  @Test
  void reschedulesAQueuedMessageByItsDueSecondWithoutTheIndex() {
    byte[] value = "soon".getBytes(UTF_8);
    Instant due = send(unindexed, "queued", Duration.ofMinutes(10), value);
    String message = unindexed + " --id queued";
    assertThat(cli.run(2, "cancel " + message)).contains("DELAYLINE_ID_INDEX");
    assertThat(cli.run(1, "cancel " + message + " --due " + due.plusSeconds(1)))
        .contains("UNCONFIRMED");
    assertThat(
            cli.run(
                0,
                "reschedule --for 1s " + message + " --due " + due.truncatedTo(ChronoUnit.SECONDS)))
        .contains("MOVED");
    assertDelivered(unindexed, value);
    assertThat(cli.run(0, "find " + message + " --due " + due))
        .startsWith("MOVED to")
        .contains("DELIVERED at");
  }

  /** A later message with the id makes the command limit its request, as a busy topic does. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void findsAMoveWithALimit(boolean byId) {
    String topic = byId ? indexed : unindexed;
    Instant due = send(topic, "limited", Duration.ofDays(40), new byte[0]);
    String message = topic + " --id limited";
    send(topic, "limited", Duration.ofDays(900), new byte[0]);
    await("find " + message + " --due " + due, "PARKED");
    Instant to = due.plus(Duration.ofDays(1));
    cli.run(0, "reschedule --until " + to + " " + message + (byId ? "" : " --due " + due));

    assertThat(await("find " + message + " --due " + due, "that message is PARKED"))
        .startsWith("MOVED to " + to);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void namesTheNewTimeIfARequestHasTheTimeBeforeAMove(boolean hasIndex) {
    String topic = hasIndex ? indexed : unindexed;
    Instant due = send(topic, "outdated", Duration.ofDays(60), new byte[0]);
    String message = topic + " --id outdated --due ";
    await("find " + message + due, "PARKED");
    Instant to = due.plus(Duration.ofDays(1));
    cli.run(0, "reschedule --until " + to + " " + message + due);

    for (String command : List.of("cancel ", "reschedule --for 2d ")) {
      assertThat(cli.run(1, command + message + due))
          .contains("was moved from " + due + " to " + to)
          .doesNotContain("CANCELLED");
    }
    assertThat(cli.run(0, "cancel " + message + to)).contains("CANCELLED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void findsAMoveThatWasWrittenTwice(boolean byId) {
    String id = "repeated-" + byId;
    Instant due = send(indexed, id, Duration.ofDays(70), new byte[0]);
    Instant to = due.plus(Duration.ofDays(1));
    var records = new DelayedRecordFactory(site.delayTopic());
    var record = new ProducerRecord<>(indexed, KEY, new byte[0]);
    Schedule schedule = Schedule.at(to).withId(id);
    String last = "";
    try (var producer = site.kafka().producer(Map.of())) {
      for (int i = 0; i < 2; i++) {
        var sent =
            producer.send(
                byId
                    ? records.reschedule(record, schedule)
                    : records.reschedule(record, schedule, due));
        producer.flush();
        last =
            "written to %s-%d-%d "
                .formatted(
                    site.delayTopic(), sent.resultNow().partition(), sent.resultNow().offset());
      }
    }

    await("find " + indexed + " --id " + id, last);
    assertThat(await("find " + indexed + " --id " + id, "that message is PARKED"))
        .containsOnlyOnce("MOVED to")
        .doesNotContain("CANCELLED");
  }

  @Test
  void saysHowAMoveChangesTheTimeAndDeliversAtOnceOnlyOnRequest() {
    send(indexed, "typed", Duration.ofDays(50), new byte[0]);
    String message = indexed + " --id typed";
    await("find " + message, "PARKED");

    assertThat(cli.run(2, "reschedule --for +2d " + message)).contains("always counts from now");
    assertThat(cli.run(0, "reschedule --for 20d " + message))
        .contains("The new time is 20 d from now, 30 d earlier than before.");
    String past = "reschedule --until 2020-01-01T00:00:00Z " + message;
    assertThat(cli.run(2, past)).contains("Nothing was changed", "add --deliver-now");
    assertThat(cli.run(0, past + " --deliver-now")).startsWith("MOVED");
    await("find " + message, "DELIVERED");
  }

  /** The console moves by due time. The search needs neither the delay topic nor the events. */
  @Test
  void findsAMoveByDueTimeInTheIndex() {
    Instant due = send(indexed, "by-due", Duration.ofDays(50), new byte[0]);
    String message = indexed + " --id by-due --due " + due;
    await("find " + message, "PARKED");
    Instant to = due.plus(Duration.ofDays(1));
    cli.run(0, "reschedule --until " + to + " " + message);

    Map<String, String> withoutKafka = site.environment();
    withoutKafka.remove("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS");
    assertThat(new InProcessCli(withoutKafka).run(0, "find " + message))
        .startsWith("MOVED to " + to);
  }

  @Test
  void backlogShowsTheCancelledAndTheRemainingRecords() {
    var records = new DelayedRecordFactory(site.delayTopic());
    Instant due = Instant.now().plus(Duration.ofMinutes(40)).truncatedTo(ChronoUnit.MILLIS);
    try (var producer = site.kafka().producer(Map.of())) {
      for (int i = 0; i < 100; i++) {
        var record = new ProducerRecord<>(unindexed, KEY, new byte[0]);
        var scheduled = records.schedule(record, Schedule.at(due).withId("counted-" + i));
        var _ = producer.send(scheduled.record());
        if (i < 90) {
          var _ = producer.send(records.cancel(scheduled.handle()));
        }
      }
    }
    try (var ports = InstallationPorts.open(site.environment())) {
      Awaitility.await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(
                      PendingWiring.backlog(ports)
                          .histogram(due, due.plusMillis(1), Duration.ofMinutes(1))
                          .buckets())
                  .extracting(DueHistogram.DueBucket::records, DueHistogram.DueBucket::cancelled)
                  .containsExactly(tuple(100L, 90L)));
    }
    // Other tests add a message that is due within minutes, and cancel it.
    assertThat(cli.run(0, "backlog"))
        .contains("'remaining' is an estimate")
        .containsPattern("last due: \\S+:00Z \\(rounded down to the minute\\)")
        .containsPattern("(?s)cancelled or moved +remaining\n.*1h +10\\d +[\\d,]+ +9\\d +1[01]\n");
  }

  @Test
  void backlogCountsCancelsWhileCancellationIsOff(OpsTestDeployment deployment) throws Exception {
    try (Site off = PromotedSite.in(deployment.world(), "cancels-off");
        var ports = InstallationPorts.open(off.environment())) {
      long hour = BacklogMinute.hour(Instant.now().plus(Duration.ofDays(20)).getEpochSecond());
      ports.table().stores().backlog().add(List.of(new BacklogMinute(hour, 20, 1, 1, 5)));
      var command = new InProcessCli(off.environment());
      assertThat(command.run("backlog").output())
          .as("the replicas' settings are unknown")
          .containsPattern("later +20 +1 +5 +15");

      off.awaitServing(List.of(off.start(Map.of("DELAYLINE_CANCEL", "off"))));
      assertThat(command.run(0, "backlog")).containsPattern("later +20 +1 +5 +15");
    }
  }

  /** The first count is too high only for single markers, which the replica does not write. */
  @Test
  void backlogAndTheReplicaWarnOfACrowdedSecond() {
    long minute = BacklogMinute.hour(Instant.now().plus(Duration.ofDays(20)).getEpochSecond());
    try (var ports = InstallationPorts.open(site.environment())) {
      ports
          .table()
          .stores()
          .backlog()
          .add(
              List.of(
                  new BacklogMinute(minute, 100_000, 1, 1, 90_000),
                  new BacklogMinute(minute + 600, 1_000_000, 1, 1, 900_000)));
    }
    String warning =
        "The minute from %s has 900,000 cancels".formatted(Instant.ofEpochSecond(minute + 600));

    assertThat(cli.run(0, "backlog")).contains(warning);
    Awaitility.await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(site.running().getFirst().status().path("problems").toString())
                .contains(warning));
  }
}
