package io.delayline.ops.query.watch;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.source.TopicScanner;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Follows topics from their end or beginning. Not thread-safe. */
public final class TopicWatcher implements AutoCloseable {
  private final Consumer<byte[], byte[]> consumer;
  private final Set<String> deadLetterTopics;

  private TopicWatcher(Consumer<byte[], byte[]> consumer, Set<String> deadLetterTopics) {
    this.consumer = consumer;
    this.deadLetterTopics = deadLetterTopics;
  }

  /**
   * Opens the topics. Every record produced after this returns is read.
   *
   * @throws ConfigurationException if a topic does not exist
   */
  public static TopicWatcher open(
      DeploymentClient client, Collection<String> topics, boolean fromBeginning) {
    Consumer<byte[], byte[]> consumer = OperatorClients.consumer(client.kafka());
    assign(consumer, topics, fromBeginning);
    return new TopicWatcher(consumer, client.deadLetterTopics());
  }

  /** Closes the consumer if it fails. */
  static void assign(
      Consumer<byte[], byte[]> consumer, Collection<String> topics, boolean fromBeginning) {
    try (var _ = ProgressReporter.start("Connecting to Kafka")) {
      List<TopicPartition> partitions =
          topics.stream()
              .flatMap(topic -> new TopicScanner(consumer, topic).partitions().stream())
              .toList();
      consumer.assign(partitions);
      if (fromBeginning) {
        consumer.seekToBeginning(partitions);
      } else {
        consumer.seekToEnd(partitions);
      }
      // Seeks are lazy; position() resolves them now.
      partitions.forEach(consumer::position);
    } catch (RuntimeException e) {
      consumer.close();
      throw e;
    }
  }

  /** Polls for the whole duration, so that a burst is returned in few batches. */
  public List<WatchedRecord> pollFor(Duration time) {
    List<WatchedRecord> arrivals = new ArrayList<>();
    long end = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
      consumer
          .poll(Duration.ofNanos(left))
          .forEach(record -> arrivals.add(WatchedRecord.of(record, deadLetterTopics)));
    }
    return arrivals;
  }

  @Override
  public void close() {
    consumer.close();
  }
}
