package io.delayline.relay.intake;

import io.delayline.model.DelayedMessage;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.RetryAttempt;
import io.delayline.model.RetryPolicy;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Counts failed records by policy and step. Both are configured, so records add no labels. */
public final class ConsumerRetryMetrics {
  /** The step label of records that have used up their retries. */
  public static final String EXHAUSTED = "exhausted";

  /** A younger record is overdue only because its backoff is very short. */
  private static final Duration MIN_OVERDUE_AGE = Duration.ofSeconds(2);

  private final MeterRegistry registry;
  private final RateLimitedLogger warnings;

  /** Registers all counters, so that they report zero before the first failure. */
  public ConsumerRetryMetrics(
      MeterRegistry registry, Map<String, RetryPolicy> policies, RateLimitedLogger warnings) {
    this.warnings = warnings;
    this.registry = registry;
    policies.forEach((name, policy) -> {
      for (int step = 1; step <= policy.steps().size(); step++) {
        count(name, Integer.toString(step), 0);
      }
      count(name, EXHAUSTED, 0);
      registry.counter(MeterNames.OVERDUE, "policy", name);
    });
  }

  /** Counts the record if it is a retry. A moved retry is not another failure. */
  public void onDecoded(SourceRecord record, DecodedRecord decoded, Instant now) {
    DelayedMessage message = decoded.messageToDeliver().orElse(null);
    if (message != null) {
      Optional<RetryAttempt> retry = RetryAttempt.of(record.headers(), message.target().topic());
      if (retry.isPresent() && !HeaderNormalizer.contains(record.headers(), HeaderNames.UNTIL)) {
        onAccepted(retry.get(), message, now);
      }
    } else if (decoded instanceof DecodedRecord.Rejected(Rejection rejection)
        && rejection.reason() == RejectReason.RETRIES_EXHAUSTED) {
      RetryAttempt.of(record.headers(), "").ifPresent(retry -> count(retry.policy(), EXHAUSTED, 1));
    }
  }

  private void onAccepted(RetryAttempt retry, DelayedMessage message, Instant now) {
    count(retry.policy(), Integer.toString(retry.number()), 1);
    SourceRecord record = message.source();
    if (message.due().isBefore(now) && record.timestamp().isBefore(now.minus(MIN_OVERDUE_AGE))) {
      registry.counter(MeterNames.OVERDUE, "policy", retry.policy()).increment();
      warnings.log(
          retry.policy(),
          ("Retry %s of policy %s was already overdue when it was read and is delivered at once:"
                  + " its timestamp is %s. Unless intake is lagging, write retries with the current"
                  + " time or set message.timestamp.type=LogAppendTime on topic %s.")
              .formatted(
                  record.origin(), retry.policy(), record.timestamp(), record.origin().topic()));
    }
  }

  private void count(String policy, String step, int records) {
    registry.counter(MeterNames.RETRIES, "policy", policy, "step", step).increment(records);
  }
}
