package io.delayline.ops.source;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.consumer.ConsumerRecordMapper;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads a topic up to the end offsets that it had when the scan started. */
public record TopicScanner(Consumer<byte[], byte[]> consumer, String topic) {
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
  private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Bounds a scan.
   *
   * @param newestOffsets the number of offsets to read at the end of each partition
   * @param time counted from the first record, so that a slow connection still yields a result
   */
  public record ScanLimit(long newestOffsets, Duration time) {
    public static final ScanLimit NONE = of(Deadline.UNLIMITED);

    public static ScanLimit of(Duration time) {
      return new ScanLimit(Long.MAX_VALUE, time);
    }
  }

  /** Like {@link #read}, for several topics and with its own consumer. Each has the limit. */
  public static boolean scan(
      KafkaSettings kafka,
      Collection<String> topics,
      Optional<Instant> since,
      ScanLimit limit,
      Predicate<SourceRecord> visitor) {
    boolean complete = true;
    try (var consumer = OperatorClients.consumer(kafka)) {
      for (String topic : topics) {
        complete &=
            new TopicScanner(consumer, topic)
                .read(since, limit, record -> visitor.test(ConsumerRecordMapper.of(record)));
      }
    }
    return complete;
  }

  /**
   * Visits records, in order within each partition, until {@code visitor} returns false.
   *
   * @param since the timestamp to seek to; empty for the beginning
   * @return whether every record was visited
   * @throws ConfigurationException if the topic does not exist
   * @throws ServiceUnavailableException if no record arrives for 30 seconds
   */
  public boolean read(
      Optional<Instant> since, ScanLimit limit, Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
    List<TopicPartition> partitions = partitions();
    Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
    consumer.assign(partitions);
    consumer.seekToBeginning(partitions);
    since.ifPresent(time -> seek(partitions, time, ends));
    boolean skipped = false;
    for (TopicPartition partition : partitions) {
      long first = ends.getOrDefault(partition, 0L) - limit.newestOffsets();
      if (consumer.position(partition) < first) {
        consumer.seek(partition, first);
        skipped = true;
      }
    }
    return readTo(ends, limit.time(), visitor) && !skipped;
  }

  /** Like {@link #read}, from these offsets. Other partitions are read from their beginning. */
  public boolean readFrom(
      Map<TopicPartition, Long> offsets, Duration timeLimit, Predicate<SourceRecord> visitor) {
    List<TopicPartition> partitions = partitions();
    Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
    consumer.assign(partitions);
    consumer.resume(partitions);
    partitions.forEach(each -> consumer.seek(each, offsets.getOrDefault(each, 0L)));
    return readTo(ends, timeLimit, record -> visitor.test(ConsumerRecordMapper.of(record)));
  }

  private boolean readTo(
      Map<TopicPartition, Long> ends,
      Duration timeLimit,
      Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
    Deadline idle = Deadline.after(IDLE_TIMEOUT);
    Deadline deadline = null;
    while (pauseFinished(ends) < ends.size()) {
      if (deadline != null && deadline.hasPassed()) {
        return false;
      }
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL_TIMEOUT)) {
        deadline = deadline == null ? Deadline.after(timeLimit) : deadline;
        if (isBefore(ends, record) && !visitor.test(record)) {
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

  private static boolean isBefore(
      Map<TopicPartition, Long> ends, ConsumerRecord<byte[], byte[]> record) {
    var partition = new TopicPartition(record.topic(), record.partition());
    return record.offset() < ends.getOrDefault(partition, 0L);
  }

  /**
   * Whether the partition exists. Reading a missing partition would block.
   *
   * @throws ConfigurationException if the topic does not exist
   */
  public boolean hasPartition(int partition) {
    return partitions().contains(new TopicPartition(topic, partition));
  }

  /** Reads one record; empty if the partition does not exist or has none at this offset. */
  public Optional<SourceRecord> readAt(int partition, long offset) {
    return readFirst(partition, offset, offset + 1);
  }

  /** Like {@link #readAt}, for the first record from an offset on. The end is exclusive. */
  public Optional<SourceRecord> readFirst(int partition, long offset, long end) {
    var source = new TopicPartition(topic, partition);
    List<TopicPartition> assignment = List.of(source);
    long last =
        hasPartition(partition) ? consumer.endOffsets(assignment).getOrDefault(source, 0L) : 0;
    if (offset >= last || offset < consumer.beginningOffsets(assignment).getOrDefault(source, 0L)) {
      return Optional.empty();
    }
    consumer.assign(assignment);
    consumer.resume(assignment);
    consumer.seek(source, offset);
    List<SourceRecord> found = new ArrayList<>();
    readTo(
        Map.of(source, Math.min(end, last)),
        Deadline.UNLIMITED,
        record -> !found.add(ConsumerRecordMapper.of(record)));
    return found.stream().findFirst();
  }

  /** Throws {@link ConfigurationException} if the topic does not exist. */
  public List<TopicPartition> partitions() {
    List<TopicPartition> partitions =
        Optional.ofNullable(consumer.partitionsFor(topic, METADATA_TIMEOUT)).stream()
            .flatMap(Collection::stream)
            .map(info -> new TopicPartition(topic, info.partition()))
            .toList();
    if (partitions.isEmpty()) {
      throw new ConfigurationException(KafkaProblems.missingTopic(topic));
    }
    return partitions;
  }

  private void seek(List<TopicPartition> partitions, Instant time, Map<TopicPartition, Long> ends) {
    var times =
        partitions.stream().collect(Collectors.toMap(each -> each, _ -> time.toEpochMilli()));
    consumer
        .offsetsForTimes(times)
        .forEach((partition, found) ->
            consumer.seek(
                partition, found == null ? ends.getOrDefault(partition, 0L) : found.offset()));
  }
}
