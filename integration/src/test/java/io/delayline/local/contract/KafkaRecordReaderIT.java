package io.delayline.local.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.adapter.kafka.consumer.KafkaRecordReader;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.intake.RecordReader;
import io.delayline.relay.intake.RecordReaderContract;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class KafkaRecordReaderIT extends RecordReaderContract {
  @RegisterExtension static final SharedKafkaExtension KAFKA = new SharedKafkaExtension();

  private final String topic = KAFKA.createTopic("delay", 2, Map.of());
  private final KafkaRecordReader reader = KafkaRecordReader.open(KAFKA.settings());

  @AfterEach
  void close() {
    reader.close();
  }

  @Override
  protected RecordReader reader() {
    return reader;
  }

  @Override
  protected String topic() {
    return topic;
  }

  @Override
  @SuppressWarnings("NullAway") // Kafka takes null for the key
  protected void write(int partition, Instant timestamp, Header header, String... values) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", KAFKA.bootstrap(), "linger.ms", 1_000);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (String value : values) {
        ProducerRecord<byte[], byte[]> record =
            new ProducerRecord<>(
                topic, partition, timestamp.toEpochMilli(), null, value.getBytes(UTF_8));
        record.headers().add(header.name(), header.value());
        var _ = producer.send(record);
      }
      producer.flush();
    }
  }

  @Override
  protected void expire(int partition, long before) {
    TopicPartition expiring = new TopicPartition(topic, partition);
    SharedKafkaExtension.await(
        KAFKA.admin().deleteRecords(Map.of(expiring, RecordsToDelete.beforeOffset(before))).all()
            ::get);
  }

  @Test
  void throwsUnavailableIfKafkaIsUnreachable() {
    try (KafkaRecordReader disconnected =
        KafkaRecordReader.open(SharedKafkaExtension.unreachable())) {
      assertThatExceptionOfType(ServiceUnavailableException.class)
          .isThrownBy(() -> disconnected.read(new RecordOrigin(topic, 0, 0)))
          .withMessageContaining(topic + "-0-0");
    }
  }
}
