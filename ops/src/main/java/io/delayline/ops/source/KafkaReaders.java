package io.delayline.ops.source;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;

/**
 * Lets a command's readers take turns with one consumer, because a broker with IAM accepts only a
 * few new connections a second. Readers that are open at once get a consumer each. Thread-safe.
 */
final class KafkaReaders implements AutoCloseable {
  /** An idle consumer holds connections and buffers, so the others are closed. */
  private static final int MAX_IDLE = 2;

  private final Supplier<KafkaSettings> settings;
  private final Supplier<ClusterAdmin> admin;
  private final Function<KafkaSettings, Consumer<byte[], byte[]>> factory;
  private final Deque<Consumer<byte[], byte[]>> idle = new ArrayDeque<>();
  private boolean isClosed;

  /**
   * @param admin has the consumers' credentials
   */
  KafkaReaders(
      Supplier<KafkaSettings> settings,
      Supplier<ClusterAdmin> admin,
      Function<KafkaSettings, Consumer<byte[], byte[]>> factory) {
    this.factory = factory;
    this.settings = settings;
    this.admin = admin;
  }

  TopicReader reader() {
    var consumer = takeIdle().orElseGet(this::open);
    return new KafkaTopicReader(
        consumer, settings.get(), this::partitionCount, () -> keep(consumer));
  }

  /** A follower gets a new consumer, because a reader has limited the fetches of its own. */
  KafkaTopicFollower follower(Collection<String> topics, boolean fromBeginning) {
    var consumer = open();
    var reader =
        new KafkaTopicReader(consumer, settings.get(), this::partitionCount, consumer::close);
    return new KafkaTopicFollower(consumer, reader, topics, fromBeginning);
  }

  /** A consumer that has waited in the pool would miss the partitions that were added since. */
  private int partitionCount(String topic) {
    return admin.get().partitionCount(topic);
  }

  private Consumer<byte[], byte[]> open() {
    OperatorClients.requireReachable(settings.get(), admin.get());
    return factory.apply(settings.get());
  }

  private synchronized Optional<Consumer<byte[], byte[]>> takeIdle() {
    return Optional.ofNullable(idle.pollFirst());
  }

  private void keep(Consumer<byte[], byte[]> consumer) {
    consumer.unsubscribe();
    synchronized (this) {
      if (!isClosed && idle.size() < MAX_IDLE) {
        idle.addFirst(consumer);
        return;
      }
    }
    consumer.close();
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    idle.forEach(Consumer::close);
    idle.clear();
  }
}
