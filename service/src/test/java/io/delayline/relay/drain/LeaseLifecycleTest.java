package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Renewal, expiry, loss and release of leases. */
@Timeout(120)
class LeaseLifecycleTest {
  private final DrainFixture fixture = new DrainFixture();

  @AfterEach
  void nothingIsLeftInFlight() {
    fixture.assertNothingInFlight();
  }

  private void receive(long dueAfterMillis) {
    fixture.put(DrainFixture.dueAfter(1, dueAfterMillis));
    fixture.drainer.runOnce();
  }

  @Test
  void sendsNothingWhenTheLeaseIsTooShort() throws Exception {
    receive(0);
    fixture.advance(DrainFixture.LEASE.minus(DrainFixture.SEND_TIME).plusNanos(1));
    fixture.timer.runOnce();
    fixture.batches.runAll();
    assertThat(fixture.emitter.attempts()).isEmpty();

    fixture.advance(DrainFixture.LEASE);
    fixture.drain();
    assertThat(fixture.delivered()).containsExactly(1L);
    assertThat(fixture.redelivered()).as("nothing had been sent").isZero();
  }

  @Test
  void cachesAnAcknowledgementThatArrivesAfterExpiry() throws Exception {
    receive(0);
    fixture.emitter.pauseResponses();
    fixture.timer.runOnce();
    fixture.advance(DrainFixture.LEASE.plusSeconds(1));
    fixture.emitter.resumeResponses();
    fixture.queue.fail(QueueCall.DELETE, CallFault.LOST_REQUEST);
    fixture.batches.runAll();
    assertThat(fixture.bundles("expired")).isEqualTo(1);
    assertThat(fixture.queue.size()).isEqualTo(1);

    fixture.drain();
    assertThat(fixture.emitter.attempts()).hasSize(1);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void treatsADeleteAfterExpiryAsUnconfirmed() throws Exception {
    receive(0);
    fixture.emitter.pauseResponses();
    fixture.timer.runOnce();
    fixture.advance(DrainFixture.LEASE.plusSeconds(1));
    fixture.emitter.resumeResponses();
    fixture.batches.runAll();

    assertThat(fixture.queue.calls(QueueCall.DELETE)).isEqualTo(1);
    assertThat(fixture.bundles("expired")).isEqualTo(1);
  }

  @Test
  void doesNotRequeueAfterExpiry() throws Exception {
    fixture.topics.create("failing", 1);
    fixture.put(DrainFixture.dueAfter(1, 0), DrainFixture.dueAfter(2, 0));
    fixture.drainer.runOnce();
    fixture.emitter.pauseResponses();
    fixture.emitter.respondOnceWith("orders", SendOutcome.ACKNOWLEDGED);
    fixture.emitter.respondOnceWith("orders", SendOutcome.notApplied("no leader"));
    fixture.timer.runOnce();
    fixture.advance(DrainFixture.LEASE);
    fixture.emitter.resumeResponses();
    fixture.batches.runAll();
    assertThat(fixture.queue.calls(QueueCall.SEND)).isZero();
    assertThat(fixture.queue.size()).isEqualTo(1);

    fixture.drain();
    assertThat(fixture.emitter.delivered()).hasSize(2);
    assertThat(fixture.emitter.attempts()).as("only the rest was sent again").hasSize(3);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void renewsWhileRecordsAreUnsettled() throws Exception {
    receive(0);
    fixture.emitter.pauseResponses();
    fixture.timer.runOnce();
    for (int second = 0; second < 60; second++) {
      fixture.advance(Duration.ofSeconds(1));
      fixture.leases.runOnce();
      assertThat(fixture.queue.visible()).isZero();
    }
    assertThat(fixture.queue.calls(QueueCall.CHANGE_VISIBILITY)).as("one every 6 s").isEqualTo(10);

    fixture.emitter.resumeResponses();
    fixture.batches.runAll();
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.bundles("expired")).as("the delete was confirmed").isZero();
  }

  @Test
  void retriesAFailedRenewal() throws Exception {
    receive(0);
    fixture.emitter.pauseResponses();
    fixture.timer.runOnce();
    fixture.advance(Duration.ofSeconds(10));
    fixture.queue.fail(QueueCall.CHANGE_VISIBILITY, CallFault.THROTTLED, CallFault.LOST_REQUEST);
    fixture.leases.runOnce();
    fixture.leases.runOnce();
    fixture.leases.runOnce();
    fixture.advance(DrainFixture.LEASE.minusSeconds(1));
    assertThat(fixture.queue.visible()).isZero();

    fixture.emitter.resumeResponses();
    fixture.batches.runAll();
    assertThat(fixture.bundles("expired")).isZero();
  }

  @Test
  void doesNotRenewAnExpiredLease() throws Exception {
    receive(0);
    fixture.advance(DrainFixture.LEASE.plusSeconds(1));
    fixture.leases.runOnce();
    assertThat(fixture.queue.calls(QueueCall.CHANGE_VISIBILITY)).isZero();

    fixture.timer.runOnce();
    fixture.batches.runAll();
    assertThat(fixture.emitter.attempts()).isEmpty();
  }

  @Test
  void sendsNothingAfterSqsRejectsTheRenewal() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.put(DrainFixture.dueAfter(2, 0));
    fixture.drainer.runOnce();
    fixture.advance(Duration.ofSeconds(10));
    fixture.queue.fail(QueueCall.CHANGE_VISIBILITY, CallFault.PARTLY_REJECTED);
    fixture.leases.runOnce();
    fixture.timer.runOnce();
    fixture.batches.runAll();

    assertThat(fixture.delivered()).hasSize(1);
  }

