package io.delayline.feature.requests.headers;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.Rejection;
import io.delayline.model.RetryPolicy;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.headers.ControlHeaders;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.MessageDecoder;
import io.delayline.relay.headers.ParseResult;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decodes every kind of record. It parses cancels, replacements and series itself, and leaves the
 * parts that they share with a message to {@link MessageDecoder}.
 */
public final class RequestDecoder implements RecordDecoder {
  private final MessageDecoder messages;

  /**
   * Decodes the due time that a request names, which can be beyond a horizon that was lowered
   * since.
   */
  private final MessageDecoder earlierMessages;

  private final Set<String> knownHeaders;
  private final IdIndexHeaderParser idIndex;

  /**
   * Creates a decoder for which no target has an id index.
   *
   * @param cancels if false, {@code delay-cancel} and {@code delay-replaces} are rejected
   */
  public RequestDecoder(MessageDecoder messages, boolean cancels) {
    this(
        messages,
        cancels
            ? Stream.concat(HeaderNames.CONTROL.stream(), HeaderNames.CANCELLING.stream())
                .collect(Collectors.toSet())
            : HeaderNames.CONTROL,
        TopicPatterns.NONE);
  }

  private RequestDecoder(
      MessageDecoder messages, Set<String> knownHeaders, TopicPatterns indexedTargets) {
    this.messages = messages;
    this.earlierMessages = messages.withLongestHorizon();
    this.knownHeaders = knownHeaders;
    this.idIndex = new IdIndexHeaderParser(indexedTargets);
  }

  /** Returns a decoder for which these targets have an id index. */
  public RequestDecoder withIdIndex(TopicPatterns indexedTargets) {
    return new RequestDecoder(messages, knownHeaders, indexedTargets);
  }

  /** Returns a decoder for records that replicas may have accepted with a longer horizon. */
  public RequestDecoder withLongestHorizon() {
    return new RequestDecoder(earlierMessages, knownHeaders, idIndex.targets());
  }

  @Override
  public Map<String, RetryPolicy> retryPolicies() {
    return messages.retryPolicies();
  }

  /** Like {@link #decode}, but accepts a {@link QuotedId}, as an earlier release may have done. */
  public DecodedRecord decodeSettled(SourceRecord record, Instant now) {
    return decode(record, now, ParseResult.Valid::new);
  }

  @Override
  public DecodedRecord decode(SourceRecord record, Instant now) {
    return decode(record, now, headers -> QuotedId.check(headers, record));
  }

  private DecodedRecord decode(
      SourceRecord record,
      Instant now,
      Function<ControlHeaders, ParseResult<ControlHeaders>> check) {
    return RequestHeaders.parse(record.headers(), knownHeaders)
        .flatMap(check)
        .flatMap(headers ->
            messages.target(headers, record).flatMap(target -> parse(headers, record, target, now)))
        .orElse(rejection -> new DecodedRecord.Rejected(withConsequence(rejection, record)));
  }

  /** Any series header counts, because the mistake can be a misspelled {@code delay-cron}. */
  private static Rejection withConsequence(Rejection rejection, SourceRecord record) {
    return HeaderNormalizer.effective(record.headers()).stream()
            .anyMatch(header -> HeaderNames.SERIES.contains(header.name()))
        ? rejection.withNote("If this id already has a series, the old series continues.")
        : rejection;
  }

  private ParseResult<DecodedRecord> parse(
      ControlHeaders headers, SourceRecord record, DeliveryTarget target, Instant now) {
    if (IdIndexHeaderParser.isCancelById(headers)) {
      // The record has no due time, so the id is built only to check its length.
      return MessageDecoder.id(headers, record, target, Instant.EPOCH)
          .flatMap(_ -> idIndex.parseCancel(headers, record, target.topic(), now));
    }
    if (RequestHeaders.isSeries(headers)) {
      return new DefinitionParser(messages.dueTime(), idIndex).parse(headers, record, target, now);
    }
    MessageDecoder decoder = CancelHeaderParser.isCancel(headers) ? earlierMessages : messages;
    ControlHeaders times =
        RequestHeaders.isMovedRetry(headers) ? headers.without(HeaderNames.RETRY) : headers;
    return decoder
        .message(times, record, target, now)
        .flatMap(message ->
            IdIndexHeaderParser.isReplacementById(headers)
                ? idIndex.parseReplacement(headers, message, now)
                : classify(headers, message, now)
                    .map(decoded -> idIndex.withMessageEntry(headers, decoded, now)));
  }

  private ParseResult<DecodedRecord> classify(
      ControlHeaders headers, DelayedMessage message, Instant now) {
    CancelHeaderParser cancels =
        new CancelHeaderParser(earlierMessages.dueTime(), idIndex.targets(), now);
    return CancelHeaderParser.isCancel(headers)
        ? cancels
            .parseCancel(headers, message.source(), message.target(), message.id())
            .<DecodedRecord>map(cancel -> new CancelRecord(cancel, Optional.empty()))
        : cancels
            .parseReplaces(headers, message)
            .<DecodedRecord>map(old ->
                old.<DecodedRecord>map(cancel -> new CancelRecord(cancel, Optional.of(message)))
                    .orElseGet(() -> new DecodedRecord.Accepted(message)));
  }
}
