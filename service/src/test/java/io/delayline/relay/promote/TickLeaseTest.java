package io.delayline.relay.promote;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.promote.FakeTickQueue.TickQueueCall;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TickLeaseTest {
  private static final Duration THIRD = PromoteFixture.VISIBILITY.dividedBy(3);

  private final PromoteFixture fixture = new PromoteFixture();
  private final TickLease lease = fixture.lease();

  private int extensions() {
    return fixture.ticks.calls(TickQueueCall.CHANGE_VISIBILITY);
  }

  private boolean isVisible() {
    return fixture.ticks.receive(Duration.ZERO, Duration.ofSeconds(1)).isPresent();
  }

  @Test
  void extendsAfterAThirdOfVisibilityTimeout() {
    fixture.advance(THIRD);
    assertThat(lease.mayContinue()).isTrue();
    assertThat(extensions()).isZero();
    fixture.advance(Duration.ofMillis(1));
    assertThat(lease.mayContinue()).isTrue();
    assertThat(extensions()).isEqualTo(1);
    for (int i = 0; i < 10; i++) {
      fixture.advance(THIRD.plusMillis(1));
      assertThat(lease.mayContinue()).isTrue();
    }
    assertThat(isVisible()).as("an hour later").isFalse();
  }

  @Test
  void expiresIfExtensionsFail() {
    for (int i = 0; i < 3; i++) {
      fixture.ticks.fail(TickQueueCall.CHANGE_VISIBILITY, CallFault.THROTTLED);
    }
    fixture.advance(THIRD.multipliedBy(2));
    assertThat(lease.mayContinue()).as("the lease is still held").isTrue();
    fixture.advance(THIRD.minusMillis(1));
    assertThat(lease.mayContinue()).isTrue();
    fixture.advance(Duration.ofMillis(1));
    assertThat(lease.mayContinue()).isFalse();
  }

  @Test
  void isLostIfSqsRejectsExtension() {
    fixture.advance(PromoteFixture.VISIBILITY);
    assertThat(isVisible()).as("another replica has it").isTrue();
    assertThat(lease.mayContinue()).isFalse();
    assertThat(lease.mayContinue()).isFalse();
    assertThat(extensions()).as("a rejected extension is not retried").isEqualTo(1);
  }

  @Test
  void countsFromBeforeTheReceive() {
    fixture.ticks.send(new TickQueue.OutgoingTick("other", "x", "{}"));
    long before = fixture.clock.nanos();
    fixture.advance(Duration.ofSeconds(4));
    var received =
        fixture.ticks.receive(Duration.ofSeconds(4), Duration.ofSeconds(30)).orElseThrow();
    var terms =
        new TickLease.TickLeasePolicy(
            Duration.ofSeconds(30), fixture.clock::nanos, fixture.skewMonitor, () -> false);
    TickLease late = new TickLease(fixture.ticks, received, terms, before, terms.visibility());
    fixture.ticks.fail(TickQueueCall.CHANGE_VISIBILITY, CallFault.THROTTLED, CallFault.THROTTLED);
    fixture.advance(Duration.ofMillis(25_999));
    assertThat(late.mayContinue()).isTrue();
    fixture.advance(Duration.ofMillis(1));
    assertThat(late.mayContinue()).isFalse();
  }

  @Test
  void endsPermanentlyOnShutdown() {
    assertThat(lease.mayContinue()).isTrue();
    fixture.stopping = true;
    assertThat(lease.mayContinue()).isFalse();
    fixture.stopping = false;
    assertThat(lease.mayContinue()).as("skipped work would look finished").isFalse();
  }

  @Test
  void allowsFinishingDuringShutdown() {
    fixture.stopping = true;
    assertThat(lease.mayContinue()).isFalse();
    fixture.advance(PromoteFixture.VISIBILITY.minusMillis(1));
    assertThat(lease.mayFinish()).isTrue();
    assertThat(extensions()).as("no extension during shutdown").isZero();
    fixture.advance(Duration.ofMillis(1));
    assertThat(lease.mayFinish()).isFalse();
    assertThat(lease.isHeld()).isFalse();
  }

  @Test
  void clockSkewStopsWorkButKeepsMessageHeld() {
    fixture.clock.step(Duration.ofMinutes(1));
    assertThat(lease.mayFinish()).isFalse();
    assertThat(lease.isHeld()).isTrue();
  }

  @Test
  void endsPermanentlyOnClockSkew() {
    assertThat(lease.mayContinue()).isTrue();
    fixture.clock.step(Duration.ofMinutes(1));
    assertThat(lease.mayContinue()).isFalse();
    fixture.skewMonitor.observe(fixture.clock.instant(), fixture.skewMonitor.begin());
    assertThat(fixture.skewMonitor.isTrusted()).isTrue();
    assertThat(lease.mayContinue()).isFalse();
  }

  @Test
  void completionDeletesMessage() {
    lease.complete();
    assertThat(fixture.ticks.size()).isZero();
  }

  @Test
  void releaseMakesMessageVisibleAfterDelay() {
    lease.release(Duration.ofSeconds(2));
    fixture.advance(Duration.ofMillis(1_999));
    assertThat(isVisible()).isFalse();
    fixture.advance(Duration.ofMillis(1));
    assertThat(isVisible()).isTrue();
  }

  @Test
  void doesNotReleaseExpiredLease() {
    fixture.advance(PromoteFixture.VISIBILITY);
    lease.release(Duration.ZERO);
    assertThat(extensions()).isZero();
  }
}
