package io.delayline.adapter.kafka.producer;

import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/** Reports a Kafka quota once it delays records. Shorter throttles are harmless. Thread-safe. */
final class QuotaReporter {
  static final String PROBLEM =
      "A Kafka quota throttles the relay's producer, so records are late. Raise the quota"
          + " (producer_byte_rate or request_percentage, or the cluster's ingress limit), or spread"
          + " the due times.";

  /** Half of the lateness that the relay promises. */
  private static final Duration HARMFUL_WAIT = Duration.ofSeconds(1);

  private static final Duration REPORTED_FOR = Duration.ofSeconds(30);

  private final LongSupplier nanos;
  private final RateLimitedLogger log;
  private volatile long reportedUntil;

  QuotaReporter(LongSupplier nanos) {
    this.nanos = nanos;
    this.log = new RateLimitedLogger(nanos, LoggerFactory.getLogger(QuotaReporter.class)::warn);
    this.reportedUntil = nanos.getAsLong();
  }

  /**
   * Notes that a send has completed while brokers throttle the producer. The argument is the time
   * at which the send started.
   */
  void onThrottledSend(long startedAt) {
    long now = nanos.getAsLong();
    if (now - startedAt > HARMFUL_WAIT.toNanos()) {
      reportedUntil = now + REPORTED_FOR.toNanos();
      log.log("quota", PROBLEM);
    }
  }

  Optional<String> problem() {
    return nanos.getAsLong() - reportedUntil < 0 ? Optional.of(PROBLEM) : Optional.empty();
  }
}
