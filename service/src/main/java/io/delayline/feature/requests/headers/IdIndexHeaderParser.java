package io.delayline.feature.requests.headers;

import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DurationFormat;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderProperty;
import io.delayline.model.PrintableText;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.ControlHeaders;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.ParseResult;
import io.delayline.text.QuotedText;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the id index entry of a record: of a cancel without a time header, of a record with
 * {@code delay-replaces: any}, or of a message that such records can cancel.
 *
 * @param targets the target topics that have an id index
 */
record IdIndexHeaderParser(TopicPatterns targets) {

  static boolean isCancelById(ControlHeaders headers) {
    return CancelHeaderParser.isCancel(headers)
        && HeaderNames.TIMES.stream().allMatch(name -> headers.get(name).isEmpty());
  }

  static boolean isReplacementById(ControlHeaders headers) {
    return !CancelHeaderParser.isCancel(headers)
        && RequestHeaders.value(headers, HeaderNames.REPLACES)
            .filter(HeaderNames.REPLACES_ANY::equalsIgnoreCase)
            .isPresent();
  }

  ParseResult<DecodedRecord> parseCancel(
      ControlHeaders headers, SourceRecord record, String topic, Instant now) {
    if (!targets.matches(topic)) {
      return notIndexed(
          RejectReason.MISSING_TIME, "delay-cancel without a due time", topic, HeaderNames.UNTIL);
    }
    return CancelHeaderParser.checkCancelHeader(headers)
        .flatMap(_ -> request(headers, record, topic, Optional.empty(), now))
        .map(cancel -> withUnquotedId(cancel, headers, record));
  }

  /** The cancel of a {@link QuotedId} can mean a message with the quotes or one without them. */
  private static DecodedRecord withUnquotedId(
      DecodedRecord decoded, ControlHeaders headers, SourceRecord record) {
    Optional<String> id = headers.get(HeaderNames.ID).flatMap(QuotedText::parseJson);
    if (id.isEmpty() || !(decoded instanceof IndexedRecord(IndexEntry quoted, _))) {
      return decoded;
    }
    IndexEntry unquoted =
        requestEntry(
            headers,
            record,
            new IndexKey(quoted.key().topic(), new ApplicationId(id.get())),
            Optional.empty());
    return new IndexedRecord(quoted, Optional.of(new IndexedRecord(unquoted, Optional.empty())));
  }

  ParseResult<DecodedRecord> parseReplacement(
      ControlHeaders headers, DelayedMessage message, Instant now) {
    String topic = message.target().topic();
    return targets.matches(topic)
        ? request(headers, message.source(), topic, Optional.of(message), now)
        : notIndexed(
            RejectReason.BAD_TIME,
            "delay-replaces with the value 'any'",
            topic,
            HeaderNames.REPLACES);
  }

  /**
   * Without an occurrence, the definition only ends the series that it replaces. An interval
   * without a start keeps its content even then, because the phase of that series may leave it one.
   */
  ParseResult<DecodedRecord> parseDefinition(
      ControlHeaders headers, DelayedMessage first, boolean hasOccurrence, Instant now) {
    String topic = first.target().topic();
    return targets.matches(topic)
        ? request(
                headers, first.source(), topic, Optional.of(first).filter(_ -> hasOccurrence), now)
            .map(decoded ->
                decoded instanceof IndexedRecord(IndexEntry entry, _) && entry.lacksStart()
                    ? new IndexedRecord(entry, Optional.of(new DecodedRecord.Accepted(first)))
                    : decoded)
        : ParseResult.invalid(
            RejectReason.BAD_HEADER,
            "A series needs the id index, which is off for the target %s. Set DELAYLINE_CANCEL=on and add the target to DELAYLINE_ID_INDEX on every replica, then send the record again.%s"
                .formatted(PrintableText.quoted(topic), targets.regexHint(topic)));
  }

