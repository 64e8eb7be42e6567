package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Checks the delivery guarantees end to end on every path. */
@Order(5)
@ExtendWith(SharedWorldExtension.class)
@Execution(ExecutionMode.CONCURRENT) // they wait for due times
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
@Tag("contract")
@Tag(Timing.TAG)
class DeliveryGuaranteesIT {
  /** Shorter than the lead time: the record goes straight to the delivery timer. */
  private static final String HELD = "400ms";

  /** Longer than the lead time: the record goes through SQS. */
  private static final String QUEUED = "4s";

  /** The record is parked, even if a replica that has just started reads it 5 s later. */
  private static final String PARKED = "15000ms";

  private static final List<String> PATH_DELAYS = List.of(HELD, QUEUED, PARKED);

  private static Site site;
  private static KafkaProducer<byte[], byte[]> producer;

  @BeforeAll
  static void start(World world) {
    site = Site.in(world, "contract");
    site.startTwo(ScaledTimes.EIGHT_SECONDS);
    producer = site.kafka().producer(Map.of());
  }

  @AfterAll
  static void stop() {
    producer.close();
    site.close();
  }

  @Test
  void honoursEveryTimeFormatOnEveryPath() {
    String target = site.target("forms", 2);
    long now = System.currentTimeMillis();
    Map<String, Long> dueById = new LinkedHashMap<>();
    for (long delay : List.of(700L, 4_500L, 11_500L)) {
      for (String time : timeFormats(now, delay)) {
        dueById.put(sendWithTime(target, time, now), now + delay);
      }
    }
    dueById.put(sendWithTime(target, "delay-level 1", now), now + 1_000);
    dueById.put(sendWithTime(target, "delay-level 2", now), now + 5_000);
    dueById.put(sendWithTime(target, "delay-until " + (now - 86_400_000), now), now - 86_400_000);

    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      for (ObservedRecord delivered : mailbox.awaitDistinct(dueById.size())) {
        assertOnTime(delivered, dueById, now);
      }
    }
  }

  private static List<String> timeFormats(long now, long delay) {
    Instant due = Instant.ofEpochMilli(now + delay);
    ZoneOffset two = ZoneOffset.ofHours(2);
    return List.of(
        "delay-until " + (now + delay),
        "delay-until " + due,
        "delay-until " + DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(due.atOffset(two)),
        "delay-for " + delay + "ms",
        "delay-for " + Duration.ofMillis(delay));
  }

  /** Sends a record with the time header {@code "<name> <value>"}, using that text as its id. */
  private static String sendWithTime(String target, String time, long timestamp) {
    int space = time.indexOf(' ');
    TestRecordBuilder.to(target, time.substring(0, space), time.substring(space + 1))
        .header("delay-id", time)
        .timestamp(timestamp)
        .send(producer, site.delayTopic());
    return time;
  }

  private static void assertOnTime(ObservedRecord delivered, Map<String, Long> dueById, long sent) {
    String id = delivered.header("delayed-id");
    String given = id.substring(0, id.lastIndexOf('@'));
    long due = Objects.requireNonNull(dueById.get(given), given);
    assertThat(id).isEqualTo(given + "@" + due);
    assertThat(delivered.due()).as(given).isEqualTo(due);
    assertThat(delivered.header("delayed-created")).isEqualTo(String.valueOf(sent));
    assertThat(delivered.record().timestamp())
        .as("%s, appended", given)
        .isGreaterThanOrEqualTo(due);
    Timing.assertInDrills(() ->
        assertThat(delivered.record().timestamp())
            .as("%s, appended", given)
            .isLessThanOrEqualTo(Math.max(due, sent) + 2_000));
    assertThat(delivered.applicationHeaders()).as("%s: leftover delay headers", given).isEmpty();
  }

  @Test
  void preservesKeyValueAndHeaders() {
    String target = site.target("content", 1);
    for (String delay : PATH_DELAYS) {
      send(target, delay, "null", draft -> draft.key(null).value((byte[]) null));
      send(target, delay, "empty", draft -> draft.key(new byte[0]).value(new byte[0]));
      send(
          target,
          delay,
          "bytes",
          draft -> draft.key(EdgeCaseContent.everyByte()).value(EdgeCaseContent.everyByte()));
    }
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      for (String delay : PATH_DELAYS) {
        assertContent(mailbox, "null" + delay, null);
        assertContent(mailbox, "empty" + delay, new byte[0]);
        assertContent(mailbox, "bytes" + delay, EdgeCaseContent.everyByte());
      }
    }
    Timing.assertInDrills(() ->
        assertThat(Counters.of(site.relays()).promoted())
            .as("records that were parked")
            .isGreaterThanOrEqualTo(3));
  }

  private interface RecordCustomizer {
    void apply(TestRecordBuilder draft);
  }

  private static void send(String target, String delay, String id, RecordCustomizer change) {
    TestRecordBuilder draft =
        TestRecordBuilder.to(target, "delay-for", delay).header("delay-id", id + delay);
    EdgeCaseContent.HEADERS.forEach(header -> draft.header(header.name(), header.bytes()));
    change.apply(draft);
    draft.send(producer, site.delayTopic());
  }

  private static void assertContent(TestConsumer mailbox, String id, byte @Nullable [] content) {
    ObservedRecord delivered =
        mailbox.await(id, each -> each.header("delayed-id").startsWith(id + "@"));
    assertThat(delivered.record().key()).as(id).isEqualTo(content);
    assertThat(delivered.record().value()).as(id).isEqualTo(content);
    assertThat(delivered.applicationHeaders()).as(id).isEqualTo(EdgeCaseContent.HEADERS);
  }

  @Test
  void headersDoNotAccumulateOverRepeatedDelays() {
    String target = site.target("fed-back", 1);
    TestRecordBuilder next =
        new TestRecordBuilder().header("mine", "kept").value("round and round");
    List<Header> first = List.of();
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      for (int round = 1; round <= 20; round++) {
        next.header("delay-topic", target).header("delay-for", "50ms");
        next.send(producer, site.delayTopic());
        ObservedRecord delivered = mailbox.awaitDistinct(round).getLast();
        List<Header> headers = List.of(delivered.record().headers().toArray());
        first = round == 1 ? headers : first;
        assertThat(headers).as("round %d", round).hasSameSizeAs(first);
        assertThat(delivered.value()).isEqualTo("round and round");
        TestRecordBuilder again = new TestRecordBuilder().value(delivered.record().value());
        headers.forEach(header -> again.header(header.key(), header.value()));
        next = again;
      }
    }
  }

  @Test
  void neverDeliversAbortedRecords() {
    String target = site.target("transactions", 1);
    try (KafkaProducer<byte[], byte[]> transactional =
        site.kafka().producer(Map.of("transactional.id", "contract"))) {
      transactional.initTransactions();
      for (String delay : PATH_DELAYS) {
        transactional.beginTransaction();
        TestRecordBuilder.to(target, "delay-for", delay)
            .value("aborted")
            .send(transactional, site.delayTopic());
        transactional.abortTransaction();
        transactional.beginTransaction();
        TestRecordBuilder.to(target, "delay-for", delay)
            .value("committed")
            .send(transactional, site.delayTopic());
        transactional.commitTransaction();
      }
    }
    // This record is due last, so its arrival marks the end of the deliveries.
    TestRecordBuilder.to(target, "delay-for", "15500ms")
        .value("last")
        .send(producer, site.delayTopic());
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      mailbox.await("the last", each -> "last".equals(each.value()));
      assertThat(mailbox.awaitDistinct(PATH_DELAYS.size() + 1))
          .extracting(ObservedRecord::value)
          .containsExactlyInAnyOrder("committed", "committed", "committed", "last");
      Timing.assertInDrills(
          () -> assertThat(mailbox.readFor(Duration.ZERO).getLast().value()).isEqualTo("last"));
    }
  }

  @Test
  void honoursThePartitionHeaderAndReportsTheOrigin() {
    String target = site.target("partitions", 5);
    List<RecordMetadata> written = new ArrayList<>();
    for (String partition : List.of("0", "4")) {
      written.add(
          TestRecordBuilder.to(target, "delay-for", HELD)
              .header("delay-partition", partition)
              .value(partition)
              .send(producer, site.delayTopic()));
    }
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      for (ObservedRecord delivered : mailbox.awaitDistinct(2)) {
        String partition = Objects.requireNonNull(delivered.value());
        assertThat(delivered.record().partition()).isEqualTo(Integer.parseInt(partition));
        RecordMetadata from = written.get(partition.equals("0") ? 0 : 1);
        String origin = from.topic() + "-" + from.partition() + "-" + from.offset();
        assertThat(delivered.header("delayed-origin")).isEqualTo(origin);
        assertThat(delivered.header("delayed-id")).isEqualTo(origin + "@" + delivered.due());
      }
    }
  }
}
