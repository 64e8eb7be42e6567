package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.InjectedBundles;
import io.delayline.local.drill.Site;
import io.delayline.model.Bundle;
import io.delayline.testkit.PromotedSite;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Handling of malformed, early, forbidden and newer-version messages in the delay queue. */
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Timing.TAG)
class UnexpectedQueueMessagesIT {
  private static Site site;
  private static RelayProcess relay;

  @BeforeAll
  static void start(World world) {
    site = PromotedSite.in(world, "planted");
    relay = site.start(Map.of("DELAYLINE_TARGETS_ALLOWED", "planted-*"));
    relay.awaitReady(Site.START_LIMIT);
  }

  @AfterAll
  static void stop() {
    site.close();
  }

  @Test
  @Order(1)
  void deadLettersMalformedMessagesUnchangedAndDeletesThem() {
    List<String> bodies =
        List.of(
            "not a bundle", "AUJDREVG", "{\"json\": \"ü\"}", "AQ==", "null", "x".repeat(200_000));
    bodies.forEach(site.queue()::plant);
    try (TestConsumer letters = new TestConsumer(site.kafka(), List.of(site.deadLetterTopic()))) {
      List<ObservedRecord> read = letters.await(bodies.size());
      assertThat(read)
          .extracting(ObservedRecord::value)
          .containsExactlyInAnyOrderElementsOf(bodies);
      assertThat(read).allSatisfy(letter -> assertThat(letter.error()).isEqualTo("UNREADABLE"));
      assertThat(read).allSatisfy(letter -> assertThat(letter.detail()).isNotBlank());
    }
    awaitMessages(0);
    assertThat(counters().bundles("unreadable")).isEqualTo(bodies.size());
  }

  @Test
  @Order(2)
  void reroutesABundleReceivedTooEarly() {
    String target = site.target("rerouted", 1);
    Instant due = Instant.now().plusSeconds(16).truncatedTo(ChronoUnit.MILLIS);
    double rerouted = counters().bundles("rerouted");
    site.queue().plant(bundle(target, due));

    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      ObservedRecord delivered = mailbox.await(1).getFirst();
      assertThat(delivered.value()).isEqualTo("planted");
      assertThat(delivered.header("delayed-id")).isEqualTo("id@" + due.toEpochMilli());
      assertThat(delivered.record().timestamp()).isGreaterThanOrEqualTo(due.toEpochMilli());
      Timing.assertInDrills(() -> {
        assertThat(counters().bundles("rerouted")).isEqualTo(rerouted + 1);
        assertThat(delivered.record().timestamp()).isLessThanOrEqualTo(due.toEpochMilli() + 2_000);
      });
    }
    awaitMessages(0);
  }

  private static String bundle(String target, Instant due) {
    return BundleBase64.of(InjectedBundles.to(target, site.delayTopic(), due));
  }

  @Test
  @Order(3)
  void parksARecordBeyondTheMaximumSqsDelay() {
    String target = site.target("far", 1);
    try (KafkaProducer<byte[], byte[]> producer = site.kafka().producer(Map.of())) {
      TestRecordBuilder.to(target, "delay-for", "30d").send(producer, site.delayTopic());
    }
    Awaitility.await("the record is parked and committed")
        .atMost(Timing.TIMEOUT)
        .until(
            () -> site.rows().rows().size() == 1 && counters().sum("delayline_uncommitted") == 0);
    assertThat(site.queue().messages()).as("messages in the queue").isZero();
    assertThat(counters().delivered()).as("delivered: the rerouted one only").isEqualTo(1);
  }

  @Test
  @Order(4)
  void leavesANewerBundleVersionInTheQueue() {
    int before = site.queue().messages();
    site.queue()
        .plant(Base64.getEncoder().encodeToString(new byte[] {Bundle.VERSION + 1, 1, 2, 3}));
    Awaitility.await("the bundle is received")
        .atMost(Timing.TIMEOUT)
        .until(() -> counters().bundles("newer") > 0);
    Sleep.forDuration(Duration.ofSeconds(3));
    assertThat(site.queue().messages()).isEqualTo(before + 1);
    try (TestConsumer letters = new TestConsumer(site.kafka(), List.of(site.deadLetterTopic()))) {
      letters.await(6);
      assertThat(letters.readFor(Duration.ofSeconds(1)))
          .as("dead letters of malformed messages")
          .hasSize(6);
    }
    Timing.assertInDrills(() ->
        assertThat(counters().bundles("newer")).as("received again, with a wait").isLessThan(5));
  }

  @Test
  @Order(5)
  void appliesTargetRulesToQueuedBundles() {
    Map<String, String> codes =
        Map.of(
            "__consumer_offsets",
            "BAD_TARGET",
            site.delayTopic(),
            "BAD_TARGET",
            site.deadLetterTopic(),
            "BAD_TARGET",
            "elsewhere",
            "TARGET_NOT_ALLOWED");
    Instant due = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    codes.keySet().forEach(target -> site.queue().plant(bundle(target, due)));
    try (TestConsumer letters = new TestConsumer(site.kafka(), List.of(site.deadLetterTopic()))) {
      codes.forEach((target, code) -> {
        ObservedRecord letter =
            letters.await("the dead letter for " + target, each -> isTargetRejection(each, target));
        assertThat(letter.error()).as(target).isEqualTo(code);
        assertThat(letter.value()).isEqualTo("planted");
      });
    }
    assertThat(counters().delivered()).as("delivered: the rerouted one only").isEqualTo(1);
  }

  private static boolean isTargetRejection(ObservedRecord letter, String target) {
    return letter.error().contains("TARGET") && letter.detail().contains(target);
  }

  private static Counters counters() {
    return Counters.of(List.of(relay));
  }

  private static void awaitMessages(int count) {
    Awaitility.await("messages in the queue: " + count)
        .atMost(Timing.TIMEOUT)
        .until(() -> site.queue().messages() == count);
  }
}
