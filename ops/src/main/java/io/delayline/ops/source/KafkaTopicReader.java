package io.delayline.ops.source;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.consumer.ConsumerRecordMapper;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.relay.intake.RecordReader;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads with a consumer that has no group. */
final class KafkaTopicReader implements TopicReader {
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  private static final long MAX_FETCHED_BYTES = 8 << 20;

  private static final int RECORD_OVERHEAD_BYTES = 500;

  /**
   * A consumer always fetches one response ahead, which is wasted when a reading ends. A fetch
   * therefore starts at this size, and grows to a share of what has been read.
   */
  private static final int MIN_FETCH_BYTES = 64 << 10;

  private static final int FETCH_SHARE = 4;

  private record Offsets(long begin, long end) {}

  private final Consumer<byte[], byte[]> consumer;
  private final KafkaSettings settings;
  private final ToIntFunction<String> partitionCounts;
  private final Runnable release;
  private final LongConsumer fetchLimiter;

  /** Each is read again only for a record beyond its end. */
  private final Map<TopicPartition, Offsets> offsets = new HashMap<>();

  /** What the reads of single records have fetched. The next read often asks for one of them. */
  private final Map<RecordOrigin, SourceRecord> fetched = new HashMap<>();

  private long fetchedBytes;

  private boolean hasFailed;

  /**
   * @param release takes the consumer back at the end, unless it has failed
   */
  KafkaTopicReader(
      Consumer<byte[], byte[]> consumer,
      KafkaSettings settings,
      ToIntFunction<String> partitionCounts,
      Runnable release) {
    this.consumer = consumer;
    this.settings = settings;
    this.partitionCounts = partitionCounts;
    this.release = release;
    this.fetchLimiter = OperatorClients.fetchLimiter(consumer, settings);
  }

  @Override
  public boolean scan(Scan scan, Predicate<SourceRecord> visitor) {
    boolean isComplete = true;
    for (String topic : scan.topics()) {
      isComplete &= reading(topic, () -> scan(topic, scan, visitor));
    }
    return isComplete;
  }

  private boolean scan(String topic, Scan scan, Predicate<SourceRecord> visitor) {
    List<TopicPartition> partitions =
        partitions(topic).stream()
            .filter(each -> scan.endOf(KafkaCluster.partitionOf(each)) > 0)
            .toList();
    if (partitions.isEmpty()) {
      return true;
    }
    Map<TopicPartition, Long> ends = new HashMap<>(consumer.endOffsets(partitions));
    ends.replaceAll((each, end) -> Math.min(end, scan.endOf(KafkaCluster.partitionOf(each))));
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
    return readTo(topic, ends, scan.timeLimit(), IDLE_TIMEOUT, visitor, _ -> {}) && !skipped;
  }

  @Override
  public Optional<SourceRecord> read(RecordOrigin position) {
    return withTimeout(IDLE_TIMEOUT).read(position);
  }

  @Override
  public RecordReader withTimeout(Duration timeout) {
    return at ->
        Optional.ofNullable(fetched.get(at))
            .or(() -> readFirst(SourcePartition.of(at), at.offset(), at.offset() + 1, timeout));
  }

  @Override
  public Optional<SourceRecord> readFirst(SourcePartition partition, long offset, long end) {
    return readFirst(partition, offset, end, IDLE_TIMEOUT);
  }

  private Optional<SourceRecord> readFirst(
      SourcePartition partition, long offset, long end, Duration timeout) {
    TopicPartition key = KafkaCluster.keyOf(partition);
    return reading(
        key.topic(),
        () -> {
          Offsets known = offsetsOf(key, offset, end, timeout);
          if (offset < known.begin() || offset >= known.end()) {
            return Optional.empty();
          }
          assign(List.of(key));
          consumer.seek(key, offset);
          if (fetchedBytes >= MAX_FETCHED_BYTES) {
            fetched.clear();
            fetchedBytes = 0;
          }
          List<SourceRecord> found = new ArrayList<>();
          readTo(
              key.topic(),
              Map.of(key, Math.min(end, known.end())),
              Deadline.UNLIMITED,
              timeout,
              record -> !found.add(record),
              batch -> batch.forEach(this::keep));
          return found.stream().findFirst();
        });
  }

  /** A missing partition counts as empty, because reading it would block. */
  private Offsets offsetsOf(TopicPartition key, long offset, long end, Duration timeout) {
    Offsets known = offsets.get(key);
    if (known == null || known.end() < end) {
      List<TopicPartition> keys = List.of(key);
      long last =
          partitions(key.topic()).contains(key)
              ? consumer.endOffsets(keys, timeout).getOrDefault(key, 0L)
              : 0;
      known =
          new Offsets(
              offset < last ? consumer.beginningOffsets(keys, timeout).getOrDefault(key, 0L) : 0,
              last);
      offsets.put(key, known);
    }
    return known;
  }

  private void keep(ConsumerRecord<byte[], byte[]> record) {
    if (fetchedBytes < MAX_FETCHED_BYTES) {
      SourceRecord source = ConsumerRecordMapper.of(record);
      fetched.put(source.origin(), source);
      fetchedBytes += source.size() + RECORD_OVERHEAD_BYTES;
    }
  }

  <T> T reading(String topic, Supplier<T> read) {
    try {
      return read.get();
    } catch (UnknownTopicOrPartitionException e) {
      throw new ConfigurationException(KafkaProblems.missingTopic(topic), e);
    } catch (KafkaException e) {
      hasFailed = true;
      throw e instanceof InterruptException
          ? e
          : KafkaProblems.unavailable(settings, "Reading topic " + topic, e);
    }
  }

  List<TopicPartition> partitions(String topic) {
    List<TopicPartition> partitions =
        IntStream.range(0, partitionCounts.applyAsInt(topic))
            .mapToObj(each -> new TopicPartition(topic, each))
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
      Duration idleTimeout,
      Predicate<SourceRecord> visitor,
      java.util.function.Consumer<ConsumerRecords<byte[], byte[]>> batches) {
    Deadline idle = Deadline.after(idleTimeout);
    Deadline deadline = null;
    long bytes = 0;
    while (pauseFinished(ends) < ends.size()) {
      if (deadline != null && deadline.hasPassed()) {
        return false;
      }
      fetchLimiter.accept(Math.max(MIN_FETCH_BYTES, (bytes + fetchedBytes) / FETCH_SHARE));
      ConsumerRecords<byte[], byte[]> batch = consumer.poll(POLL_TIMEOUT);
      batches.accept(batch);
      for (ConsumerRecord<byte[], byte[]> record : batch) {
        deadline = deadline == null ? Deadline.after(timeLimit) : deadline;
        long end = ends.getOrDefault(new TopicPartition(topic, record.partition()), 0L);
        SourceRecord source = ConsumerRecordMapper.of(record);
        bytes += source.size();
        if (record.offset() < end && !visitor.test(source)) {
          return false;
        }
        idle = Deadline.after(idleTimeout); // after the visitor, which may block
      }
      if (idle.hasPassed()) {
        throw new ServiceUnavailableException(
            "Reading topic %s timed out after %d s without a record. Check the brokers and retry."
                .formatted(topic, idleTimeout.toSeconds()));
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
    if (hasFailed) {
      consumer.close();
    } else {
      release.run();
    }
  }
}
