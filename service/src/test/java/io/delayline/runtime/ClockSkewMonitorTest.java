package io.delayline.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

class ClockSkewMonitorTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00.700Z");
  private static final Duration CALL = Duration.ofMillis(100);

  private final ManualClock clock = new ManualClock(NOW);
  private final ClockSkewMonitor monitor =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));

  /** A call of {@code duration} to a server whose clock is this one plus {@code ahead}. */
  private void call(Duration ahead, Duration duration) {
    long begun = monitor.begin();
    Instant date = clock.instant().plus(ahead).truncatedTo(ChronoUnit.SECONDS);
    clock.advance(duration);
    monitor.observe(date, begun);
  }

  @Test
  void reportsNoSkewForEqualClocks() {
    assertThat(monitor.isTrusted()).isTrue();
    for (int i = 0; i < 50; i++) {
      call(Duration.ZERO, CALL);
      assertThat(monitor.isTrusted()).isTrue();
      assertThat(monitor.skew()).isZero();
    }
  }

  @Test
  void measuresSkewToWithinASecond() {
    call(Duration.ofMillis(-1_900), CALL);
    assertThat(monitor.isTrusted()).isTrue();
    assertThat(monitor.skew()).isBetween(Duration.ofMillis(900), Duration.ofMillis(1_900));
  }

  @Test
  void distrustsTheClockWhileSkewExceedsTheLimit() {
    call(Duration.ofSeconds(-4), CALL);
    assertThat(monitor.isTrusted()).isFalse();
    assertThat(monitor.skew()).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(4));
    assertThat(monitor.unreadyReason().orElseThrow()).matches("the clock is \\d{4} ms ahead of .*");
    call(Duration.ofSeconds(4), CALL);
    assertThat(monitor.isTrusted()).isFalse();
    assertThat(monitor.skew()).isBetween(Duration.ofSeconds(-4), Duration.ofSeconds(-3));
    assertThat(monitor.unreadyReason().orElseThrow()).matches("the clock is \\d{4} ms behind .*");
    call(Duration.ZERO, CALL);
    assertThat(monitor.isTrusted()).isTrue();
    assertThat(monitor.skew()).isZero();
  }

  @Test
  void staysPausedJustAboveTheLimitAlthoughServersDisagree() {
    for (int i = 0; i < 1_000; i++) {
      call(Duration.ofMillis(-2_100 + i % 3 * 20), Duration.ofMillis(7));
      clock.advance(Duration.ofMillis(130));
      if (i > 30) {
        assertThat(monitor.isTrusted()).isFalse();
      }
    }
  }

  @Test
  void capsAFastClockThatOneResponseCannotReveal() {
    call(Duration.ofMillis(-2_600), CALL);

    assertThat(monitor.isTrusted()).isTrue();
    assertThat(monitor.capped(clock.instant())).isEqualTo(clock.instant().minusMillis(800));
  }

  @Test
  void keepsADriftingClockWithinTheLimit() {
    for (int millis = 1_500; millis < 2_500; millis++) {
      clock.advance(Duration.ofMillis(10_037));
      call(Duration.ofMillis(-millis), Duration.ofMillis(5));

      assertThat(monitor.capped(clock.instant()))
          .isBeforeOrEqualTo(clock.instant().plusMillis(2_000 - millis));
    }
    assertThat(monitor.isTrusted()).isFalse();
  }

  @Test
  void doesNotCapARightClockAfterAFreezeOrWithoutResponses() {
    call(Duration.ZERO, CALL);
    call(Duration.ZERO, Duration.ofMinutes(5));
    clock.advance(Duration.ofDays(1));

    assertThat(monitor.isTrusted()).isTrue();
    assertThat(monitor.capped(clock.instant())).isEqualTo(clock.instant());
  }

  @Test
  void aSlowCallVerifiesTheClockIfItsWholeRangeIsWithinTheLimit() {
    call(Duration.ZERO, Duration.ofMillis(1_200));

    assertThat(monitor.isTrusted()).isTrue();
  }

  @Test
  void doesNotMistakeALongPollForSkew() {
    call(Duration.ZERO, CALL);
    call(Duration.ZERO, Duration.ofSeconds(20));
    assertThat(monitor.isTrusted()).isTrue();
    assertThat(monitor.skew()).isZero();
  }

  /** A slow call could hide seconds of skew. */
  @Test
  void longPollDoesNotVerifyTheClock() {
    call(Duration.ofSeconds(-4), Duration.ofSeconds(4)); // the first response after startup
    assertThat(monitor.isTrusted()).isFalse();
    call(Duration.ZERO, CALL);
    assertThat(monitor.isTrusted()).isTrue();
    clock.step(Duration.ofSeconds(4));
    call(Duration.ofSeconds(-4), Duration.ofSeconds(4));
    assertThat(monitor.isTrusted()).isFalse();
    call(Duration.ofSeconds(-4), CALL);
    assertThat(monitor.isTrusted()).isFalse();
  }

  @Test
  void detectsAStepWithoutAResponse() {
    for (int seconds : new int[] {-5, 5, 86_400}) {
      clock.step(Duration.ofSeconds(seconds));
      assertThat(monitor.isTrusted()).isFalse();
      assertThat(monitor.skew()).isEqualTo(Duration.ofSeconds(seconds));
      clock.step(Duration.ofSeconds(-seconds));
      call(Duration.ZERO, CALL);
      call(Duration.ZERO, CALL);
      assertThat(monitor.isTrusted()).isTrue();
    }
  }

  @Test
  void requiresAResponseAfterACorrectingStep() {
    clock.step(Duration.ofSeconds(5));
    assertThat(monitor.isTrusted()).isFalse();
    clock.step(Duration.ofSeconds(-5));
    assertThat(monitor.isTrusted()).isFalse();
    call(Duration.ZERO, CALL);
    assertThat(monitor.isTrusted()).isTrue();
  }

  @Test
  void ignoresCallsStartedBeforeAStep() {
    long begun = monitor.begin();
    clock.advance(Duration.ofSeconds(4));
    clock.step(Duration.ofSeconds(-3));
    monitor.observe(NOW.truncatedTo(ChronoUnit.SECONDS), begun);
    assertThat(monitor.isTrusted()).isFalse();
    monitor.observe(NOW.truncatedTo(ChronoUnit.SECONDS), begun);
    assertThat(monitor.isTrusted()).isFalse();
    clock.step(Duration.ofSeconds(3));
    assertThat(monitor.isTrusted()).isFalse();
    call(Duration.ZERO, CALL);
    assertThat(monitor.isTrusted()).isTrue();
  }

  @Test
  void serverTimeIsUnknownBeforeTheFirstResponse() {
    assertThat(monitor.serverTime()).isEmpty();
  }

  @Test
  void extrapolatesServerTimeFromTheLastResponse() {
    monitor.observe(NOW.minusSeconds(1), monitor.begin());
    assertThat(monitor.serverTime()).contains(NOW.minusSeconds(1));
    clock.advance(Duration.ofMinutes(3));
    assertThat(monitor.serverTime()).contains(NOW.plusSeconds(179));
    monitor.observe(NOW.plusSeconds(180), monitor.begin());
    assertThat(monitor.serverTime()).contains(NOW.plusSeconds(180));
  }

  @Test
  void serverTimeIgnoresLocalSteps() {
    monitor.observe(NOW, monitor.begin());
    clock.step(Duration.ofDays(1));
    assertThat(monitor.isTrusted()).isFalse();
    clock.advance(Duration.ofSeconds(10));
    assertThat(monitor.serverTime()).contains(NOW.plusSeconds(10));
  }

  @Test
  void serverTimeIgnoresCallsStartedBeforeAStep() {
    long begun = monitor.begin();
    clock.advance(Duration.ofSeconds(4));
    clock.step(Duration.ofMinutes(-3));
    monitor.observe(NOW.plusSeconds(4), begun);
    assertThat(monitor.serverTime()).isEmpty();
  }

  @Test
  void toleratesSmallCorrections() {
    for (int i = 0; i < 3; i++) {
      clock.advance(Duration.ofMinutes(1));
      clock.step(Duration.ofMillis(300));
      assertThat(monitor.isTrusted()).isTrue();
    }
  }

  @Test
  void doesNotMistakeAThreadPauseForAStep() {
    int[] calls = {0};
    ClockSkewMonitor halted =
        new ClockSkewMonitor(
            clock,
            () -> {
              if (calls[0]++ % 2 == 1) {
                clock.advance(Duration.ofSeconds(30));
              }
              return clock.nanos();
            },
            Duration.ofSeconds(2));
    for (int i = 0; i < 10; i++) {
      assertThat(halted.isTrusted()).isTrue();
    }
  }
}