  /**
   * Adds an entry if the record schedules a cancellable message for an indexed target, or moves
   * one. A later definition must find a moved occurrence even if that was due at once.
   */
  DecodedRecord withMessageEntry(ControlHeaders headers, DecodedRecord decoded, Instant now) {
    Optional<String> id = headers.get(HeaderNames.ID);
    if (id.isEmpty() || targets.isEmpty()) {
      return decoded;
    }
    Optional<Instant> movedFrom =
        decoded instanceof CancelRecord(var cancel, _)
            ? Optional.of(cancel.subject().id().due())
            : Optional.empty();
    return decoded
        .messageToDeliver()
        .filter(message -> targets.matches(message.target().topic()))
        .filter(message -> movedFrom.isPresent() || isCancellable(message, now))
        .map(message ->
            new IndexEntry(
                    new IndexKey(message.target().topic(), new ApplicationId(id.get())),
                    EntryKind.MESSAGE,
                    RecordPosition.of(message.source()),
                    Optional.of(message.id()))
                .withMovedFrom(movedFrom)
                .withDueFromSettings(isFromSettings(headers)))
        .<DecodedRecord>map(entry -> new IndexedRecord(entry, Optional.of(decoded)))
        .orElse(decoded);
  }

  /**
   * Returns whether the message's delay is long enough for a cancel. Also measures the delay from
   * the current time, because a producer's fast clock makes it look shorter than it is.
   */
  private static boolean isCancellable(DelayedMessage message, Instant now) {
    return CancellationCheck.canBeCancelled(message)
        || !message.due().isBefore(now.plus(CancelKey.MIN_WINDOW));
  }

  private static ParseResult<DecodedRecord> request(
      ControlHeaders headers,
      SourceRecord record,
      String topic,
      Optional<DelayedMessage> replacement,
      Instant now) {
    // Such a request would cancel every message that is written until then.
    if (record.timestamp().isAfter(now.plus(RecordPosition.MAX_TIMESTAMP_AHEAD))) {
      return ParseResult.invalid(
          RejectReason.BAD_TIME,
          "The record's timestamp is %s, more than %s in the future, so it would cancel messages that are not written yet. Fix the producer's clock, or set message.timestamp.type=LogAppendTime on the delay topic."
              .formatted(
                  record.timestamp().toEpochMilli(),
                  DurationFormat.of(RecordPosition.MAX_TIMESTAMP_AHEAD)));
    }
    return CancelHeaderParser.checkIdAndTimestamp(headers, record)
        .map(id ->
            requestEntry(headers, record, new IndexKey(topic, new ApplicationId(id)), replacement))
        .map(entry -> new IndexedRecord(entry, replacement.map(DecodedRecord.Accepted::new)));
  }

  private static IndexEntry requestEntry(
      ControlHeaders headers,
      SourceRecord record,
      IndexKey key,
      Optional<DelayedMessage> replacement) {
    return new IndexEntry(
            key,
            EntryKind.REQUEST,
            RecordPosition.of(record),
            replacement.map(DelayedMessage::id),
            RequestHeaders.isSeries(headers)
                ? Optional.empty()
                : RequestHeaders.upTo(headers, record),
            RequestHeaders.isSeries(headers) ? schedule(headers) : Map.of())
        .withDueFromSettings(isFromSettings(headers));
  }

  private static boolean isFromSettings(ControlHeaders headers) {
    return headers.get(HeaderNames.RETRY).isPresent() || headers.get(HeaderNames.LEVEL).isPresent();
  }

  private static Map<String, String> schedule(ControlHeaders headers) {
    Map<String, String> schedule = new HashMap<>(headers.values());
    schedule.keySet().removeIf(name -> !HeaderProperty.SCHEDULE.appliesTo(name));
    return schedule;
  }

  private ParseResult<DecodedRecord> notIndexed(
      RejectReason reason, String form, String topic, String dueHeader) {
    return ParseResult.invalid(
        reason,
        "%s needs the id index, which is off for the target %s. Add the target to DELAYLINE_ID_INDEX on every replica, or set %s to the original message's due time.%s"
            .formatted(form, PrintableText.quoted(topic), dueHeader, targets.regexHint(topic)));
  }
}
