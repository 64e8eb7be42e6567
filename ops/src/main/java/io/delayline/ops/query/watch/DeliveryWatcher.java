package io.delayline.ops.query.watch;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.client.DeploymentClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * Follows the relay's records in some topics, and in every topic that is created later. Those may
 * belong to other applications, so a failed read is only reported and retried. Not thread-safe.
 */
public final class DeliveryWatcher implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration DENIAL_PAUSE = Duration.ofSeconds(10);

  private final Consumer<byte[], byte[]> consumer;
  private final Set<String> deadLetterTopics;
  private final Set<String> ignoredTopics;
  private Deadline nextDiscovery = Deadline.after(DISCOVERY_INTERVAL);
  private Deadline nextResume = Deadline.after(DENIAL_PAUSE);

  /** Opens the topics at their end. */
  public DeliveryWatcher(DeploymentClient client, Collection<String> topics) {
    deadLetterTopics = client.deadLetterTopics();
    consumer = OperatorClients.consumer(client.kafka());
    TopicWatcher.assign(consumer, topics, false);
    ignoredTopics = new HashSet<>(consumer.listTopics(TIMEOUT).keySet());
    ignoredTopics.removeAll(topics);
  }

  /** Polls for the whole duration, and adds the failures to {@code warnings}. */
  public List<WatchedRecord> pollFor(Duration time, Collection<String> warnings) {
    List<WatchedRecord> arrivals = new ArrayList<>();
    long end = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
      try {
        updateAssignment();
        for (var record : consumer.poll(Duration.ofNanos(left))) {
          WatchedRecord arrival = WatchedRecord.of(record, deadLetterTopics);
          if (arrival.isFromRelay()) {
            arrivals.add(arrival);
          }
        }
      } catch (TopicAuthorizationException e) {
        for (String topic : e.unauthorizedTopics()) {
          warnings.add("Deliveries to %s are not shown. Grant Read on the topic.".formatted(topic));
          consumer.pause(
              consumer.assignment().stream().filter(each -> each.topic().equals(topic)).toList());
        }
      } catch (KafkaException e) {
        warnings.add("Deliveries are not shown where reading fails: " + e.getMessage());
        LockSupport.parkNanos(end - System.nanoTime());
      }
    }
    return arrivals;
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
