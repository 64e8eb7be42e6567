package io.delayline.loadtest.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.loadtest.deployment.Futures;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TableProbe;
import io.delayline.local.process.RelayJar;
import io.delayline.model.HeaderNames;
import io.delayline.testkit.PromotedSite;
import io.delayline.testkit.Sleep;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Follows the return to 0.7.0 in docs/upgrading.md. Billing has its own delay topic with a list of
 * targets, and holds a transaction open there. The replicas of 0.7.0 know no lanes.
 */
@Tag("drill")
@Tag("upgrade")
@Isolated("The jar may have to be built")
class LaneRollbackIT {
  /** 0.7.0 gives up on a transaction after 50 s, unless it blocks over half of all partitions. */
  private static final int BILLING_PARTITIONS = Site.PARTITIONS + 1;

  private static final Duration DELAY = Duration.ofSeconds(40);

  /** A message that does not wait has arrived this long after its due time. */
  private static final Duration DELIVERY_TIME = Duration.ofSeconds(5);

  private static final String WAITING = "Messages that can be cancelled have been waiting";
  private static final Map<String, String> CANCEL = Map.of(HeaderNames.CANCEL, "true");

  private record Team(String delayTopic, String target) {}

  private Path released;
  private LocalTestbed testbed;
  private Site site;
  private Team shop;
  private Team billing;
  private String events;
  private KafkaProducer<byte[], byte[]> producer;
  private KafkaProducer<byte[], byte[]> billingJob;

  @BeforeEach
  void createSite() {
    released = ReleasedJar.V0_7_0.find();
    testbed = DrillTestSupport.startTestbed();
    site = PromotedSite.in(testbed.world(), "lanes");
    shop = new Team(site.delayTopic(), site.target("shop", 1));
    billing = new Team(site.delayTopic() + "-billing", site.target("billing", 1));
    site.createDelayTopic(billing.delayTopic(), BILLING_PARTITIONS);
    events = site.target("events", 1);
    producer = site.kafka().producer(Map.of());
    billingJob =
        site.kafka()
            .producer(Map.of("transactional.id", "billing", "transaction.timeout.ms", "900000"));
    billingJob.initTransactions();
  }

  @AfterEach
  void close() {
    try (var _ = testbed;
        var _ = site;
        var _ = producer) {
      billingJob.close();
    }
  }

  @Test
  void aReturnLosesNothingAndHasTrueResultsAfterTheStep() {
    RelayProcess old = start(released);
    RelayProcess current = start(RelayJar.find());
    site.awaitServing(List.of(old, current));

    everyTargetWaitsBesideTheRelease(current);
    old.stop();
    onlyBillingWaits(current);
    old = returnDuringTheWait(current);
    current = replace(old, RelayJar.find());
    returnAfterTheStep(current);

    assertThat(arrived(shop)).containsExactlyInAnyOrder("mixed", "ignored", "last", "after");
    assertThat(arrived(billing)).containsExactlyInAnyOrder("mixed", "ignored");
  }

  private void everyTargetWaitsBesideTheRelease(RelayProcess current) {
    openTransaction();
    Instant due = sendAndCancel("mixed", shop, billing);

    Sleep.until(due.plus(DELIVERY_TIME));
    eventually(() ->
        assertThat(problems(current)).contains(WAITING, "All targets wait", "0.8.0 or later"));
    assertThat(storedLanes()).isEmpty();
    assertThat(arrived(shop)).isEmpty();
    assertThat(arrived(billing)).isEmpty();
  }

  private void onlyBillingWaits(RelayProcess current) {
    eventually(() -> assertThat(arrived(shop)).contains("mixed"));
    eventually(() ->
        assertThat(problems(current)).contains("Only these targets wait: " + billing.target()));
    assertThat(storedLanes()).containsExactly("except1:" + billing.target());
    assertThat(arrived(billing)).isEmpty();
  }

  /** The messages and their cancels are written before the return, and are due after it. */
  private RelayProcess returnDuringTheWait(RelayProcess current) {
    Instant due = sendAndCancel("ignored", shop, billing);
    RelayProcess old = replace(current, released);

    Sleep.until(due.plus(DELIVERY_TIME));
    eventually(() -> assertThat(problems(old)).contains(WAITING));
    assertThat(arrived(billing)).isEmpty();
    billingJob.commitTransaction();

    for (Team team : List.of(shop, billing)) {
      eventually(() -> assertThat(arrived(team)).contains("mixed", "ignored"));
      assertThat(awaitResults(team, "mixed-cancelled")).containsExactly("cancelled");
      assertThat(awaitResults(team, "ignored-cancelled")).containsExactly("cancelled");
    }
    return old;
  }

