package io.delayline.relay.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.CANCELLING;
import static io.delayline.relay.headers.RecordDecoderFixture.NOW;
import static io.delayline.relay.headers.RecordDecoderFixture.TIMESTAMP;
import static io.delayline.relay.headers.RecordDecoderFixture.accepted;
import static io.delayline.relay.headers.RecordDecoderFixture.headers;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.rejected;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.model.Spread;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.delivery.OutgoingHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class SpreadHeaderTest {
  private static final Instant BASE = Instant.parse("2026-01-16T09:00:00.250Z");
  private static final Instant DUE =
      BASE.plus(Spread.offset("orders", "order-7", Duration.ofHours(1)));

  @ParameterizedTest
  @CsvFileSource(resources = "/spread-offsets.txt", delimiter = '|')
  void addsThePinnedOffset(String topic, String id, int window, int offset) {
    DelayedMessage message =
        accepted(
            headers(
                "delay-topic",
                topic,
                "delay-id",
                id,
                "delay-until",
                BASE.toString(),
                "delay-spread",
                window + "s"));

    assertThat(message.id()).isEqualTo(new MessageId(id, BASE.plusSeconds(offset)));
  }

  @Test
  void usesTheOriginWithoutAnId() {
    assertThat(accepted(toOrders("delay-level", "2", "delay-spread", " '1h' ")).due())
        .isEqualTo(
            TIMESTAMP
                .plusSeconds(5)
                .plus(Spread.offset("orders", "delay-7-42", Duration.ofHours(1))));
  }

  @Test
  void fillsTheWindowEvenly() {
    int[] perSecond = new int[60];
    for (int i = 0; i < 60_000; i++) {
      perSecond[(int) Spread.offset("orders", "order-" + i, Duration.ofMinutes(1)).toSeconds()]++;
    }

    assertThat(Arrays.stream(perSecond)).allMatch(count -> count > 850 && count < 1150);
  }

  @Test
  void deliversTheResultingTimeWithoutTheHeader() {
    List<Header> delivered = OutgoingHeaders.delivered(accepted(spread()));

    assertThat(delivered)
        .extracting(header -> header.name() + "=" + header.text())
        .contains("delayed-id=order-7@" + DUE.toEpochMilli(), "delayed-until=" + DUE.toEpochMilli())
        .noneMatch(text -> text.startsWith("delay-"));
  }

  @Test
  void indexesTheResultingTime() {
    DecodedRecord decoded =
        CANCELLING.withIdIndex(new TopicPatterns(List.of("orders"))).decode(spread(), NOW);

    assertThat(((IndexedRecord) decoded).entry().scheduled())
        .contains(new MessageId("order-7", DUE));
  }

  @Test
  void spreadsAReplacementButNotTheTimeThatItNames() {
    var decoded = (CancelRecord) CANCELLING.decode(spread("delay-replaces", BASE.toString()), NOW);

    assertThat(decoded.cancel().subject().id().due()).isEqualTo(BASE);
    assertThat(decoded.replacement().orElseThrow().due()).isEqualTo(DUE);
    assertThat(rejected(CANCELLING, spread("delay-replaces", DUE.toString())).detail())
        .startsWith("delay-replaces equals this record's own due time");
  }

  @Test
  void appliesTheHorizonToTheResultingTime() {
    Instant latest = NOW.plus(Duration.ofDays(400)).minus(BASE.until(DUE));

    assertThat(accepted(withStart(latest)).due()).isEqualTo(NOW.plus(Duration.ofDays(400)));
    assertThat(rejected(withStart(latest.plusMillis(1))).reason()).isEqualTo(RejectReason.TOO_FAR);
  }

  /** Replicas of 0.2.0 must agree, and spread only makes a record less urgent. */
  @Test
  void doesNotChangeWhichRecordsAreDeferrable() {
    assertThat(
            DeferrableRecords.isDeferrable(
                record(TIMESTAMP, toOrders("delay-for", "15m", "delay-spread", "1d"))))
        .isFalse();
    assertThat(
            DeferrableRecords.isDeferrable(
                record(TIMESTAMP, toOrders("delay-for", "16m", "delay-spread", "1s"))))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          delay-for=1m;delay-spread=0s | BAD_TIME | from 1s to 1d
          delay-for=1m;delay-spread=999ms | BAD_TIME | from 1s to 1d
          delay-for=1m;delay-spread=86400001ms | BAD_TIME | from 1s to 1d
          delay-for=1m;delay-spread=60 | BAD_TIME | has no unit
          delay-for=1m;delay-spread=-1h | BAD_TIME | is negative
          delay-spread=1h | MISSING_TIME | Set one of delay-until
          delay-retry=quick;delay-spread=1h | BAD_HEADER | jitter
          delay-id=a;delay-cancel=true;delay-spread=1h | BAD_HEADER | cancel by id alone
          delay-id=a;delay-cancel=true;delay-until=2026-02-01T00:00Z;delay-spread=1h | BAD_HEADER | includes the offset
          """)
  void namesTheCauseAndTheFix(String headers, RejectReason reason, String detail) {
    Rejection rejection = rejected(CANCELLING, record(TIMESTAMP, toOrders(headers.split("[;=]"))));

    assertThat(rejection.reason()).isEqualTo(reason);
    assertThat(rejection.detail()).contains(detail);
  }

  private static List<Header> withStart(Instant start) {
    return toOrders("delay-id", "order-7", "delay-until", start.toString(), "delay-spread", "1h");
  }

  private static SourceRecord spread(String... more) {
    List<Header> headers = withStart(BASE);
    headers.addAll(headers(more));
    return record(TIMESTAMP, headers);
  }
}
