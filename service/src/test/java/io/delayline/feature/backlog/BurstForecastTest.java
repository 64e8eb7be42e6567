package io.delayline.feature.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.backlog.BurstForecast.Burst;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BurstForecastTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final long FIRST_SECOND = 1;
  private static final long LAST_SECOND = 1L << 59;

  @Test
  void flagsASecondThatTakesMoreThanTwoToDeliver() {
    assertThat(bursts(2, minute(0, 4_000, FIRST_SECOND))).isEmpty();
    assertThat(bursts(1, minute(0, 4_000, FIRST_SECOND)))
        .containsExactly(new Burst(NOW, 4_000, 4_000));
  }

  @Test
  void flagsASpreadLoadOnlyAboveTheRate() {
    assertThat(bursts(1, minute(0, 60_000, BacklogMinute.ANY_SECOND))).isEmpty();
    assertThat(bursts(1, minute(0, 120_000, BacklogMinute.ANY_SECOND)))
        .containsExactly(new Burst(NOW, 120_000, 61_000));
  }

  @Test
  void aPastBurstIsOmittedButDelaysTheNextMinute() {
    assertThat(bursts(1, minute(-1, 10_000, LAST_SECOND), minute(0, 1_000, FIRST_SECOND)))
        .containsExactly(new Burst(NOW, 1_000, 10_000));
  }

  private static BacklogMinute minute(int fromNow, long records, long secondMask) {
    return new BacklogMinute(NOW.getEpochSecond() + 60L * fromNow, records, 0, secondMask);
  }

  private static List<Burst> bursts(int replicas, BacklogMinute... minutes) {
    return BurstForecast.of(List.of(minutes), NOW, replicas, 1_000).bursts();
  }
}
