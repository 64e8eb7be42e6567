package io.delayline.relay.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.Route;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueLagTrackerTest {
  private static final Duration LEAD = Duration.ofSeconds(2);

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final QueueLagTracker lag = new QueueLagTracker(clock, clock::nanos, LEAD);

  private void received(Instant sent, Instant due, int receives) {
    lag.received(new ReceivedMessage("m", "r", "", receives, sent), due);
  }

  /** Sends a bundle and receives it {@code lateMillis} after it becomes visible. */
  private void sendAndReceive(long dueAfterMillis, long lateMillis) {
    Instant sent = clock.instant();
    Instant due = sent.plusMillis(dueAfterMillis);
    clock.advance(Duration.ofSeconds(Route.delaySeconds(due, sent, LEAD)).plusMillis(lateMillis));
    received(sent, due, 1);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1_500, 2_001, 2_999, 10_000, 10_001, 10_400, 10_999, 899_999})
  void excludesDelayRoundingFromTheLag(long dueAfterMillis) {
    sendAndReceive(dueAfterMillis, 500);
    assertThat(lag.isBehind()).isFalse();
    sendAndReceive(dueAfterMillis, 501);
    assertThat(lag.isBehind()).isTrue();
  }

  @Test
  void reportsNoLagBeforeTheFirstSample() {
    assertThat(lag.isBehind()).isFalse();
  }

  @Test
  void ignoresSamplesAfterTwoSeconds() {
    sendAndReceive(0, 3_000);
    clock.advance(Duration.ofMillis(1_999));
    assertThat(lag.isBehind()).isTrue();
    clock.advance(Duration.ofMillis(1));
    assertThat(lag.isBehind()).isFalse();
  }

  @Test
  void ignoresRedeliveredBundles() {
    clock.advance(Duration.ofMinutes(1));
    received(SampleMessages.NOON, SampleMessages.NOON, 2);
    assertThat(lag.isBehind()).isFalse();
    sendAndReceive(0, 3_000);
    received(clock.instant(), clock.instant(), 2);
    assertThat(lag.isBehind()).isTrue();
  }

  @Test
  void ignoresEarlyBundles() {
    sendAndReceive(0, 3_000);
    received(clock.instant().minusSeconds(600), clock.instant().plusSeconds(3_600), 1);
    assertThat(lag.isBehind()).as("previous sample kept").isTrue();
  }

  @Test
  void fallsBackToTheDueTimeWithoutASentTimestamp() {
    clock.advance(Duration.ofSeconds(10));
    received(Instant.EPOCH, clock.instant().plus(LEAD), 1);
    assertThat(lag.isBehind()).isFalse();
    received(Instant.EPOCH, clock.instant().plus(LEAD).minusMillis(501), 1);
    assertThat(lag.isBehind()).isTrue();
  }
}
