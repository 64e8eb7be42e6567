package io.delayline.adapter.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PollPacerTest {
  private static final Duration TIMEOUT = Duration.ofMillis(100);

  private final ManualClock clock = new ManualClock(Instant.EPOCH);
  private final PollPacer pacer = new PollPacer(clock::nanos);

  @Test
  void waitsForTheRestOfTheIntervalAfterAFewRecords() {
    pacer.onPolled(3);
    clock.advance(Duration.ofMillis(10));

    assertThat(pacer.pauseNanos(TIMEOUT, () -> true))
        .isEqualTo(PollPacer.INTERVAL.minusMillis(10).toNanos());
    assertThat(pacer.pauseNanos(Duration.ZERO, () -> true)).isZero();
    clock.advance(PollPacer.INTERVAL);
    assertThat(pacer.pauseNanos(TIMEOUT, () -> true)).isZero();
  }

  /** A poll of large records, or the last one of a fetch, has few records too. */
  @Test
  void doesNotSlowDownAConsumerThatIsBehind() {
    pacer.onPolled(1);

    assertThat(pacer.pauseNanos(TIMEOUT, () -> false)).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, PollPacer.ENOUGH_RECORDS})
  void doesNotWaitAfterAnEmptyOrLargePoll(int records) {
    pacer.onPolled(records);

    assertThat(pacer.pauseNanos(TIMEOUT, () -> true)).isZero();
  }
}
