package io.delayline.feature.requests.headers;

import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.DerivedIds;
import io.delayline.model.DurationFormat;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.ControlHeaders;
import io.delayline.relay.headers.DueTimeParser;
import io.delayline.relay.headers.ParseResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Parses {@code delay-cancel} and {@code delay-replaces}. The affected message is identified by its
 * target, its {@code delay-id} and its exact due time.
 */
record CancelHeaderParser(DueTimeParser dueTime, TopicPatterns indexedTargets, Instant now) {
  private static final String CANCEL_VALUE = "true";

  /**
   * A cancel can be too late by its timestamp while the local clock is still before the window. It
   * then blocks its offset until the window begins. A cancel that would wait longer than this is
   * rejected.
   */
  private static final Duration MAX_WAIT = CancelKey.MIN_WINDOW;

  /** A larger number is not taken for a partition, so that delay-2026-12 is a producer's id. */
  private static final int MAX_PARTITIONS = 1_000;

  static boolean isCancel(ControlHeaders headers) {
    return headers.has(HeaderNames.CANCEL);
  }

  /**
   * Parses a record with {@code delay-cancel}.
   *
   * @param id the message to cancel, from {@code delay-id} and {@code delay-until}
   */
  ParseResult<CancelRequest> parseCancel(
      ControlHeaders headers, SourceRecord record, DeliveryTarget target, MessageId id) {
    return checkCancelHeader(headers)
        .flatMap(_ -> parseCancel(headers, record, new CancelKey(target.topic(), id)));
  }

  private ParseResult<CancelRequest> parseCancel(
      ControlHeaders headers, SourceRecord record, CancelKey subject) {
    if (headers.get(HeaderNames.UNTIL).isEmpty()) {
      return ParseResult.invalid(
          RejectReason.BAD_TIME,
          "A record with delay-cancel needs delay-until. Set it to the due time of the message to"
              + " cancel, exact to the millisecond.");
    }
    return validatedRequest(headers, record, subject, Optional.empty());
  }

  static ParseResult<ControlHeaders> checkCancelHeader(ControlHeaders headers) {
    String value = RequestHeaders.value(headers, HeaderNames.CANCEL).orElse("");
    if (!value.equals(CANCEL_VALUE)) {
      return ParseResult.invalid(
          RejectReason.BAD_HEADER,
          "delay-cancel is %s; expected 'true' to cancel, or 'false' to schedule a message.%s"
              .formatted(
                  PrintableText.quoted(value),
                  value.equals("null") ? " " + ControlHeaders.CANCEL_COLUMN + "." : ""));
    }
    if (headers.has(HeaderNames.REPLACES)) {
      return ParseResult.invalid(
          RejectReason.BAD_HEADER,
          "Set delay-cancel or delay-replaces, not both: delay-replaces already cancels the"
              + " original message.");
    }
    return new ParseResult.Valid<>(headers);
  }

  /** Parses {@code delay-replaces}; the value is empty if the header is absent. */
  ParseResult<Optional<CancelRequest>> parseReplaces(
      ControlHeaders headers, DelayedMessage message) {
    Optional<String> due = RequestHeaders.value(headers, HeaderNames.REPLACES);
    return due.isEmpty()
        ? new ParseResult.Valid<>(Optional.empty())
        : dueTime
            .parseAbsolute(HeaderNames.REPLACES, due.get(), now)
            .flatMap(originalDue -> parseReplaces(headers, message, originalDue))
            .map(Optional::of);
  }

  private ParseResult<CancelRequest> parseReplaces(
      ControlHeaders headers, DelayedMessage message, Instant originalDue) {
    if (originalDue.equals(message.due())) {
      return ParseResult.invalid(
          RejectReason.BAD_TIME,
          "delay-replaces equals this record's own due time. Set it to the original message's due"
              + " time. To change only the content, make this record due a millisecond later.");
    }
    MessageId id = new MessageId(message.id().delayId(), originalDue);
    CancelKey subject = new CancelKey(message.target().topic(), id);
    return validatedRequest(headers, message.source(), subject, Optional.of(message.id()));
  }

  /**
   * Rejects an id of the form generated for a record of this topic, or for its retry. A request by
   * due time does not look for its message, so it would report such a message as cancelled. A
   * request by id needs no such guess, because the index holds only the producers' own ids.
   */
  private static ParseResult<String> checkNotGenerated(String id, String topic) {
    boolean looksGenerated =
        RecordOrigin.parse(
                DerivedIds.parseRetryId(id).map(retry -> retry.application().text()).orElse(id))
            .filter(origin -> origin.topic().equals(topic) && origin.partition() < MAX_PARTITIONS)
            .isPresent();
    return looksGenerated
        ? ParseResult.invalid(
            RejectReason.BAD_ID,
            "delay-id %s looks as if it was generated by Delayline, and messages with generated ids cannot be cancelled. If it is your own id, cancel by id alone (DELAYLINE_ID_INDEX); otherwise write the message with a delay-id of your own."
                .formatted(PrintableText.quoted(id)))
        : new ParseResult.Valid<>(id);
  }

  private ParseResult<CancelRequest> validatedRequest(
      ControlHeaders headers,
      SourceRecord record,
      CancelKey subject,
      Optional<MessageId> replacement) {
    return checkIdAndTimestamp(headers, record)
        .flatMap(id -> checkNotGenerated(id, record.origin().topic()))
        .flatMap(_ -> checkDeadline(record, subject))
        .map(position ->
            new CancelRequest(
                subject,
                RequestHeaders.upTo(headers, record).orElse(position),
                replacement,
                indexedTargets.matches(subject.topic()),
                record.key() != null));
  }

  /**
   * Returns the {@code delay-id}. A cancel affects messages written up to its timestamp, so an
   * implausible timestamp would cancel the wrong ones.
   */
  static ParseResult<String> checkIdAndTimestamp(ControlHeaders headers, SourceRecord record) {
    Optional<String> id = headers.get(HeaderNames.ID);
    if (id.isEmpty()) {
      return ParseResult.invalid(
          RejectReason.BAD_ID,
          "The header delay-id is missing. Set it to the id of the message to cancel or replace;"
              + " messages sent without a delay-id cannot be cancelled.");
    }
    if (record.timestamp().isBefore(MessageId.EARLIEST_DUE)) {
      return ParseResult.invalid(
          RejectReason.BAD_TIME,
          "The record's timestamp is %s, before 2001, and a cancel affects only messages written up to its timestamp. Let the producer set the timestamp, or set message.timestamp.type=LogAppendTime on the delay topic."
              .formatted(record.timestamp().toEpochMilli()));
    }
    return new ParseResult.Valid<>(id.get());
  }

  private ParseResult<RecordPosition> checkDeadline(SourceRecord record, CancelKey subject) {
    Instant latest = subject.id().due().minus(CancelKey.MIN_WINDOW);
    if (record.timestamp().isAfter(latest) && latest.isAfter(now.plus(MAX_WAIT))) {
      return ParseResult.invalid(
          RejectReason.BAD_TIME,
          "The record's timestamp is %s, which is in the future and past the cancel deadline (%s before the due time). Fix the producer's clock, or set message.timestamp.type=LogAppendTime on the delay topic."
              .formatted(record.timestamp(), DurationFormat.of(CancelKey.MIN_WINDOW)));
    }
    return new ParseResult.Valid<>(RecordPosition.of(record));
  }
}
