package io.delayline.relay.headers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.RejectReason;
import io.delayline.model.RetryAttempt;
import io.delayline.model.RetryId;
import io.delayline.model.RetryPolicy;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.model.WholeNumberParser;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decodes a record that schedules one message. Only the first error is reported, in the order:
 * header syntax, target, partition, time, id. A decoder for further kinds of record can reuse the
 * steps.
 */
public final class MessageDecoder implements RecordDecoder {
  private static final Set<String> KNOWN_HEADERS =
      HeaderNames.CONTROL.stream()
          .filter(name -> !HeaderNames.SERIES.contains(name))
          .collect(Collectors.toUnmodifiableSet());

  private static final String NO_TARGET =
      "The header delay-topic is missing. Set it to the target topic.";

  private static final String NO_RETRY_TARGET =
      "The header delay-topic is missing. For a retry, set it to the topic that the failed record"
          + " was consumed from.";

  private final TargetRules targets;
  private final DueTimeParser dueTime;
  private final RetryPolicyResolver retries;

  /**
   * Creates a decoder.
   *
   * @param levels the delays for {@code delay-level}, starting with level 1
   * @param horizon how far ahead of now a record may be due
   * @param retries the retry policies by name
   */
  public MessageDecoder(
      TargetRules targets,
      List<Duration> levels,
      Duration horizon,
      Map<String, RetryPolicy> retries) {
    this(targets, new DueTimeParser(levels, horizon), new RetryPolicyResolver(retries, targets));
  }

  private MessageDecoder(TargetRules targets, DueTimeParser dueTime, RetryPolicyResolver retries) {
    this.targets = targets;
    this.dueTime = dueTime;
    this.retries = retries;
  }

  @Override
  public DecodedRecord decode(SourceRecord record, Instant now) {
    return ControlHeaders.parse(record.headers(), KNOWN_HEADERS)
        .flatMap(ControlHeaders::checkCombination)
        .flatMap(headers ->
            target(headers, record).flatMap(target -> message(headers, record, target, now)))
        .<DecodedRecord>map(DecodedRecord.Accepted::new)
        .orElse(DecodedRecord.Rejected::new);
  }

  @Override
  public Map<String, RetryPolicy> retryPolicies() {
    return retries.policies();
  }

  /** Returns a decoder for records that replicas may have accepted with a longer horizon. */
  public MessageDecoder withLongestHorizon() {
    return new MessageDecoder(targets, dueTime.withLongestHorizon(), retries);
  }

  public DueTimeParser dueTime() {
    return dueTime;
  }

  /** Computes the due time and the id of a record whose target is valid. */
  public ParseResult<DelayedMessage> message(
      ControlHeaders headers, SourceRecord record, DeliveryTarget target, Instant now) {
    Instant start =
        headers.has(HeaderNames.RETRY)
            ? RetryPolicyResolver.backoffStart(record, now)
            : record.timestamp();
    return dueTime
        .parse(
            headers,
            start,
            now,
            () -> retries.delay(record.headers(), record.origin(), target.topic()))
        .flatMap(due -> id(headers, record, target, due))
        .flatMap(id -> dueTime.withSpread(headers, target.topic(), id, now))
        .map(id -> new DelayedMessage(record, target, id));
  }

  public ParseResult<DeliveryTarget> target(ControlHeaders headers, SourceRecord record) {
    Optional<String> topic = headers.get(HeaderNames.TOPIC);
    if (topic.isEmpty()) {
      return ParseResult.invalid(
          RejectReason.MISSING_TARGET,
          headers.get(HeaderNames.RETRY).isPresent() ? NO_RETRY_TARGET : NO_TARGET);
    }
    return targets
        .validate(record.origin().topic(), topic.get())
        .<ParseResult<DeliveryTarget>>map(ParseResult.Invalid::new)
        .orElseGet(() -> partition(headers, topic.get()));
  }

  private static ParseResult<DeliveryTarget> partition(ControlHeaders headers, String topic) {
    Optional<String> text = headers.get(HeaderNames.PARTITION);
    if (text.isEmpty()) {
      return new ParseResult.Valid<>(new DeliveryTarget(topic, null));
    }
    OptionalLong number = WholeNumberParser.parse(text.get());
    if (number.isEmpty() || number.getAsLong() > Integer.MAX_VALUE) {
      return ParseResult.invalid(
          RejectReason.BAD_PARTITION,
          "delay-partition is %s; expected a partition number of the target, from 0. Omit the header to partition by key."
              .formatted(PrintableText.quoted(text.get())));
    }
    return new ParseResult.Valid<>(new DeliveryTarget(topic, (int) number.getAsLong()));
  }

  /** Appends the attempt number to a retry's id, since all attempts may share one delay-id. */
  public static ParseResult<MessageId> id(
      ControlHeaders headers, SourceRecord record, DeliveryTarget target, Instant due) {
    Optional<String> producerId = headers.get(HeaderNames.ID);
    if (producerId.isEmpty()) {
      return new ParseResult.Valid<>(new MessageId(record.origin().toString(), due));
    }
    String id =
        RetryAttempt.of(record.headers(), target.topic())
            .map(retry ->
                new RetryId(new ApplicationId(producerId.get()), retry.number()).toString())
            .orElse(producerId.get());
    int bytes = producerId.get().getBytes(UTF_8).length;
    int maxBytes = MessageId.MAX_BYTES - (id.length() - producerId.get().length());
    if (bytes > maxBytes) {
      return ParseResult.invalid(
          RejectReason.BAD_ID,
          "delay-id has %s bytes of UTF-8 (%s). Shorten it to at most %s bytes."
              .formatted(bytes, PrintableText.quoted(producerId.get()), maxBytes));
    }
    return new ParseResult.Valid<>(new MessageId(id, due));
  }
}
