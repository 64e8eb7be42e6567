package io.delayline.client;

import static io.delayline.client.RunningRelay.RECORDS;
import static io.delayline.client.RunningRelay.read;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClientIT {
  private final String topic = RunningRelay.createTopic();
  private final String key = UUID.randomUUID().toString();

  @AutoClose
  private final Producer<String, String> producer = new KafkaProducer<>(RunningRelay.config());

  @Test
  void deliversLaterAndRetriesToTheSamePartition() throws Exception {
    send(RECORDS.delay(new ProducerRecord<>(topic, 2, key, "value"), Duration.ofMillis(300)));
    var delivered = read(topic, key, 1).get(0);
    send(RECORDS.retry(delivered, RunningRelay.POLICY, new Exception("boom")));
    var retried = read(topic, key, 2).get(1);

    DelayedHeaders headers = DelayedHeaders.of(delivered.headers());
    assertThat(headers.due().orElseThrow())
        .isEqualTo(headers.created().orElseThrow().plusMillis(300))
        .isBeforeOrEqualTo(Instant.ofEpochMilli(delivered.timestamp()));
    assertThat(retried.partition()).isEqualTo(2);
    assertThat(retried.value()).isEqualTo("value");
    assertThat(DelayedHeaders.of(retried.headers()).attempt()).isOne();
  }

  @Test
  void keepsTheTraceContextThroughRetriesAndIntoTheDeadLetter() throws Exception {
    byte[] trace = "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01".getBytes(UTF_8);
    var order = record("value");
    order.headers().add("traceparent", trace);
    send(RECORDS.delay(order, Duration.ZERO));
    for (int delivery = 0; delivery < 3; delivery++) {
      var failed = read(topic, key, delivery + 1).get(delivery);
      send(RECORDS.retry(failed, RunningRelay.POLICY, new Exception("boom")));
    }
    var deadLetter = read("delay.dlt", key, 1).get(0);

    // Each retry copies the headers of the delivery before it, so a loss anywhere shows here.
    assertThat(DelayedHeaders.of(deadLetter.headers()).errorCode()).contains("RETRIES_EXHAUSTED");
    assertThat(deadLetter.headers().headers("traceparent"))
        .singleElement()
        .satisfies(header -> assertThat(header.value()).isEqualTo(trace));
  }

  @Test
  void cancelsAndReschedulesByDueTime() throws Exception {
    Instant due = Instant.now().plusSeconds(3600);
    send(RECORDS.delay(record("old"), Schedule.at(due).withId(key)));
    send(RECORDS.reschedule(record("new"), Schedule.at(due.plusSeconds(1)).withId(key), due));
    assertEvent(key, "moved");

    send(RECORDS.cancel(topic, key, key, due.plusSeconds(1)));
    assertEvent(key, "cancelled");
  }

  @Test
  void reschedulesWithAStoredHandleThatNamesTheRelaysDueTime() throws Exception {
    Schedule later = Schedule.at(Instant.now().plusSeconds(3600)).withId(key);
    var old = RECORDS.schedule(record("old"), later);
    var oldPosition = producer.send(old.record()).get();
    var stored = MessageHandle.parse(old.handle().toText());
    Instant past = Instant.ofEpochSecond(Instant.now().getEpochSecond() - 3600, 1);
    Schedule overdue = Schedule.at(past).withId(key).withSpread(Duration.ofHours(1));
    var moved = RECORDS.reschedule(stored, record("new"), overdue);
    var newPosition = producer.send(moved.record()).get();

    assertThat(newPosition.partition()).isEqualTo(oldPosition.partition());
    assertThat(DelayedHeaders.of(read(topic, key, 1).get(0)).due()).contains(moved.handle().due());
    assertEvent(key, "moved");
  }

  @Test
  void reschedulesByIdAlone() throws Exception {
    send(RECORDS.delay(record("old"), Schedule.after(Duration.ofDays(3)).withId(key)));
    send(RECORDS.reschedule(record("new"), Schedule.after(Duration.ZERO).withId(key)));

    assertThat(read(topic, key, 1).get(0).value()).isEqualTo("new");
    assertEvent(key, "moved");
  }

  @Test
  void cancelsAPendingRetryByTheIdOfItsMessage() throws Exception {
    send(RECORDS.delay(record("value"), Schedule.after(Duration.ZERO).withId(key)));
    send(RECORDS.retry(read(topic, key, 1).get(0), "slow", new Exception("boom")));
    send(RECORDS.cancel(topic, key, key));

    assertEvent(key + "#1", "cancelled");
  }

  @Test
  void deadLettersAnExpiredMessage() throws Exception {
    Schedule overdue = Schedule.at(Instant.now().minusSeconds(3600));
    send(RECORDS.delay(record("stale"), overdue.withExpiry(Duration.ofMinutes(10))));

    DelayedHeaders headers = DelayedHeaders.of(read("delay.dlt", key, 1).get(0).headers());
    assertThat(headers.errorCode()).contains("EXPIRED");
    assertThat(headers.errorDetail().orElseThrow()).contains("delay-expires-after");
  }

  private void assertEvent(String id, String type) {
    var events =
        read(
            "events",
            event -> event.key().startsWith(key) && event.value().contains('"' + type + '"'),
            1);
    assertThat(events.get(0).value()).contains(id, topic);
  }

  private ProducerRecord<String, String> record(String value) {
    return new ProducerRecord<>(topic, key, value);
  }

  private void send(ProducerRecord<String, String> record) throws Exception {
    producer.send(record).get();
  }
}
