package io.delayline.loadtest.sizing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class LagHistoryTest {
  private static final int RATE = 2_000;

  @Test
  void aReplicaThatIsOnePercentTooSlowHasGrowingLag() {
    LagHistory history = fiveMinutes(second -> 20 * second + batching(second));

    assertThat(history.isGrowing()).isTrue();
    assertThat(history.sustainedShare()).isCloseTo(0.99, within(0.001));
  }

  @Test
  void batchingAndASlowStartAreNoGrowth() {
    LagHistory history =
        fiveMinutes(second -> 500 * Math.max(0, 30 - Math.abs(second - 30)) + batching(second));

    assertThat(history.isGrowing()).isFalse();
    assertThat(history.sustainedShare()).isCloseTo(1, within(0.001));
  }

  private static int batching(int second) {
    return second % 3 * RATE;
  }

  private static LagHistory fiveMinutes(IntUnaryOperator lag) {
    var history = new LagHistory();
    for (int second = 0; second <= 300; second++) {
      long sent = (long) RATE * second;
      history.add(
          new LagHistory.Sample(second, sent, sent - lag.applyAsInt(second), Duration.ZERO, 0));
    }
    return history;
  }
}
