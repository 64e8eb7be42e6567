package io.delayline.adapter.kafka.admin;

import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag.PartitionLag;
import io.delayline.feature.installation.ConsumerGroups.FirstRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Reads the oldest committed record of partitions. Throws a {@code KafkaException} on failure. */
final class FirstRecordReader {
  private static final Duration POLL_TIME = Duration.ofMillis(200);
  private static final int MAX_POLLS = 150;

  private FirstRecordReader() {}

  static List<FirstRecord> read(KafkaSettings settings, List<PartitionLag> partitions) {
    List<FirstRecord> records = new ArrayList<>();
    try (Consumer<byte[], byte[]> reader = new KafkaClientFactory(settings).toolConsumer()) {
      partitions.stream()
          .filter(partition -> partition.begin() < partition.stableEnd())
          .forEach(partition -> read(reader, partition).ifPresent(records::add));
    }
    return records;
  }

  private static Optional<FirstRecord> read(Consumer<byte[], byte[]> reader, PartitionLag offsets) {
    var partition = new TopicPartition(offsets.topic(), offsets.partition());
    reader.assign(List.of(partition));
    reader.seek(partition, offsets.begin());
    for (int i = 0; i < MAX_POLLS; i++) {
      List<ConsumerRecord<byte[], byte[]>> polled = reader.poll(POLL_TIME).records(partition);
      if (!polled.isEmpty() || reader.position(partition) >= offsets.stableEnd()) {
        return polled.stream()
            .findFirst()
            .map(first ->
                new FirstRecord(
                    Instant.ofEpochMilli(first.timestamp()),
                    !String.valueOf(first.timestampType()).equals("LogAppendTime")));
      }
    }
    throw new TimeoutException("no record of " + partition + " has arrived");
  }
}
