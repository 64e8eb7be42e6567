package io.delayline.feature.requests.cancel;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UncertainOrderReporterTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

  private final ManualClock clock = new ManualClock(NOON);
  private final List<String> lines = new ArrayList<>();
  private final UncertainOrderReporter reporter =
      new UncertainOrderReporter(new RateLimitedLogger(clock::nanos, lines::add), clock);

  private static RecordPosition at(int millis, int partition, int offset) {
    return new RecordPosition(
        NOON.plusMillis(millis), new RecordOrigin("delay", partition, offset));
  }

  @Test
  void logsEachIdOnceAndListsTheLatestForFiveMinutes() {
    for (int i = 0; i < 40; i++) {
      reporter.check("orders", "order-" + i, at(0, 0, i), at(0, 1, i), i == 7);
      reporter.check("orders", "order-" + i, at(0, 1, i), at(0, 0, i), i == 7);
    }

    assertThat(lines).hasSize(40);
    assertThat(lines.get(7))
        .contains("'order-7' for orders", "delay-0-7", "delay-1-7", "equal", "cancels");
    assertThat(lines.get(8)).contains("misses");
    assertThat(reporter.problem().orElseThrow())
        .contains("'order-39'", "Last cancelled: 'order-7' for orders.", "'order-35'")
        .doesNotContain("'order-34'");
    clock.advance(Duration.ofMinutes(5));
    assertThat(reporter.problem()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "-10, 1, 1, true",
    "4, 1, 1, true",
    "11, 1, 1, false",
    "-100, 1, 1, false",
    "101, 1, 0, false",
    "0, 0, 0, false"
  })
  void reportsCloseTimestampsInAnotherPartition(
      int millis, int partition, int expectedLines, boolean isProblem) {
    reporter.check("orders", "order-1", at(0, 0, 1), at(millis, partition, 2), millis < 0);

    assertThat(lines).hasSize(expectedLines);
    assertThat(reporter.problem().isPresent()).isEqualTo(isProblem);
  }

  @Test
  void limitsItsLinesAndKeepsIdsPrintable() {
    for (int i = 0; i < 3_000; i++) {
      reporter.check("orders", "a\nb", at(0, 0, i), at(0, 1, i), i == 7);
    }

    assertThat(lines).hasSize(1_000).noneMatch(line -> line.contains("\n"));
  }
}
