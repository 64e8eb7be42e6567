package io.delayline.feature.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CancelForecastTest {
  private static final Instant NINE = Instant.parse("2026-06-01T09:00:00Z");

  private static List<BacklogMinute> minutes(long secondMask, long... cancels) {
    return IntStream.range(0, cancels.length)
        .mapToObj(i ->
            new BacklogMinute(
                NINE.getEpochSecond() + 60L * i, cancels[i], 0, secondMask, cancels[i]))
        .toList();
  }

  private static Optional<String> warning(long secondMask, long... cancels) {
    return CancelForecast.warning(minutes(secondMask, cancels), NINE.minusSeconds(86_400));
  }

  @Test
  void namesACrowdedSecondUntilItsMinuteHasPassed() {
    assertThat(warning(1, 300_000)).isEmpty();
    assertThat(warning(1, 400_000).orElseThrow()).contains("2026-06-01T09:00:00Z has 400,000");
    assertThat(CancelForecast.warning(minutes(1, 400_000), NINE.plusSeconds(60))).isEmpty();
  }

  @Test
  void findsABurstAmongSteadyTraffic() {
    assertThat(warning(BacklogMinute.ANY_SECOND, 62_000, 1_062_000, 62_000).orElseThrow())
        .contains("09:01:00Z");
  }

  @Test
  void acceptsABurstThatIsSpread() {
    assertThat(warning(BacklogMinute.ANY_SECOND, 62_000, 1_300_000, 1_300_000, 62_000)).isEmpty();
    assertThat(warning(BacklogMinute.ANY_SECOND, 1_000_000)).isEmpty();
  }
}
