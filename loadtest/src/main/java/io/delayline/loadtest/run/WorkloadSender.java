package io.delayline.loadtest.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.workload.SendSchedule;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.drill.Arrival;
import io.delayline.model.HeaderNames;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Writes a workload to the delay topic and registers each record with the {@link WorkloadTracker}.
 */
final class WorkloadSender implements AutoCloseable {
  /** Identifies the records of a workload without {@code delay-id}. */
  static final String TRACKING_HEADER = "loadtest-id";

  private final String delayTopic;
  private final List<String> targets;
  private final WorkloadTracker tracker;
  private final KafkaProducer<byte[], byte[]> producer;
  private final RandomGenerator random = new SplittableRandom();
  private final Map<TopicPartition, Long> lastOffsets = new HashMap<>();
  private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

  /**
   * Describes a completely sent workload.
   *
   * @param startMillis send time of the first record, epoch milliseconds
   * @param behindMillis the furthest that sending fell behind schedule
   * @param lastOffsets the last offset written to each partition of the delay topic
   */
  record SendSummary(long startMillis, long behindMillis, Map<TopicPartition, Long> lastOffsets) {}

  WorkloadSender(SystemUnderTest system, WorkloadTracker tracker) {
    this.delayTopic = system.topics().delay();
    this.targets = system.topics().targets();
    this.tracker = tracker;
    this.producer = system.cluster().producer();
  }

  /** Blocks until the broker has acknowledged every record. */
  SendSummary send(Workload workload) {
    producer.partitionsFor(delayTopic); // fetches metadata before timing starts
    if (workload.isDueAtOnce()) {
      // Intake sends short delays on whole seconds. A burst's intake rate therefore depends on when
      // in the second it starts, and runs are comparable only if that is the same.
      Sleep.forDuration(Duration.ofMillis(1_000 - System.currentTimeMillis() % 1_000));
    }
    long startNanos = System.nanoTime();
    long startMillis = System.currentTimeMillis();
    SendSchedule schedule = new SendSchedule(workload, startMillis, random);
    long behindNanos = 0;
    boolean cancelsById = workload.ids() == Workload.IdUsage.CANCELLED_BY_ID;
    int cancelLag = cancelsById ? Workload.CANCEL_LAG_SECONDS * workload.perSecond() : 0;
    for (int n = 0; n < workload.records() + cancelLag; n++) {
      if (workload.perSecond() > 0) {
        long at = startNanos + schedule.sendAfterNanos(n);
        awaitNanos(at);
        behindNanos = Math.max(behindNanos, System.nanoTime() - at);
      }
      if (n < workload.records()) {
        send(n, schedule.due(n, System.currentTimeMillis()), workload);
      }
      if (cancelsById && n >= cancelLag && workload.isCancelled(n - cancelLag)) {
        cancelById(n - cancelLag);
      }
    }
    return flush(startMillis, behindNanos);
  }

  /** Cancels every record by its id alone. Blocks until the broker has acknowledged the cancels. */
  SendSummary cancelAll(Workload workload) {
    long startMillis = System.currentTimeMillis();
    for (int n = 0; n < workload.records(); n++) {
      cancelById(n);
    }
    return flush(startMillis, 0);
  }

  private void cancelById(int n) {
    byte[] id = tracker.id(n).getBytes(UTF_8);
    var cancel = new ProducerRecord<>(delayTopic, id, new byte[0]);
    cancel
        .headers()
        .add(HeaderNames.TOPIC, targets.get(n % targets.size()).getBytes(UTF_8))
        .add(HeaderNames.ID, id)
        .add(HeaderNames.CANCEL, "true".getBytes(UTF_8));
    var _ = producer.send(cancel, this::onCompletion);
  }

  private SendSummary flush(long startMillis, long behindNanos) {
    producer.flush();
    throwIfFailed();
    synchronized (lastOffsets) {
      return new SendSummary(
          startMillis, TimeUnit.NANOSECONDS.toMillis(behindNanos), Map.copyOf(lastOffsets));
    }
  }

  private static void awaitNanos(long at) {
    for (long left = at - System.nanoTime(); left > 0; left = at - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  private void send(int n, SendSchedule.ScheduledDelivery due, Workload workload) {
    boolean cancelsById = workload.ids() == Workload.IdUsage.CANCELLED_BY_ID;
    byte[] key = cancelsById ? tracker.id(n).getBytes(UTF_8) : workload.generator().key(random);
    byte[] value = workload.generator().value(random);
    ProducerRecord<byte[], byte[]> record = record(n, due, key, value);
    if (workload.ids() == Workload.IdUsage.NONE) {
      record.headers().remove(HeaderNames.ID).add(TRACKING_HEADER, tracker.id(n).getBytes(UTF_8));
    }
    if (!workload.isCancelled(n)) {
      tracker.expect(n, due, Arrival.fingerprint(key, value));
    }
    var _ = producer.send(record, this::onCompletion);
    if (workload.isCancelled(n) && !cancelsById) {
      ProducerRecord<byte[], byte[]> cancel = record(n, due, key, new byte[0]);
      cancel.headers().add(HeaderNames.CANCEL, "true".getBytes(UTF_8));
      var _ = producer.send(cancel, this::onCompletion);
    }
  }

  private ProducerRecord<byte[], byte[]> record(
      int n, SendSchedule.ScheduledDelivery due, byte[] key, byte[] value) {
    ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(delayTopic, key, value);
    record
        .headers()
        .add(HeaderNames.TOPIC, targets.get(n % targets.size()).getBytes(UTF_8))
        .add(HeaderNames.UNTIL, String.valueOf(due.dueMillis()).getBytes(UTF_8))
        .add(HeaderNames.ID, tracker.id(n).getBytes(UTF_8));
    return record;
  }

  private void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception exception) {
    if (metadata == null || exception != null) {
      failure.compareAndSet(null, exception);
      return;
    }
    synchronized (lastOffsets) {
      lastOffsets.merge(
          new TopicPartition(metadata.topic(), metadata.partition()), metadata.offset(), Math::max);
    }
  }

  private void throwIfFailed() {
    Exception failed = failure.get();
    if (failed != null) {
      throw new IllegalStateException(
          "Cannot write to topic %s: %s".formatted(delayTopic, failed.getMessage()), failed);
    }
  }

  @Override
  public void close() {
    producer.close();
  }
}
