package io.delayline.local.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.consumer.KafkaRecordReader;
import io.delayline.local.Timing;
import io.delayline.local.drill.KafkaClients;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that the read limits take effect in each kind of real consumer. */
class DecompressionLimitsIT {
  @RegisterExtension static final SharedKafkaExtension KAFKA = new SharedKafkaExtension();

  private final String topic = KAFKA.createTopic("delay", 1, Map.of());

  @Test
  void rereadsARecordBehindAnOversizedOneInTheSameBatch() {
    writeOneBatch(68_000_000, 5);
    try (KafkaRecordReader reader = KafkaRecordReader.open(KAFKA.settings())) {
      assertThat(reader.read(new RecordOrigin(topic, 0, 1)).orElseThrow().value()).hasSize(5);
      assertThat(reader.read(new RecordOrigin(topic, 0, 0)).orElseThrow().skipped())
          .isNotNull()
          .extracting(Rejection::reason)
          .isEqualTo(RejectReason.TOO_LARGE);
    }
  }

  @Test
  void splitsABatchIntoPollsOfEightMebibytesOrOneRecord() {
    writeOneBatch(3_000_000, 3_000_000, 3_000_000, 9_000_000, 1, 1);
    try (var consumer = OperatorClients.consumer(KAFKA.settings())) {
      consumer.assign(List.of(new TopicPartition(topic, 0)));
      assertThat(Stream.generate(() -> consumer.poll(Timing.TIMEOUT).count()).limit(4))
          .containsExactly(2, 1, 1, 2);
    }
  }

  private void writeOneBatch(int... valueSizes) {
    int bytes = Arrays.stream(valueSizes).sum() / 10 * 11;
    String size = Integer.toString(bytes);
    var settings =
        Map.of(
            "compression.type",
            "zstd",
            "linger.ms",
            "30000",
            "batch.size",
            size,
            "max.request.size",
            size,
            "buffer.memory",
            size);
    try (var producer = new KafkaClients(KAFKA.bootstrap()).producer(settings)) {
      for (int valueSize : valueSizes) {
        var _ = producer.send(new ProducerRecord<>(topic, new byte[valueSize]));
      }
    }
  }
}
