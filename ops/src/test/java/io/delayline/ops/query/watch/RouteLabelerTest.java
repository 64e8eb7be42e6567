package io.delayline.ops.query.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Route;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteLabelerTest {
  private static final Instant DUE = Instant.parse("2026-11-30T12:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "-5000, held, held",
    "0, held, held",
    "2000, held, held",
    "2001, queue, queue",
    "22000, queue, queue",
    "22001, parked, queue",
    "902000, parked, queue",
    "902001, parked, parked"
  })
  void infersRouteFromDelay(long createdMsBefore, String scaled, String real) {
    WatchedRecord arrival = WatchedRecordFixtures.delivered(DUE, 3, createdMsBefore);

    assertThat(
            new RouteLabeler(new Route.Limits(Duration.ofSeconds(2), Duration.ofSeconds(20)))
                .label(arrival))
        .isEqualTo(scaled);
    assertThat(
            new RouteLabeler(new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15)))
                .label(arrival))
        .isEqualTo(real);
  }

  @Test
  void usesErrorCodeForDeadLetter() {
    assertThat(
            new RouteLabeler(new Route.Limits(Duration.ofSeconds(2), Duration.ofSeconds(20)))
                .label(WatchedRecordFixtures.on("delay.dlt", DUE, "delayed-error", "TOO_FAR")))
        .isEqualTo("TOO_FAR");
  }
}
