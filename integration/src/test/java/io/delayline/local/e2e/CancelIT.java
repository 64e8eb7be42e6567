package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.local.Tables;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.model.MessageId;
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Cancels or replaces messages at every stage, with two replicas, and checks the published events.
 */
@Order(4)
@Tag(Timing.TAG)
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class CancelIT {
  private static final int MESSAGES = 60;
  private static final long WINDOW = 6_000;
  private static final Set<String> RESULT_EVENTS = Set.of("cancelled", "moved", "too-late");
  private static final String PURGED_TARGET = "purged";
  private static final ObjectMapper JSON = new ObjectMapper();

  private static Site site;
  private static KafkaProducer<byte[], byte[]> producer;
  private static String target;
  private static String events;
  private static String indexed;

  /** A record to produce at a given time, in epoch milliseconds. */
  private record ScheduledSend(long at, TestRecordBuilder draft) {}

  /** A message that will be cancelled or replaced. Times are in epoch milliseconds. */
  private record CancelCase(int number, long written, long due) {
    private static final int STAGES = 5;

    static CancelCase of(int number, long start) {
      long due = start + 18_500 + 80L * number;
      boolean neverParked = number % (2 * STAGES) == 0;
      return new CancelCase(number, neverParked ? due - 14_000 : start, due);
    }

    private boolean isReplaced() {
      return number % 3 == 0;
    }

    private boolean isReadAfterItsCancel() {
      return number % 4 == 3;
    }

    /**
     * Cycles through five stages: just stored, being promoted, in the delay queue, at the start of
     * the cancel window, and inside the window.
     */
    private long cancelledAt() {
      double part = (double) number / MESSAGES;
      return switch (number % STAGES) {
        case 0 -> written + 2_000;
        case 1 -> due - 14_500 - Math.round(1_500 * part);
        case 2 -> due - WINDOW - 1_000 - Math.round(7_000 * part);
        case 3 -> due - WINDOW - 500 + Math.round(1_000 * part);
        default -> due - Math.round(5_000 * part);
      };
    }

    private TestRecordBuilder draft(long when) {
      return TestRecordBuilder.to(target, "delay-until", Long.toString(when))
          .header("delay-id", "m" + number);
    }

    Stream<ScheduledSend> steps() {
      long read = isReadAfterItsCancel() ? cancelledAt() + 4_000 : written;
      TestRecordBuilder cancel =
          isReplaced()
              ? draft(due + 1_500).header("delay-replaces", Long.toString(due))
              : draft(due).header("delay-cancel", "true");
      // Only a message in another partition can precede a cancel that is read before it.
      int partition = number % 2;
      boolean hasFastClock = !isReadAfterItsCancel() && number % 7 == 0;
      return Stream.of(
          new ScheduledSend(
              read,
              draft(due).timestamp(hasFastClock ? due - WINDOW : written).partition(partition)),
          new ScheduledSend(
              cancelledAt(), cancel.partition(hasFastClock ? partition : 1 - partition)));
    }

    String id() {
      return "m" + number + "@" + due;
    }

    /** The ids that must be delivered for this cancel result. */
    Set<String> delivered(String result) {
      Set<String> ids = new HashSet<>();
      if (result.equals("too-late")) {
        ids.add(id());
      }
      if (isReplaced()) {
        ids.add("m" + number + "@" + (due + 1_500));
      }
      return ids;
    }
  }

  @BeforeAll
  static void start(World world) {
    site = Site.in(world, "cancel");
    target = site.target("target", 2);
    events = site.target("events", 1);
    indexed = site.target("indexed", 1);
    producer = site.kafka().producer(Map.of());
    Map<String, String> settings = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
    settings.put("DELAYLINE_SHORT_DELAY_MAX", "16s"); // leaves time to cancel in the queue
    settings.put("DELAYLINE_CANCEL", "on");
    settings.put("DELAYLINE_CANCEL_WINDOW", WINDOW + "ms");
    settings.put("DELAYLINE_LEAD", "1s");
    settings.put("DELAYLINE_MAX_CLOCK_SKEW", "1s");
    settings.put("DELAYLINE_EVENTS_TOPIC", events);
    settings.put("DELAYLINE_HISTORY", "on");
    settings.put("DELAYLINE_ID_INDEX", indexed);
    purge(world, PURGED_TARGET);
    site.startTwo(settings);
  }

  /** Stores a purge rule for every message to this topic. */
  private static void purge(World world, String topic) {
    var always = AttributeValue.fromN(String.valueOf(MessageId.LATEST_DUE.toEpochMilli()));
    var rule =
        Map.of(
            "id", AttributeValue.fromS("5f3a9c1e"),
            "target", AttributeValue.fromS(topic),
            "from", AttributeValue.fromN("0"),
            "to", always,
            "created", AttributeValue.fromN("0"),
            "expires", always);
    var item =
        Map.of(
            "pk", AttributeValue.fromS(PurgeStore.PARTITION_KEY),
            "sk", AttributeValue.fromS("rules"),
            "version", AttributeValue.fromN("1"),
            "revision", AttributeValue.fromN("1"),
            "rules", AttributeValue.fromL(List.of(AttributeValue.fromM(rule))));
    try (DynamoDbClient client = Tables.client(world.dynamo())) {
      client.putItem(request -> request.tableName(site.table()).item(item));
    }
  }

  /** Returns records for the events rejected, not-found, purged, stopped and ended. */
  private static Stream<ScheduledSend> otherEvents(long start) {
    return Stream.of(
        new ScheduledSend(start, TestRecordBuilder.to("", "delay-for", "1s")),
        new ScheduledSend(start, cancelById("unknown")),
        new ScheduledSend(start, TestRecordBuilder.to(PURGED_TARGET, "delay-for", "3s")),
        new ScheduledSend(start, series("stopped", start + 60_000)),
        new ScheduledSend(start + 5_000, cancelById("stopped")),
        new ScheduledSend(
            start,
            series("ended", start + 8_000).header("delay-ends", Long.toString(start + 9_000))));
  }

  private static TestRecordBuilder cancelById(String id) {
    return TestRecordBuilder.to(indexed, "delay-cancel", "true").header("delay-id", id);
  }

  private static TestRecordBuilder series(String id, long first) {
    return TestRecordBuilder.to(indexed, "delay-every", "1m")
        .header("delay-until", Long.toString(first))
        .header("delay-id", id);
  }

  @AfterAll
  static void stop() {
    producer.close();
    site.close();
  }

  @Test
  void cancelResultsMatchDeliveriesAtEveryStage() {
    long start = System.currentTimeMillis();
    List<CancelCase> messages =
        IntStream.range(0, MESSAGES).mapToObj(number -> CancelCase.of(number, start)).toList();
    Stream.concat(otherEvents(start), messages.stream().flatMap(CancelCase::steps))
        .sorted(Comparator.comparingLong(ScheduledSend::at))
        .forEach(CancelIT::write);
    try (TestConsumer published = new TestConsumer(site.kafka(), List.of(events));
        TestConsumer delivered = new TestConsumer(site.kafka(), List.of(target))) {
      Set<String> expected = new HashSet<>();
      for (CancelCase message : messages) {
        JsonNode result =
            event(published.await(message.id(), event -> isResultFor(event, message)));
        assertInTime(message, result);
        expected.addAll(message.delivered(result.path("event").asText()));
      }
      expected.forEach(id -> delivered.await(id, record -> id(record).equals(id)));
      assertThat(delivered.readFor(Duration.ZERO))
          .extracting(CancelIT::id)
          .hasSameElementsAs(expected);
      Timing.assertInDrills(() ->
          assertEventCoverage(
              published.readFor(Duration.ofSeconds(1)).stream().map(CancelIT::event).toList()));
    }
  }

  private static void write(ScheduledSend step) {
    Sleep.until(Instant.ofEpochMilli(step.at()));
    var _ = producer.send(step.draft().build(site.delayTopic()));
  }

  private static String id(ObservedRecord record) {
    return record.header("delayed-id");
  }

  private static JsonNode event(ObservedRecord record) {
    try {
      return JSON.readTree(record.value());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isResultFor(ObservedRecord record, CancelCase message) {
    JsonNode event = event(record);
    return event.path("id").asText().equals(message.id())
        && RESULT_EVENTS.contains(event.path("event").asText());
  }

  /** A cancel is too late exactly when it is written after the cancel window starts. */
  private static void assertInTime(CancelCase message, JsonNode result) {
    boolean late = result.path("event").asText().equals("too-late");
    long at = result.path(late ? "at" : "createdUpTo").asLong();
    assertThat(at >= message.due() - WINDOW).as("%s: %s", message, result).isEqualTo(late);
  }

  /** Asserts that every event type was published and that cancels hit every stage. */
  private static void assertEventCoverage(List<JsonNode> all) {
    JsonNode kinds = schema().path("properties").path("event").path("enum");
    assertThat(all).extracting(event -> event.path("event")).hasSameElementsAs(kinds);
    Set<String> cancelled = new HashSet<>();
    for (JsonNode event : all) {
      if (RESULT_EVENTS.contains(event.path("event").asText())) {
        cancelled.add(event.path("event").asText() + " when " + lastStep(all, event));
      }
    }
    assertThat(cancelled)
        .contains("cancelled when unread", "cancelled when parked", "cancelled when promoted")
        .contains("moved when unread", "moved when parked", "moved when promoted")
        .contains("cancelled when accepted", "moved when accepted")
        .contains("too-late when promoted");
  }

  private static JsonNode schema() {
    try {
      return JSON.readTree(Path.of("../service/events.schema.json").toFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String lastStep(List<JsonNode> all, JsonNode result) {
    return all.stream()
        .filter(event -> event.path("id").equals(result.path("id")))
        .filter(event -> !RESULT_EVENTS.contains(event.path("event").asText()))
        .filter(event -> event.path("at").asLong() <= result.path("at").asLong())
        .max(Comparator.comparingLong(event -> event.path("at").asLong()))
        .map(event -> event.path("event").asText())
        .orElse("unread");
  }
}
