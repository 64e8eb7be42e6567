package io.delayline.feature.requests.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EndOffsetHistoryTest {
  private final EndOffsetHistory history = new EndOffsetHistory();

  /** The partition gets one record a second, so an offset is also the second of its record. */
  @Test
  void staysExactForRecentOffsetsDuringDaysOfLag() {
    long now = 300_000;
    LongStream.rangeClosed(1, now).forEach(second -> history.add(second, second));

    for (long offset = 1; offset <= now; offset += 1 + (now - offset) / 50) {
      assertThat(history.secondOf(offset)).isBetween(offset - (now - offset) / 25, offset);
    }
  }

  @Test
  void forgetsTheReadingsOfATruncatedLog() {
    history.add(100, 50);
    history.add(101, 10);

    assertThat(history.secondOf(9)).isZero();
    assertThat(history.secondOf(60)).isEqualTo(101);
  }
}
