package io.delayline.testrelay;

import io.delayline.adapter.kafka.consumer.ConsumerRecordMapper;
import io.delayline.model.SourceRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;

/**
 * Reads the delay topics without a consumer group, and puts their timestamps on the test clock. Not
 * thread-safe.
 *
 * @param localProducers whether the producers run on this machine and so share its clock
 */
record DelayTopicReader(
    Consumer<byte[], byte[]> consumer, TestClock clock, boolean localProducers) {
  /** Continues at these offsets, whatever has been read so far. */
  void seek(Map<TopicPartition, Long> offsets) {
    consumer.assign(offsets.keySet());
    offsets.forEach(consumer::seek);
  }

  /** Goes back to the first record with this timestamp or a later one, where there is one. */
  void rewind(Instant time) {
    long millis = Math.max(0, time.toEpochMilli());
    Map<TopicPartition, Long> times = new HashMap<>();
    consumer.assignment().forEach(partition -> times.put(partition, millis));
    consumer
        .offsetsForTimes(times, TestCluster.TIMEOUT)
        .forEach((partition, first) -> {
          if (first != null) {
            consumer.seek(partition, first.offset());
          }
        });
  }

  /** Reads a partition from its beginning if it is new, or if its topic was created again. */
  void followChanges(Map<TopicPartition, Long> endOffsets) {
    if (!consumer.assignment().equals(endOffsets.keySet())) {
      consumer.assign(endOffsets.keySet());
    }
    endOffsets.forEach((partition, end) -> {
      if (consumer.position(partition, TestCluster.TIMEOUT) > end) {
        consumer.seekToBeginning(List.of(partition));
      }
    });
  }

  /** Returns a partition that has not been read up to its offset, if there is one. */
  Optional<TopicPartition> firstBehind(Map<TopicPartition, Long> offsets) {
    return offsets.entrySet().stream()
        .filter(end -> consumer.position(end.getKey(), TestCluster.TIMEOUT) < end.getValue())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  List<SourceRecord> poll(Duration timeout) {
    List<SourceRecord> records = new ArrayList<>();
    for (ConsumerRecord<byte[], byte[]> record : consumer.poll(timeout)) {
      SourceRecord source = ConsumerRecordMapper.of(record);
      boolean local = localProducers && record.timestampType() == TimestampType.CREATE_TIME;
      records.add(withTimestamp(source, clock.convert(source.timestamp(), local)));
    }
    return records;
  }

  static SourceRecord withTimestamp(SourceRecord source, Instant time) {
    return new SourceRecord(
        source.origin(), time, source.key(), source.value(), source.headers(), source.skipped());
  }
}
