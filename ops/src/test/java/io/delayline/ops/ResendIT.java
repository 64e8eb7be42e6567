package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.client.DelayedHeaders;
import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.Schedule;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Site;
import io.delayline.model.ApplicationId;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.action.change.ChangeOutcome;
import io.delayline.ops.action.resend.HeaderOverrides;
import io.delayline.ops.action.resend.ResendResult;
import io.delayline.ops.fact.deadletter.DeadLetterFilter;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.wiring.ChangeWiring;
import io.delayline.ops.wiring.DeadLetterWiring;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.SeriesWiring;
import io.delayline.testkit.PromotedSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Resends exhausted retries, and resends and reschedules records whose id was used again. Each
 * message with such an id has its own due day.
 */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class ResendIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String CREATE_TIME = "resend-delay";
  private static final String APPEND_TIME = "resend-appended";

  private static final Map<String, String> SETTINGS =
      Map.of(
          "DELAYLINE_TOPIC", CREATE_TIME + "," + APPEND_TIME,
          "DELAYLINE_CANCEL", "on",
          "DELAYLINE_ID_INDEX", "on",
          "DELAYLINE_TARGET_GRACE", "1s",
          "DELAYLINE_RETRY_ONCE", "100ms; dead-letter=resend-failing.dlt");

  private static Site site;
  private static RelayProcess relay;
  private static InstallationPorts ports;
  private static InProcessCli cli;
  private static String orders;

  @BeforeAll
  static void start(OpsTestDeployment deployment) {
    site = PromotedSite.in(deployment.world(), "resend");
    orders = site.target("orders", 1);
    site.target("appended", 2, Map.of("max.message.bytes", "1200000"));
    site.target("appended.dlt", 1, Map.of("max.message.bytes", "2400000"));
    site.target("failing.dlt", 1, Map.of("max.message.bytes", "2400000"));
    relay = site.start(SETTINGS);
    site.awaitServing(List.of(relay));
    Map<String, String> environment = new HashMap<>(site.environment());
    environment.putAll(SETTINGS);
    ports = InstallationPorts.open(environment);
    cli = new InProcessCli(environment);
  }

  @AfterAll
  static void stop() {
    ports.close();
    site.close();
  }

  private static String send(String delayTopic, String target, String id, String... headers) {
    var record = new ProducerRecord<>(delayTopic, id.getBytes(UTF_8), "value".getBytes(UTF_8));
    OpsFixtures.headers(headers).forEach(each -> record.headers().add(each.name(), each.value()));
    record.headers().add("delay-topic", target.getBytes(UTF_8)).add("delay-id", id.getBytes(UTF_8));
    return send(record);
  }

  private static String send(ProducerRecord<byte[], byte[]> record) {
    try (var producer = site.kafka().producer(Map.of())) {
      var result = producer.send(record);
      producer.flush();
      RecordMetadata sent = result.resultNow();
      return new RecordOrigin(sent.topic(), sent.partition(), sent.offset()).toString();
    }
  }

  private static DeadLetterFilter awaitDeadLetter(String origin) {
    var all =
        new DeadLetterFilter(
            List.of(), Optional.empty(), List.of(), Optional.empty(), Optional.empty());
    List<RecordOrigin> positions =
        Awaitility.await("the dead letter of " + origin)
            .atMost(TIMEOUT)
            .until(
                () ->
                    DeadLetterWiring.letters(ports).find(all).all().stream()
                        .filter(letter -> letter.origin().equals(origin))
                        .map(DeadLetterMetadata::position)
                        .toList(),
                found -> !found.isEmpty());
    return new DeadLetterFilter(
        positions, Optional.empty(), List.of(), Optional.empty(), Optional.empty());
  }

  private static void resendDespiteNewerMessage(String origin, Map<String, String> set) {
    var overrides = new HeaderOverrides(set, Set.of());
    var query = DeadLetterWiring.actions(ports);
    DeadLetterFilter letter = awaitDeadLetter(origin);
    assertThat(query.resend(letter, overrides, _ -> {}))
        .extracting(
            ResendResult::selected,
            ResendResult::alreadyResent,
            ResendResult::sent,
            ResendResult::failures,
            ResendResult::warnings)
        .containsExactly(1, 0, 1, List.of(), List.of());
    assertThat(query.resend(letter, overrides, _ -> {}).sent()).isZero();
  }

  @Test
  void aShellWithoutTheFeatureSettingsFollowsTheReplicas() {
    InProcessCli shell = shellWithoutFeatures();
    String resend = "dead-letters resend --yes --unset delay-typo " + rejectedCancel("recorded");

    assertThat(shell.run(0, resend)).doesNotContain("reject it", "may reject", "are unknown");
    awaitPending(orders, "recorded");

    assertThat(shell.run(0, "send " + orders + " --id bare --for 2d --header delay-replaces=any"))
        .doesNotContain("rejected");
    awaitPending(orders, "bare", 2L);
    assertThat(shell.run(0, "cancel " + orders + " --id bare")).contains("CANCELLED");
  }

  @Test
  void aShellThatCannotReadTheSettingsWarnsAndResends() {
    InProcessCli shell =
        shellWithoutFeatures()
            .with(Map.of("DELAYLINE_TABLE", "missing", "DELAYLINE_CANCEL", "off"));
    String resend = "dead-letters resend --yes --unset delay-typo " + rejectedCancel("unread");

    assertThat(shell.run(0, resend))
        .contains(
            "settings are unknown", "no table 'missing'", "may reject a copy with BAD_HEADER");
    awaitPending(orders, "unread");
  }

  private static InProcessCli shellWithoutFeatures() {
    return new InProcessCli(site.environment()).with(Map.of("DELAYLINE_TOPIC", CREATE_TIME));
  }

  /** Stores a message, and returns the dead letter of a cancel by its id with an unknown header. */
  private static RecordOrigin rejectedCancel(String id) {
    send(CREATE_TIME, orders, id, "delay-for", "1d");
    awaitPending(orders, id, 1L);
    String origin = send(CREATE_TIME, orders, id, "delay-cancel", "true", "delay-typo", "x");
    return awaitDeadLetter(origin).positions().iterator().next();
  }

  /** Waits until exactly the messages that are due in these numbers of days are pending. */
  private static void awaitPending(String target, String id, Long... days) {
    var key = new IndexKey(target, new ApplicationId(id));
    Awaitility.await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(SeriesWiring.ids(ports).latest(key))
                .filteredOn(message ->
                    !Withdrawals.forFew(ports.table(), ports.wall()).isCancelled(message)
                        && daysAhead(message) > 0)
                .map(ResendIT::daysAhead)
                .containsExactlyInAnyOrder(days));
  }

  private static long daysAhead(IndexedMessage message) {
    return Duration.between(Instant.now(), message.subject().id().due()).plusHours(1).toDays();
  }

  @ParameterizedTest
  @ValueSource(strings = {CREATE_TIME, APPEND_TIME})
  void aStaleReplacementLeavesTheNewerMessagePending(String topic) {
    String missing = "resend-" + topic;
    String stale = send(topic, missing, "r", "delay-for", "0s", "delay-replaces", "any");
    awaitDeadLetter(stale);
    site.target(topic, 1);
    send(topic, missing, "r", "delay-for", "2d");
    resendDespiteNewerMessage(stale, Map.of("delay-for", "1d"));
    awaitPending(missing, "r", 1L, 2L);
  }

  @ParameterizedTest
  @ValueSource(strings = {CREATE_TIME, APPEND_TIME})
  void aRejectedRequestCancelsOnlyOlderMessages(String topic) {
    String id = "request-" + topic;
    send(topic, orders, id, "delay-for", "1d");
    String cancel = send(topic, orders, id, "delay-cancel", "maybe");
    send(topic, orders, id, "delay-for", "2d");
    String replacement = send(topic, orders, id, "delay-for", "900d", "delay-replaces", "any");
    send(topic, orders, id, "delay-for", "3d");
    resendDespiteNewerMessage(cancel, Map.of("delay-cancel", "true"));
    awaitPending(orders, id, 2L, 3L);
    resendDespiteNewerMessage(replacement, Map.of("delay-for", "4d"));
    awaitPending(orders, id, 3L, 4L);
  }

  @Test
  void aLaterCancelWithAnEarlierTimestampWithdrawsADeadLetter() {
    var records = new DelayedRecordFactory(CREATE_TIME);
    var message = new ProducerRecord<>(orders, "skewed".getBytes(UTF_8), new byte[0]);
    long now = System.currentTimeMillis();
    String rejected =
        send(
            stamped(
                records.delay(message, Schedule.after(Duration.ofDays(900)).withId("skewed")),
                now + 4_000));
    send(stamped(records.cancel(orders, message.key(), "skewed"), now));
    var query = DeadLetterWiring.actions(ports);
    var overrides = new HeaderOverrides(Map.of("delay-for", "1d"), Set.of());
    assertThat(query.resend(awaitDeadLetter(rejected), overrides, _ -> {}).warnings())
        .singleElement()
        .asString()
        .contains("was withdrawn by the cancel");
  }

  private static String resendCommand(String origin) {
    return "dead-letters resend --yes --unset delay-typo "
        + awaitDeadLetter(origin).positions().iterator().next();
  }

  @Test
  void aMessageWithAnUnreadCancelIsDismissed() {
    String resend =
        resendCommand(send(APPEND_TIME, orders, "gone", "delay-for", "1d", "delay-typo", "x"));
    relay.pause();
    try {
      String cancel = send(APPEND_TIME, orders, "gone", "delay-cancel", "true");
      assertThat(cli.run(0, resend))
          .contains("withdrawn by the cancel " + cancel, "0 sent, 0 failed, 1 withdrawn");
    } finally {
      relay.resume();
    }
    assertThat(cli.run(0, resend)).contains("Dismissed dead letters are not resent");
  }

  @Test
  void aCancelInAnOpenTransactionKeepsTheDeadLetterOpenUntilItIsAborted() {
    String resend =
        resendCommand(send(APPEND_TIME, orders, "open", "delay-for", "1d", "delay-typo", "x"));
    var cancel = new ProducerRecord<>(APPEND_TIME, "open".getBytes(UTF_8), new byte[0]);
    OpsFixtures.headers("delay-topic", orders, "delay-id", "open", "delay-cancel", "true")
        .forEach(each -> cancel.headers().add(each.name(), each.value()));
    try (var producer = site.kafka().producer(Map.of("transactional.id", "resend-open"))) {
      producer.initTransactions();
      producer.beginTransaction();
      var _ = producer.send(cancel);
      producer.flush();
      assertThat(cli.run(1, resend)).contains("Repeat the resend");
      producer.abortTransaction();
    }
    assertThat(cli.run(0, resend)).contains("1 sent, 0 failed");
    awaitPending(orders, "open", 1L);
  }

  private static ProducerRecord<byte[], byte[]> stamped(
      ProducerRecord<byte[], byte[]> record, long timestamp) {
    return new ProducerRecord<>(
        record.topic(), null, timestamp, record.key(), record.value(), record.headers());
  }

  @Test
  void aResendKeepsTheDueTimeAndRefusesWhatWouldBeRejectedAgain() {
    String target = "resend-kept";
    long written = System.currentTimeMillis() - Duration.ofHours(2).toMillis();
    var record = new ProducerRecord<byte[], byte[]>(CREATE_TIME, null, written, null, new byte[1]);
    OpsFixtures.headers("delay-topic", "resend-typo", "delay-for", "1h", "delay-partition", "7")
        .forEach(each -> record.headers().add(each.name(), each.value()));
    RecordOrigin overdue = awaitDeadLetter(send(record)).positions().iterator().next();
    String unknown = send(APPEND_TIME, target, "later", "delay-for", "2d", "delay-reason", "x");
    String resend =
        "dead-letters resend %s %s"
            .formatted(overdue, awaitDeadLetter(unknown).positions().iterator().next());

    assertThat(cli.run(1, resend + " --dry-run"))
        .contains("with TARGET_UNKNOWN", "with BAD_HEADER", "0 to send, 2 would fail");
    assertThat(cli.run(1, resend + " --yes")).contains("0 sent, 2 failed");
    site.target("kept", 1);
    String fixed = resend + " --unset delay-reason --set delay-topic=" + target;
    assertThat(cli.run(0, fixed + " --dry-run")).contains("at once", "2 to send, 0 would fail");
    assertThat(cli.run(0, fixed + " --yes"))
        .contains("arrive at once. 1 message is due at ", "2 sent, 0 failed");

    assertThat(awaitDelivery(target, 0).headers().lastHeader("delayed-until").value())
        .asString(UTF_8)
        .isEqualTo(Long.toString(written + Duration.ofHours(1).toMillis()));
    awaitPending(target, "later", 2L);
  }

  @Test
  void sendPredictsWhichSizesTheTargetRefuses(@TempDir Path directory) throws IOException {
    String target = site.target("small", 1, Map.of("max.message.bytes", "100000"));
    Path file = directory.resolve("value");
    String send = "send " + target + " --for 0s --file " + file;
    byte[] value = new byte[300_000];
    Files.write(file, value);
    cli.run(0, send + " --dry-run");
    cli.run(0, send);
    assertThat(awaitDelivery(target, 0).value()).isEqualTo(value);

    new Random(1).nextBytes(value);
    Files.write(file, value);
    assertThat(cli.run(1, send + " --dry-run")).contains("TARGET_REFUSED", "from 100000");
    Matcher sent = Pattern.compile("Sent (\\S+)").matcher(cli.run(1, send));
    assertThat(sent.find()).isTrue();
    assertThat(DeadLetterWiring.letters(ports).find(awaitDeadLetter(sent.group(1))).all())
        .map(DeadLetterMetadata::code)
        .containsExactly("TARGET_REFUSED");
  }

  /** Runs the command that "Dead letters" in docs/operator/operations.md gives. */
  @Test
  void anExhaustedRecordStartsAgainWithAllItsRetries() throws Exception {
    String target = site.target("failing", 1);
    send(CREATE_TIME, target, "order-7", "delay-for", "0s");
    retry(awaitDelivery(target, 0));
    awaitDeadLetter(retry(awaitDelivery(target, 1)));
    Matcher command =
        Pattern.compile("delayline (dead-letters resend --code RETRIES_EXHAUSTED[^`\\n]*)")
            .matcher(Files.readString(BashRunner.root().resolve("docs/operator/operations.md")));
    assertThat(command.find()).as("the page has the command").isTrue();
    assertThat(
            OpsTestDeployment.shell(site.environment())
                .with(SETTINGS)
                .run("delayline dead-letters resend --code RETRIES_EXHAUSTED --dry-run")
                .output())
        .contains("--set delay-for=0s");

    BashRunner.ScriptResult result =
        OpsTestDeployment.shell(site.environment())
            .with(SETTINGS)
            .run("delayline " + command.group(1) + " --yes");

    assertThat(result.output()).contains("1 sent, 0 failed");
    var restarted = awaitDelivery(target, 2);
    assertThat(restarted.value()).asString(UTF_8).isEqualTo("value");
    assertThat(DelayedHeaders.of(restarted.headers()).attempt()).isZero();
    retry(restarted);
    assertThat(DelayedHeaders.of(awaitDelivery(target, 3).headers()).attempt()).isOne();
  }

  private static ConsumerRecord<byte[], byte[]> awaitDelivery(String target, int offset) {
    return Awaitility.await("offset " + offset + " of " + target)
        .atMost(TIMEOUT)
        .until(() -> RecordFixture.read(site.kafka(), target), all -> all.size() > offset)
        .get(offset);
  }

  private static String retry(ConsumerRecord<byte[], byte[]> failed) {
    return send(new DelayedRecordFactory(CREATE_TIME).retry(failed, "once", new Exception("boom")));
  }

  @Test
  void aRescheduleDoesNotCancelARecordThatNoReplicaHasRead() {
    send(APPEND_TIME, orders, "moved", "delay-for", "1d");
    send(APPEND_TIME, orders, "replaced", "delay-for", "1d");
    awaitPending(orders, "moved", 1L);
    awaitPending(orders, "replaced", 1L);
    var changes = ChangeWiring.service(ports, Duration.ofMillis(1), _ -> {});
    Instant later = Instant.now().plus(Duration.ofDays(3));
    relay.pause();
    try {
      send(APPEND_TIME, orders, "moved", "delay-for", "2d");
      send(APPEND_TIME, orders, "replaced", "delay-for", "2d", "delay-replaces", "any");
      assertThat(changes.reschedule(orders, "moved", null, later).outcome())
          .isEqualTo(ChangeOutcome.TIMED_OUT);
      assertThat(changes.reschedule(orders, "replaced", null, later).outcome())
          .isEqualTo(ChangeOutcome.REJECTED);
    } finally {
      relay.resume();
    }
    awaitPending(orders, "moved", 2L, 3L);
    awaitPending(orders, "replaced", 2L);
  }

  @Test
  void aRescheduleWaitsForAMessageThatWasJustSent() {
    var changes = ChangeWiring.service(ports, TIMEOUT, _ -> relay.resume());
    relay.pause();
    try {
      send(APPEND_TIME, orders, "fresh", "delay-for", "1d");
      Instant later = Instant.now().plus(Duration.ofDays(3));
      assertThat(changes.reschedule(orders, "fresh", null, later).outcome())
          .isEqualTo(ChangeOutcome.MOVED);
    } finally {
      relay.resume();
    }
  }

  /** Aborted records fill the partition without work for the relay. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRescheduleFindsACancelInALongLagOrBehindAnOpenTransaction(boolean isOpen) {
    String id = "unread-" + isOpen;
    send(APPEND_TIME, orders, id, "delay-for", "1d");
    awaitPending(orders, id, 1L);
    relay.pause();
    try (var producer = site.kafka().producer(Map.of("transactional.id", id))) {
      var filler = new ProducerRecord<>(APPEND_TIME, id.getBytes(UTF_8), new byte[0]);
      producer.initTransactions();
      producer.beginTransaction();
      var _ = producer.send(filler);
      producer.flush();
      String cancel = send(APPEND_TIME, orders, id, "delay-cancel", "true");
      if (!isOpen) {
        for (int i = 0; i < 10_000; i++) {
          var _ = producer.send(filler);
        }
        producer.flush();
        producer.abortTransaction();
      }
      assertThat(cli.run(1, "reschedule %s --id %s --for 3d --timeout 1s".formatted(orders, id)))
          .contains("REJECTED", cancel);
      if (isOpen) {
        producer.abortTransaction();
      }
    } finally {
      relay.resume();
    }
    awaitPending(orders, id);
  }

  @Test
  void aRescheduleRefusesAPurgedMessage() {
    String target = site.target("unmoved", 1);
    Instant from = Instant.now().minusSeconds(60);
    send(APPEND_TIME, target, "purged", "delay-for", "1d");
    awaitPending(target, "purged", 1L);
    cli.run(
        0,
        "purge %s --written-from %s --written-to %s --yes".formatted(target, from, Instant.now()));

    assertThat(cli.run(1, "reschedule %s --id purged --for 3d".formatted(target)))
        .contains("REJECTED", "Undo");
  }
}