  /**
   * No message follows the one that a lane delivers, so no delivery raises the watermark that 0.7.0
   * reads. The late cancel is the first record of the new replica, which has no reading of the
   * group yet, and so decides by that watermark alone.
   */
  private void returnAfterTheStep(RelayProcess current) {
    openTransaction();
    sendAndCancel("last", shop);
    eventually(() -> assertThat(arrived(shop)).contains("last"));
    eventually(() -> assertThat(problems(current)).contains(WAITING));
    assertThat(storedLanes()).isNotEmpty();
    billingJob.commitTransaction();

    awaitTheStep(current);
    current.stop();
    send(shop, "last", CANCEL);
    sendAndCancel("after", shop);
    start(released);

    assertThat(awaitResults(shop, "last")).containsExactly("too-late");
    assertThat(awaitResults(shop, "last-cancelled")).containsExactly("cancelled");
    assertThat(awaitResults(shop, "after-cancelled")).containsExactly("cancelled");
    eventually(() -> assertThat(arrived(shop)).contains("after"));
  }

  private static void awaitTheStep(RelayProcess replica) {
    await()
        .during(Duration.ofSeconds(15))
        .untilAsserted(() -> {
          assertThat(problems(replica)).doesNotContain(WAITING);
          assertThat(Counters.of(List.of(replica)).samples())
              .containsEntry("delayline_cancels_wait", 0.0);
        });
  }

  private RelayProcess start(Path jar) {
    return site.start(
        jar,
        Map.of(
            "DELAYLINE_CANCEL",
            "on",
            "DELAYLINE_ID_INDEX",
            "on",
            "DELAYLINE_EVENTS_TOPIC",
            events,
            "DELAYLINE_TOPIC",
            shop.delayTopic() + "," + billing.delayTopic(),
            "DELAYLINE_TOPIC_TARGETS",
            "%s=%s; %s=%s"
                .formatted(
                    shop.delayTopic(), shop.target(), billing.delayTopic(), billing.target())));
  }

  /** Starts the new replica before it stops the old one, as a deployment does. */
  private RelayProcess replace(RelayProcess replica, Path jar) {
    RelayProcess successor = start(jar);
    site.awaitServing(List.of(replica, successor));
    replica.stop();
    return successor;
  }

  /** Blocks each of billing's partitions with a message that is due after the test. */
  private void openTransaction() {
    billingJob.beginTransaction();
    for (int partition = 0; partition < BILLING_PARTITIONS; partition++) {
      var record = new ProducerRecord<>(billing.delayTopic(), partition, new byte[1], new byte[1]);
      record.headers().add(HeaderNames.TOPIC, billing.target().getBytes(UTF_8));
      record.headers().add(HeaderNames.FOR, "1d".getBytes(UTF_8));
      Futures.await(billingJob.send(record), "open a transaction");
    }
  }

  /**
   * Sends two messages for each team, and a timely cancel for the one whose id ends in
   * "-cancelled". Returns their due time.
   */
  private Instant sendAndCancel(String id, Team... teams) {
    Instant due = Instant.now().plus(DELAY);
    Map<String, String> until = Map.of(HeaderNames.UNTIL, Long.toString(due.toEpochMilli()));
    for (Team team : teams) {
      send(team, id, until);
      send(team, id + "-cancelled", until);
      send(team, id + "-cancelled", CANCEL);
    }
    assertThat(Instant.now())
        .as("the time of the last cancel, which a very busy machine can delay")
        .isBefore(due.minus(TimelyCancelTraffic.GUARANTEED_MARGIN));
    return due;
  }

  private void send(Team team, String id, Map<String, String> headers) {
    var record = RequestSender.record(team.delayTopic(), team.target(), id, headers, Instant.now());
    Futures.await(producer.send(record), "write to " + team.delayTopic());
  }

  private Set<String> arrived(Team team) {
    return new TopicHistory(site.kafka(), team.target())
        .arrivals().stream()
            .map(arrival -> arrival.delayedId().replaceFirst("@\\d+$", ""))
            .collect(toSet());
  }

  private Set<String> awaitResults(Team team, String id) {
    eventually(() -> assertThat(results(team, id)).as("the results of %s", id).isNotEmpty());
    return results(team, id);
  }

  private Set<String> results(Team team, String id) {
    return new TopicHistory(site.kafka(), events)
        .events().stream()
            .filter(event -> event.path("topic").asText().equals(team.target()))
            .filter(event -> event.path("delayId").asText().equals(id))
            .map(event -> event.path("event").asText())
            .collect(toSet());
  }

  private List<String> storedLanes() {
    return site.rows().control().stream()
        .filter(item -> TableProbe.text(item, "sk").equals("cancels"))
        .flatMap(item -> item.keySet().stream())
        .filter(name -> name.startsWith("except1:"))
        .toList();
  }

  private static String problems(RelayProcess replica) {
    return replica.status().required("problems").toString();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().untilAsserted(assertion);
  }

  private static ConditionFactory await() {
    return Awaitility.await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreException(UncheckedIOException.class); // a busy replica may time out
  }
}
