package io.delayline.relay.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.NOW;
import static io.delayline.relay.headers.RecordDecoderFixture.accepted;
import static io.delayline.relay.headers.RecordDecoderFixture.assertRejected;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.rejected;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Header;
import io.delayline.model.RejectReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The three time headers, each in every form, through the decoder. */
class DueTimeParserTest {
  private static final String UNTIL_FORMS =
      "; expected epoch milliseconds (1767225600000) or a date and time with an"
          + " offset (2026-01-01T00:00:00Z).";

  private final TimeZone before = TimeZone.getDefault();

  @AfterEach
  void restoreTimeZone() {
    TimeZone.setDefault(before);
  }

  @ParameterizedTest
  @CsvSource({
    "1767225600000, 2026-01-01T00:00:00Z",
    "01767225600001, 2026-01-01T00:00:00.001Z",
    "978307200000, 2001-01-01T00:00:00Z",
    "2026-01-01T00:00:00Z, 2026-01-01T00:00:00Z",
    "2026-01-01t00:00:00z, 2026-01-01T00:00:00Z",
    "2026-01-01T01:00:00+01:00, 2026-01-01T00:00:00Z",
    "2026-01-01T00:00:00-03:30, 2026-01-01T03:30:00Z",
    "2026-01-01T00:00:00-00:00, 2026-01-01T00:00:00Z",
    "2026-10-25T02:30:00+02:00, 2026-10-25T00:30:00Z",
    "2026-01-01T00:00:00.5Z, 2026-01-01T00:00:00.500Z",
    "2026-01-01T00:00:00.123Z, 2026-01-01T00:00:00.123Z",
    "2026-01-01T00:00:00.1230000000000Z, 2026-01-01T00:00:00.123Z",
    "2026-01-01T00:00:00.1230000000001Z, 2026-01-01T00:00:00.124Z",
    "2026-12-31T23:59:59.9991Z, 2027-01-01T00:00:00Z",
    "2024-02-29T00:00:00Z, 2024-02-29T00:00:00Z",
  })
  void untilIsEpochMillisOrAnInstantRoundedUp(String text, Instant due) {
    for (String zone : List.of("UTC", "Europe/Berlin", "America/St_Johns", "Asia/Kathmandu")) {
      TimeZone.setDefault(TimeZone.getTimeZone(zone));
      assertThat(accepted(toOrders("delay-until", text)).due()).as(zone).isEqualTo(due);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        " ",
        "-1",
        "NaN",
        "Infinity",
        "0x10",
        "+1767225600000",
        "1_767_225_600_000",
        "١٧٦٧٢٢٥٦٠٠٠٠٠",
        "tomorrow",
        "5s",
        "2026-01-01",
        "2026-01-01T00:00:00",
        "2026-10-25T02:30:00",
        "2026-01-01T00:00:00.Z",
        "2026-02-30T00:00:00Z",
        "2025-02-29T00:00:00Z",
        "2026-13-01T00:00:00Z",
        "2026-01-01T24:00:00Z",
        "2026-01-01T23:59:60Z",
        "2026-01-01T00:00:00+25:00",
        "+12026-01-01T00:00:00Z",
        "26-01-01T00:00:00Z",
      })
  void rejectsMalformedDelayUntil(String text) {
    var rejection = rejected(toOrders("delay-until", text));
    assertThat(rejection.reason()).isEqualTo(RejectReason.BAD_TIME);
    assertThat(rejection.detail())
        .startsWith("delay-until is '" + text + "', which ")
        .endsWith(UNTIL_FORMS);
  }

  @Test
  void rejectsTimesBefore2001() {
    assertRejected(
        toOrders("delay-until", "1767225600"),
        RejectReason.BAD_TIME,
        "delay-until is '1767225600', which reads as 1970-01-21T10:53:45.600Z, before 2001. Use"
            + " epoch milliseconds, not seconds.");
    assertRejected(
        toOrders("delay-until", "1999-12-31T23:59:59Z"),
        RejectReason.BAD_TIME,
        "delay-until is '1999-12-31T23:59:59Z', which reads as 1999-12-31T23:59:59Z, before 2001."
            + " Check the year.");
    for (String early : List.of("0", "978307199999", "2000-12-31T23:59:59.999Z")) {
      assertThat(rejected(toOrders("delay-until", early)).reason())
          .isEqualTo(RejectReason.BAD_TIME);
    }
  }

