package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaErrorClassifier;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.internals.ClassicConsumerInternals;
import io.delayline.model.DurationFormat;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.relay.intake.RecordReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Rereads single delay-topic records with a consumer that has no group. Thread-safe. */
public final class KafkaRecordReader implements RecordReader, AutoCloseable {
  /** Sufficient for the largest record at 3 MB/s. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  private final Consumer<byte[], byte[]> consumer;

  KafkaRecordReader(Consumer<byte[], byte[]> consumer) {
    this.consumer = consumer;
  }

  /** Opens a consumer, which connects on the first read. */
  public static KafkaRecordReader open(KafkaSettings settings) {
    Consumer<byte[], byte[]> consumer = new KafkaClientFactory(settings).reader();
    ClassicConsumerInternals.install(consumer, settings.maxRecordBytes());
    return new KafkaRecordReader(consumer);
  }

  @Override
  public synchronized Optional<SourceRecord> read(RecordOrigin origin) {
    TopicPartition partition = new TopicPartition(origin.topic(), origin.partition());
    try {
      consumer.assign(List.of(partition));
      consumer.seek(partition, origin.offset());
      return next(partition, origin.offset())
          .filter(record -> record.offset() == origin.offset())
          .map(ConsumerRecordMapper::of);
    } catch (OffsetOutOfRangeException gone) {
      return Optional.empty();
    } catch (KafkaException e) {
      throw KafkaErrorClassifier.failed("Rereading Kafka record " + origin, e);
    }
  }

  /**
   * Returns the first record at or after the offset; empty if the consumer skips past the offset.
   */
  private Optional<ConsumerRecord<byte[], byte[]>> next(TopicPartition partition, long offset) {
    long end = System.nanoTime() + READ_TIMEOUT.toNanos();
    while (consumer.position(partition) == offset) {
      Duration left = Duration.ofNanos(end - System.nanoTime());
      if (!left.isPositive()) {
        throw new TimeoutException("no response within " + DurationFormat.of(READ_TIMEOUT));
      }
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(left)) {
        return Optional.of(record);
      }
    }
    return Optional.empty();
  }

  /** Also aborts a read in progress. */
  @Override
  public void close() {
    consumer.wakeup();
    synchronized (this) {
      consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
    }
  }
}
