package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.internals.ClassicConsumerInternals;
import io.delayline.adapter.kafka.internals.ConsumerInternals;
import io.delayline.model.SourceRecord;
import io.delayline.relay.intake.MessageSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads ahead of the group's consumer with a consumer that has no group. {@link PartitionPositions}
 * keeps its positions, so it can be closed at any time. Used by the polling thread only.
 */
final class ReadAheadConsumer implements AutoCloseable {
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  /** How long a partition is left out after a fetch that only the group's consumer can resolve. */
  private static final Duration FETCH_BACKOFF = Duration.ofSeconds(1);

  private final Consumer<byte[], byte[]> consumer;
  private final ConsumerInternals internals;
  private final LongSupplier nanos;
  private final Map<TopicPartition, Long> failedAt = new HashMap<>();
  private final Map<TopicPartition, Long> fetchOffsets = new HashMap<>();
  private long usedAt;

  ReadAheadConsumer(
      Consumer<byte[], byte[]> consumer, ConsumerInternals internals, LongSupplier nanos) {
    this.consumer = consumer;
    this.internals = internals;
    this.nanos = nanos;
    internals.onFailedFetch((partition, _) -> failedAt.put(partition, nanos.getAsLong()));
  }

  static ReadAheadConsumer open(KafkaSettings settings) {
    Consumer<byte[], byte[]> consumer = new KafkaClientFactory(settings).readAheadConsumer();
    var internals = ClassicConsumerInternals.install(consumer, settings.maxRecordBytes());
    return new ReadAheadConsumer(consumer, internals, System::nanoTime);
  }

  /** Polls once, and advances the read-ahead positions past the records that it has examined. */
  MessageSource.ReadAheadBatch poll(
      List<TopicPartition> partitions, PartitionPositions positions, Duration wait) {
    usedAt = nanos.getAsLong();
    failedAt.values().removeIf(at -> usedAt - at >= FETCH_BACKOFF.toNanos());
    List<TopicPartition> readable =
        partitions.stream()
            .filter(each -> positions.isValid(each) && !failedAt.containsKey(each))
            .toList();
    if (readable.isEmpty()) {
      return MessageSource.ReadAheadBatch.of(List.of(), true);
    }
    try {
      assign(readable, positions);
      ConsumerRecords<byte[], byte[]> polled = consumer.poll(wait);
      boolean caughtUp =
          readable.stream().allMatch(each -> consumer.currentLag(each).orElse(1) <= 0);
      return MessageSource.ReadAheadBatch.of(accept(polled, positions), caughtUp);
    } catch (OffsetOutOfRangeException e) { // Includes a truncation detected by leader epoch.
      fetchOffsets.clear();
      e.partitions().forEach(partition -> failedAt.put(partition, usedAt));
      e.partitions().forEach(positions::discardReadAhead);
      return MessageSource.ReadAheadBatch.of(List.of(), false);
    } catch (RuntimeException e) {
      fetchOffsets.clear(); // The poll may have passed records without returning them.
      throw e;
    }
  }

  /**
   * Unassigns a partition before it seeks, which discards its fetched records and its end offset.
   */
  private void assign(List<TopicPartition> partitions, PartitionPositions positions) {
    fetchOffsets.keySet().retainAll(partitions);
    fetchOffsets
        .entrySet()
        .removeIf(each -> each.getValue() != positions.furthest(each.getKey()).offset());
    if (!fetchOffsets.keySet().equals(consumer.assignment())) {
      consumer.assign(Set.copyOf(fetchOffsets.keySet()));
    }
    List<TopicPartition> added =
        partitions.stream().filter(each -> !fetchOffsets.containsKey(each)).toList();
    if (!added.isEmpty()) {
      consumer.assign(partitions);
    }
    for (TopicPartition partition : added) {
      OffsetAndMetadata from = positions.furthest(partition);
      consumer.seek(partition, from);
      fetchOffsets.put(partition, from.offset());
    }
  }

  private List<SourceRecord> accept(
      ConsumerRecords<byte[], byte[]> polled, PartitionPositions positions) {
    List<SourceRecord> records = new ArrayList<>();
    polled
        .nextOffsets()
        .forEach((partition, next) -> {
          fetchOffsets.put(partition, next.offset());
          if (positions.advanceReadAhead(
              partition, polled.records(partition), next, internals.cluster())) {
            polled.records(partition).stream()
                .map(ConsumerRecordMapper::of)
                .filter(record -> !positions.isSettled(partition, record))
                .forEach(records::add);
          }
        });
    return records;
  }

  /** Discards what was fetched from partitions whose assignment has ended. */
  void forget(Collection<TopicPartition> partitions) {
    partitions.forEach(fetchOffsets::remove);
  }

  boolean isIdle() {
    return nanos.getAsLong() - usedAt >= IDLE_TIMEOUT.toNanos();
  }

  @Override
  public void close() {
    consumer.close(CloseOptions.timeout(Duration.ZERO));
  }
}
