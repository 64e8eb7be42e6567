package io.delayline.ops.query.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Header;
import io.delayline.model.Route;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeliveryTableFormatterTest {
  private static final Instant DUE = Instant.parse("2026-11-30T12:00:05.000Z");

  private final DeliveryTableFormatter table =
      new DeliveryTableFormatter(
          ZoneOffset.UTC,
          new RouteLabeler(new Route.Limits(Duration.ofSeconds(2), Duration.ofSeconds(20))));

  @Test
  void showsADeliveredRecord() {
    assertThat(table.row(WatchedRecordFixtures.delivered(DUE, 7, 5_000)))
        .isEqualTo(
            "order-7                orders     queue          12:00:05.000 12:00:05.007          "
                + " 7");
  }

  @Test
  void labelsLaterOccurrencesButNotDuplicates() {
    List<String> routes =
        Stream.of(0, 0, 60)
            .map(seconds ->
                WatchedRecordFixtures.delivered(
                    DUE.plusSeconds(seconds), 0, 5_000 + 1_000L * seconds))
            .map(arrival -> {
              arrival =
                  WatchedRecordFixtures.with(
                      arrival,
                      new Header("delayed-origin", "delay-0-1".getBytes(StandardCharsets.UTF_8)));
              return table.row(arrival).split(" +", -1)[2];
            })
            .toList();

    assertThat(routes).containsExactly("queue", "queue", "series");
  }

  @Test
  void showsARejectedRecordWithItsCode() {
    WatchedRecord rejected =
        WatchedRecordFixtures.on(
            "delay.dlt",
            DUE,
            "delay-id",
            "no-zone",
            "delayed-error",
            "BAD_TIME",
            "delayed-error-detail",
            "…");

    assertThat(table.row(rejected))
        .isEqualTo(
            "no-zone                (rejected) BAD_TIME       -            12:00:05.000          "
                + " -");
  }

  @Test
  void showsARecordThatTheRelayDidNotWrite() {
    assertThat(table.row(WatchedRecordFixtures.on("orders", DUE)))
        .isEqualTo(
            "-                      orders     -              -            12:00:05.000          "
                + " -");
  }

  @Test
  void alignsColumnsWithHeader() {
    String row = table.row(WatchedRecordFixtures.delivered(DUE, 7, 5_000));

    assertThat(table.header()).hasSameSizeAs(row);
    assertThat(table.header().indexOf("delivered")).isEqualTo(row.indexOf("12:00:05.007"));
  }

  @Test
  void summarizesABurst() {
    List<WatchedRecord> burst =
        LongStream.rangeClosed(1, 100)
            .mapToObj(late -> WatchedRecordFixtures.delivered(DUE, late, 5_000))
            .toList();

    assertThat(table.rows(burst, 100)).hasSize(100).doesNotContain("…");
    assertThat(table.rows(burst, 20))
        .hasSize(20)
        .last()
        .isEqualTo("… and 81 more, the latest by 100 ms");
    assertThat(table.rows(List.of(), 20)).isEmpty();
  }

  @Test
  void aHostileIdCannotBreakTheTable() {
    WatchedRecord hostile =
        WatchedRecordFixtures.on(
            "orders", DUE, "delayed-id", "\u001b[2J\n" + "x".repeat(300) + "@1");

    assertThat(table.row(hostile))
        .hasSize(table.row(WatchedRecordFixtures.on("orders", DUE)).length())
        .startsWith("\\u001b[2J\\nxxxxxx");
  }
}
