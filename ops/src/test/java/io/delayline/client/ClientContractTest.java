package io.delayline.client;

import static io.delayline.client.RelayHeaders.NOW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.node.TextNode;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RejectReason;
import io.delayline.model.RetryPolicy;
import io.delayline.relay.headers.DecodedRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Passes the client's records through the relay's header parser, and its deliveries back to the
 * client. The test is here because the client module must run on Java 17, and the relay cannot.
 */
class ClientContractTest {
  private static final Instant DUE = NOW.plusSeconds(3600);
  private static final RetryPolicy POLICY =
      new RetryPolicy(List.of(Duration.ofSeconds(5), Duration.ofSeconds(30)), 0, Optional.empty());

  private final RelayHeaders relay = new RelayHeaders(POLICY);
  private final DelayedRecordFactory records = new DelayedRecordFactory("delay");
  private final ProducerRecord<String, String> order =
      new ProducerRecord<>("orders", "key", "value");

  @Test
  void knowsEveryHeaderThatProducersMaySet() {
    assertThat(Stream.of(ControlHeader.values()).map(ControlHeader::key))
        .as("Give the client's ControlHeader the same headers as the table in HeaderNames")
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(HeaderNames.CONTROL.stream(), HeaderNames.CANCELLING.stream()).toList());
  }

  @Test
  void isDueWithinAMillisecondAfterTheRequestedTime() {
    new Random(1)
        .longs(200, 0, Duration.ofDays(400).toNanos())
        .forEach(nanos -> {
          Instant due = NOW.plusNanos(nanos);
          assertThat(relay.message(records.delay(order, due)).due())
              .isBetween(due, due.plusNanos(999_999))
              .isEqualTo(relay.message(records.delay(order, Duration.ofNanos(nanos))).due());
        });
  }

  @Test
  void readsTheHeadersOfADelivery() {
    DelayedHeaders headers = DelayedHeaders.of(relay.deliver(records.delay(order, DUE)).headers());

    assertThat(headers.deliveryId()).contains("delay-0-0@" + DUE.toEpochMilli());
    assertThat(headers.id()).isEmpty();
    assertThat(headers.trace()).isEmpty();
    assertThat(headers.due()).contains(DUE);
    assertThat(headers.created()).contains(NOW);
    assertThat(headers.origin()).contains(new DelayedHeaders.Origin("delay", 0, 0));
  }

  @Test
  void cancelAndReplacementNameTheOriginalMessage() {
    Instant due = DUE.plusNanos(1);
    var original =
        new CancelKey(
            "orders", relay.message(records.delay(order, Schedule.at(due).withId("7"))).id());

    var cancel = (CancelRecord) relay.decode(records.cancel("orders", "key", "7", due));
    var move =
        (CancelRecord) relay.decode(records.reschedule(order, Schedule.at(DUE).withId("7"), due));

    assertThat(cancel.cancel().subject()).isEqualTo(original);
    assertThat(cancel.replacement()).isEmpty();
    assertThat(move.cancel().subject()).isEqualTo(original);
    assertThat(move.replacement().map(DelayedMessage::due)).contains(DUE);
  }

  @Test
  void aStoredHandleNamesTheMessageThatTheRelayScheduled() {
    Random random = new Random(1);
    for (int i = 0; i < 200; i++) {
      Schedule schedule =
          Schedule.at(DUE.plusNanos(random.nextLong(1L << 50))).withId(" größe/" + i);
      if (random.nextBoolean()) {
        schedule = schedule.withSpread(Duration.ofNanos(random.nextLong(1L << 30, 1L << 46)));
      }
      var scheduled = records.schedule(order, schedule);
      var original = new CancelKey("orders", relay.message(scheduled.record()).id());
      var stored = MessageHandle.parse(scheduled.handle().toText());
      var moved = records.reschedule(stored, order, Schedule.at(NOW).withId(stored.id()));

      var cancel = (CancelRecord) relay.decode(records.cancel(stored));
      var move = (CancelRecord) relay.decode(moved.record());

      assertThat(cancel.cancel().subject()).isEqualTo(original);
      assertThat(move.cancel().subject()).isEqualTo(original);
      assertThat(move.replacement().map(DelayedMessage::due)).contains(moved.handle().due());
    }
  }

  @Test
  void requestsByIdReachTheIndexKeyOfTheMessageAndItsRetry() {
    relay.withIdIndex();
    Schedule schedule = Schedule.at(DUE).withId("7").withExpiry(Duration.ofMinutes(10));
    var delayed = records.delay(order, schedule);
    var retry =
        retry(
            relay.deliver(records.delay(order, Schedule.at(NOW.plusSeconds(30)).withId("7"))),
            "boom");

    List<IndexEntry> entries =
        Stream.of(
                delayed,
                retry,
                records.reschedule(order, schedule),
                records.cancel("orders", null, "7"))
            .map(record -> ((IndexedRecord) relay.decode(record)).entry())
            .toList();

    assertThat(entries)
        .map(IndexEntry::key)
        .containsOnly(new IndexKey("orders", new ApplicationId("7")));
    assertThat(entries)
        .map(entry -> entry.kind().name())
        .containsExactly("MESSAGE", "MESSAGE", "REQUEST", "REQUEST");
    assertThat(entries)
        .map(entry -> entry.scheduled().isPresent())
        .containsExactly(true, true, true, false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"reminder-7", "a@b@1", "order#1", "order#0", " é\n"})
  void retriesKeepIdAndPartitionUntilThePolicyIsExhausted(String id) {
    var delivered = relay.deliver(records.delay(order, Schedule.at(NOW).withId(id)));
    var first = relay.deliver(retry(delivered, "first"));
    var second = relay.deliver(retry(first, "second"));

    DelayedHeaders headers = DelayedHeaders.of(second.headers());
    assertThat(headers.id()).contains(id);
    assertThat(headers.attempt()).isEqualTo(2);
    assertThat(headers.firstFailure()).contains("java.lang.Exception: first");
    assertThat(headers.trace())
        .containsExactly(
            new DelayedHeaders.Retry("orders", 1, NOW.plusSeconds(5)),
            new DelayedHeaders.Retry("orders", 2, NOW.plusSeconds(35)));
    assertThat(relay.message(retry(first, "again")).target())
        .isEqualTo(new DeliveryTarget("orders", 3));
    assertThat(((DecodedRecord.Rejected) relay.decode(retry(second, "third"))).rejection().reason())
        .isEqualTo(RejectReason.RETRIES_EXHAUSTED);
  }

  @Test
  void retriesAMessageWhoseIdLeavesNoRoomForTheAttempt() {
    var delivered = relay.deliver(records.delay(order, Schedule.at(NOW).withId("x".repeat(255))));

    assertThat(relay.message(retry(delivered, "boom")).id().delayId()).isEqualTo("delay-0-1");
  }

  @Test
  void predictsTheOffsetOfASpread() {
    Random random = new Random(1);
    for (int i = 0; i < 200; i++) {
      Duration window =
          i == 0
              ? Duration.ofSeconds(60).minusNanos(1)
              : Duration.ofMillis(random.nextLong(1_000, 86_400_001));
      String id = "größe-" + i;

      assertThat(
              relay
                  .message(records.delay(order, Schedule.at(DUE).withId(id).withSpread(window)))
                  .due())
          .isEqualTo(DUE.plus(Schedule.spreadOffset("orders", id, window)));
    }
  }

  @Test
  void definesSeriesWithTheRequestedTimes() {
    relay.withIdIndex();
    Schedule hourly =
        Schedule.every(Duration.ofHours(1)).withId("7").withEnd(NOW.plusSeconds(7201));
    Schedule mornings =
        Schedule.cron("0 9 * * MON-FRI", ZoneId.of("Europe/Berlin"))
            .withId("7")
            .withEnd(Instant.parse("2027-03-03T00:00:00Z"));
    Duration offset = Schedule.spreadOffset("orders", "7", Duration.ofHours(1));

    assertThat(times(hourly)).containsExactly(DUE, DUE.plusSeconds(3600));
    assertThat(times(hourly.withStart(DUE).withStart(Duration.ZERO)))
        .containsExactly(NOW, DUE, DUE.plusSeconds(3600));
    assertThat(times(hourly.withStart(Duration.ZERO).withStart(DUE.plusSeconds(1))))
        .containsExactly(DUE.plusSeconds(1));
    assertThat(times(mornings)).containsExactly(Instant.parse("2027-03-02T08:00:00Z"));
    assertThat(times(mornings.withSpread(Duration.ofHours(1))))
        .containsExactly(Instant.parse("2027-03-02T08:00:00Z").plus(offset));
    assertThat(times(Schedule.cron("@hourly", ZoneOffset.UTC).withId("7").withEnd(DUE)))
        .containsExactly(NOW);
    assertThat(((IndexedRecord) relay.decode(records.stop("orders", null, "7"))).entry().key())
        .isEqualTo(new IndexKey("orders", new ApplicationId("7")));
  }

  @Test
  void anEndThatLeavesNoOccurrenceOnlyEndsTheSeries() {
    relay.withIdIndex();
    Schedule ended = Schedule.every(Duration.ofHours(1)).withId("7").withEnd(DUE);

    assertThat(List.of(ended, ended.withStart(DUE), ended.withStart(DUE.plusSeconds(1))))
        .map(schedule -> (IndexedRecord) relay.decode(records.delay(order, schedule)))
        .allMatch(request -> request.messageToDeliver().isEmpty())
        .allMatch(request -> request.entry().isDefinition() && !request.entry().isSeries());
  }

  @Test
  void occurrencesAreNotDuplicatesOfEachOther() {
    relay.withIdIndex();
    var definition = records.delay(order, Schedule.every(Duration.ofHours(1)).withId("7"));
    DelayedMessage first = relay.message(definition);
    var filter = new DuplicateFilter(10);

    filter.markProcessed(relay.deliver(first));

    assertThat(
            filter.isDuplicate(
                relay.deliver(
                    new DelayedMessage(
                        first.source(),
                        first.target(),
                        new MessageId("7", DUE.plusSeconds(3600))))))
        .isFalse();
    assertThat(filter.isDuplicate(relay.deliver(definition)))
        .as("from a definition that was sent again")
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0 0 9 * * MON", "0 9 * * 5L", "*/90 * * * *", "0 9 30 2 *"})
  void givesTheSameCronAdviceAsTheRelay(String text) {
    relay.withIdIndex();
    var raw = records.delay(order, Schedule.cron("0 9 * * MON#1,FRIL").withId("7"));
    assertThat(relay.message(raw).due()).isEqualTo("2027-03-26T09:00:00Z");
    ControlHeader.CRON.set(raw, text);
    String detail = ((DecodedRecord.Rejected) relay.decode(raw)).rejection().detail();

    assertThat(catchThrowable(() -> Schedule.cron(text)))
        .hasMessage(
            detail
                .replace("delay-cron is", "The cron expression")
                .replaceFirst(", which", "")
                .replace(" If this id already has a series, the old series continues.", ""));
  }

  @Test
  void theOutputsOfKafkaStreamsAreNoDuplicates(@TempDir Path state) {
    var delivered =
        List.of(
            relay.deliver(records.delay(order, DUE)),
            relay.deliver(records.delay(order, Schedule.at(DUE).withId("7"))));
    var outputs = splitWithKafkaStreams(delivered, state);

    assertThat(outputs).allMatch(output -> output.headers().lastHeader("delayed-id") != null);
    assertThat(passed(outputs)).isEqualTo(6);
    assertThat(outputs).map(DuplicateFilter::keyOf).containsOnly(Optional.empty());
    assertThat(passed(Stream.concat(delivered.stream(), delivered.stream()).toList())).isEqualTo(2);

    assertThat(passed(outputs.stream().map(output -> in("orders", output)).toList()))
        .as("in the target itself")
        .isEqualTo(6);
    outputs.forEach(output -> output.headers().remove("delayed-trace"));
    assertThat(passed(outputs)).as("from a relay of 0.4.0").isEqualTo(6);
  }

  @Test
  void anOutputOfKafkaStreamsStartsItsOwnRetries(@TempDir Path state) {
    var first = relay.deliver(records.delay(order, Schedule.at(NOW).withId("7")));
    var last = relay.deliver(retry(relay.deliver(retry(first, "first")), "second"));
    var output = splitWithKafkaStreams(List.of(last), state).getFirst();

    assertThat(DelayedHeaders.of(output).attempt()).isZero();
    for (String retryTopic : List.of("items", "orders")) {
      var retried =
          DelayedHeaders.of(
              relay.deliver(records.retry(output, "fast", new Exception("own"), retryTopic)));

      assertThat(retried.attempt()).isOne();
      assertThat(retried.id()).isEmpty();
      assertThat(retried.firstFailure()).contains("java.lang.Exception: own");
    }
  }

  @Test
  void readsARetryWhoseHeadersAFrameworkHasRenamedAndQuoted() {
    var first = relay.deliver(records.delay(order, Schedule.at(NOW).withId("a\"b")));
    var delivered = relay.deliver(retry(first, "no \"stock\""));
    var rewritten = new ConsumerRecord<>("orders", 3, 0, "key", "value");
    for (var header : delivered.headers()) {
      String json = new TextNode(new String(header.value(), UTF_8)).toString();
      String name = header.key().toUpperCase(Locale.ROOT).replace('-', '_');
      rewritten.headers().add(name, json.getBytes(UTF_8));
    }

    assertThat(DuplicateFilter.keyOf(rewritten))
        .isPresent()
        .isEqualTo(DuplicateFilter.keyOf(delivered));
    assertThat(DuplicateFilter.keyOf(in("items", rewritten))).isEmpty();
    DelayedHeaders second = DelayedHeaders.of(relay.deliver(retry(rewritten, "again")));
    assertThat(second.id()).contains("a\"b");
    assertThat(second.attempt()).isEqualTo(2);
    assertThat(second.firstFailure())
        .isEqualTo(DelayedHeaders.of(rewritten).firstFailure())
        .contains("java.lang.Exception: no \"stock\"");
  }

  /** Makes three records in the topic {@code items} from each record. */
  private static List<ConsumerRecord<String, String>> splitWithKafkaStreams(
      List<ConsumerRecord<String, String>> inputs, Path state) {
    var builder = new StreamsBuilder();
    builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
        .flatMapValues(value -> List.of(value + 1, value + 2, value + 3))
        .to("items", Produced.with(Serdes.String(), Serdes.String()));
    var settings = new Properties();
    settings.put("state.dir", state.toString());
    List<ConsumerRecord<String, String>> outputs = new ArrayList<>();
    try (var driver = new TopologyTestDriver(builder.build(), settings)) {
      var orders =
          driver.createInputTopic("orders", new StringSerializer(), new StringSerializer());
      inputs.forEach(
          each -> orders.pipeInput(new TestRecord<>(each.key(), each.value(), each.headers())));
      for (var item :
          driver
              .createOutputTopic("items", new StringDeserializer(), new StringDeserializer())
              .readRecordsToList()) {
        var output = new ConsumerRecord<>("items", 0, outputs.size(), item.key(), item.value());
        item.headers().forEach(output.headers()::add);
        outputs.add(output);
      }
    }
    return outputs;
  }

  private static ConsumerRecord<String, String> in(
      String topic, ConsumerRecord<String, String> record) {
    var copy = new ConsumerRecord<>(topic, 0, 0, record.key(), record.value());
    record.headers().forEach(copy.headers()::add);
    return copy;
  }

  private static int passed(List<ConsumerRecord<String, String>> consumed) {
    var filter = new DuplicateFilter(10);
    int passed = 0;
    for (var record : consumed) {
      if (!filter.isDuplicate(record)) {
        passed++;
        filter.markProcessed(record);
      }
    }
    return passed;
  }

  private List<Instant> times(Schedule series) {
    return SeriesHeaderParser.recurrenceOf(relay.message(records.reschedule(order, series)))
        .orElseThrow()
        .allAfter(Instant.MIN)
        .toList();
  }

  private ProducerRecord<String, String> retry(ConsumerRecord<String, String> failed, String why) {
    return records.retry(failed, "fast", new Exception(why));
  }
}
