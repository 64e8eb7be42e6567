package io.delayline.adapter.kafka.internals;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.producer.internals.Sender;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.metrics.MeasurableStat;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;

/**
 * Keeps a Kafka quota from causing duplicates. Thread-safe.
 *
 * <p>A broker enforces a quota by not reading a connection for some time. The requests that were
 * already sent wait in the socket and are written afterwards, even if the producer has failed their
 * batches at its delivery timeout. The relay would then send those records again. The quota is
 * unknown until the first throttled response, so sending less cannot prevent that.
 *
 * <p>While brokers throttle, this class therefore hides the batches in flight from the producer's
 * search for expired ones. The request timeout still applies, and does not count throttled time.
 * Batches that were not sent expire as usual, so the producer sends no more than the brokers take.
 */
public final class ProducerThrottle {
  private final long timeoutNanos;
  private final LongSupplier nanos;
  private volatile boolean wasEverThrottled;
  private volatile long throttledUntil;
  private volatile long retriedAt;

  public ProducerThrottle(Duration deliveryTimeout, LongSupplier nanos) {
    this.timeoutNanos = deliveryTimeout.toNanos();
    this.nanos = nanos;
    this.retriedAt = nanos.getAsLong() - 1;
  }

  /** Watches a producer that has sent nothing yet, and returns it. */
  public ProducerWithMetadata install(ProducerWithMetadata handle) {
    Metrics metrics = PrivateField.read(handle.producer(), "metrics", Metrics.class);
    listen(
        metrics, "produce-throttle-time", millis -> onThrottle(Duration.ofMillis((long) millis)));
    listen(metrics, "record-retries", _ -> onRetry());
    new PrivateField(Sender.class, "inFlightBatches")
        .set(PrivateField.read(handle.producer(), "sender", Sender.class), new InFlightBatches());
    return handle;
  }

  private static void listen(Metrics metrics, String sensor, DoubleConsumer listener) {
    MetricName name = metrics.metricName(sensor + "-last", "delayline");
    Objects.requireNonNull(metrics.getSensor(sensor), sensor).add(name, new LastValue(listener));
  }

  /** Notes the throttle time of a response. */
  public synchronized void onThrottle(Duration time) {
    if (time.isPositive()) {
      long until = nanos.getAsLong() + time.toNanos();
      throttledUntil = wasEverThrottled && throttledUntil - until > 0 ? throttledUntil : until;
      wasEverThrottled = true;
    }
  }

  /** Notes that a batch, which the broker may have written, waits to be sent again. */
  public void onRetry() {
    retriedAt = nanos.getAsLong();
  }

  /**
   * Returns whether a request may be waiting for a throttle to end, or be queued behind requests
   * that were throttled.
   */
  public boolean isActive() {
    return wasEverThrottled && nanos.getAsLong() - throttledUntil < timeoutNanos;
  }

  /**
   * Returns whether a record expired during throttling without ever leaving the producer. Call this
   * method from the record's callback.
   *
   * @param sentAt when the record was passed to the producer
   */
  public boolean hasKeptBack(Throwable cause, long sentAt) {
    return cause instanceof TimeoutException
        && String.valueOf(cause.getMessage()).startsWith("Expiring")
        && isActive()
        && retriedAt - sentAt < 0;
  }

  /** Only the search for expired batches iterates over this map. */
  @SuppressWarnings("serial")
  private final class InFlightBatches extends HashMap<Object, Object> {
    @Override
    public Set<Map.Entry<Object, Object>> entrySet() {
      return isActive() ? Set.of() : super.entrySet();
    }
  }

  /** Passes each value of a sensor to a listener. */
  private static final class LastValue implements MeasurableStat {
    private final DoubleConsumer listener;
    private double last;

    LastValue(DoubleConsumer listener) {
      this.listener = listener;
    }

    @Override
    public void record(MetricConfig config, double value, long timeMs) {
      last = value;
      listener.accept(value);
    }

    @Override
    public double measure(MetricConfig config, long now) {
      return last;
    }
  }
}