  @Test
  void acceptsDueTimesUpToHorizon() {
    Instant latest = NOW.plus(Duration.ofDays(400));
    String last = Long.toString(latest.toEpochMilli());
    assertThat(accepted(toOrders("delay-until", last)).due()).isEqualTo(latest);

    String beyond = Long.toString(latest.toEpochMilli() + 1);
    assertRejected(
        toOrders("delay-until", beyond),
        RejectReason.TOO_FAR,
        "delay-until is '%s', which is due at %s; the maximum delay is 400d (until"
                .formatted(beyond, latest.plusMillis(1))
            + " 2027-02-19T12:00:00.500Z). Use an earlier time or raise DELAYLINE_HORIZON.");
  }

  @ParameterizedTest
  @CsvSource({
    "delay-until, 9223372036854775807",
    "delay-until, 9223372036854775808",
    "delay-until, 99999999999999999999999999",
    "delay-until, 1767225600000000",
    "delay-until, 9999-12-31T23:59:59Z",
    "delay-for, 401d",
    "delay-for, 9223372036854775807ms",
    "delay-for, 99999999999999999999d",
    "delay-for, P106751991168D",
  })
  void rejectsHugeValuesWithoutOverflow(String header, String text) {
    assertThat(rejected(toOrders(header, text)).reason()).isEqualTo(RejectReason.TOO_FAR);
  }

  @Test
  void acceptsOverdueRecords() {
    Instant longAgo = NOW.minus(Duration.ofDays(5_000));
    assertThat(accepted(record(longAgo, toOrders("delay-for", "1s"))).due())
        .isEqualTo(longAgo.plusSeconds(1));
    assertThat(accepted(toOrders("delay-until", "2002-01-01T00:00:00Z")).due()).isBefore(NOW);
  }

  @Test
  void anAbsoluteTimeNeedsNoTimestamp() {
    var record = record(Instant.ofEpochMilli(-1), toOrders("delay-until", "1767225600000"));
    assertThat(accepted(record).due()).isEqualTo(Instant.parse("2026-01-01T00:00:00Z"));
  }

  @Test
  void rejectsMissingTime() {
    assertRejected(
        toOrders("wait-for", "5s"),
        RejectReason.MISSING_TIME,
        "The record has no due time. Set one of delay-until, delay-for, delay-level or"
            + " delay-retry.");
  }

  @ParameterizedTest
  @CsvSource({
    "delay-for, delay-until, delay-until and delay-for",
    "delay-level, delay-until, delay-until and delay-level",
    "delay-level, delay-for, delay-for and delay-level",
    "delay-retry, delay-for, delay-for and delay-retry",
  })
  void moreThanOneTimeIsAmbiguous(String one, String other, String names) {
    List<Header> headers = toOrders(one, "1", other, "1");
    assertRejected(
        headers,
        RejectReason.AMBIGUOUS_TIME,
        "The record has more than one due time (%s). Keep exactly one of these headers."
            .formatted(names));
  }

  @ParameterizedTest
  @CsvSource({
    "1772359200000000, microseconds",
    "1.7723592E15, microseconds",
    "1772359200000000000, nanoseconds"
  })
  void namesASmallerUnitWhereverATimeIsGiven(String time, String unit) {
    var timestamp = InstantParser.parse(time).orElseThrow();
    var records =
        List.of(
            record(NOW, toOrders("delay-until", time)),
            record(NOW, toOrders("delay-id", "a", "delay-cancel", "true", "delay-until", time)),
            record(NOW, toOrders("delay-id", "a", "delay-for", "1h", "delay-replaces", time)),
            record(NOW, toOrders("delay-id", "a", "delay-every", "1h", "delay-until", time)),
            record(NOW, toOrders("delay-id", "a", "delay-every", "1h", "delay-ends", time)),
            record(timestamp, toOrders("delay-for", "1h")));

    assertThat(records)
        .map(record -> rejected(RecordDecoderFixture.CANCELLING, record))
        .allSatisfy(rejection -> {
          assertThat(rejection.reason()).isEqualTo(RejectReason.TOO_FAR);
          assertThat(rejection.detail())
              .contains("epoch " + unit + " (2026-03-01T10:00:00Z)", "milliseconds: 1772359200000.")
              .doesNotContain("HORIZON");
        });
  }
}
