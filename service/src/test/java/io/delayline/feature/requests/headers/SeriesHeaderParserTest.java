package io.delayline.feature.requests.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.CANCELLING;
import static io.delayline.relay.headers.RecordDecoderFixture.NOW;
import static io.delayline.relay.headers.RecordDecoderFixture.ORIGIN;
import static io.delayline.relay.headers.RecordDecoderFixture.TIMESTAMP;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.rejected;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.Recurrence;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.delivery.OutgoingHeaders;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.MessageDecoder;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.relay.headers.RecordDecoderFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The definitions are written on Thursday, 2026-01-15, at 11:59:58.123 UTC. */
class SeriesHeaderParserTest {
  private static final TopicPatterns INDEXED = new TopicPatterns(List.of("orders"));
  private static final RecordDecoder DECODER = CANCELLING.withIdIndex(INDEXED);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          every=15m | 01-15T12:14:58.123 01-15T12:29:58.123
          every=10s;for=0s | 01-15T11:59:58.123 01-15T12:00:08.123
          every=1h;for=5m | 01-15T12:04:58.123 01-15T13:04:58.123
          every=1h;until=2026-02-01T00:30Z | 02-01T00:30:00 02-01T01:30:00
          every=1h;until=2020-02-01T00:30Z | 01-15T12:30:00 01-15T13:30:00
          every=1h;until=2026-01-15T10:59:58.123Z | 01-15T11:59:58.123 01-15T12:59:58.123
          every=1h;until=2026-01-15T12:00Z;ends=2026-01-15T13:00Z | 01-15T12:00:00
          every=1h;until=2026-01-15T12:00Z;ends=2026-01-15T13:00:00.001Z | 01-15T12:00:00 01-15T13:00:00
          every=1h;for=0s;replaces=any;expires-after=1m;ends=2999-01-01T00:00Z | 01-15T11:59:58.123 01-15T12:59:58.123
          cron=* * * * * | 01-15T12:00:00 01-15T12:01:00
          cron=0 9 * * MON-FRI;zone=Europe/Berlin | 01-16T08:00:00 01-19T08:00:00
          cron="0  9 * jan,Feb mon-Fri" ;zone= utc | 01-16T09:00:00 01-19T09:00:00
          cron=0 9 * * *;until=2026-03-01T09:00Z | 03-01T09:00:00 03-02T09:00:00
          cron=0 9 * * *;until=2020-03-01T09:00Z | 01-16T09:00:00 01-17T09:00:00
          cron=0 9 * * *;for=2d | 01-18T09:00:00 01-19T09:00:00
          cron=0 0 * * 0 | 01-18T00:00:00 01-25T00:00:00
          cron=0 0 * * 7 | 01-18T00:00:00 01-25T00:00:00
          cron=0 0 * * SUN-SUN | 01-18T00:00:00 01-25T00:00:00
          cron=0 0 * * SAT-SUN | 01-17T00:00:00 01-18T00:00:00
          cron=0 0 * * 6-0 | 01-17T00:00:00 01-18T00:00:00
          cron=0 0 * * SUN-MON | 01-18T00:00:00 01-19T00:00:00
          cron=0 0 * * SUN/2 | 01-17T00:00:00 01-18T00:00:00
          cron=0 0 * * 0-7 | 01-16T00:00:00 01-17T00:00:00
          cron=0 0 * * */2 | 01-17T00:00:00 01-18T00:00:00
          cron=5/20 * * * * | 01-15T12:05:00 01-15T12:25:00
          cron=00 09 31 * * | 01-31T09:00:00 03-31T09:00:00
          cron=0 0 29 2,3 * | 03-29T00:00:00 2027-03-29T00:00:00
          cron=0 0 L * * | 01-31T00:00:00 02-28T00:00:00
          cron=0 0 20,l * * | 01-20T00:00:00 01-31T00:00:00
          cron=0 0 * * mon#1 | 02-02T00:00:00 03-02T00:00:00
          cron=0 0 * * MON#5 | 03-30T00:00:00 06-29T00:00:00
          cron=0 0 * * SUN#1,friL | 01-30T00:00:00 02-01T00:00:00
          cron=0 0 * * MON#3,TUE | 01-19T00:00:00 01-20T00:00:00
          cron=0 0 1 JUL * | 07-01T00:00:00 2027-07-01T00:00:00
          cron=@hourly | 01-15T12:00:00 01-15T13:00:00
          cron=@Daily | 01-16T00:00:00 01-17T00:00:00
          cron=@weekly | 01-18T00:00:00 01-25T00:00:00
          cron=@monthly | 02-01T00:00:00 03-01T00:00:00
          cron=@yearly | 2027-01-01T00:00:00 2028-01-01T00:00:00
          """)
  void findsTheFirstTwoOccurrences(String headers, String times) {
    List<Instant> expected =
        Stream.of(times.split(" "))
            .map(time -> Instant.parse((time.startsWith("20") ? "" : "2026-") + time + "Z"))
            .toList();

    assertThat(series(headers, TIMESTAMP).allAfter(Instant.MIN).limit(2)).isEqualTo(expected);
    assertThat(first(headers, TIMESTAMP).due()).isEqualTo(expected.getFirst());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          every=9999ms | BAD_TIME | at least 10s
          every=15 | BAD_TIME | has no unit
          every=1 month | BAD_TIME | whose length varies
          every=401d;for=0s | TOO_FAR | raise DELAYLINE_HORIZON
          every=99999999999999999999d;for=99999999999999999999d | TOO_FAR | raise DELAYLINE_HORIZON
          cron=@daily;for=99999999999999999999d | TOO_FAR | after the year 9999
          every=1h;for=401d | TOO_FAR | Use an earlier time
          every=1h;cron=* * * * * | AMBIGUOUS_TIME | delay-every and delay-cron
          every=1h;for=1s;until=2026-02-01T00:00Z | AMBIGUOUS_TIME | delay-until and delay-for
          every=1h;until=tomorrow | BAD_TIME | delay-until is 'tomorrow'
          every=1h;expires-after=0s | BAD_TIME | delay-expires-after is zero
          every=1h;level=1 | BAD_HEADER | delay-until or delay-for
          every=1h;retry=quick | BAD_HEADER | cannot have delay-retry
          every=1h;cancel=true | BAD_HEADER | To stop a series
          every=1h;replaces=2026-02-01T00:00Z | BAD_HEADER | Remove that header
          every=1h;token=0 | BAD_HEADER | 'delay-token'
          for=1h;token=0 | BAD_HEADER | 'delay-token'
          every=1h;spread=2d | BAD_TIME | from 1s to 1d
          every=1h;zone=Europe/Berlin | BAD_HEADER | requires delay-cron
          for=1h;zone=Europe/Berlin | BAD_HEADER | requires delay-cron
          for=1h;ends=2026-02-01T00:00Z | BAD_HEADER | delay-expires-after
          every=1h;ends=30d | BAD_TIME | delay-ends is '30d'
          every=1h;ends=1803895200 | BAD_TIME | not seconds
          cron=@daily;zone=CST | BAD_TIME | several meanings
          cron=@daily;zone=CET | BAD_TIME | is not a region
          cron=@daily;zone=+01:00 | BAD_TIME | daylight saving
          cron=@daily;zone=GMT+1 | BAD_TIME | is not a region
          cron=@daily;zone=europe/berlin | BAD_TIME | did you mean Europe/Berlin?
          cron=@daily;zone=America/New York | BAD_TIME | did you mean America/New_York?
          cron=0 0 9 * * MON | BAD_TIME | Leave out seconds
          cron=0 0 9 ? * MON 2027 | BAD_TIME | five fields
          cron=0 9 * * | BAD_TIME | five fields
          cron=TZ=UTC 0 9 * * * | BAD_TIME | Put the zone into delay-zone
          cron=0 9 * * * Europe/Berlin | BAD_TIME | Put the zone into delay-zone
          cron=America/Argentina/Salta 0 9 * * * | BAD_TIME | Put the zone into delay-zone
          cron=0 9 * * * TZ=Asia/Tokyo | BAD_TIME | Put the zone into delay-zone
          cron=0 9 * * * CEST | BAD_TIME | Put the zone into delay-zone
          cron=0 9 * * * +01:00 | BAD_TIME | Put the zone into delay-zone
          cron=0 9 * * * UTC+1 | BAD_TIME | Put the zone into delay-zone
          cron=@daily Europe/Berlin | BAD_TIME | Put the zone into delay-zone
          cron=0 0 9 * OCT SAT | BAD_TIME | Leave out seconds
          cron=0 9 * * * /usr/bin/report | BAD_TIME | Leave out seconds
          cron=@reboot | BAD_TIME | Write five fields
          cron=@every 5m | BAD_TIME | use delay-every
          cron=0 9 ? * MON | BAD_TIME | Write * for ?
          cron=0 9 L-2 * * | BAD_TIME | L for the last day
          cron=0 9 LW * * | BAD_TIME | not supported
          cron=0 L * * * | BAD_TIME | 'L' as its hour
          cron=0 9 15W * * | BAD_TIME | Quartz
          cron=0 9 * * 5L | BAD_TIME | Write FRIL, or THUL if you count as Quartz does.
          cron=0 9 * * 1#2 | BAD_TIME | Write MON#2, or SUN#2 if you count as Quartz does.
          cron=0 9 * * 7L | BAD_TIME | Write SUNL, or SATL if
          cron=0 9 * * 0#1 | BAD_TIME | Write SUN#1.
          cron=0 9 * * L | BAD_TIME | FRIL for the last Friday
          cron=0 9 * * L5 | BAD_TIME | FRIL for the last Friday
          cron=0 9 * * JULL | BAD_TIME | 'JULL' as its day of the week
          cron=0 9 * * MON#0 | BAD_TIME | MON#1 to MON#5
          cron=0 9 * * MON#6 | BAD_TIME | MON#1 to MON#5
          cron=0 9 * * MON-FRI#1 | BAD_TIME | MON#1 to MON#5
          cron=0 9 * FEB MON#5 | BAD_TIME | no match in some years
          cron=0 9 * JAN MON#5 | BAD_TIME | as in MONL
          cron=0 9 L * FRI | BAD_TIME | Set one of them to *
          cron=0 9 1-7 * MON | BAD_TIME | is MON#1
          cron=0 9 * * M\033N | BAD_TIME | has 'M\\u001bN' as
          cron=0 9 1 * MON | BAD_TIME | Set one of them to *
          cron=0 9 */2 * MON | BAD_TIME | Set one of them to *
          cron=0 9 30 2 * | BAD_TIME | never matches
          cron=0 9 31 4,6 * | BAD_TIME | never matches
          cron=0 9 29-31 FEB * | BAD_TIME | only 29 February
          cron=60 9 * * * | BAD_TIME | '60' as its minute
          cron=0 24 * * * | BAD_TIME | '24' as its hour
          cron=0 9 0 * * | BAD_TIME | '0' as its day of the month
          cron=0 9 * 13 * | BAD_TIME | '13' as its month
          cron=0 9 * MON * | BAD_TIME | 1-12 or JAN-DEC
          cron=0 9 * * 8 | BAD_TIME | 0-7 or SUN-SAT
          cron=0 9 * * MONDAY | BAD_TIME | 0-7 or SUN-SAT
          cron=0 22-2 * * * | BAD_TIME | from low to high
          cron=0 9 * NOV-FEB * | BAD_TIME | from low to high
          cron=0 9 * * FRI-MON | BAD_TIME | from low to high
          cron=*/0 * * * * | BAD_TIME | '*/0' as its minute
          cron=*/90 * * * * | BAD_TIME | use delay-every
          cron=*/60 * * * * | BAD_TIME | must be from 1 to 59
          cron=0,,5 * * * * | BAD_TIME | '' as its minute
          cron=1-2-3 * * * * | BAD_TIME | '1-2-3' as its minute
          cron=50-70/5 * * * * | BAD_TIME | as its minute
          cron=70/5 * * * * | BAD_TIME | as its minute
          cron=H * * * * | BAD_TIME | 'H' as its minute
          """)
  void namesTheCauseAndTheFix(String headers, RejectReason reason, String detail) {
    Rejection rejection = rejected(DECODER, record(TIMESTAMP, headers(headers)));

    assertThat(rejection.reason()).isEqualTo(reason);
    assertThat(rejection.detail()).contains(detail);
  }

  @Test
  void needsAnIdTheIndexAndATimestamp() {
    assertThat(rejected(DECODER, record(TIMESTAMP, toOrders("delay-every", "1h"))).reason())
        .isEqualTo(RejectReason.BAD_ID);
    assertThat(rejected(headers("every=1h")).detail()).contains("DELAYLINE_ID_INDEX");
    assertThat(rejected(DECODER, record(Instant.EPOCH, headers("every=1h"))).detail())
        .contains("before 2001");
    assertThat(rejected(DECODER, record(NOW.plusSeconds(61), headers("every=1h"))).detail())
        .contains("in the future");
  }

  @Test
  void leavesLookAlikesThatAreNoInstructionsToTheUser() {
    List<Header> own =
        RecordDecoderFixture.headers(
            "delay_partition",
            "eu",
            "Delay-Expires-After",
            "never",
            "Delay-Cron",
            "@daily",
            "delay_spread",
            "1h",
            "DELAY-TOKEN",
            "1");
    List<Header> headers = headers("every=1h");
    headers.addAll(own);

    DelayedMessage first =
        DECODER.decode(record(TIMESTAMP, headers), NOW).messageToDeliver().orElseThrow();

    assertThat(first.due()).isEqualTo(TIMESTAMP.plusSeconds(3600));
    assertThat(OutgoingHeaders.delivered(new Occurrence(first).asSingleMessage())).containsAll(own);
  }

  /** A definition that the drain could not continue would be a series that ends unnoticed. */
  @Test
  void everyDefinitionIsRejectedOrHasTheSameTimesWhenItIsStored() {
    List<String> parts =
        List.of(
            "every=10s",
            "every=400d",
            "every=1e30d",
            "cron=* * * * *",
            "cron=30 2 29 3 *",
            "zone=Europe/Berlin",
            "spread=1d",
            "spread=1.5s",
            "for=0s",
            "for=1e30d",
            "until=2001-01-01T00:00Z",
            "until=9223372036854775807",
            "ends=2026-01-16T00:00Z",
            "ends=9223372036854775807",
            "replaces=any",
            "expires-after=1s");
    List<Instant> timestamps =
        List.of(
            TIMESTAMP,
            TIMESTAMP,
            Instant.parse("2001-01-01T00:00:00Z"),
            Instant.ofEpochMilli(Long.MAX_VALUE),
            Instant.ofEpochMilli(Long.MIN_VALUE));
    Random random = new Random(1);
    int accepted = 0;
    for (int i = 0; i < 1_000; i++) {
      String text =
          parts.get(random.nextInt(5))
              + random
                  .ints(random.nextInt(4), 4, parts.size())
                  .mapToObj(n -> ";" + parts.get(n))
                  .collect(joining());
      SourceRecord record =
          record(timestamps.get(random.nextInt(timestamps.size())), headers(text));

      for (DelayedMessage first :
          DECODER.decode(record, NOW).messageToDeliver().stream().toList()) {
        accepted++;
        assertThat(first.due())
            .as(text)
            .isBetween(record.timestamp(), NOW.plus(Duration.ofDays(400)));
        assertThat(SeriesHeaderParser.recurrenceOf(first).flatMap(Recurrence::first))
            .as(text)
            .contains(first.due());
      }
    }
    assertThat(accepted).isBetween(100, 900);
  }

  @Test
  void limitsTheSizeOfADefinition() {
    List<Header> headers = headers("every=1h");
    int room = 65_536 - (int) new SourceRecord(ORIGIN, TIMESTAMP, null, null, headers).size();

    assertThat(
            DECODER
                .decode(new SourceRecord(ORIGIN, TIMESTAMP, null, new byte[room], headers), NOW)
                .messageToDeliver())
        .isPresent();
    assertThat(
            rejected(
                    DECODER, new SourceRecord(ORIGIN, TIMESTAMP, null, new byte[room + 1], headers))
                .reason())
        .isEqualTo(RejectReason.TOO_LARGE);
  }

  @Test
  void rejectsACronExpressionThatPausesBeyondTheHorizon() {
    var rules = new TargetRules(Set.of("delay"), Set.of("delay.dlt"), List.of("orders"));
    RecordDecoder decoder =
        new RequestDecoder(new MessageDecoder(rules, List.of(), Duration.ofDays(7), Map.of()), true)
            .withIdIndex(INDEXED);

    assertThat(decoder.decode(record(TIMESTAMP, headers("cron=@weekly")), NOW).messageToDeliver())
        .isPresent();
    assertThat(rejected(decoder, record(TIMESTAMP, headers("cron=0 9 16 * *"))).detail())
        .contains("more than the maximum delay of 7d between two occurrences");
  }

  /** The old series ends at the timestamp of the new definition. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "every=10s;until=2026-01-01T00:00Z;spread=1h",
        "cron=*/2 * * * *;spread=1d",
        "cron=* * * * *"
      })
  void aDefinitionThatIsSentAgainLeavesNoGapAndNoRepeat(String headers) {
    Random random = new Random(1);
    Recurrence original = series(headers, TIMESTAMP.minus(Duration.ofDays(1)));
    for (int i = 0; i < 100; i++) {
      Instant next =
          original.after(TIMESTAMP.minusSeconds(200 + random.nextInt(80_000))).orElseThrow();

      assertThat(series(headers, next.minusMillis(1 + random.nextInt(9_000))).first())
          .contains(next);
      assertThat(series(headers, next).first()).contains(next);
      assertThat(series(headers, next.plusMillis(1)).first()).isEqualTo(original.after(next));
    }
  }

  @Test
  void spreadShiftsEveryOccurrenceEquallyButNotTheEnd() {
    Recurrence series =
        series(
            "cron=0 9 * * *;spread=1h;until=2026-02-01T09:00Z;ends=2026-02-03T09:00:01Z",
            TIMESTAMP);
    Instant first = Instant.parse("2026-02-01T09:00:00Z").plus(series.spread());

    assertThat(series.spread()).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(3599));
    assertThat(series.allAfter(Instant.MIN)).containsExactly(first, first.plus(Duration.ofDays(1)));
  }

  @Test
  void countsOccurrencesUpToALimit() {
    Recurrence series = series("every=1m;for=0s", TIMESTAMP);

    assertThat(series.countBetween(TIMESTAMP, TIMESTAMP.plusSeconds(180), 10)).isEqualTo(2);
    assertThat(series.countBetween(TIMESTAMP, TIMESTAMP.plusSeconds(181), 10)).isEqualTo(3);
    assertThat(series.countBetween(TIMESTAMP, Instant.MAX, 10)).isEqualTo(10);
  }

  @Test
  void anOccurrenceHasTheTimesOfItsDefinition() {
    assertThat(
            SeriesHeaderParser.recurrenceOf(
                headers("every=1m;token=17"), TIMESTAMP, "orders", "report"))
        .contains(series("every=1m", TIMESTAMP));
    assertThat(
            SeriesHeaderParser.recurrenceOf(
                toOrders("delay-for", "1m", "Delay-Every", "1m"), TIMESTAMP, "orders", "report"))
        .isEmpty();
  }

  private static Recurrence series(String headers, Instant timestamp) {
    return SeriesHeaderParser.recurrenceOf(first(headers, timestamp)).orElseThrow();
  }

  private static DelayedMessage first(String headers, Instant timestamp) {
    DecodedRecord decoded = DECODER.decode(record(timestamp, headers(headers)), NOW);
    return decoded.messageToDeliver().orElseThrow(() -> new AssertionError(decoded));
  }

  private static List<Header> headers(String text) {
    List<Header> headers = toOrders("delay-id", "report");
    Stream.of(text.split(";"))
        .map(pair -> pair.split("=", 2))
        .forEach(pair -> headers.add(Header.of("delay-" + pair[0], pair[1])));
    return headers;
  }
}
