package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.delayline.client.MessageHandle;
import io.delayline.local.drill.Site;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs {@code delayline find} against two replicas with the maximum lead time. */
@Order(3)
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class FindCommandIT {
  /** Due time of parked records. */
  @SuppressWarnings("TimeInStaticInitializer") // all tests use one time
  private static final Instant LATER =
      Instant.now().plus(Duration.ofMinutes(90)).truncatedTo(ChronoUnit.SECONDS);

  private static final Duration LEAD = Duration.ofSeconds(19);
  private static final String SERVERS = "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS";

  /** Only detects a hang. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** How the command says that it gave up on a source, which it does after two to five seconds. */
  private static final Pattern INCOMPLETE =
      Pattern.compile(
          "Cannot reach Kafka|Could not check|could not be read|failed: no response|is"
              + " rebalancing");

  private static Site site;
  private static String target;
  private static Map<String, String> environment;
  private static KafkaProducer<byte[], byte[]> producer;

  @BeforeAll
  static void start(OpsTestDeployment deployment) {
    site = deployment.newSite("find");
    target = site.target("target", 1);
    Map<String, String> settings = new HashMap<>();
    settings.put("DELAYLINE_LEAD", LEAD.toSeconds() + "s");
    settings.put("DELAYLINE_SHORT_DELAY_MAX", "30s");
    settings.put("DELAYLINE_TICK_PERIOD", "1s");
    settings.put("DELAYLINE_TICK_VISIBILITY", "2s");
    settings.put("DELAYLINE_MAX_CLOCK_SKEW", "1s");
    settings.put("DELAYLINE_ID_INDEX", "off"); // IdCommandsIT finds messages through the index.
    settings.put("DELAYLINE_CANCEL_WINDOW", "24s");
    settings.put("DELAYLINE_EVENTS_TOPIC", site.target("events", 2));
    settings.put("DELAYLINE_HISTORY", "on");
    environment = site.environment();
    environment.putAll(settings);
    producer = site.kafka().producer(Map.of());
    site.startTwo(settings);
  }

  @AfterAll
  static void stop() {
    producer.close();
    site.close();
  }

  /** Produces a record and returns its position. */
  private static String send(String id, Instant due, Map<String, String> more) {
    return send(id, Instant.now(), due, more);
  }

  private static String send(String id, Instant timestamp, Instant due, Map<String, String> more) {
    var record =
        new ProducerRecord<byte[], byte[]>(
            site.delayTopic(), null, timestamp.toEpochMilli(), id.getBytes(UTF_8), null);
    Map<String, String> headers =
        new HashMap<>(Map.of("delay-topic", target, "delay-id", id, "delay-until", due.toString()));
    headers.putAll(more);
    headers.forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
    Future<RecordMetadata> sent = producer.send(record);
    producer.flush();
    RecordMetadata position = sent.resultNow();
    return "%s-%d-%d".formatted(position.topic(), position.partition(), position.offset());
  }

  private static String find(String arguments) {
    return find(arguments, environment);
  }

  /** Returns the output of the first search that all sources have answered in time. */
  private static String find(String arguments, Map<String, String> settings) {
    return eventually(arguments)
        .until(() -> findOnce(arguments, settings), out -> !INCOMPLETE.matcher(out).find());
  }

  private static String findOnce(String arguments, Map<String, String> settings) {
    return new InProcessCli(settings).run("find " + arguments).withoutProgress();
  }

  private static Map<String, String> without(String setting) {
    Map<String, String> others = new HashMap<>(environment);
    others.remove(setting);
    return others;
  }

  private static String byId(String id, Instant due) {
    return target + " --id " + id + " --due " + due;
  }

  /**
   * Repeats the command until its output has this prefix and these events. A replica publishes an
   * event after the change that it reports.
   */
  private static String await(String arguments, String prefix, String... events) {
    return eventually(arguments)
        .until(
            () -> find(arguments),
            out -> out.startsWith(prefix) && Stream.of(events).allMatch(out::contains));
  }

  /** Other test classes run in this JVM, so an uncaught exception may be theirs. */
  private static ConditionFactory eventually(String description) {
    return Awaitility.await(description)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .dontCatchUncaughtExceptions();
  }

  @Test
  void reportsHeldThenDelivered() {
    List<String> outputs = new ArrayList<>();
    String position;
    Instant deadline = Instant.now().plus(TIMEOUT);
    do { // On a busy machine, one search can last until the message is due.
      Instant due = Instant.now().plus(LEAD).truncatedTo(ChronoUnit.MILLIS);
      position = send("soon", due, Map.of());
      do {
        outputs.add(find(byId("soon", due)));
      } while (!outputs.getLast().startsWith("HELD") && Instant.now().isBefore(due));
    } while (!outputs.getLast().startsWith("HELD") && Instant.now().isBefore(deadline));
    assertThat(outputs)
        .last(STRING)
        .as("the last of %s", outputs.stream().distinct().toList())
        .containsPattern("^HELD by the replica at 127\\.0\\.0\\.1:\\d+ until it is due\n$");
    assertThat(await(position + " --history", "DELIVERED", "Z  accepted", "Z  delivered"))
        .containsPattern("Z  accepted   " + position + "\n")
        .containsPattern("Z  delivered  " + position + ", \\d+ ms after it was due\n$");
  }

  @Test
  void findsMessageProducedAgainAfterCancellation() {
    String first = send("twice", LATER, Map.of());
    await(byId("twice", LATER), "PARKED");
    send("twice", LATER, Map.of("delay-cancel", "true"));
    assertThat(await(byId("twice", LATER), "CANCELLED")).contains("records written up to then");
    String second = send("twice", LATER, Map.of());
    String[] events = {
      "accepted   " + first, "cancelled  records written up to", "accepted   " + second
    };
    assertThat(await(byId("twice", LATER) + " --history", "PARKED", events))
        .contains("written to " + second);
    assertThat(find(first)).startsWith("CANCELLED: the record at " + first);
  }

  @Test
  void reportsSourcesThatCouldNotBeChecked() throws IOException {
    send("alone", LATER, Map.of());
    String alone = byId("alone", LATER);
    await(alone, "PARKED");
    assertThat(find(alone, without(SERVERS))).startsWith("PARKED");
    String nobody = byId("nobody", Instant.now());
    assertThat(find(nobody))
        .startsWith(
            "NOT FOUND: the search found no message for target " + target + " with the id 'nobody'")
        .hasLineCount(2);
    assertThat(find(nobody, without(SERVERS)))
        .contains("NOT FOUND: ", "replicas were not checked: " + SERVERS + " is not set");
    Map<String, String> wrong = without(SERVERS);
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      wrong.put(SERVERS, "127.0.0.1:" + notListening.getLocalPort());
      assertThat(findOnce(nobody, wrong))
          .contains("NOT FOUND: ", "replicas were not checked: Cannot reach Kafka at");
    }
  }

  @Test
  void saysThatADueMessageWaitsForItsTopic() {
    Instant due = Instant.now().minus(Duration.ofDays(1)).truncatedTo(ChronoUnit.MILLIS);
    String position = send("waiting", due, Map.of("delay-topic", "payments"));
    String waiting = "Waiting: topic payments does not exist\nThe message is rejected";

    assertThat(find(position)).startsWith(waiting);
    assertThat(find("payments --id waiting --due " + due)).startsWith(waiting);
    assertThat(find("payments --id mistyped --due " + due))
        .startsWith("NOT FOUND")
        .contains("Topic payments does not exist.");
  }

  @Test
  void explainsMissingHistory() {
    assertThat(find("--help")).contains("--history");
    String nobody = byId("nobody", LATER) + " --history";
    assertThat(find(nobody)).endsWith("No events found for this message.\n");
    assertThat(find(nobody, site.environment()))
        .as("the replicas' settings apply")
        .endsWith("No events found for this message.\n");
  }

  @Test
  void followsAMoveAndFindsItByHandleAndById() {
    String first = send("moved", LATER, Map.of());
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    send("moved", now, Map.of("delay-replaces", LATER.toString()));
    String moved = "MOVED to " + now + "; that message is DELIVERED\n";
    String handle = new MessageHandle<>(target, "moved", "moved", LATER).toText();

    assertThat(await(handle, moved)).contains("DELIVERED at").doesNotContain("CANCELLED");
    assertThat(find(first)).startsWith(moved).doesNotContain("was not seen");
    assertThat(find(target + " --id moved")).startsWith("DELIVERED at").contains(moved);
    assertThat(find(handle.substring(0, 20))).contains("is not a handle");
  }

  /** Only an event shows the id, and nothing shows that such a message was ever sent. */
  @Test
  void saysThatItHasNotSeenTheMessageOfACancel() {
    Instant named = LATER.plusMillis(602);
    send("unsent", named, Map.of("delay-cancel", "true"));
    assertThat(await(target + " --id unsent", "CANCELLED"))
        .contains("only if the message is due at exactly " + named);
    assertThat(find(target + " --id unknown"))
        .startsWith(
            "NOT FOUND: the search found no message for target %s with the id 'unknown'.\n"
                    .formatted(target)
                + "Check the target and the id, or add --due");
  }

  /** The relay delivers such a message without looking for a cancel. */
  @Test
  void doesNotReportAMessageAsCancelledIfItsTimestampIsItsDueTime() {
    Instant due = LATER.minus(Duration.ofHours(1));
    send("stamped", due, due, Map.of());
    await(byId("stamped", due), "PARKED");

    var cli = new InProcessCli(environment);
    assertThat(cli.run(1, "reschedule --for 2h " + byId("stamped", due)))
        .contains("TOO LATE", "Nothing was changed");
    assertThat(cli.run(1, "cancel " + byId("stamped", due)))
        .contains("TOO LATE", "Correct the producer's timestamps");
    assertThat(find(target + " --id stamped")).startsWith("PARKED").doesNotContain("CANCELLED");
  }

  @Test
  void namesTheIdOfARejectedCancel() {
    send("order-51", LATER, Map.of());
    send("order-51", LATER, Map.of("delay-cancel", "maybe"));
    String warning = "A cancel for the id order-51 was rejected";
    assertThat(await(target + " --id order-51", "PARKED", warning)).contains("BAD_HEADER");
    assertThat(find(byId("order-51", LATER))).startsWith("PARKED").contains(warning);
    assertThat(new InProcessCli(environment).run(0, "dead-letters list"))
        .contains(" order-51  (cancel)");
  }
}
