package io.delayline.feature.requests.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.NOW;
import static io.delayline.relay.headers.RecordDecoderFixture.TIMESTAMP;
import static io.delayline.relay.headers.RecordDecoderFixture.headers;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.rejected;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.ChunkReference;
import io.delayline.model.Header;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.relay.headers.RecordDecoderFixture;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IdIndexHeaderParserTest {
  private static final RecordDecoder DECODER =
      RecordDecoderFixture.CANCELLING.withIdIndex(new TopicPatterns(List.of("orders")));

  @ParameterizedTest
  @CsvSource({
    "audit, delay-id a delay-cancel true, MISSING_TIME, DELAYLINE_ID_INDEX",
    "audit, delay-id a delay-replaces any delay-for 1h, BAD_TIME, DELAYLINE_ID_INDEX",
    "orders, delay-cancel true, BAD_ID, delay-id is missing",
    "orders, delay-replaces any delay-for 1h, BAD_ID, delay-id is missing",
    "orders, delay-id delay-1-2 delay-cancel true delay-until 2026-02-01T00:00Z, BAD_ID, was"
        + " generated",
    "orders, delay-id a delay-cancel maybe, BAD_HEADER, expected",
    "orders, delay-id a delay-cancel true delay-replaces 1768521600000, BAD_HEADER, not both",
    "orders, delay-id a delay-replaces any, MISSING_TIME, no due time"
  })
  void rejectsInvalidRequests(String topic, String more, RejectReason reason, String detail) {
    List<Header> headers = headers(("delay-topic " + topic + " " + more).split(" "));
    Rejection rejection = rejected(DECODER, record(TIMESTAMP, headers));
    assertThat(rejection.reason()).isEqualTo(reason);
    assertThat(rejection.detail()).contains(detail);
  }

  /** The last id is the one that would be generated for this very record. */
  @ParameterizedTest
  @ValueSource(strings = {"delay-1-2", "delay-2026-12", "delay-7-42"})
  void cancelsAProducersIdThatLooksLikeAPosition(String id) {
    DecodedRecord message =
        DECODER.decode(record(TIMESTAMP, toOrders("delay-id", id, "delay-for", "1h")), NOW);
    DecodedRecord cancel =
        DECODER.decode(record(TIMESTAMP, toOrders("delay-id", id, "delay-cancel", "true")), NOW);
    assertThat(List.of(message, cancel)).hasOnlyElementsOfType(IndexedRecord.class);
    var chunks = new ChunkReference("hash", 1, 1, Instant.EPOCH);
    assertThat(message.messageToDeliver().orElseThrow().storedIn(chunks))
        .matches(CancellationCheck::canBeCancelled);
  }

  @Test
  void cancelsAnIdThatEndsInADateByDueTime() {
    var cancel =
        toOrders(
            "delay-id", "delay-2026-12", "delay-cancel", "true", "delay-until", "1780000000000");
    assertThat(DECODER.decode(record(TIMESTAMP, cancel), NOW)).isInstanceOf(CancelRecord.class);
  }

  @Test
  void rejectsAnIdThatIsTooLong() {
    List<Header> cancel = toOrders("delay-id", "x".repeat(257), "delay-cancel", "true");
    assertThat(rejected(DECODER, record(TIMESTAMP, cancel)).reason())
        .isEqualTo(RejectReason.BAD_ID);
  }

  @Test
  void acceptsTimestampsUpToAMinuteAhead() {
    List<Header> cancel = toOrders("delay-id", "a", "delay-cancel", "true");
    assertThat(DECODER.decode(record(NOW.plusSeconds(60), cancel), NOW))
        .isInstanceOf(IndexedRecord.class);
    assertThat(rejected(DECODER, record(NOW.plusMillis(60_001), cancel)).detail())
        .contains("in the future");
  }

  @Test
  void indexesAReplacementByDueTimeAsAnOrdinaryMessage() {
    var record =
        record(
            TIMESTAMP,
            toOrders("delay-id", "a", "delay-for", "1h", "delay-replaces", "2026-02-01T00:00:00Z"));
    var indexed = (IndexedRecord) DECODER.decode(record, NOW);
    assertThat(indexed.entry().kind()).isEqualTo(IndexEntry.EntryKind.MESSAGE);
    var plain = (CancelRecord) RecordDecoderFixture.CANCELLING.decode(record, NOW);
    CancelRequest cancel = plain.cancel();
    var withIndex =
        new CancelRequest(
            cancel.subject(), cancel.position(), cancel.replacement(), true, cancel.hasKey());
    assertThat(indexed.next()).contains(new CancelRecord(withIndex, plain.replacement()));
  }
}
