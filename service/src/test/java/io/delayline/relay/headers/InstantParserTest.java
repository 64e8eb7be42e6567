package io.delayline.relay.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.rejected;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.Fuzz;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class InstantParserTest {
  private static final Instant TEN_UTC = Instant.parse("2027-03-01T10:00:00Z");

  static List<String> spellings() {
    return List.of(
        "2027-03-01T10:00Z", // Java
        "2027-03-01T11:00+01:00[Europe/Berlin]",
        "2027-03-01T10:00Z[UTC]",
        "2027-03-01T11:00:00.000+0100",
        "Mon Mar 01 11:00:00 CET 2027",
        "Mon Mar 01 11:00:00 GMT+01:00 2027",
        "March 1, 2027, 7:00:00\u202fPM JST",
        "1.8038952E12",
        "2027-03-01 10:00:00 +0000 UTC", // Go
        "2027-03-01 18:00:00 +0800 CST m=+5400.000012345",
        "2027-03-01 15:45:00 +0545 +0545",
        "1.8038952e+12",
        "2027-03-01 10:00:00+00:00", // Python, MySQL
        "1803895200000.0",
        "1803895199999.25",
        "Mon Mar 01 2027 11:00:00 GMT+0100 (Mitteleuropäische Normalzeit)", // JavaScript
        "Mon, 01 Mar 2027 10:00:00 GMT",
        "2027-03-01T11:00:00.0000000+01:00", // .NET
        "2027-03-01 10:00:00Z",
        "/Date(1803895200000+0100)/",
        "2027-03-01 10:00:00 UTC", // Ruby
        "2027-03-01 05:00:00 -0500",
        "Mon, 01 Mar 2027 11:00:00.000000000 CET +01:00",
        "Monday, 01-Mar-2027 10:00:00 UTC", // PHP
        "2027-03-01 11:00:00.000000 Europe/Berlin",
        "2027-03-01 9:00:00.0 -01:00:00", // Rust
        "2027-03-01 10:00:00+00", // PostgreSQL
        "Mon Mar 01 10:00:00 2027 UTC",
        "Mon Mar  1 10:00:00 UTC 2027", // GNU date
        "Mon Mar  1 12:00:00 AM HST 2027",
        "Mon 01 Mar 2027 12:00:00 PM EET",
        "Mon  1 Mar 14:00:00 +04 2027",
        "2027-03-01T10:00:00,000000000+00:00",
        "1 Mar 2027 02:00 -0800 (PST)", // RFC 2822
        "2027-03-01T10:00:00Z[!Asia/Tokyo][u-ca=iso8601]", // RFC 9557
        "20270301T100000Z");
  }

  @ParameterizedTest
  @MethodSource("spellings")
  void readsWhatLanguagesPrint(String text) {
    assertThat(InstantParser.parse(text)).contains(TEN_UTC);
  }

  @ParameterizedTest
  @CsvSource({
    "2027-03-01 10:00:00, has no time zone",
    "Mon Mar  1 10:00:00 2027, has no time zone",
    "2027-03-01 10:00 PM, has no time zone",
    "2027-03-01, has no time of day",
    "1803895200.25, 'milliseconds, not seconds'",
    "1.8038952E9, 'milliseconds, not seconds'",
    "3/1/2027 10:00:00 AM +00:00, order of day and month",
    "Mon Mar 01 10:00:00 CST 2027, ambiguous or unknown time zone",
    "2027-03-01 10:00 GMT+1, ambiguous or unknown time zone",
    "2027-03-01 10:00:00+00 BC, ambiguous or unknown time zone",
    "2027-03-01T10:00Z[!u-ca=hebrew], unknown time zone",
    "2026-10-25 02:30 Europe/Berlin, clock change",
    "2026-03-29 02:30 Europe/Berlin, clock change",
    "2027-03-01T10:00+02:00[Europe/Berlin], contradicts",
    "Tue Mar 01 10:00:00 UTC 2027, weekday",
    "2027-03-01 13:00 PM UTC, not a valid date",
  })
  void namesTheCauseOfARejection(String text, String cause) {
    assertThat(rejected(toOrders("delay-until", text)).detail()).contains(cause);
  }

  @Test
  void readsRandomTimesInAnyZoneRoundedUp() {
    Random random = Fuzz.random(41);
    String[] zones = ZoneId.getAvailableZoneIds().stream().sorted().toArray(String[]::new);
    var go = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSSSS xx xx", Locale.ROOT);
    for (int i = Fuzz.inputs(1_000); i > 0; i--) {
      Instant exact = TEN_UTC.plusNanos(random.nextLong(1L << 58));
      ZonedDateTime time = exact.atZone(ZoneId.of(Fuzz.pick(random, zones)));
      for (String text : List.of(exact.toString(), time.toString(), go.format(time))) {
        assertThat(InstantParser.parse(text))
            .as(text)
            .contains(exact.plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS));
      }
      assertThat(InstantParser.parse(DateTimeFormatter.RFC_1123_DATE_TIME.format(time)))
          .contains(exact.truncatedTo(ChronoUnit.SECONDS));
    }
  }

  /** A format that a sender tried on one day must not fail on another. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "uuuu/M/d H:mm:ss xxx", // .NET in Chinese and Japanese
        "uuuu/M/d h:mm:ss a xxx",
        "uuuu/MM/dd KK:mm:ss a xx",
        "uuuu-M-d H:m:s xx", // fields that were concatenated without padding
        "uuuu-M-d'T'H:m:sXXX",
        "uuuu-ppM-ppd'T'ppH:mm:ssXXX",
        "uuuu-MM-dd'T'HH:mm:ssXXX'['VV']'",
        "uuuuMMdd'T'HHmmssXX",
        "EEE, d MMM uuuu H:mm:ss xx",
        "EEEE, dd-MMM-uuuu HH:mm:ss xx",
        "d MMMM uuuu 'at' h:mm:ss a xxx",
        "EEE MMM dd uuuu HH:mm:ss 'GMT'xx",
        "EEEE, MMMM d, uuuu, h:mm:ss a xxx",
        "MMM d, uuuu H:mm:ss xx",
        "EEE MMM ppd ppH:mm:ss xx uuuu",
        "EEE ppd MMM HH:mm:ss xx uuuu",
        "EEE MMM d HH:mm:ss uuuu xx",
      })
  void readsAFormatOnEveryDate(String pattern) {
    Random random = Fuzz.random(43);
    String[] zones = ZoneId.getAvailableZoneIds().stream().sorted().toArray(String[]::new);
    var format = DateTimeFormatter.ofPattern(pattern, Locale.ROOT);
    for (int day = 0; day < 366; day++) { // 2028 is a leap year.
      ZonedDateTime time =
          LocalDate.of(2028, 1, 1)
              .plusDays(day)
              .atStartOfDay(ZoneId.of(Fuzz.pick(random, zones)))
              .plusSeconds(random.nextInt(86_400));
      String text = format.withLocale(random.nextBoolean() ? Locale.US : Locale.UK).format(time);
      assertThat(InstantParser.parse(text)).as(text).contains(time.toInstant());
    }
  }

  /** Styles that abbreviate months with a period write May without one. */
  @ParameterizedTest
  @ValueSource(strings = {"Mon., Mar. 1, 2027, 10:00 UTC", "1 Mar. 2027 10:00 UTC"})
  void readsAbbreviationsWithAPeriod(String text) {
    assertThat(InstantParser.parse(text)).contains(TEN_UTC);
  }

  @Test
  void readsMutatedTextAsWholeMillisecondsOrRejectsIt() {
    Random random = Fuzz.random(42);
    String[] samples = spellings().toArray(String[]::new);
    for (int i = Fuzz.inputs(5_000); i > 0; i--) {
      String text = Fuzz.spliced(random, samples);
      InstantParser.parse(text)
          .ifPresent(time -> assertThat(time.getNano() % 1_000_000).as(text).isZero());
    }
  }

  @Test
  void roundsUpAMegabyteOfFraction() {
    assertThat(InstantParser.parse("2027-03-01T10:00:00." + "0".repeat(1 << 20) + "1Z"))
        .contains(TEN_UTC.plusMillis(1));
  }
}
