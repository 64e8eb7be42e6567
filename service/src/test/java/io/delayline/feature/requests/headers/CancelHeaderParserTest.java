package io.delayline.feature.requests.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.CANCELLING;
import static io.delayline.relay.headers.RecordDecoderFixture.NOW;
import static io.delayline.relay.headers.RecordDecoderFixture.TIMESTAMP;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.rejected;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.intake.ConsumerRetryMetrics;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CancelHeaderParserTest {
  private static final Instant OLD = Instant.parse("2026-01-16T00:00:00Z");
  private static final CancelKey SUBJECT = new CancelKey("orders", new MessageId("a", OLD));

  private static final RecordPosition WRITTEN = RecordPosition.of(record(TIMESTAMP, toOrders()));

  private static DecodedRecord decode(String... namesAndTexts) {
    return CANCELLING.decode(record(TIMESTAMP, toOrders(namesAndTexts)), NOW);
  }

  @Test
  void aCancelNamesTheMessageByTargetIdAndTime() {
    assertThat(
            decode("delay-cancel", "true", "delay-id", "a", "delay-until", "2026-01-16T00:00:00Z"))
        .isEqualTo(
            new CancelRecord(
                new CancelRequest(SUBJECT, WRITTEN, Optional.empty()), Optional.empty()));
  }

  @Test
  void decodesReplacementAsCancelAndMessage() {
    DecodedRecord decoded =
        decode("delay-replaces", "1768521600000", "delay-id", "a", "delay-for", "3d");
    DelayedMessage message = decoded.messageToDeliver().orElseThrow();
    assertThat(message.due()).isEqualTo(TIMESTAMP.plus(Duration.ofDays(3)));
    assertThat(decoded)
        .isEqualTo(
            new CancelRecord(
                new CancelRequest(SUBJECT, WRITTEN, Optional.of(message.id())),
                Optional.of(message)));
  }

  @ParameterizedTest
  @CsvSource({"1, true", "0, false", "'\"1\"', true"})
  void readsTheBooleanOfAnOutboxTableThatStoresANumber(String number, String word) {
    Function<String, DecodedRecord> decoded =
        value ->
            CANCELLING.decode(
                record(
                    TIMESTAMP,
                    toOrders(
                        "delay-cancel", value, "delay-id", "a", "delay-until", "1768521600000")),
                TIMESTAMP);

    assertThat(decoded.apply(number))
        .isExactlyInstanceOf(decoded.apply(word).getClass())
        .isNotInstanceOf(DecodedRecord.Rejected.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          delay-cancel=yes delay-id=a delay-until=1768521600000             | BAD_HEADER | expected 'true'
          delay-cancel=true delay-replaces=1 delay-id=a delay-until=1768521600000 | BAD_HEADER | not both
          delay-cancel=true delay-id=a delay-for=5s                         | BAD_TIME   | needs delay-until
          delay-cancel=true delay-until=1768521600000                       | BAD_ID     | delay-id is missing
          delay-replaces=1768521600000 delay-for=5s                         | BAD_ID     | delay-id is missing
          delay-cancel=true delay-id=delay-0-7 delay-until=1768521600000    | BAD_ID     | write the message with a delay-id
          delay-cancel=true delay-id=delay-0-7#3 delay-until=1768521600000  | BAD_ID     | write the message with a delay-id
          delay-replaces=1768521600000 delay-id=a delay-until=1768521600000 | BAD_TIME   | due a millisecond later
          delay-replaces=1768521600 delay-id=a delay-for=5s                 | BAD_TIME   | milliseconds, not seconds
          delay-cancel=true delay-id=a delay-retry=quick                    | BAD_HEADER | delay-retry cannot be combined
          delay-replaces=1768521600000 delay-id=a delay-retry=quick         | BAD_HEADER | Send separate records
          delay-replaces=tomorrow delay-id=a delay-for=5s                   | BAD_TIME   | delay-replaces is 'tomorrow'
          """)
  void rejectsInvalidCancelHeaders(String headers, RejectReason reason, String part) {
    String[] namesAndTexts = headers.split("[ =]");
    var rejection = rejected(CANCELLING, record(TIMESTAMP, toOrders(namesAndTexts)));
    assertThat(rejection.reason()).isEqualTo(reason);
    assertThat(rejection.detail()).contains(part);
  }

  @ParameterizedTest
  @ValueSource(strings = {"delay-cancel", "delay-replaces"})
  void rejectsCancelHeadersWhenDisabled(String name) {
    SourceRecord record =
        record(TIMESTAMP, toOrders(name, "true", "delay-id", "a", "delay-until", "1768521600000"));
    assertThat(rejected(record).reason()).isEqualTo(RejectReason.BAD_HEADER);
    assertThat(rejected(record).detail()).contains("'" + name + "' is not known");
  }

  /** The producer's id alone is shared by the failed record and all its retries. */
  @Test
  void cancelsRetryByIdWithAttemptSuffix() {
    DelayedMessage retry =
        decode("delay-retry", "quick", "delay-id", "a").messageToDeliver().orElseThrow();
    String due = Long.toString(retry.due().toEpochMilli());
    assertThat(decode("delay-cancel", "true", "delay-id", "a#1", "delay-until", due))
        .isEqualTo(
            new CancelRecord(
                new CancelRequest(new CancelKey("orders", retry.id()), WRITTEN, Optional.empty()),
                Optional.empty()));
  }

  @Test
  void retryAtAnExactTimeKeepsItsAttemptWithinItsPolicy() {
    Function<String, DecodedRecord> afterAttempt =
        attempt ->
            decode(
                "delay-retry",
                "quick",
                "delay-id",
                "a",
                "delay-until",
                "1768521600000",
                "delayed-attempt",
                attempt);
    assertThat(afterAttempt.apply("1").messageToDeliver().orElseThrow().id())
        .isEqualTo(new MessageId("a#2", OLD));
    assertThat(((DecodedRecord.Rejected) afterAttempt.apply("99")).rejection().reason())
        .isEqualTo(RejectReason.RETRIES_EXHAUSTED);
  }

  /** Its policy is not checked, so counting it would also let a sender add labels. */
  @Test
  void movedRetryIsNotCountedAsAFailure() {
    SourceRecord moved =
        record(
            TIMESTAMP,
            toOrders(
                "delay-retry",
                "removed",
                "delay-id",
                "a",
                "delay-replaces",
                "any",
                "delay-until",
                "1768521600000",
                "delayed-attempt",
                "2"));
    DecodedRecord decoded = CANCELLING.withIdIndex(TopicPatterns.ALL).decode(moved, TIMESTAMP);
    var registry = new SimpleMeterRegistry();
    new ConsumerRetryMetrics(registry, Map.of(), new RateLimitedLogger(() -> 0, _ -> {}))
        .onDecoded(moved, decoded, TIMESTAMP);
    assertThat(decoded.messageToDeliver().orElseThrow().id()).isEqualTo(new MessageId("a#3", OLD));
    assertThat(registry.getMeters()).isEmpty();
  }

  /** Such a cancel would also affect messages that are not written yet. */
  @Test
  void rejectsFutureTimestampPastCancelDeadline() {
    var headers = toOrders("delay-cancel", "true", "delay-id", "a", "delay-until", "1768521600000");
    assertThat(rejected(CANCELLING, record(OLD, headers)).detail())
        .startsWith("The record's timestamp is 2026-01-16T00:00:00Z, which is in the future");
    assertThat(CANCELLING.decode(record(OLD.minusSeconds(6), headers), NOW))
        .as("it covers no more than could be cancelled anyway")
        .isInstanceOf(CancelRecord.class);
  }

  /** Every message would count as written after the cancel, and would be delivered. */
  @Test
  void rejectsTimestampBefore2001() {
    var headers = toOrders("delay-cancel", "true", "delay-id", "a", "delay-until", "1768521600000");
    for (long millis : new long[] {-1, 0}) {
      assertThat(rejected(CANCELLING, record(Instant.ofEpochMilli(millis), headers)).detail())
          .startsWith("The record's timestamp is " + millis + ", before 2001");
    }
  }

  /** The cancel would count as too late, and block its partition until the window begins. */
  @Test
  void reportsProducerClockMinutesAhead() {
    String due = Long.toString(NOW.plusSeconds(90).toEpochMilli());
    var headers = toOrders("delay-cancel", "true", "delay-id", "a", "delay-until", due);
    assertThat(rejected(CANCELLING, record(NOW.plusSeconds(120), headers)).detail())
        .contains("Fix the producer's clock");
  }

  /** The cancel is too late by any clock, but the replacement must still be delivered. */
  @ParameterizedTest
  @ValueSource(ints = {1, 60})
  void toleratesProducerSkewShortlyBeforeDueTime(int secondsAhead) {
    String due = Long.toString(NOW.plusSeconds(10).toEpochMilli());
    var headers = toOrders("delay-replaces", due, "delay-id", "a", "delay-for", "1h");
    assertThat(CANCELLING.decode(record(NOW.plusSeconds(secondsAhead), headers), NOW))
        .isInstanceOf(CancelRecord.class);
  }
}
