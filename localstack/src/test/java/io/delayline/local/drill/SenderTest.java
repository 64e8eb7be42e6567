package io.delayline.local.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class SenderTest {
  private static final int RECORDS = 42;

  private final MockProducer<byte[], byte[]> producer =
      new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
  private final Ledger ledger = new Ledger();

  @Test
  void givesSomeRecordsAnIdAndRecognizesAllOfThem() {
    send(Sender.Ids.SOME, Instant.now());

    assertThat(with("delay-id")).hasSize(6);
    assertThat(ledger.countExpected(deliverMessages())).isEqualTo(RECORDS);
  }

  @Test
  void givesAllRecordsAnId() {
    send(Sender.Ids.ALL, Instant.now());

    assertThat(with("delay-id")).hasSize(RECORDS);
  }

  @Test
  void cancelsFurtherRecordsByIdWithTheirKeys() {
    send(Sender.Ids.SOME_WITH_CANCELS, Instant.now());

    assertThat(ledger.promised()).isEqualTo(RECORDS);
    assertThat(with("delay-cancel"))
        .hasSize(2)
        .allSatisfy(cancel -> {
          assertThat(header(cancel, "delay-until")).isEmpty();
          assertThat(with("delay-until"))
              .filteredOn(message -> header(message, "delay-id").equals(header(cancel, "delay-id")))
              .singleElement()
              .satisfies(message -> assertThat(message.key()).isEqualTo(cancel.key()));
        });
  }

  @Test
  void extendsTheDelayOfACancelledRecordBeyondTheMargin() {
    Instant now = Instant.now();
    send(Sender.Ids.SOME_WITH_CANCELS, now);

    assertThat(ledger.lastCancelledDue()).isAfter(now.plusSeconds(32));
  }

  @Test
  void aRelayThatIgnoresCancelsBreaksTheVerdict() {
    send(Sender.Ids.SOME_WITH_CANCELS, Instant.now().plusSeconds(3_600));

    deliverMessages().forEach(ledger::arrived);

    assertThat(ledger.verdict().revived()).hasSize(2);
  }

  private void send(Sender.Ids ids, Instant due) {
    Random random = new Random(1);
    try (var sender = new Sender(producer, "delay", ledger, ids)) {
      for (int i = 0; i < RECORDS; i++) {
        sender.sendRandom("orders", due, 10, random);
      }
      sender.flush();
    }
  }

  private List<Arrival> deliverMessages() {
    return with("delay-until").stream().map(SenderTest::deliver).toList();
  }

  private static Arrival deliver(ProducerRecord<byte[], byte[]> message) {
    String origin = "delay-0-7";
    String id = header(message, "delay-id").isEmpty() ? origin : header(message, "delay-id");
    var record = new ConsumerRecord<>("orders", 0, 0, message.key(), message.value());
    message.headers().forEach(record.headers()::add);
    record.headers().add("delayed-origin", origin.getBytes(UTF_8));
    record.headers().add("delayed-id", (id + "@" + header(message, "delay-until")).getBytes(UTF_8));
    return Arrival.of(record);
  }

  private List<ProducerRecord<byte[], byte[]>> with(String name) {
    return producer.history().stream().filter(record -> !header(record, name).isEmpty()).toList();
  }

  private static String header(ProducerRecord<byte[], byte[]> record, String name) {
    Header header = record.headers().lastHeader(name);
    return header == null ? "" : new String(header.value(), UTF_8);
  }
}
