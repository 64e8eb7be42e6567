package io.delayline.relay.park;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.delayline.codec.SampleMessages;
import io.delayline.model.Bundle;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AdaptiveRateLimiterTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final AdaptiveRateLimiter rateLimiter = new AdaptiveRateLimiter(clock::nanos);

  private void throttleToMinimum() {
    for (int i = 0; i < 40; i++) {
      rateLimiter.recordFailure();
      clock.advance(Duration.ofMillis(200));
    }
    rateLimiter.recordFailure();
  }

  @Test
  void startsAtMaximumRate() {
    assertThat(rateLimiter.rate()).isEqualTo(AdaptiveRateLimiter.MAX_RATE);
    assertThat(rateLimiter.tryAcquire((int) AdaptiveRateLimiter.MAX_RATE)).isTrue();
    assertThat(rateLimiter.tryAcquire(1)).isFalse();
    clock.advance(SECOND);
    assertThat(rateLimiter.tryAcquire(1)).isTrue();
  }

  @Test
  void concurrentThrottlesLowerRateOnceByThirtyPercent() {
    rateLimiter.recordFailure();
    rateLimiter.recordFailure();
    clock.advance(Duration.ofMillis(199));
    rateLimiter.recordFailure();
    assertThat(rateLimiter.rate()).isCloseTo(0.7 * AdaptiveRateLimiter.MAX_RATE, within(1.0));
    clock.advance(Duration.ofMillis(1));
    rateLimiter.recordFailure();
    assertThat(rateLimiter.rate()).isCloseTo(0.49 * AdaptiveRateLimiter.MAX_RATE, within(1.0));
  }

  @Test
  void stopsAtMinimumRateAndDropsExcessTokens() {
    throttleToMinimum();
    assertThat(rateLimiter.rate()).isEqualTo(AdaptiveRateLimiter.MIN_RATE);
    int taken = 0;
    while (rateLimiter.tryAcquire(1)) {
      taken++;
    }
    assertThat(taken).isLessThanOrEqualTo((int) AdaptiveRateLimiter.MIN_RATE);
  }

  @Test
  void successesRaiseRateByTenPercentPerSecond() {
    throttleToMinimum();
    double before = rateLimiter.rate();
    for (int i = 0; i < 10; i++) {
      clock.advance(Duration.ofMillis(100));
      rateLimiter.recordSuccess();
      rateLimiter.recordSuccess(); // concurrent calls count as one
    }
    assertThat(rateLimiter.rate()).isCloseTo(before * 1.1, within(0.001));
    for (int i = 0; i < 300; i++) {
      clock.advance(SECOND);
      rateLimiter.recordSuccess();
    }
    assertThat(rateLimiter.rate()).isEqualTo(AdaptiveRateLimiter.MAX_RATE);
  }

  @Test
  void keepsRateWhileNoCallCompletes() {
    throttleToMinimum();
    double before = rateLimiter.rate();
    for (int i = 0; i < 3_600; i++) {
      clock.advance(SECOND);
      rateLimiter.tryAcquire(1);
      assertThat(rateLimiter.rate()).isEqualTo(before);
    }
    rateLimiter.recordSuccess();
    assertThat(rateLimiter.rate())
        .as("one success raises the rate by at most 10 %")
        .isBetween(before, before * 1.11);
  }

  @Test
  void largeRequestDelaysLaterRequests() {
    throttleToMinimum();
    assertThat(rateLimiter.tryAcquire(400)).isTrue();
    clock.advance(Duration.ofSeconds(10));
    assertThat(rateLimiter.tryAcquire(1)).as("still in debt").isFalse();
    clock.advance(Duration.ofSeconds(30));
    assertThat(rateLimiter.tryAcquire(1)).isTrue();
  }

  @Test
  void accumulatesAtMostOneSecondOfTokens() {
    throttleToMinimum();
    clock.advance(Duration.ofHours(1));
    assertThat(rateLimiter.tryAcquire((int) AdaptiveRateLimiter.MIN_RATE)).isTrue();
    assertThat(rateLimiter.tryAcquire(1)).isFalse();
  }

  @Test
  void roundsItemSizeUpToWriteUnits() {
    assertThat(AdaptiveRateLimiter.writeUnits(new Bundle(new byte[100]))).isEqualTo(1);
    assertThat(AdaptiveRateLimiter.writeUnits(new Bundle(new byte[824]))).isEqualTo(1);
    assertThat(AdaptiveRateLimiter.writeUnits(new Bundle(new byte[825]))).isEqualTo(2);
    assertThat(AdaptiveRateLimiter.writeUnits(new Bundle(new byte[45_000]))).isEqualTo(45);
  }

  @Test
  void keepsItsRateWhenOneCallInFiveFails() {
    failEvery(5);
    assertThat(rateLimiter.rate()).isEqualTo(AdaptiveRateLimiter.MAX_RATE);
  }

  @Test
  void slowsDownWhenEverySecondCallFails() {
    failEvery(2);
    assertThat(rateLimiter.rate()).isEqualTo(AdaptiveRateLimiter.MIN_RATE);
  }

  private void failEvery(int calls) {
    for (int i = 1; i <= 1_000; i++) {
      clock.advance(Duration.ofMillis(100));
      if (i % calls == 0) {
        rateLimiter.recordFailure();
      } else {
        rateLimiter.recordSuccess();
      }
    }
  }
}
