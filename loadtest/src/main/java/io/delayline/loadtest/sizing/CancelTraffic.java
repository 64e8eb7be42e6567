package io.delayline.loadtest.sizing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.run.PeriodicSampler;
import io.delayline.loadtest.workload.SendSchedule;
import io.delayline.loadtest.workload.Workload;
import io.delayline.model.HeaderNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Sends messages with their cancels, and times the results and the deliveries. A cancel by due time
 * picks a random pending message, and the ids are UUIDs, so that markers neither arrive in order
 * nor compress better than those of an application. A cancel by id follows its message after a
 * fixed lag.
 */
final class CancelTraffic implements AutoCloseable {
  private static final Duration READ_INTERVAL = Duration.ofMillis(200);

  /**
   * A replica that is further behind than this indexes a message together with its cancel, which
   * saves a query. Real cancels come too late for that.
   */
  private static final int CANCEL_LAG_SECONDS = 10;

  private record Message(String id, long dueMillis) {}

  private final SystemUnderTest.KafkaResources topics;
  private final KafkaProducer<byte[], byte[]> producer;
  private final KafkaConsumer<byte[], byte[]> events;
  private final PeriodicSampler reader;
  private final RandomGenerator random = new SplittableRandom();
  private final ExpectedDeliveries deliveries = new ExpectedDeliveries();
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong slowestMillis = new AtomicLong();
  private final Histogram latencyMillis = new SynchronizedHistogram(3);

  /** The planned send time of each cancel that has no result {@code cancelled} yet, by id. */
  private final Map<String, Long> unanswered = new ConcurrentHashMap<>();

  /**
   * @param eventsTopic must have {@code LogAppendTime}
   */
  CancelTraffic(SystemUnderTest system, String eventsTopic) {
    this.topics = system.topics();
    this.producer = system.cluster().producer();
    this.events = system.cluster().reader(List.of(eventsTopic, topics.targets().getFirst()));
    producer.partitionsFor(topics.delay()); // fetches metadata before timing starts
    this.reader = PeriodicSampler.every(READ_INTERVAL, this::readResults);
  }

  /** Blocks until all records are sent. Returns the furthest that sending fell behind its plan. */
  Duration send(Workload workload) {
    long startNanos = System.nanoTime();
    long startMillis = System.currentTimeMillis();
    var schedule = new SendSchedule(workload, startMillis, random);
    List<Message> pending = new ArrayList<>();
    boolean isById = workload.ids() == Workload.IdUsage.CANCELLED_BY_ID;
    int lag = CANCEL_LAG_SECONDS * workload.perSecond();
    long behindNanos = 0;
    for (int n = 0; n < workload.records(); n++) {
      long at = startNanos + schedule.sendAfterNanos(n);
      while (at - System.nanoTime() > 0) {
        LockSupport.parkNanos(at - System.nanoTime());
      }
      behindNanos = Math.max(behindNanos, System.nanoTime() - at);
      String id = new UUID(random.nextLong(), random.nextLong()).toString();
      pending.add(new Message(id, schedule.due(n, startMillis).dueMillis()));
      deliveries.onSend(id, pending.getLast().dueMillis());
      send(record(pending.getLast(), workload.generator().value(random)));
      long plannedMillis = startMillis + TimeUnit.NANOSECONDS.toMillis(at - startNanos);
      if (workload.isCancelled(n) && !isById) {
        Collections.swap(pending, random.nextInt(pending.size()), pending.size() - 1);
        send(cancelOf(pending.removeLast(), plannedMillis));
      } else if (workload.isCancelled(n) && n >= lag) {
        ProducerRecord<byte[], byte[]> cancel = cancelOf(pending.get(n - lag), plannedMillis);
        cancel.headers().remove(HeaderNames.UNTIL);
        send(cancel);
      }
    }
    producer.flush();
    return Duration.ofNanos(behindNanos);
  }

  /** Returns a cancel by due time, and expects its result instead of the delivery. */
  private ProducerRecord<byte[], byte[]> cancelOf(Message message, long plannedMillis) {
    deliveries.onCancel(message.id());
    unanswered.put(message.id(), plannedMillis);
    ProducerRecord<byte[], byte[]> cancel = record(message, new byte[0]);
    cancel.headers().add(HeaderNames.CANCEL, "true".getBytes(UTF_8));
    return cancel;
  }

  private ProducerRecord<byte[], byte[]> record(Message message, byte[] value) {
    byte[] id = message.id().getBytes(UTF_8);
    var record = new ProducerRecord<>(topics.delay(), id, value);
    record
        .headers()
        .add(HeaderNames.TOPIC, topics.targets().getFirst().getBytes(UTF_8))
        .add(HeaderNames.UNTIL, String.valueOf(message.dueMillis()).getBytes(UTF_8))
        .add(HeaderNames.ID, id);
    return record;
  }

  /** A record that Kafka refuses is never committed, which fails the run. */
  private void send(ProducerRecord<byte[], byte[]> record) {
    sent.incrementAndGet();
    var _ = producer.send(record);
  }

  private void readResults() {
    for (var batch = events.poll(READ_INTERVAL);
        !batch.isEmpty();
        batch = events.poll(Duration.ZERO)) {
      batch.forEach(this::onEvent);
    }
  }

  private void onEvent(ConsumerRecord<byte[], byte[]> event) {
    if (topics.targets().contains(event.topic())) {
      deliveries.onDelivery(new String(event.key(), UTF_8), event.timestamp());
    } else if (new String(event.value(), UTF_8).contains("\"event\":\"cancelled\"")) {
      Long plannedMillis = unanswered.remove(new String(event.key(), UTF_8));
      if (plannedMillis != null) {
        long millis = Math.max(0, event.timestamp() - plannedMillis);
        latencyMillis.recordValue(millis);
        slowestMillis.accumulateAndGet(millis, Math::max);
      }
    }
  }

  /** The number of messages and cancels so far. */
  long sent() {
    return sent.get();
  }

  ExpectedDeliveries deliveries() {
    return deliveries;
  }

  /** The number of cancels with the result {@code cancelled}. */
  long answered() {
    return latencyMillis.getTotalCount();
  }

  /** The number of cancels without the result {@code cancelled}. */
  int unanswered() {
    return unanswered.size();
  }

  /** The number of messages that arrived early, or despite the result {@code cancelled}. */
  long wrongDeliveries() {
    synchronized (deliveries) {
      return deliveries.wrong() - deliveries.deliveredAmong(unanswered.keySet());
    }
  }

  /** The time from a cancel's planned send until the broker appended its result. */
  long latencyMillis(double percentile) {
    return latencyMillis.getValueAtPercentile(percentile);
  }

  /** The highest such time among the results that were read since the previous call. */
  long takeSlowestMillis() {
    return slowestMillis.getAndSet(0);
  }

  @Override
  public void close() {
    try (producer;
        events) {
      reader.close();
    }
  }
}
