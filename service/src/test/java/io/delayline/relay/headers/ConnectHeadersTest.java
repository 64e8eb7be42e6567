package io.delayline.relay.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.NOW;
import static io.delayline.relay.headers.RecordDecoderFixture.TIMESTAMP;
import static io.delayline.relay.headers.RecordDecoderFixture.accepted;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.rejected;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.delivery.OutgoingHeaders;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The headers that Kafka Connect's converters write, also for the columns of an outbox table. */
class ConnectHeadersTest {
  private static final RecordDecoder INDEXING =
      RecordDecoderFixture.CANCELLING.withIdIndex(TopicPatterns.ALL);

  /** Each cell is {@code name=value} without the prefix, or only the name for a null value. */
  private static SourceRecord row(String cells) {
    return row("delay-", cells);
  }

  private static SourceRecord row(String prefix, String cells) {
    return record(
        TIMESTAMP,
        Stream.of(cells.split(" "))
            .map(cell -> cell.split("=", 2))
            .map(cell ->
                cell.length == 1
                    ? new Header(prefix + cell[0], null)
                    : Header.of(prefix + cell[0], cell[1]))
            .toList());
  }

  private static DecodedRecord decode(String cells) {
    return INDEXING.decode(row(cells), NOW);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "topic=orders for=5s id until cancel=false",
        "topic=orders for=5s level retry failure partition replaces expires-after spread",
        "topic=orders for=5s every cron zone ends cancel=FALSE",
        "topic=\"orders\" for=\"5s\" id=null until=null retry=null every=null cancel=false"
      })
  void schedulesARowAsIfItHadNoNullOrFalseColumns(String cells) {
    DelayedMessage expected = accepted(row("topic=orders for=5s"));
    DelayedMessage message = accepted(row(cells));

    assertThat(message.id()).isEqualTo(expected.id());
    assertThat(message.target()).isEqualTo(expected.target());
    assertThat(message.hasProducerId()).isFalse();
    assertThat(Occurrence.is(message)).isFalse();
    assertThat(OutgoingHeaders.delivered(message))
        .usingRecursiveComparison()
        .isEqualTo(OutgoingHeaders.delivered(expected));
    assertThat(accepted(row("delay_", cells)).id()).isEqualTo(expected.id());
  }

  @Test
  void cancelsWithTheSameColumns() {
    assertThat(decode("topic=orders id=a until for cancel=true"))
        .isEqualTo(decode("topic=orders id=a cancel=true"))
        .isInstanceOf(IndexedRecord.class);
    assertThat(decode("topic=orders id=a until=1772359200000 for replaces cancel=true"))
        .isEqualTo(decode("topic=orders id=a until=1772359200000 cancel=true"))
        .isInstanceOf(CancelRecord.class);
  }

  @ParameterizedTest
  @CsvSource({
    "topic=orders id=a cancel=true, replaces=any",
    "topic=orders id=a until cancel=1, replaces=ANY",
    "topic=\"orders\" id=a cancel=true, replaces=\"any\"",
    "topic=orders id=a until=1772359200000 cancel=true, replaces=any"
  })
  void aCancelIgnoresTheDefaultOfAReplacesColumn(String cancel, String column) {
    assertThat(decode(column + " " + cancel))
        .isNotInstanceOf(DecodedRecord.Rejected.class)
        .isEqualTo(decode(cancel));
    assertThat(INDEXING.decode(row("delay_", cancel + " " + column), NOW))
        .isEqualTo(decode(cancel));
  }

  @Test
  void readAheadKnowsACancelByDueTimeDespiteAReplacesColumn() {
    SourceRecord byDue = row("topic=orders id=a until=1772359200000 cancel=true replaces=any");
    SourceRecord byId = row("topic=orders id=a cancel=true replaces=any");

    assertThat(DeferrableRecords.isDeferrable(byDue)).isTrue();
    assertThat(DeferrableRecords.isRequestById(byDue)).isFalse();
    assertThat(DeferrableRecords.isRequestById(byId)).isTrue();
  }

  /** An operator can resend the second with {@code delay-cancel: false}. */
  @ParameterizedTest
  @ValueSource(strings = {"cancel=false", "cancel"})
  void onlyACancelIgnoresAReplacesColumn(String cancel) {
    List<Header> headers = row("topic=orders id=a for=1h replaces=any " + cancel).headers();

    assertThat(HeaderNormalizer.contains(headers, "delay-replaces")).isTrue();
  }

  @Test
  void aStoredSeriesWithNullColumnsContinues() {
    DelayedMessage first =
        decode("topic=orders id=a every=1h cron until cancel=false")
            .messageToDeliver()
            .orElseThrow();

    assertThat(SeriesHeaderParser.recurrenceOf(first).orElseThrow().first()).contains(first.due());
  }

  @ParameterizedTest
  @CsvSource({
    "topic=orders id=a for=5s cancel, BAD_HEADER, has no value",
    "topic=orders id=a for=5s cancel=null, BAD_HEADER, expected 'true'",
    "topic=orders id=a for=5s cancel, BAD_HEADER, NOT NULL DEFAULT false",
    "topic=orders id=a for=5s cancel=null, BAD_HEADER, NOT NULL DEFAULT false",
    "topic=orders id=a until=1772359200000000, TOO_FAR, timestamptz",
    "topic=orders id=a cancel=true replaces=1772359200000, BAD_HEADER, not both",
    "topic for=5s, BAD_HEADER, has no value",
    "topic=orders for=5s reason, BAD_HEADER, is not known",
    "topic=orders id=a until cancel=false, MISSING_TIME, no due time",
    "topic=orders id cancel=true, BAD_ID, delay-id is missing",
    "topic=orders id=\"a\" for=1h, BAD_ID, JSON quotes",
    "topic=orders id=\"a\\\"b\" every=1h, BAD_ID, JSON quotes",
    "topic=orders id=\"a\" for=1h replaces=any, BAD_ID, JSON quotes",
    "topic=orders id=\"a\" retry=quick, BAD_ID, JSON quotes"
  })
  void rejectsWithTheCause(String cells, RejectReason reason, String cause) {
    Rejection rejection = rejected(INDEXING, row(cells));

    assertThat(rejection.reason()).isEqualTo(reason);
    assertThat(rejection.detail()).contains(cause);
  }

  /** The offset commits of all releases have to agree about these records. */
  @ParameterizedTest
  @CsvSource({"for=1h until, false", "for=1h until=null, false", "every=1h cancel=false, true"})
  void absentHeadersStillDecideWhetherARecordIsDeferrable(String cells, boolean deferrable) {
    assertThat(DeferrableRecords.isDeferrable(row(cells))).isEqualTo(deferrable);
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "\"a\"-\"b\"", "\"", "'a'"})
  void keepsAnIdThatIsNotJson(String id) {
    assertThat(accepted(row("topic=orders for=5s id=" + id)).id().delayId()).isEqualTo(id);
  }

  @Test
  void cancelsAndRetriesAnIdThatIsStoredWithQuotes() {
    var byId = (IndexedRecord) decode("topic=\"orders\" id=\"a\" cancel=true");
    IndexEntry unquoted = ((IndexedRecord) byId.next().orElseThrow()).entry();
    var byDue = (CancelRecord) decode("topic=orders id=\"a\" until=1772359200000 cancel=true");
    List<Header> retry =
        RecordDecoderFixture.toOrders(
            "delay-retry", "quick", "delay-id", "\"a\"", "delayed-id", "\"a\"@1");

    assertThat(byId.entry().key().delayId()).isEqualTo("\"a\"");
    assertThat(unquoted.key().delayId()).isEqualTo("a");
    assertThat(byDue.cancel().subject().id().delayId()).isEqualTo("\"a\"");
    assertThat(accepted(retry).id().delayId()).isEqualTo("\"a\"#1");
  }

  @Test
  void decodesAQuotedFailure() {
    var retry = accepted(row("topic=\"orders\" retry=\"quick\" failure=\"\\\"zo\\u00eb\\\"\""));

    assertThat(Header.lastText(OutgoingHeaders.delivered(retry), "delayed-first-failure"))
        .contains("\"zoë\"");
  }
}
