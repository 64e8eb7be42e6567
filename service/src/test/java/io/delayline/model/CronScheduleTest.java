package io.delayline.model;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.delayline.cron.CronParser;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.support.CronExpression;

/** Compares with Spring's implementation, which is given local times only. */
class CronScheduleTest {
  private static final int FACTOR = Integer.getInteger("fuzz.factor", 1);
  private static final List<String> MONTHS =
      List.of(
          "", "JAN", "feb", "Mar", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
  private static final List<String> WEEKDAYS =
      List.of("SUN", "MON", "tue", "Wed", "THU", "FRI", "SAT", "SUN");

  private final Random random = new Random(Long.getLong("fuzz.seed", 20260601));

  @Test
  void agreesWithSpringInUtc() {
    int compared = 0;
    for (int i = 0; i < 1_000 * FACTOR; i++) {
      boolean byWeekday = random.nextBoolean();
      String text =
          String.join(
              " ",
              field(0, 59, List.of()),
              field(0, 23, List.of()),
              byWeekday ? "*" : random.nextInt(4) == 0 ? "L" : field(1, 31, List.of()),
              field(1, 12, MONTHS),
              byWeekday ? weekdays() : "*");
      CronExpression spring = CronExpression.parse("0 " + text);
      if (catchThrowable(() -> CronParser.parse(text)) != null) {
        assertThat(skipsAYear(spring)).as("%s is rejected", text).isTrue();
        continue;
      }
      CronSchedule schedule = parse(text, ZoneOffset.UTC);
      Instant time = Instant.ofEpochMilli(random.nextLong(1_700_000_000_000L, 2_500_000_000_000L));
      for (int step = 0; step < 10; step++, compared++) {
        LocalDateTime expected = spring.next(LocalDateTime.ofInstant(time, ZoneOffset.UTC));
        Instant next = schedule.after(time);
        assertThat(next)
            .as("%s after %s", text, time)
            .isEqualTo(Objects.requireNonNull(expected).toInstant(ZoneOffset.UTC));
        time = random.nextBoolean() ? next : next.plusSeconds(random.nextInt(200_000));
      }
    }
    assertThat(compared).isGreaterThan(9_000);
  }

  /**
   * The model watches a wall clock, and fires when it first reaches or passes a matching time. With
   * a wildcard, it also fires whenever the clock shows one.
   */
  @Test
  void agreesWithAWallClockAroundClockChanges() {
    List<String> zones =
        List.of(
            "Europe/Berlin",
            "America/New_York",
            "Australia/Lord_Howe",
            "America/Santiago",
            "America/Havana",
            "Africa/Cairo",
            "Antarctica/Troll",
            "Pacific/Chatham",
            "Pacific/Apia");
    for (int i = 0; i < 300 * FACTOR; i++) {
      ZoneId zone = ZoneId.of(zones.get(i % zones.size()));
      ZoneOffsetTransition change =
          zone.getRules()
              .previousTransition(
                  Instant.ofEpochSecond(random.nextLong(1_300_000_000, 1_900_000_000)));
      String hours =
          random.nextBoolean()
              ? field(0, 23, List.of())
              : "" + change.getDateTimeBefore().minusMinutes(random.nextInt(2)).getHour();
      String text = field(0, 59, List.of()) + " " + hours + " * * *";
      Instant start = change.getInstant().minus(Duration.ofHours(5));
      Instant end = start.plus(Duration.ofHours(30));
      List<Instant> expected = watchClock(text, zone, start, end);

      CronSchedule schedule = parse(text, zone);
      assertThat(Stream.iterate(schedule.after(start), end::isAfter, schedule::after).toList())
          .as("%s in %s at %s", text, zone, change)
          .isEqualTo(expected);
      Instant any = change.getInstant().plusMillis(random.nextInt(-7_200_000, 7_200_000));
      expected.stream()
          .filter(any::isBefore)
          .findFirst()
          .ifPresent(next ->
              assertThat(schedule.after(any))
                  .as("%s in %s after %s", text, zone, any)
                  .isEqualTo(next));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30 2 * * * | Europe/Berlin | 2026-03-28T02:30+01:00 2026-03-29T03:00+02:00 2026-03-30T02:30+02:00
          30 2 * * * | Europe/Berlin | 2026-10-24T02:30+02:00 2026-10-25T02:30+02:00 2026-10-26T02:30+01:00
          */30 * * * * | Europe/Berlin | 2026-03-29T01:30+01:00 2026-03-29T03:00+02:00 2026-03-29T03:30+02:00
          */30 * * * * | Europe/Berlin | 2026-10-25T02:00+02:00 2026-10-25T02:30+02:00 2026-10-25T02:00+01:00
          * * * * * | Europe/Berlin | 2026-10-25T02:59+02:00 2026-10-25T02:00+01:00 2026-10-25T02:01+01:00
          @hourly | Europe/Berlin | 2026-10-25T02:00+02:00 2026-10-25T02:00+01:00 2026-10-25T03:00+01:00
          0 0/1 * * * | Europe/Berlin | 2026-10-25T02:00+02:00 2026-10-25T02:00+01:00 2026-10-25T03:00+01:00
          */45 2 * * * | Europe/Berlin | 2026-10-25T02:45+02:00 2026-10-25T02:00+01:00 2026-10-25T02:45+01:00
          0 1-5 * * * | Europe/Berlin | 2026-10-25T02:00+02:00 2026-10-25T03:00+01:00 2026-10-25T04:00+01:00
          0,30 2 * * * | Europe/Berlin | 2026-10-25T02:00+02:00 2026-10-25T02:30+02:00 2026-10-26T02:00+01:00
          45 * * * * | Australia/Lord_Howe | 2025-04-06T01:45+11:00 2025-04-06T01:45+10:30 2025-04-06T02:45+10:30
          15 * * * * | Australia/Lord_Howe | 2025-04-06T01:15+11:00 2025-04-06T02:15+10:30 2025-04-06T03:15+10:30
          30 * * * SAT | America/Santiago | 2025-04-05T23:30-03:00 2025-04-05T23:30-04:00 2025-04-12T00:30-04:00
          30 2 * 3,10 SUNL | Europe/Berlin | 2026-03-29T03:00+02:00 2026-10-25T02:30+02:00 2027-03-28T03:00+02:00
          15 2 * * * | Australia/Lord_Howe | 2025-10-04T02:15+10:30 2025-10-05T02:30+11:00 2025-10-06T02:15+11:00
          45 1 * * * | Australia/Lord_Howe | 2025-04-05T01:45+11:00 2025-04-06T01:45+11:00 2025-04-07T01:45+10:30
          0 0 * * SUN | America/Santiago | 2024-09-01T00:00-04:00 2024-09-08T01:00-03:00 2024-09-15T00:00-03:00
          0 9 * * * | Pacific/Apia | 2011-12-29T09:00-10:00 2011-12-31T00:00+14:00 2011-12-31T09:00+14:00
          """)
  void isDueAtTheEndOfAGapAndRepeatsOnlyWildcardsInARepeatedHour(
      String text, ZoneId zone, String times) {
    List<Instant> expected =
        Stream.of(times.split(" ")).map(time -> OffsetDateTime.parse(time).toInstant()).toList();

    assertThat(Stream.iterate(expected.getFirst(), parse(text, zone)::after).limit(3))
        .isEqualTo(expected);
    assertThat(expected)
        .as("a definition that is written at a due time has that occurrence")
        .allMatch(due -> parse(text, zone).after(due.minusNanos(1)).equals(due));
  }

  @ParameterizedTest
  @CsvSource({
    "0 9 L * *, 31",
    "0 9 L 2 *, 366",
    "0 9 * * MON#1, 35",
    "0 9 * * FRIL, 35",
    "0 9 * * MON#5, 119",
    "0 9 * 2 SUN#1, 371"
  })
  void needsAHorizonAsLongAsItsLongestPause(String text, int days) {
    CronSchedule schedule = parse(text, ZoneOffset.UTC);
    Instant end = Instant.parse("2099-01-01T00:00:00Z");

    assertThat(
            Stream.iterate(schedule.after(Instant.EPOCH), end::isAfter, schedule::after)
                .map(due -> due.until(schedule.after(due)))
                .max(Duration::compareTo))
        .contains(Duration.ofDays(days));
    assertThat(schedule.hasPauseLongerThan(Duration.ofDays(days))).isFalse();
    assertThat(schedule.hasPauseLongerThan(Duration.ofDays(days - 1))).isTrue();
  }

  @Test
  void acceptsAnyTextOrExplainsWhyNot() {
    List<String> pieces =
        List.of(
            "*", "*", "/", "-", ",", "0", "1", "7", "31", "99", "SUN", "JUL", "WED", "L", "W", "#",
            "?", "|", "ß", "٣");
    for (int i = 0; i < 5_000 * FACTOR; i++) {
      String[] fields = {"*", "*", "*", "*", "*"};
      fields[random.nextInt(5)] =
          random
              .ints(1 + random.nextInt(5), 0, pieces.size())
              .mapToObj(pieces::get)
              .collect(joining());
      String text = String.join(" ", fields);

      try {
        assertThat(parse(text, ZoneOffset.UTC).after(Instant.EPOCH))
            .as(text)
            .isBefore("1971-01-10T00:00:00Z");
      } catch (IllegalArgumentException mistake) {
        assertThat(mistake).as(text).hasMessageMatching("(has|uses) .*\\. [A-Z].*");
      }
    }
  }

  private static List<Instant> watchClock(String text, ZoneId zone, Instant start, Instant end) {
    CronExpression cron = CronExpression.parse("0 " + text);
    boolean wildcard =
        Stream.of(text.split(" ")).limit(2).anyMatch(field -> field.matches("(\\*|\\d+/).*"));
    List<Instant> fired = new ArrayList<>();
    LocalDateTime next = cron.next(LocalDateTime.ofInstant(start, zone));
    for (Instant time = start; time.isBefore(end); time = time.plusSeconds(60)) {
      LocalDateTime clock = LocalDateTime.ofInstant(time, zone);
      if (!clock.isBefore(Objects.requireNonNull(next))) {
        fired.add(time);
        next = cron.next(clock);
      } else if (wildcard
          && time.isAfter(start)
          && clock.equals(cron.next(clock.minusSeconds(1)))) {
        fired.add(time);
      }
    }
    return fired;
  }

  private static CronSchedule parse(String text, ZoneId zone) {
    return new CronSchedule(CronParser.parse(text), zone);
  }

  private static boolean skipsAYear(CronExpression cron) {
    return IntStream.range(2000, 2028)
        .anyMatch(year -> {
          LocalDateTime next = cron.next(LocalDateTime.of(year, 12, 31, 23, 59));
          return next == null || next.getYear() > year + 1;
        });
  }

  private String weekdays() {
    String name = WEEKDAYS.get(random.nextInt(7));
    return switch (random.nextInt(4)) {
      case 0 -> name + "L";
      case 1 -> name + "#" + random.nextInt(1, 6);
      default -> field(0, 7, WEEKDAYS);
    };
  }

  private String field(int min, int max, List<String> names) {
    return random.nextInt(4) == 0
        ? "*"
        : Stream.generate(() -> item(min, max, names))
            .limit(1 + random.nextInt(3))
            .collect(joining(","));
  }

  /** Spring starts a step in the weekdays on Monday, unlike Unix, so those get explicit ranges. */
  private String item(int min, int max, List<String> names) {
    int from = random.nextInt(min, max);
    int to = random.nextInt(from + 1, max + 1);
    boolean named = !names.isEmpty() && random.nextBoolean() && to - from < 7;
    String range = named ? names.get(from) + "-" + names.get(to) : from + "-" + to;
    String step = "/" + random.nextInt(1, max);
    return switch (random.nextInt(names.equals(WEEKDAYS) ? 3 : 5)) {
      case 0 -> named ? names.get(to) : "" + random.nextInt(min, max + 1);
      case 1 -> range;
      case 2 -> range + step;
      case 3 -> "*" + step;
      default -> from + step;
    };
  }
}
