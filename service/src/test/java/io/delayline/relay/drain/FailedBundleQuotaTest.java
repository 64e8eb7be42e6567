package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailedBundleQuotaTest {
  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final FailedBundleQuota hidden =
      new FailedBundleQuota(
          DrainFixture.share(new FakeDelayQueue(clock), clock, () -> 1), clock::nanos);

  @Test
  void staysAtTheLimitUntilVisibilityTimeoutsExpire() {
    for (int i = 0; i < 9_999; i++) {
      hidden.add(Duration.ofSeconds(i % 2 == 0 ? 2 : 60));
    }
    assertThat(hidden.atLimit(0)).isFalse();
    hidden.add(Duration.ofSeconds(2));
    assertThat(hidden.atLimit(0)).isTrue();

    clock.advance(Duration.ofSeconds(2));
    assertThat(hidden.atLimit(0)).isFalse();
  }

  @Test
  void lengthensTheBackoffWithTheNumberOfFailedBundles() {
    assertThat(hidden.maxBackoff()).hasSeconds(5);
    for (int i = 0; i < 10_000; i++) {
      hidden.add(Duration.ofSeconds(20));
    }
    assertThat(hidden.maxBackoff()).hasSeconds(20);
  }
}
