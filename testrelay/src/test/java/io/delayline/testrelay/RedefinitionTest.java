package io.delayline.testrelay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.config.ConfigReader;
import io.delayline.feature.events.FakeEventSink;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.model.Spread;
import io.delayline.relay.delivery.FakeDeadLetterSink;
import io.delayline.relay.delivery.FakeEmitter;
import io.delayline.relay.delivery.FakeTopicMetadata;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the advice to send a definition at every start. All times are on one day, in UTC. */
class RedefinitionTest {
  private static final String DAILY = "cron=0 9 * * *";
  private static final Map<String, String> SETTINGS =
      Map.of(
          "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "127.0.0.1:1",
          "DELAYLINE_CANCEL", "packed",
          "DELAYLINE_ID_INDEX", "on",
          "DELAYLINE_EVENTS_TOPIC", "events",
          "DELAYLINE_RETRY_SLOW", "6h");

  private Instant now = at("00:00");
  private long offset;
  private final FakeEmitter emitter = new FakeEmitter(() -> now);
  private final FakeDeadLetterSink deadLetters = new FakeDeadLetterSink();
  private final FakeEventSink events = new FakeEventSink();
  private final FakeTopicMetadata topics = new FakeTopicMetadata();
  private final MessageScheduler scheduler =
      new MessageScheduler(
          new ConfigReader(1L << 30, _ -> Optional.empty()).read(SETTINGS),
          new OutputPorts(emitter, deadLetters, events, topics),
          new RateLimitedLogger(() -> 0, _ -> {}));

  RedefinitionTest() {
    topics.create("reports", 1);
  }

  @ParameterizedTest
  @CsvSource({
    "15:00, 12:00",
    "15:00, 07:00",
    "15:00, 07:00 07:00 08:00 12:00 12:00",
    "15:00, 08:59:49",
    "15:00, 08:59:50",
    "15:00, 08:59:52",
    "15:00, 08:59:52 08:59:58 09:00",
    "08:00, 07:30",
    "08:00, 08:30",
    "07:00, 08:30"
  })
  void aMovedOccurrenceArrivesOnceAtItsNewTime(String movedTo, String restarts) {
    send("06:00", DAILY);
    move("07:00", "09:00", movedTo);
    Stream.of(restarts.split(" ")).forEach(time -> send(time, DAILY));

    assertThat(deliveries()).containsExactly(at(movedTo));
    runUntil(at("09:00").plusSeconds(86_400));
    assertThat(emitter.delivered()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"09:00", "16:00"})
  void anOccurrenceThatIsMovedTwiceArrivesOnce(String movedTo) {
    send("06:00", DAILY);
    move("07:00", "09:00", "15:00");
    send("07:10", DAILY);
    move("07:20", "15:00", movedTo);
    send("07:30", DAILY);

    assertThat(deliveries()).containsExactly(at(movedTo));
  }

