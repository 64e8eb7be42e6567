package io.delayline.relay.headers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.RetryAttempt;
import io.delayline.model.RetryId;
import io.delayline.model.RetryPolicy;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.model.TopicPatterns;
import io.delayline.model.WholeNumberParser;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decodes a record's control headers. Deterministic: the same record, configuration and time give
 * the same result on every replica. Only the first error is reported, in the order: header syntax,
 * target, partition, time, id.
 */
public final class RecordDecoder {
  /** Every occurrence must fit into a bundle, because chunks are deleted on delivery. */
  private static final int MAX_DEFINITION_BYTES = 64 * 1024;

  private static final String NO_TARGET =
      "The header delay-topic is missing. Set it to the target topic.";

  private static final String NO_RETRY_TARGET =
      "The header delay-topic is missing. For a retry, set it to the topic that the failed record"
          + " was consumed from.";

  private final TargetRules targets;
  private final DueTimeParser dueTime;
  private final RetryPolicyResolver retries;
  private final Set<String> knownHeaders;
  private final IdIndexHeaderParser idIndex;

  /**
   * Creates a decoder.
   *
   * @param levels the delays for {@code delay-level}, starting with level 1
   * @param horizon how far ahead of now a record may be due
   * @param retries the retry policies by name
   * @param cancels if false, {@code delay-cancel} and {@code delay-replaces} are rejected
   */
  public RecordDecoder(
      TargetRules targets,
      List<Duration> levels,
      Duration horizon,
      Map<String, RetryPolicy> retries,
      boolean cancels) {
    this.targets = targets;
    this.retries = new RetryPolicyResolver(retries, targets);
    this.dueTime = new DueTimeParser(levels, horizon);
    Set<String> more = cancels ? HeaderNames.CANCELLING : Set.of();
    this.knownHeaders =
        Stream.of(HeaderNames.CONTROL, more).flatMap(Set::stream).collect(Collectors.toSet());
    this.idIndex = new IdIndexHeaderParser(TopicPatterns.NONE);
  }

  private RecordDecoder(RecordDecoder base, DueTimeParser dueTime, TopicPatterns indexedTargets) {
    this.targets = base.targets;
    this.retries = base.retries;
    this.dueTime = dueTime;
    this.knownHeaders = base.knownHeaders;
    this.idIndex = new IdIndexHeaderParser(indexedTargets);
  }

  /** Returns a decoder for which these targets have an id index. */
  public RecordDecoder withIdIndex(TopicPatterns indexedTargets) {
    return new RecordDecoder(this, dueTime, indexedTargets);
  }

  /** Returns a decoder for records that replicas may have accepted with a longer horizon. */
  public RecordDecoder withLongestHorizon() {
    return new RecordDecoder(this, dueTime.withLongestHorizon(), idIndex.targets());
  }

  public Map<String, RetryPolicy> retryPolicies() {
    return retries.policies();
  }

  /** Decodes the record. Invalid headers produce a rejection rather than an exception. */
  public DecodedRecord decode(SourceRecord record, Instant now) {
    return decode(record, now, headers -> QuotedId.check(headers, record));
  }

  /** Like {@link #decode}, but accepts a {@link QuotedId}, as an earlier release may have done. */
  public DecodedRecord decodeSettled(SourceRecord record, Instant now) {
    return decode(record, now, ParseResult.Valid::new);
  }

  private DecodedRecord decode(
      SourceRecord record,
      Instant now,
      Function<ControlHeaders, ParseResult<ControlHeaders>> check) {
    ParseResult<DecodedRecord> result =
        ControlHeaders.parse(record.headers(), knownHeaders)
            .flatMap(check)
            .flatMap(headers ->
                target(headers, record).flatMap(target -> parse(headers, record, target, now)));
    return switch (result) {
      case ParseResult.Valid<DecodedRecord>(var decoded) -> decoded;
      case ParseResult.Invalid<DecodedRecord>(var rejection) ->
          new DecodedRecord.Rejected(withConsequence(rejection, record));
    };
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
      return id(headers, record, target, Instant.EPOCH)
          .flatMap(_ -> idIndex.parseCancel(headers, record, target.topic(), now));
    }
    if (headers.isSeries()) {
      return definition(headers, record, target, now);
    }
    return due(headers, record, target, now)
        .flatMap(due -> id(headers, record, target, due))
        .flatMap(id -> dueTime.withSpread(headers, target.topic(), id, now))
        .map(id -> new DelayedMessage(record, target, id))
        .flatMap(message ->
            IdIndexHeaderParser.isReplacementById(headers)
                ? idIndex.parseReplacement(headers, message, now)
                : classify(headers, message, now)
                    .map(decoded -> idIndex.withMessageEntry(headers, decoded, now)));
  }

  /** A definition is its own first occurrence, and replaces the series that has its id. */
  private ParseResult<DecodedRecord> definition(
      ControlHeaders headers, SourceRecord record, DeliveryTarget target, Instant now) {
    Optional<String> id = headers.get(HeaderNames.ID);
    if (id.isEmpty()) {
      return ParseResult.invalid(
          RejectReason.BAD_ID,
          "The header delay-id is missing. A series needs an id, by which you replace or stop it.");
    }
    if (record.size() > MAX_DEFINITION_BYTES) {
      return ParseResult.invalid(
          RejectReason.TOO_LARGE,
          "The record has %d bytes with its key and headers, and a series may have %d. Send a reference to the data instead."
              .formatted(record.size(), MAX_DEFINITION_BYTES));
    }
    return CancelHeaderParser.checkIdAndTimestamp(headers, record)
        .flatMap(_ ->
            dueTime.firstOccurrence(headers, record.timestamp(), target.topic(), id.get(), now))
        .flatMap(due ->
            id(headers, record, target, due.orElse(Instant.EPOCH))
                .map(first -> due.map(_ -> new DelayedMessage(record, target, first))))
        .flatMap(first -> idIndex.parseDefinition(headers, record, target.topic(), first, now));
  }

  private ParseResult<DecodedRecord> classify(
      ControlHeaders headers, DelayedMessage message, Instant now) {
    CancelHeaderParser cancels = new CancelHeaderParser(dueTime.withLongestHorizon(), now);
    return CancelHeaderParser.isCancel(headers)
        ? cancels
            .parseCancel(headers, message.source(), message.target(), message.id())
            .<DecodedRecord>map(cancel -> new DecodedRecord.Cancellation(cancel, Optional.empty()))
        : cancels
            .parseReplaces(headers, message)
            .<DecodedRecord>map(old ->
                old.<DecodedRecord>map(
                        cancel -> new DecodedRecord.Cancellation(cancel, Optional.of(message)))
                    .orElseGet(() -> new DecodedRecord.Accepted(message)));
  }

  private ParseResult<Instant> due(
      ControlHeaders headers, SourceRecord record, DeliveryTarget target, Instant now) {
    DueTimeParser parser =
        CancelHeaderParser.isCancel(headers) ? dueTime.withLongestHorizon() : dueTime;
    return parser.parse(
        headers,
        headers.get(HeaderNames.RETRY).isPresent()
            ? RetryPolicyResolver.backoffStart(record, now)
            : record.timestamp(),
        now,
        () -> retries.delay(record.headers(), record.origin(), target.topic()));
  }

  private ParseResult<DeliveryTarget> target(ControlHeaders headers, SourceRecord record) {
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
  private static ParseResult<MessageId> id(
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
