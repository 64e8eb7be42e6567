package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Undeliverable records are dead-lettered with a reason. */
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class DeadLetteringIT {
  private static final String SECOND_TOPIC = "reject-second";

  private static Site site;
  private static KafkaProducer<byte[], byte[]> producer;
  private static String target;
  private static TestConsumer deadLetters;

  @BeforeAll
  static void start(World world) {
    site = PromotedSite.in(world, "reject");
    site.createDelayTopic(SECOND_TOPIC, 1);
    target = site.target("good", 2);
    producer = site.kafka().producer(Map.of());
    deadLetters = new TestConsumer(site.kafka(), List.of(site.deadLetterTopic()));
    site.start(
            Map.of(
                "DELAYLINE_TOPIC", site.delayTopic() + "," + SECOND_TOPIC,
                "DELAYLINE_TARGETS_ALLOWED", "reject-*",
                "DELAYLINE_TARGET_GRACE", "6s"))
        .awaitReady(Site.START_LIMIT);
  }

  @AfterAll
  static void stop() {
    deadLetters.close();
    producer.close();
    site.close();
  }

  @Test
  void deadLettersEachInvalidRecordWithItsCodeAndDetail() {
    assertRejected(
        "MISSING_TARGET", "delay-topic", new TestRecordBuilder().header("delay-for", "1s"));
    assertRejected("BAD_TARGET", "no/topic", TestRecordBuilder.to("no/topic", "delay-for", "1s"));
    assertRejected("BAD_TARGET", "__consumer_offsets", soon("__consumer_offsets"));
    assertRejected("BAD_TARGET", site.delayTopic(), soon(site.delayTopic()));
    assertRejected("BAD_TARGET", SECOND_TOPIC + ".dlt", soon(SECOND_TOPIC + ".dlt"));
    assertRejected("TARGET_NOT_ALLOWED", "reject-*", soon("elsewhere"));
    assertRejected(
        "MISSING_TIME", "delay-for", new TestRecordBuilder().header("delay-topic", target));
    assertRejected("AMBIGUOUS_TIME", "delay-level", soon(target).header("delay-level", "1"));
    assertRejected("BAD_TIME", "30M", TestRecordBuilder.to(target, "delay-for", "30M"));
    assertRejected(
        "EXPIRED",
        "2020-03-01T10:00:00Z",
        TestRecordBuilder.to(target, "Delay_Until", "2020-03-01 11:00:00+01")
            .header("delay-expires-after", "10m"));
    assertRejected(
        "BAD_TIME", "1767225600", TestRecordBuilder.to(target, "delay-until", "1767225600"));
    assertRejected(
        "BAD_TIME", "12:00:00", TestRecordBuilder.to(target, "delay-until", "2027-01-01T12:00:00"));
    assertRejected("BAD_TIME", "19", TestRecordBuilder.to(target, "delay-level", "19"));
    assertRejected("BAD_TIME", "2001", soon(target).timestamp(1));
    assertRejected("TOO_FAR", "400d", TestRecordBuilder.to(target, "delay-for", "401d"));
    assertRejected("BAD_ID", "257", soon(target).header("delay-id", "i".repeat(257)));
    assertRejected("BAD_HEADER", "delay-topic", untimed().header("delay-topic", (byte[]) null));
    assertRejected("BAD_TARGET", "   ", untimed().header("delay-topic", "   "));
    assertRejected("BAD_TARGET", "or ders", soon("or ders"));
    assertRejected("BAD_TARGET", "..", soon(".."));
    assertRejected("BAD_TARGET", "249", soon("t".repeat(250)));
    assertRejected("BAD_HEADER", "delay-form", soon(target).header("delay-form", "1s"));
    assertRejected("BAD_HEADER", "delay-for", soon(target).header("delay-for", "1s"));
    assertRejected("BAD_HEADER", "delay-id", soon(target).header("delay-id", ""));
    assertRejected(
        "BAD_HEADER", "UTF-8", soon(target).header("delay-id", new byte[] {(byte) 0xff}));
    assertRejected("BAD_PARTITION", "-1", soon(target).header("delay-partition", "-1"));
    assertRejected("BAD_PARTITION", "2", soon(target).header("delay-partition", "2"));
  }

  private static TestRecordBuilder untimed() {
    return new TestRecordBuilder().header("delay-for", "100ms");
  }

  private static TestRecordBuilder soon(String topic) {
    return TestRecordBuilder.to(topic, "delay-for", "100ms");
  }

  /** Sends the record and checks its dead letter's code, detail and content. */
  private static ObservedRecord assertRejected(String code, String named, TestRecordBuilder draft) {
    ObservedRecord letter = awaitDeadLetter(draft.send(producer, site.delayTopic()));
    assertThat(letter.error()).as(letter.detail()).isEqualTo(code);
    assertThat(letter.detail()).contains(named);
    var sent = draft.build(site.delayTopic());
    assertThat(letter.record().key()).isEqualTo(sent.key());
    assertThat(letter.record().value()).isEqualTo(sent.value());
    assertThat(List.of(letter.record().headers().toArray()))
        .as("the original headers followed by four added headers")
        .startsWith(sent.headers().toArray())
        .hasSize(sent.headers().toArray().length + 4);
    return letter;
  }

  private static ObservedRecord awaitDeadLetter(RecordMetadata from) {
    String origin = from.topic() + "-" + from.partition() + "-" + from.offset();
    return deadLetters.await(
        "dead letter " + origin, letter -> letter.header("delayed-origin").equals(origin));
  }

  @Test
  void deadLettersHeldAndQueuedRecordsThatTheTargetRejects() {
    String small = site.target("small", 1, Map.of("max.message.bytes", "1000"));
    byte[] value = new byte[5_000];
    new Random(7).nextBytes(value);
    TestRecordBuilder queued = TestRecordBuilder.to(small, "delay-for", "3500ms").value(value);
    RecordMetadata later = queued.send(producer, site.delayTopic());
    assertRejected("TARGET_REFUSED", small, soon(small).value(value));
    assertThat(awaitDeadLetter(later).error()).isEqualTo("TARGET_REFUSED");
  }

  @Test
  void deadLettersARecordWhoseTargetDoesNotExist() {
    ObservedRecord letter =
        assertRejected("TARGET_UNKNOWN", "reject-absent", soon("reject-absent"));

    assertThat(letter.detail()).contains("6 s");
  }

  @Test
  void eachDelayTopicHasItsOwnDeadLetterTopic() {
    new TestRecordBuilder().value("of the second").send(producer, SECOND_TOPIC);
    soon(target).value("delivered from the second").send(producer, SECOND_TOPIC);
    try (TestConsumer letters = new TestConsumer(site.kafka(), List.of(SECOND_TOPIC + ".dlt"));
        TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      assertThat(letters.await(1).getFirst().value()).isEqualTo("of the second");
      mailbox.await("the valid record", each -> "delivered from the second".equals(each.value()));
    }
    assertThat(deadLetters.readFor(Duration.ofMillis(200)))
        .extracting(ObservedRecord::value)
        .doesNotContain("of the second");
  }

  @Test
  void deadLettersARecordOnlyOnce() {
    assertRejected(
        "MISSING_TIME",
        "delay-for",
        new TestRecordBuilder().header("delay-topic", target).value("once"));
    List<ObservedRecord> letters = deadLetters.readFor(Duration.ofSeconds(2));
    assertThat(letters.stream().filter(letter -> "once".equals(letter.value()))).hasSize(1);
  }
}
