package io.delayline.local.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs a consumer that retries failed records without the client, as docs/developer/clients.md
 * describes.
 */
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class RetryIT {
  private static final int RECORDS = 100;
  private static final int STEPS = 3;
  private static final int FAILING = RECORDS / 10;

  private static Site site;
  private static String orders;
  private static String deadLetters;

  @BeforeAll
  static void start(World world) {
    site = PromotedSite.in(world, "retry");
    orders = site.target("orders", 4);
    deadLetters = site.target("orders.dlt", 1);
    site.start(Map.of("DELAYLINE_RETRY_ORDERS", "0ms,0ms,0ms; dead-letter=" + deadLetters))
        .awaitReady(Site.START_LIMIT);
  }

  @AfterAll
  static void stop() {
    site.close();
  }

  @Test
  @Timeout(180)
  void retriesOncePerStepThenDeadLetters() throws Exception {
    List<ObservedRecord> received;
    try (KafkaProducer<byte[], byte[]> producer = site.kafka().producer(Map.of())) {
      for (int number = 0; number < RECORDS; number++) {
        var order = new ProducerRecord<byte[], byte[]>(orders, bytes("order " + number));
        if (number == 0) { // Its first retry copies this header, and the later ones restore it.
          order.headers().add("delay-id", bytes("order#0"));
        }
        var _ = producer.send(order);
      }
      received = consume(producer, RECORDS + STEPS * FAILING);
    }
    Map<String, Long> byAttempt =
        received.stream().collect(Collectors.groupingBy(RetryIT::attempt, Collectors.counting()));
    assertThat(byAttempt).isEqualTo(Map.of("0", 100L, "1", 10L, "2", 10L, "3", 10L));
    assertThat(received)
        .map(delivery -> ownId(delivery.record().headers()))
        .filteredOn(Optional::isPresent)
        .hasSize(STEPS)
        .containsOnly(Optional.of("order#0"));
    try (TestConsumer letters = new TestConsumer(site.kafka(), List.of(deadLetters));
        TestConsumer all = new TestConsumer(site.kafka(), List.of(orders))) {
      assertThat(letters.await(FAILING))
          .allSatisfy(letter -> assertThat(letter.error()).isEqualTo("RETRIES_EXHAUSTED"))
          .extracting(ObservedRecord::value)
          .doesNotHaveDuplicates();
      all.await(received.size());
      assertThat(all.readFor(Duration.ofMillis(500)))
          .as("total deliveries")
          .hasSize(received.size());
    }
  }

  /** Runs the example consumer until it has received {@code count} records. */
  private static List<ObservedRecord> consume(KafkaProducer<byte[], byte[]> producer, int count)
      throws Exception {
    List<ObservedRecord> received = new ArrayList<>();
    try (KafkaConsumer<byte[], byte[]> consumer = consumer()) {
      consumer.subscribe(List.of(orders));
      while (received.size() < count) {
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
          received.add(new ObservedRecord(record));
          try {
            handle(record);
          } catch (IllegalStateException failure) {
            var retry =
                new ProducerRecord<>(
                    site.delayTopic(), null, record.key(), record.value(), record.headers());
            retry
                .headers()
                .add("delay-topic", bytes(record.topic()))
                .add("delay-retry", bytes("orders"))
                .add("delay-failure", bytes(failure.toString()));
            ownId(record.headers()).ifPresent(id -> retry.headers().add("delay-id", bytes(id)));
            producer.send(retry).get();
          }
        }
        consumer.commitSync();
      }
    }
    return received;
  }

  private static Optional<String> ownId(Headers headers) {
    var delayedId = headers.lastHeader("delayed-id");
    if (delayedId == null) {
      return Optional.empty();
    }
    boolean retried = headers.lastHeader("delayed-attempt") != null;
    String id =
        new String(delayedId.value(), UTF_8)
            .replaceFirst(retried ? "(#\\d+)?@\\d+$" : "@\\d+$", "");
    String generated = new String(headers.lastHeader("delayed-origin").value(), UTF_8);
    return id.equals(generated) ? Optional.empty() : Optional.of(id);
  }

  private static KafkaConsumer<byte[], byte[]> consumer() {
    return new KafkaConsumer<>(
        Map.of(
            "bootstrap.servers", site.kafka().bootstrap(),
            "group.id", "retry-orders",
            "auto.offset.reset", "earliest",
            "enable.auto.commit", "false"),
        new ByteArrayDeserializer(),
        new ByteArrayDeserializer());
  }

  private static void handle(ConsumerRecord<byte[], byte[]> record) {
    String order = new String(record.value(), UTF_8);
    if (order.endsWith("0")) {
      throw new IllegalStateException(order + " is never handled");
    }
  }

  private static String attempt(ObservedRecord delivered) {
    var header = delivered.record().headers().lastHeader("delayed-attempt");
    return header == null ? "0" : new String(header.value(), UTF_8);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
