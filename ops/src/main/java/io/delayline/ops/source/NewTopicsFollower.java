package io.delayline.ops.source;

import io.delayline.adapter.kafka.consumer.ConsumerRecordMapper;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** See {@link Cluster#followWithNewTopics}. */
final class NewTopicsFollower implements TopicFollower {
  private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration DENIAL_PAUSE = Duration.ofSeconds(10);

  private final org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer;
  private final Set<String> ignoredTopics;
  private final Consumer<String> warnings;
  private Deadline nextDiscovery = Deadline.after(DISCOVERY_INTERVAL);
  private Deadline nextResume = Deadline.after(DENIAL_PAUSE);

  /** The consumer already has its first topics. */
  NewTopicsFollower(
      org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer,
      Consumer<String> warnings) {
    this.consumer = consumer;
    this.warnings = warnings;
    ignoredTopics = new HashSet<>(consumer.listTopics(Duration.ofSeconds(10)).keySet());
    consumer.assignment().forEach(partition -> ignoredTopics.remove(partition.topic()));
  }

  @Override
  public void pollFor(Duration time, Consumer<SourceRecord> visitor) {
    long end = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
      try {
        updateAssignment();
        consumer
            .poll(Duration.ofNanos(left))
            .forEach(each -> visitor.accept(ConsumerRecordMapper.of(each)));
      } catch (TopicAuthorizationException e) {
        for (String topic : e.unauthorizedTopics()) {
          warnings.accept(
              "Deliveries to %s are not shown. Grant Read on the topic.".formatted(topic));
          consumer.pause(
              consumer.assignment().stream().filter(each -> each.topic().equals(topic)).toList());
        }
      } catch (KafkaException e) {
        warnings.accept("Deliveries are not shown where reading fails: " + e.getMessage());
        LockSupport.parkNanos(end - System.nanoTime());
      }
    }
  }

  /** Drops the deleted partitions. The consumer reads new ones from their beginning. */
  private void updateAssignment() {
    if (nextResume.hasPassed()) {
      consumer.resume(consumer.paused());
      nextResume = Deadline.after(DENIAL_PAUSE);
    }
    if (!nextDiscovery.hasPassed()) {
      return;
    }
    try {
      Set<TopicPartition> partitions =
          consumer.listTopics(DISCOVERY_INTERVAL).values().stream()
              .flatMap(List::stream)
              .filter(
                  info -> !info.topic().startsWith("__") && !ignoredTopics.contains(info.topic()))
              .map(info -> new TopicPartition(info.topic(), info.partition()))
              .collect(Collectors.toSet());
      // A consumer without an assignment cannot poll.
      if (!partitions.isEmpty() && !partitions.equals(consumer.assignment())) {
        consumer.assign(partitions);
      }
    } catch (TimeoutException _) {
      // The next attempt finds the topics once the broker is back.
    } finally {
      nextDiscovery = Deadline.after(DISCOVERY_INTERVAL);
    }
  }

  @Override
  public void close() {
    consumer.close();
  }
}
