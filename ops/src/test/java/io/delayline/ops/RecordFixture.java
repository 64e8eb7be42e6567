package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.local.drill.KafkaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Builds records and reads topics in integration tests. */
public final class RecordFixture {
  private RecordFixture() {}

  /** Builds a record whose key is its value, with headers given as {@code name=value}. */
  public static ProducerRecord<byte[], byte[]> record(
      String topic, String value, String... headers) {
    var record = new ProducerRecord<>(topic, value.getBytes(UTF_8), value.getBytes(UTF_8));
    for (String header : headers) {
      String[] parts = header.split("=", 2);
      record.headers().add(parts[0], parts[1].getBytes(UTF_8));
    }
    return record;
  }

  /** Returns the records that the topic holds now, without waiting for more. */
  public static List<ConsumerRecord<byte[], byte[]>> read(KafkaClients kafka, String topic) {
    List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
    var consumer = kafka.reader(List.of(topic));
    try {
      Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
      while (ends.entrySet().stream()
          .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
        consumer.poll(Duration.ofMillis(100)).forEach(records::add);
      }
      return records;
    } finally {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
  }

  public static String text(byte[] bytes) {
    return new String(bytes, UTF_8);
  }
}
