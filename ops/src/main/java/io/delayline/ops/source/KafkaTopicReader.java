package io.delayline.ops.source;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.consumer.ConsumerRecordMapper;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/** Reads with a consumer that has no group. */
record KafkaTopicReader(Consumer<byte[], byte[]> consumer, KafkaSettings settings)
    implements TopicReader {
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
  private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  @Override
  public boolean scan(Scan scan, Predicate<SourceRecord> visitor) {
    boolean isComplete = true;
    for (String topic : scan.topics()) {
      isComplete &= reading(topic, () -> scan(topic, scan, visitor));
    }
    return isComplete;
  }

  private boolean scan(String topic, Scan scan, Predicate<SourceRecord> visitor) {
    List<TopicPartition> partitions = partitions(topic);
    Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
    assign(partitions);
    consumer.seekToBeginning(partitions);
    scan.since().ifPresent(time -> seek(time, ends));
    boolean skipped = false;
    for (TopicPartition partition : partitions) {
      Optional.ofNullable(scan.offsets().get(KafkaCluster.partitionOf(partition)))
          .ifPresent(offset -> consumer.seek(partition, offset));
    }
    for (TopicPartition partition : partitions) {
      long first = ends.getOrDefault(partition, 0L) - scan.newestOffsets();
      if (consumer.position(partition) < first) {
        consumer.seek(partition, first);
        skipped = true;
      }
    }
    return readTo(topic, ends, scan.timeLimit(), visitor) && !skipped;
  }

  @Override
  public Optional<SourceRecord> readFirst(SourcePartition partition, long offset, long end) {
    String topic = partition.topic();
    TopicPartition key = KafkaCluster.keyOf(partition);
    List<TopicPartition> keys = List.of(key);
    return reading(
        topic,
        () -> {
          // Reading a missing partition would block.
          long last =
              partitions(topic).contains(key) ? consumer.endOffsets(keys).getOrDefault(key, 0L) : 0;
          if (offset >= last || offset < consumer.beginningOffsets(keys).getOrDefault(key, 0L)) {
            return Optional.empty();
          }
          assign(keys);
          consumer.seek(key, offset);
          List<SourceRecord> found = new ArrayList<>();
          readTo(
              topic,
              Map.of(key, Math.min(end, last)),
              Deadline.UNLIMITED,
              record -> !found.add(record));
          return found.stream().findFirst();
        });
  }

  private <T> T reading(String topic, Supplier<T> read) {
    try {
      return read.get();
    } catch (InterruptException e) {
      throw e;
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(settings, "Reading topic " + topic, e);
    }
  }

  private List<TopicPartition> partitions(String topic) {
    List<TopicPartition> partitions =
        Stream.ofNullable(consumer.partitionsFor(topic, METADATA_TIMEOUT))
            .flatMap(List::stream)
            .map(info -> new TopicPartition(topic, info.partition()))
            .toList();
    if (partitions.isEmpty()) {
      throw new ConfigurationException(KafkaProblems.missingTopic(topic));
    }
    return partitions;
  }

  private void assign(List<TopicPartition> partitions) {
    consumer.assign(partitions);
    consumer.resume(partitions); // The previous read left its partitions paused.
  }

  private void seek(Instant time, Map<TopicPartition, Long> ends) {
    long millis = KafkaCluster.millisOf(time);
    consumer
        .offsetsForTimes(
            ends.keySet().stream().collect(Collectors.toMap(each -> each, _ -> millis)))
        .forEach((partition, found) ->
            consumer.seek(
                partition, found == null ? ends.getOrDefault(partition, 0L) : found.offset()));
  }

  private boolean readTo(
      String topic,
      Map<TopicPartition, Long> ends,
      Duration timeLimit,
      Predicate<SourceRecord> visitor) {
    Deadline idle = Deadline.after(IDLE_TIMEOUT);
    Deadline deadline = null;
    while (pauseFinished(ends) < ends.size()) {
      if (deadline != null && deadline.hasPassed()) {
        return false;
      }
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL_TIMEOUT)) {
        deadline = deadline == null ? Deadline.after(timeLimit) : deadline;
        long end = ends.getOrDefault(new TopicPartition(topic, record.partition()), 0L);
        if (record.offset() < end && !visitor.test(ConsumerRecordMapper.of(record))) {
          return false;
        }
        idle = Deadline.after(IDLE_TIMEOUT); // after the visitor, which may block
      }
      if (idle.hasPassed()) {
        throw new ServiceUnavailableException(
            "Reading topic %s timed out after %d s without a record. Check the brokers and retry."
                .formatted(topic, IDLE_TIMEOUT.toSeconds()));
      }
    }
    return true;
  }

  /** Pauses the partitions that were read to their end, and returns their number. */
  private int pauseFinished(Map<TopicPartition, Long> ends) {
    List<TopicPartition> finished =
        ends.keySet().stream()
            .filter(each -> consumer.position(each) >= ends.getOrDefault(each, 0L))
            .toList();
    consumer.pause(finished);
    return finished.size();
  }

  @Override
  public void close() {
    consumer.close();
  }
}
