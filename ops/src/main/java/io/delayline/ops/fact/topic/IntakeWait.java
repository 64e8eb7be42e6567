package io.delayline.ops.fact.topic;

import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.client.DeploymentClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/** Waits until the replicas have stored and indexed the records that the delay topics have now. */
public final class IntakeWait {
  private static final Duration KAFKA_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration INTERVAL = Duration.ofMillis(300);

  private IntakeWait() {}

  /**
   * Blocks, and reports the records that remain.
   *
   * @param patience how long the lag may stay the same
   * @param limit how long the wait may take in all
   * @return the number of records that are still unread
   */
  public static long await(
      DeploymentClient client, Duration patience, Duration limit, Consumer<String> progress) {
    String group = client.groupId();
    Set<String> topics = client.config().topics().delayTopics();
    return await(
        () -> ConsumerGroupLag.of(client.kafka(), group, topics, KAFKA_TIMEOUT),
        patience,
        Deadline.after(limit),
        progress);
  }

  static long await(
      Supplier<List<ConsumerGroupLag.PartitionLag>> offsets,
      Duration patience,
      Deadline limit,
      Consumer<String> progress) {
    Map<TopicPartition, Long> ends = new HashMap<>();
    Deadline deadline = Deadline.after(patience);
    long previous = Long.MAX_VALUE;
    while (true) {
      long unread = 0;
      for (ConsumerGroupLag.PartitionLag each : offsets.get()) {
        var partition = new TopicPartition(each.topic(), each.partition());
        long end = ends.computeIfAbsent(partition, _ -> each.stableEnd());
        unread += Math.max(0, end - (each.end() - each.lag()));
      }
      if (unread == 0 || limit.hasPassed() || (unread >= previous && deadline.hasPassed())) {
        return unread;
      } else if (unread < previous) {
        previous = unread;
        deadline = Deadline.after(patience);
      }
      progress.accept("waiting until the replicas have read %d records".formatted(unread));
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
  }
}
