package io.delayline.adapter.kafka;

import io.delayline.adapter.kafka.internals.ClassicConsumerInternals;
import io.delayline.adapter.kafka.internals.RecordBatchSize;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import java.time.Duration;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;

/**
 * Creates Kafka clients for operator tools. They use the relay's settings but join no group, so
 * they take no partitions from it. Each method first checks the connection, because a consumer or
 * producer reports a wrong address only as a timeout of some later call.
 */
public final class OperatorClients {
  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_BLOCK_MS = 10_000;
  private static final int BUFFER_BYTES = 32 << 20;

  private OperatorClients() {}

  /**
   * Creates an admin client with the settings of another client, which may hold its credentials.
   */
  public static ClusterAdmin adminLike(KafkaSettings settings, Map<String, String> overrides) {
    return new KafkaClientFactory(
            new KafkaSettings(settings.common(), Map.of(), Map.of(), overrides))
        .admin(CONNECT_TIMEOUT);
  }

  /**
   * Fails fast if Kafka is unavailable; a consumer would wait for a minute.
   *
   * @throws ServiceUnavailableException if Kafka does not respond in time
   */
  public static void requireReachable(KafkaSettings settings, ClusterAdmin admin) {
    try {
      admin.clusterId();
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(settings, "Connecting to Kafka", e);
    }
  }

  private static void requireReachable(KafkaSettings settings, Map<String, String> overrides) {
    try (ClusterAdmin admin = adminLike(settings, overrides)) {
      requireReachable(settings, admin);
    }
  }

  /** Creates a {@code read_committed} consumer for manual assignment. It commits no offsets. */
  public static Consumer<byte[], byte[]> consumer(KafkaSettings settings) {
    requireReachable(settings, settings.consumer());
    return committedConsumer(settings);
  }

  /** Like {@link #consumer}, for a caller that has checked the connection. */
  public static Consumer<byte[], byte[]> committedConsumer(KafkaSettings settings) {
    Consumer<byte[], byte[]> consumer = new KafkaClientFactory(settings).toolConsumer();
    ClassicConsumerInternals.install(consumer, KafkaSettings.maxToolRecordBytes());
    return consumer;
  }

  /** Like {@link #committedConsumer}, but also reads open and aborted transactions. */
  public static Consumer<byte[], byte[]> uncommittedConsumer(KafkaSettings settings) {
    Consumer<byte[], byte[]> consumer = new KafkaClientFactory(settings).uncommittedToolConsumer();
    ClassicConsumerInternals.install(consumer, KafkaSettings.maxToolRecordBytes());
    return consumer;
  }

  /** Returns what limits a consumer's next fetches, never to more than its settings allow. */
  public static LongConsumer fetchLimiter(
      Consumer<byte[], byte[]> consumer, KafkaSettings settings) {
    if (!(consumer instanceof KafkaConsumer)) {
      return _ -> {};
    }
    long max =
        Long.parseLong(
            String.valueOf(settings.forToolConsumer().get(ConsumerConfig.FETCH_MAX_BYTES_CONFIG)));
    IntConsumer setter = ClassicConsumerInternals.fetchMaxBytesSetter(consumer);
    return bytes -> setter.accept((int) Math.min(bytes, max));
  }

  /** Creates a non-transactional producer that never creates topics. */
  public static Producer<byte[], byte[]> producer(KafkaSettings settings) {
    requireReachable(settings, settings.producer());
    Map<String, Object> config = settings.forProducer(DELIVERY_TIMEOUT, BUFFER_BYTES);
    config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, MAX_BLOCK_MS);
    return new KafkaClientFactory(settings).producer(config).producer();
  }

  /**
   * Creates a transactional producer.
   *
   * @param id the transactional id; a new producer fences earlier ones with the same id
   */
  public static Producer<byte[], byte[]> producer(KafkaSettings settings, String id) {
    requireReachable(settings, settings.producer());
    return new KafkaClientFactory(settings).transactionalProducer(id);
  }

  /**
   * Returns the size that a broker compares with {@code max.message.bytes}.
   *
   * @param compression a producer's {@code compression.type}
   */
  public static int batchBytes(SourceRecord record, String compression) {
    return RecordBatchSize.of(record, compression);
  }
}
