package io.delayline.feature.requests.headers;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.DurationFormat;
import io.delayline.model.HeaderNames;
import io.delayline.model.PrintableText;
import io.delayline.model.Recurrence;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.ControlHeaders;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.DueTimeParser;
import io.delayline.relay.headers.InstantParser;
import io.delayline.relay.headers.MessageDecoder;
import io.delayline.relay.headers.ParseResult;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Validates the record that defines a series, and computes its first occurrence. */
record DefinitionParser(DueTimeParser dueTime, IdIndexHeaderParser idIndex) {
  /** Every occurrence must fit into a bundle, because chunks are deleted on delivery. */
  private static final int MAX_DEFINITION_BYTES = 64 * 1024;

  /** A definition is its own first occurrence, and replaces the series that has its id. */
  ParseResult<DecodedRecord> parse(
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
        .flatMap(_ -> firstOccurrence(headers, record.timestamp(), target.topic(), id.get(), now))
        .flatMap(due ->
            MessageDecoder.id(headers, record, target, due.orElse(record.timestamp()))
                .flatMap(first ->
                    idIndex.parseDefinition(
                        headers, new DelayedMessage(record, target, first), due.isPresent(), now)));
  }

  /**
   * Validates the times of a definition, and returns its first due time unless it ends before that.
   */
  private ParseResult<Optional<Instant>> firstOccurrence(
      ControlHeaders headers, Instant timestamp, String topic, String id, Instant now) {
    if (headers.has(HeaderNames.EVERY) && headers.has(HeaderNames.CRON)) {
      return DueTimeParser.ambiguous(List.of(HeaderNames.EVERY, HeaderNames.CRON));
    }
    return DueTimeParser.expiry(headers)
        .flatMap(_ -> checkUnit(HeaderNames.UNTIL, headers.get(HeaderNames.UNTIL).orElse("")))
        .flatMap(_ -> checkUnit(HeaderNames.ENDS, headers.get(HeaderNames.ENDS).orElse("")))
        .flatMap(_ -> SeriesHeaderParser.parse(headers, timestamp, topic, id))
        .flatMap(series -> firstOccurrence(headers, series, now));
  }

  private ParseResult<Optional<Instant>> firstOccurrence(
      ControlHeaders headers, Recurrence series, Instant now) {
    String name = headers.has(HeaderNames.EVERY) ? HeaderNames.EVERY : HeaderNames.CRON;
    String text = headers.get(name).orElseThrow();
    Optional<Instant> first = series.first();
    if (first.isEmpty()) {
      return new ParseResult.Valid<>(first);
    }
    if (series.rule().hasPauseLongerThan(dueTime.horizon())) {
      return ParseResult.invalid(
          RejectReason.TOO_FAR,
          "%s is %s, which leaves more than the maximum delay of %s between two occurrences. Repeat more often or raise DELAYLINE_HORIZON."
              .formatted(name, PrintableText.quoted(text), DurationFormat.of(dueTime.horizon())));
    }
    return dueTime.withinHorizon(first.get(), now, name, text).map(Optional::of);
  }

  private static ParseResult<Instant> checkUnit(String name, String text) {
    return DueTimeParser.checkUnit(name, InstantParser.parse(text).orElse(Instant.EPOCH));
  }
}