  @ParameterizedTest
  @CsvSource({"08:59:52, 08:59:54", "08:59:50, 08:59:50"})
  void aMoveThatWasTooLateLeavesTheOccurrence(String moved, String defined) {
    send("06:00", DAILY);
    move(moved, "09:00", "15:00");
    send(defined, DAILY);

    assertThat(deliveries()).containsExactly(at("09:00"), at("15:00"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"any", "09:00"})
  void aMovedRetryKeepsItsAttemptUntilItIsDelivered(String from) {
    send("03:00", "retry=slow");
    moveRetry(from.equals("any") ? from : at(from).toString());
    assertThat(deliveries()).containsExactly(at("15:00"));
    assertThat(emitter.delivered().getFirst().message().id().delayId()).endsWith("#1");
  }

  @Test
  void aCancelByIdCoversAMovedRetry() {
    send("03:00", "retry=slow");
    moveRetry(at("09:00").toString());
    send("05:00", "cancel=true");
    assertThat(deliveries()).isEmpty();
  }

  @Test
  void aRetryThatIsMovedFromTheTimeOfAnOccurrenceDoesNotSkipIt() {
    send("02:00", DAILY);
    send("03:00", "retry=slow");
    moveRetry(at("09:00").toString());
    send("05:00", DAILY);
    assertThat(deliveries()).containsExactly(at("09:00"), at("15:00"));
  }

  private void moveRetry(String replaces) {
    send("04:00", "retry=slow;until=" + at("15:00") + ";replaces=" + replaces);
  }

  @ParameterizedTest
  @ValueSource(strings = {"07:00", "08:00 08:30", "08:59:52 08:59:58 09:00"})
  void aSkippedOccurrenceStaysSkipped(String restarts) {
    send("06:00", DAILY);
    cancel("07:00", at("09:00"));
    Stream.of(restarts.split(" ")).forEach(time -> send(time, DAILY));

    assertThat(deliveries()).isEmpty();
    runUntil(at("09:00").plusSeconds(86_400));
    assertThat(emitter.delivered()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel=true", "cron=0 9 * * 1-5", "for=2d;replaces=any"})
  void aSkipEndsWithItsSchedule(String request) {
    send("06:00", DAILY);
    cancel("07:00", at("09:00"));
    send("07:10", DAILY);
    send("07:20", request);
    send("07:30", DAILY);
    send("07:40", DAILY);

    assertThat(deliveries()).containsExactly(at("09:00"));
  }

  @Test
  void aCancelledMessageSkipsNoOccurrenceOfALaterSeries() {
    send("05:00", "until=" + at("09:00"));
    cancel("05:30", at("09:00"));
    send("06:00", DAILY);

    assertThat(deliveries()).containsExactly(at("09:00"));
  }

  @Test
  void aMovedOccurrenceThatIsCancelledByItsNewTimeStaysCancelled() {
    send("06:00", DAILY);
    move("07:00", "09:00", "15:00");
    cancel("07:10", at("15:00"));
    send("07:20", DAILY);

    assertThat(deliveries()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ";replaces=any", ";spread=1h"})
  void anIntervalKeepsItsPhaseAndGetsTheLatestContent(String more) {
    send("00:00", "every=10h" + more);
    IntStream.rangeClosed(1, 23)
        .forEach(hour -> send("%02d:00".formatted(hour), "every=600m" + more + ";x=" + hour));
    Duration spread =
        more.contains("spread")
            ? Spread.offset("reports", "daily", Duration.ofHours(1))
            : Duration.ZERO;

    assertThat(deliveries()).containsExactly(at("10:00").plus(spread), at("20:00").plus(spread));
    assertThat(emitter.delivered().getLast().message().source().value())
        .asString(UTF_8)
        .matches(".*x=(19|20)");
  }

  @ParameterizedTest
  @CsvSource({
    "every=10h;for=10h, 13:00 23:00",
    "cancel=true, 14:00",
    "every=9h, 14:00",
    "every=10h, 10:00 20:00"
  })
  void onlyAnUnchangedScheduleKeepsThePhase(String between, String expected) {
    send("00:00", "every=10h");
    send("03:00", between);
    send("04:00", "every=10h");

    assertThat(deliveries()).isEqualTo(Stream.of(expected.split(" ")).map(t -> at(t)).toList());
  }

  @ParameterizedTest
  @CsvSource({"04:00, false, 14:00", "11:00, false, 21:00", "11:00, true, 21:00"})
  void anIntervalStartsAnewAfterAPurge(String sentAgain, boolean isUndone, String expected) {
    send("00:00", "every=10h");
    purge("01:00");
    runUntil(at(sentAgain));
    if (isUndone) {
      undoPurge();
    }
    send(sentAgain, "every=10h");

    assertThat(deliveries()).containsExactly(at(expected));
  }

  @Test
  void aRestartInTheLastIntervalKeepsTheLastOccurrence() {
    String finite = "every=10h;ends=" + at("21:00");
    Stream.of("00:00", "12:00", "19:00", "20:30", "22:00").forEach(time -> send(time, finite));

    assertThat(deliveries()).containsExactly(at("10:00"), at("20:00"));
    assertThat(deadLetters.letters()).isEmpty();
  }

  @Test
  void anIntervalKeepsItsSkipsAndMovesWithItsPhase() {
    send("00:00", "every=7h");
    send("01:00", "every=7h");
    cancel("02:00", at("07:00"));
    move("02:00", "14:00", "15:00");
    send("03:00", "every=7h");

    assertThat(deliveries()).containsExactly(at("15:00"), at("21:00"));
    assertThat(resultsByDueTime()).containsExactly("cancelled", "moved");
  }

  /** Each request withdraws the occurrence of 09:00 while a purge covers the series. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "cancel=true",
        "cancel=true;until=2026-03-02T09:00Z",
        "replaces=2026-03-02T09:00Z;for=2d",
        "replaces=any;for=2d",
        "cron=0 5 * * *"
      })
  void anUndoneDropRevivesNothingThatARequestHasWithdrawn(String request) {
    send("06:00", DAILY);
    send("06:00", "until=" + at("09:00"));
    purge("07:00");
    send("08:00", request);
    undoPurge();

    assertThat(deliveries()).isEmpty();
  }

  @Test
  void aDefinitionRevivesNothingThatAPurgeHasDropped() {
    send("06:00", DAILY);
    move("06:30", "09:00", "15:00");
    send("06:40", "retry=slow");
    purge("07:00");
    send("08:00", DAILY);

    assertThat(deliveries()).isEmpty();
  }

  /** The records are separated by spaces, and a time in a header stands for that of the day. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          until=09:00 cancel=true;until=09:00                            | cancelled           | 0
          until=09:00 cancel=true;until=09:00 cancel=true;until=09:00    | cancelled cancelled | 0
          until=09:00 cancel=true;until=09:00:00.001                     | not-found           | 1
          cancel=true;until=09:00 until=09:00                            | not-found           | 1
          until=09:00 replaces=09:00;until=10:00 cancel=true;until=09:00 | moved not-found     | 1
          until=09:00 replaces=09:00;until=10:00 cancel=true;until=10:00 | moved cancelled     | 0
          until=09:00 replaces=any;until=10:00 cancel=true;until=09:00   | not-found           | 1
          until=09:00 replaces=any;until=10:00 cancel=true;until=10:00   | cancelled           | 0
          until=09:00 replaces=09:00;until=10:00 replaces=09:00;until=11:00 | moved not-found  | 2
          until=09:00 replaces=09:00;until=10:00 replaces=09:00;until=10:00 | moved moved      | 2
          until=09:00 replaces=09:00;until=10:00 replaces=10:00;until=09:00 cancel=true;until=09:00 | moved moved cancelled | 0
          replaces=09:00;until=10:00                                     | not-found           | 1
          retry=slow cancel=true;until=07:00                             | not-found           | 1
          retry=slow cancel=true;until=07:00;id=daily#1                  | cancelled           | 0
          until=09:00 cancel=true;until=09:00;id="daily"                 | cancelled           | 0
          until=01:00:03 cancel=true;until=01:00:03                      | too-late            | 1
          every=20h cancel=true;until=21:00                              | cancelled           | 0
          every=20h cancel=true;until=21:01                              | not-found           | 1
          every=20h replaces=21:00;until=22:00 every=20h cancel=true;until=21:00 | moved not-found | 1
          """)
  void theResultByDueTimeIsTrue(String records, String results, int arrivals) {
    for (String headers : records.split(" +")) {
      send("01:00", headers.replaceAll("=(\\d\\d:[\\d:.]+)", "=2026-03-02T$1Z"));
    }

    assertThat(deliveries()).hasSize(arrivals);
    assertThat(resultsByDueTime()).containsExactly(results.split(" "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"for=2d", "for=2d;replaces=any"})
  void aCancelByDueTimeFindsItsMessageInALongHistory(String earlier) {
    IntStream.range(0, 40).forEach(_ -> send("00:30", earlier));
    send("01:00", "until=" + at("09:00"));
    IntStream.range(0, 600).forEach(_ -> send("02:00", "for=2d"));
    cancel("03:00", at("09:00"));
    cancel("03:00", at("09:01"));

    assertThat(resultsByDueTime()).containsExactly("cancelled", "not-found");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cron=0 9 * * *                      | cron=0 9 * * *                           | true
          cron=0 9 * * *                      | cron=00  9 * JAN-DEC *;zone=Etc/UTC      | true
          cron=0 0 * * *                      | cron=@daily;until=2026-01-01T00:00Z      | true
          cron=0 9 * * 0;zone=Asia/Calcutta   | cron=0 9 * * sun;zone=Asia/Kolkata       | true
          every=1d                            | every=PT24H;replaces=any                 | true
          every=1d;until=2026-01-01T09:00Z    | every=24h;until=2026-02-01T10:00+01:00   | true
          every=1d;spread=1h                  | every=1d;spread=60m                      | true
          cron=0 9 * * *                      | cron=0 9 * * 1-5                         | false
          cron=0 9 * * *                      | cron=0 9 * * *;zone=Europe/London        | false
          cron=0 9 * * *                      | cron=0 9 * * *;ends=2027-01-01T00:00Z    | true
          cron=0 9 * * *                      | cron=0 9 * * *;until=2026-04-01T00:00Z   | false
          every=1d;until=2026-01-01T09:00Z    | every=1d;until=2026-01-01T10:00Z         | false
          every=1d;until=2026-01-01T09:00Z    | every=2d;until=2026-01-01T09:00Z         | false
          every=1d                            | every=1d;spread=1h                       | false
          """)
  void aRetrySurvivesOnlyAnUnchangedSchedule(String first, String second, boolean unchanged) {
    send("06:00", first);
    send("09:01", "retry=slow");
    send("12:00", second);

    assertThat(deliveries().contains(at("15:01"))).isEqualTo(unchanged);
    assertThat(deadLetters.letters()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel=true", "cron=0 5 * * *", "for=2d;replaces=any"})
  void aRealChangeCancelsWhatUnchangedDefinitionsHaveLeft(String request) {
    send("06:00", DAILY);
    move("07:00", "09:00", "15:00");
    send("08:00", DAILY);
    send("09:01", "retry=slow");
    IntStream.range(0, 300).forEach(_ -> send("10:00", DAILY));
    int before = events.events().size();
    send("11:00", request);

    assertThat(deliveries()).isEmpty();
    assertThat(events.events().stream().skip(before))
        .map(event -> event.properties().get(LifecycleEvent.RESULTS))
        .containsExactly(null, null, 3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel=true", "cron=0 9 * * 1-5"})
  void theOccurrenceComesBackOnceItsMoveIsCancelled(String request) {
    send("06:00", DAILY);
    move("07:00", "09:00", "15:00");
    send("07:10", DAILY);
    send("07:20", request);
    send("07:30", DAILY);
    send("07:40", DAILY);

    assertThat(deliveries()).containsExactly(at("09:00"));
  }

  @Test
  void aFirstDefinitionCancelsTheMessagesWithItsIdAndAStopDoesNotReportThemAgain() {
    IntStream.range(0, 600).forEach(_ -> send("05:00", "for=10h"));
    send("06:00", DAILY);
    send("07:00", DAILY);
    send("10:00", "cancel=true");
    send("10:00", "cancel=true");

    assertThat(deliveries()).containsExactly(at("09:00"));
    assertThat(events.events().stream().skip(599))
        .map(event -> event.kind().label() + " " + event.properties().get(LifecycleEvent.RESULTS))
        .containsExactly("moved 600", "stopped 1", "stopped 1", "not-found 0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ";until=2026-03-05T00:00Z"})
  void anEndThatLeavesNoOccurrenceEndsTheSeries(String start) {
    send("06:00", DAILY);
    Stream.of("12:00", "13:00", "19:00")
        .forEach(time -> send(time, DAILY + ";ends=" + at("18:00") + start));
    runUntil(now.plusSeconds(7 * 86_400));

    assertThat(emitter.delivered()).hasSize(1);
    assertThat(deadLetters.letters()).isEmpty();
    assertThat(events.events().get(1).time(LifecycleEvent.LAST_DUE)).contains(at("12:00"));
  }

  @Test
  void aRestartAfterTheLastOccurrenceLeavesItsRetryAlone() {
    String finite = DAILY + ";ends=" + at("10:00");
    send("06:00", finite);
    send("09:01", "retry=slow");
    send("09:30", finite);
    send("12:00", finite);

    assertThat(deliveries()).containsExactly(at("09:00"), at("15:01"));
    assertThat(deadLetters.letters()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cron=0 9 * *",
        "every=1s",
        "every=1h;zone=UTC",
        "cron=@daily;typo=1",
        "cron=@daily;partition=x",
        "crom=@daily;ends=2027-01-01T00:00Z"
      })
  void aRejectedDefinitionSaysThatTheOldSeriesContinues(String definition) {
    send("06:00", DAILY);
    send("07:00", definition);

    assertThat(deliveries()).containsExactly(at("09:00"));
    assertThat(deadLetters.letters())
        .singleElement()
        .matches(letter -> letter.rejection().detail().contains("the old series continues"));
  }

  private static Instant at(String time) {
    return Instant.parse("2026-03-02T" + time + (time.length() == 5 ? ":00Z" : "Z"));
  }

  private void move(String time, String from, String to) {
    send(time, "replaces=" + at(from) + ";until=" + at(to));
  }

  private void cancel(String time, Instant due) {
    send(time, "cancel=true;until=" + due);
  }

  private void purge(String time) {
    runUntil(at(time));
    var rule = new PurgeRule("p", "reports", Instant.EPOCH, now, now, now.plusSeconds(999_999));
    assertThat(scheduler.purges().replace(new PurgeRules(1, List.of(rule)))).isTrue();
  }

  private void undoPurge() {
    assertThat(scheduler.purges().replace(new PurgeRules(2, List.of()))).isTrue();
  }

  private List<String> resultsByDueTime() {
    return events.events().stream()
        .filter(event -> event.time("due").isPresent())
        .filter(event -> !event.properties().containsKey(LifecycleEvent.REQUEST))
        .map(event -> event.kind().label())
        .toList();
  }

  /**
   * Takes the headers as {@code name=value;name=value}, without the prefix {@code delay-}. The name
   * {@code x} changes only the content.
   */
  private void send(String time, String headers) {
    runUntil(at(time));
    List<Header> parsed =
        Stream.of(
                (headers + ";topic=reports" + (headers.contains(";id=") ? "" : ";id=daily"))
                    .split(";"))
            .filter(header -> !header.startsWith("x="))
            .map(header -> header.split("=", 2))
            .map(parts -> Header.of("delay-" + parts[0], parts[1]))
            .toList();
    var origin = new RecordOrigin("delay", 0, offset++);
    scheduler.add(new SourceRecord(origin, now, null, headers.getBytes(UTF_8), parsed), now);
    scheduler.runUntil(now);
  }

  private void runUntil(Instant time) {
    now = time;
    scheduler.runUntil(time);
  }

  /** Runs to the end of the day, and returns the due times of all deliveries. */
  private List<Instant> deliveries() {
    runUntil(at("23:59"));
    return emitter.delivered().stream().map(emission -> emission.message().due()).toList();
  }
}