  @Test
  void releasesImmediatelyOnClockSkew() throws Exception {
    receive(1_000);
    fixture.clock.step(Duration.ofMinutes(5));
    fixture.leases.runOnce();
    assertThat(fixture.queue.visible()).isEqualTo(1);

    fixture.timer.runOnce();
    assertThat(fixture.emitter.attempts()).isEmpty();
    fixture.clock.step(Duration.ofMinutes(-5));
    fixture.confirmClock();
    fixture.runTimerUntil(SampleMessages.NOON.plusSeconds(1));
    fixture.batches.runAll();
    assertThat(fixture.emitter.attempts()).as("it may be with another replica").isEmpty();
  }

  @Test
  void doesNotReleaseWhileASendIsInFlight() throws Exception {
    receive(0);
    fixture.emitter.pauseResponses();
    fixture.timer.runOnce();
    fixture.leases.releaseAll();
    assertThat(fixture.queue.visible()).as("others would repeat the send").isZero();

    fixture.emitter.resumeResponses();
    fixture.batches.runAll();
    assertThat(fixture.queue.size()).as("deleted").isZero();
  }

  @Test
  void abandonsLeasesWhenTheBatchThreadIsInterrupted() throws Exception {
    receive(0);
    Thread.currentThread().interrupt();
    fixture.batches.runAll();
    assertThat(Thread.interrupted()).isTrue();

    fixture.timer.runOnce();
    assertThat(fixture.emitter.attempts()).as("the lease is lost").isEmpty();
    fixture.advance(DrainFixture.LEASE);
    fixture.drain();
    assertThat(fixture.delivered()).containsExactly(1L);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 14})
  void aRenewalInFlightDoesNotUndoARelease(int frozenSeconds) throws Exception {
    receive(0);
    // It is too late for a send, so the bundle is released.
    fixture.advance(Duration.ofSeconds(frozenSeconds));
    fixture.timer.runOnce();
    fixture.queue.during(QueueCall.CHANGE_VISIBILITY, fixture.batches::runAll);

    fixture.leases.runOnce();

    fixture.advance(Duration.ofSeconds(1));
    assertThat(fixture.queue.visible()).isEqualTo(1);
  }
}
