package io.delayline.ops.source;

import io.delayline.adapter.kafka.consumer.ConsumerRecordMapper;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.terminal.ProgressReporter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Follows fixed topics with a consumer that has no group. */
final class KafkaTopicFollower implements TopicFollower {
  private final org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer;
  private final KafkaTopicReader reader;
  private final String names;

  /** Closes the consumer if it fails. */
  KafkaTopicFollower(
      org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer,
      KafkaTopicReader reader,
      Collection<String> topics,
      boolean fromBeginning) {
    this.consumer = consumer;
    this.reader = reader;
    this.names = String.join(", ", topics);
    try (var _ = ProgressReporter.start("Connecting to Kafka")) {
      run(() -> assign(topics, fromBeginning));
    } catch (RuntimeException e) {
      consumer.close();
      throw e;
    }
  }

  private void assign(Collection<String> topics, boolean fromBeginning) {
    List<TopicPartition> partitions =
        topics.stream()
            .flatMap(topic -> reader.reading(topic, () -> reader.partitions(topic)).stream())
            .toList();
    consumer.assign(partitions);
    if (fromBeginning) {
      consumer.seekToBeginning(partitions);
    } else {
      consumer.seekToEnd(partitions);
    }
    partitions.forEach(consumer::position); // Seeks are lazy; position() resolves them now.
  }

  /** Hands the consumer over to a follower that also reads the topics that are created later. */
  TopicFollower withNewTopics(Consumer<String> warnings) {
    return new NewTopicsFollower(consumer, warnings);
  }

  @Override
  public void pollFor(Duration time, Consumer<SourceRecord> visitor) {
    long end = System.nanoTime() + time.toNanos();
    run(() -> {
      for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
        consumer
            .poll(Duration.ofNanos(left))
            .forEach(each -> visitor.accept(ConsumerRecordMapper.of(each)));
      }
    });
  }

  private void run(Runnable calls) {
    var _ =
        reader.reading(
            names,
            () -> {
              calls.run();
              return true;
            });
  }

  @Override
  public void close() {
    consumer.close();
  }
}
