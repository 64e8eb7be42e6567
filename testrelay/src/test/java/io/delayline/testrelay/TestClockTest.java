package io.delayline.testrelay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.delayline.model.DurationFormat;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TestClockTest {
  private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);

  private Instant real = START;
  private final TestClock clock = new TestClock(() -> real);

  @Test
  void keepsRunningAfterAnAdvanceAndReturnsToRealTimeOnReset() {
    clock.advance(DAY);
    real = START.plusSeconds(7);
    assertThat(clock.now()).isEqualTo(real.plus(DAY));

    clock.reset();
    assertThat(clock.now()).isEqualTo(real);
    assertThat(clock.convert(real, true)).isEqualTo(real);
  }

  @Test
  void countsARecordInFlightFromTheTimeBeforeTheAdvance() {
    clock.advance(DAY);
    real = START.plusMillis(10);
    clock.advance(DAY);
    real = START.plusMillis(20);

    assertThat(clock.convert(START, true)).isEqualTo(START);
    assertThat(clock.convert(START.plusMillis(1), true)).isEqualTo(START.plusMillis(1).plus(DAY));
    assertThat(clock.convert(real, true)).isEqualTo(real.plus(DAY).plus(DAY));
  }

  @Test
  void countsFromTheAdvancedTimeIfTheTimestampIsFromAnotherMachineOrLongAgo() {
    clock.advance(DAY);
    Instant slightlyBehind = START.minusMillis(300);
    Instant backdated = START.minusSeconds(60);

    assertThat(clock.convert(slightlyBehind, false)).isEqualTo(slightlyBehind.plus(DAY));
    assertThat(clock.convert(backdated, true)).isEqualTo(backdated.plus(DAY));
  }

  @Test
  void keepsATimestampThatTheApplicationTookFromThisClock() {
    clock.advance(Duration.ofMinutes(30));
    Instant timestamp = clock.now();
    real = START.plusSeconds(1);

    assertThat(clock.convert(timestamp, true)).isEqualTo(timestamp);
  }

  @Test
  void keepsAnInvalidTimestampInvalid() {
    clock.advance(TestClock.MAX_OFFSET);

    assertThat(clock.convert(Instant.EPOCH, false)).isEqualTo(Instant.EPOCH);
  }

  @Test
  void limitsTheSumOfAllAdvances() {
    clock.checkAdvance(TestClock.MAX_OFFSET);
    clock.advance(DAY);

    assertThatIllegalArgumentException().isThrownBy(() -> clock.checkAdvance(TestClock.MAX_OFFSET));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> clock.checkAdvance(DurationFormat.LONGEST))
        .withMessageContaining("at most 36500d");
  }
}
