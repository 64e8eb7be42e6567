package io.delayline.relay.headers;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.PrintableText;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.RetryAttempt;
import io.delayline.model.RetryPolicy;
import io.delayline.model.ReturnedHeaders;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Computes the backoff of a retry, or rejects it if its policy is unknown or exhausted.
 *
 * @param policies the retry policies by name
 */
record RetryPolicyResolver(Map<String, RetryPolicy> policies, TargetRules targets) {
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

  RetryPolicyResolver {
    policies = Map.copyOf(policies);
  }

  /**
   * Returns the time that a retry's backoff counts from. The record may have kept an old timestamp,
   * but its consumer cannot have failed before the previous delivery was due. Both times come from
   * the record, so every replica computes the same due time and id.
   *
   * @param now only serves to ignore a {@code delayed-until} that no relay can have written yet
   */
  static Instant backoffStart(SourceRecord record, Instant now) {
    return new ReturnedHeaders(record.headers())
        .until()
        .flatMap(InstantParser::parse)
        .filter(due -> due.isAfter(record.timestamp()) && due.isBefore(now.plus(CLOCK_TOLERANCE)))
        .orElse(record.timestamp());
  }

  /**
   * @param topic the topic to redeliver the record to
   */
  ParseResult<Duration> delay(List<Header> headers, RecordOrigin origin, String topic) {
    RetryAttempt retry = RetryAttempt.of(headers, topic).orElseThrow();
    RetryPolicy policy = policies.get(retry.policy());
    if (policy == null) {
      return ParseResult.invalid(
          RejectReason.RETRY_UNKNOWN,
          "%s is %s, which is not a configured retry policy. Define it with DELAYLINE_RETRY_<NAME>. Configured policies: %s."
              .formatted(HeaderNames.RETRY, PrintableText.quoted(retry.policy()), names()));
    }
    if (new ReturnedHeaders(headers).attempts(topic).isEmpty()) {
      return ParseResult.invalid(
          RejectReason.BAD_HEADER,
          "The header delayed-attempt is not a number, so the retries cannot be counted. Send the"
              + " delayed-* headers back as they were delivered.");
    }
    return retry.number() > policy.steps().size()
        ? new ParseResult.Invalid<>(exhausted(retry, policy, origin.topic(), topic))
        : new ParseResult.Valid<>(policy.delay(retry.number(), origin));
  }

  private String names() {
    return policies.isEmpty() ? "none" : String.join(", ", new TreeMap<>(policies).keySet());
  }

  /**
   * A producer chooses the policy and can forge the attempt count, so the policy's dead-letter
   * topic is subject to the delay topic's allow-list.
   */
  private Rejection exhausted(
      RetryAttempt retry, RetryPolicy policy, String delayTopic, String topic) {
    String detail =
        "The consumer of '%s' failed again after retry %d, and policy %s allows %d. See the headers delayed-first-failure and delay-failure for the first and last error."
            .formatted(topic, retry.number() - 1, retry.policy(), policy.steps().size());
    Optional<String> listed =
        policy.deadLetterTopic().filter(dead -> targets.isListed(delayTopic, dead));
    if (!listed.equals(policy.deadLetterTopic())) {
      detail +=
          " To use the policy's dead-letter topic, add it to the list of %s in DELAYLINE_TOPIC_TARGETS."
              .formatted(delayTopic);
    }
    return new Rejection(RejectReason.RETRIES_EXHAUSTED, detail, listed);
  }
}
