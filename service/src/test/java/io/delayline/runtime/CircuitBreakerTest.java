package io.delayline.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {
  private final CircuitBreaker breaker = new CircuitBreaker();

  @Test
  void permitsAllCallsWhileClosed() {
    assertThat(IntStream.range(0, 100).mapToObj(i -> breaker.tryAcquire()))
        .allMatch(permit -> permit.isPresent() && !permit.get().isProbe());
  }

  @Test
  void permitsOneProbeAtATimeWhileOpen() {
    breaker.tryAcquire().orElseThrow().onFailure();

    CircuitBreaker.CallPermit probe = breaker.tryAcquire().orElseThrow();
    assertThat(probe.isProbe()).isTrue();
    assertThat(breaker.tryAcquire()).isEmpty();

    probe.onFailure();
    CircuitBreaker.CallPermit second = breaker.tryAcquire().orElseThrow();
    assertThat(second.isProbe()).isTrue();
    assertThat(breaker.tryAcquire()).isEmpty();

    second.onSuccess();
    assertThat(breaker.tryAcquire().orElseThrow().isProbe()).isFalse();
  }

  @Test
  void failureOfAnEarlierCallDoesNotEndTheProbe() {
    CircuitBreaker.CallPermit old = breaker.tryAcquire().orElseThrow();
    breaker.tryAcquire().orElseThrow().onFailure();
    CircuitBreaker.CallPermit probe = breaker.tryAcquire().orElseThrow();

    old.onFailure();
    assertThat(breaker.tryAcquire()).as("the probe is still under way").isEmpty();

    probe.onFailure();
    assertThat(breaker.tryAcquire()).isPresent();
  }

  @Test
  void successOfAnEarlierCallClosesTheBreaker() {
    CircuitBreaker.CallPermit old = breaker.tryAcquire().orElseThrow();
    breaker.tryAcquire().orElseThrow().onFailure();
    old.onSuccess();

    assertThat(breaker.tryAcquire().orElseThrow().isProbe()).isFalse();
  }

  @Test
  void isBlockedOnlyWhileOpenAndProbing() {
    assertThat(breaker.isBlocked()).isFalse();
    breaker.tryAcquire().orElseThrow().onFailure();
    assertThat(breaker.isBlocked()).as("a probe is permitted").isFalse();
    CircuitBreaker.CallPermit probe = breaker.tryAcquire().orElseThrow();
    assertThat(breaker.isBlocked()).isTrue();
    probe.onSuccess();
    assertThat(breaker.isBlocked()).isFalse();
  }

  @Test
  void permitsNoProbeDuringThePauseAfterEachFailure() {
    var clock = new ManualClock(Instant.EPOCH);
    var pausing = new CircuitBreaker(Duration.ofSeconds(10), clock::nanos);
    for (int failure = 0; failure < 2; failure++) {
      pausing.tryAcquire().orElseThrow().onFailure();
      clock.advance(Duration.ofMillis(9_999));
      assertThat(pausing.tryAcquire()).isEmpty();
      clock.advance(Duration.ofMillis(1));
    }

    assertThat(pausing.tryAcquire().orElseThrow().isProbe()).isTrue();
    assertThat(pausing.tryAcquire()).isEmpty();
  }

  @Test
  void aPermitThatIsClosedWithoutAResultHasFailed() {
    breaker.tryAcquire().orElseThrow().close();
    CircuitBreaker.CallPermit probe = breaker.tryAcquire().orElseThrow();
    assertThat(probe.isProbe()).isTrue();

    probe.close();
    probe.onSuccess();
    assertThat(breaker.tryAcquire().orElseThrow().isProbe()).as("too late to count").isTrue();
  }

  @Test
  void toleratesFiveFastFailuresAfterSuccesses() {
    for (int i = 0; i < 100; i++) {
      breaker.tryAcquire().orElseThrow().onSuccess();
    }
    for (int i = 0; i < 6; i++) {
      CircuitBreaker.CallPermit permit = breaker.tryAcquire().orElseThrow();
      assertThat(permit.isProbe()).isFalse();
      permit.onFastFailure();
    }
    assertThat(breaker.tryAcquire().orElseThrow().isProbe()).isTrue();
  }
}
