package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Draining when deliveries, requeues or deletes fail. */
@Timeout(120)
class DrainFailureTest {
  private static final SendOutcome REFUSED = SendOutcome.notApplied("no leader");
  private static final SendOutcome TIMED_OUT = SendOutcome.unknownOutcome("timed out after 8 s");

  private final DrainFixture fixture = new DrainFixture();

  DrainFailureTest() {
    fixture.topics.create("failing", 1);
  }

  @AfterEach
  void nothingIsLeftInFlight() {
    assertThat(fixture.budget.records()).isZero();
    assertThat(fixture.budget.bytes()).isZero();
    assertThat(fixture.leases.size()).isZero();
  }

  private static DelayedMessage toFailingTopic(long offset) {
    DelayedMessage plain = DrainFixture.dueAfter(offset, 0);
    return new DelayedMessage(
        plain.source(),
        new DeliveryTarget("failing", null),
        new MessageId(plain.id().delayId(), plain.due()));
  }

  /** How long the bundle stays hidden from now, in whole seconds. */
  private long hiddenFor() {
    long seconds = 0;
    while (fixture.queue.visible() == 0) {
      fixture.advance(Duration.ofSeconds(1));
      seconds++;
    }
    return seconds;
  }

  @Test
  void backsOffAFailedBundleWithoutRequeueing() throws Exception {
    fixture.put(toFailingTopic(1), toFailingTopic(2));
    fixture.emitter.respondWith("failing", REFUSED);
    for (long expected : new long[] {1, 2, 4, 5, 5, 5, 5, 5}) {
      fixture.drain();
      assertThat(hiddenFor()).isEqualTo(expected);
    }
    assertThat(fixture.queue.calls(QueueCall.SEND)).isZero();
    assertThat(fixture.queue.size()).isEqualTo(1);

    fixture.emitter.respondWith("failing", SendOutcome.ACKNOWLEDGED);
    fixture.clock.advance(Duration.ofSeconds(30));
    fixture.drain(); // one probe closes the circuit breaker
    fixture.advance(Duration.ofMinutes(2));
    fixture.drain();
    fixture.advance(Duration.ofMinutes(2));
    fixture.drain();
    assertThat(fixture.delivered()).containsExactlyInAnyOrder(1L, 2L);
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.redelivered()).as("no duplicates").isZero();
  }

  @Test
  void requeuesTheRemainderOfAPartlySettledBundle() throws Exception {
    fixture.put(
        DrainFixture.dueAfter(1, 0),
        toFailingTopic(2),
        DrainFixture.dueAfter(3, 0),
        toFailingTopic(4));
    fixture.emitter.respondWith("failing", REFUSED);
    fixture.drain();
    assertThat(fixture.delivered()).containsExactlyInAnyOrder(1L, 3L);
    assertThat(fixture.bundles("received")).isEqualTo(1);
    assertThat(fixture.queue.calls(QueueCall.SEND)).isEqualTo(1);
    assertThat(fixture.queue.size()).as("only the remainder").isEqualTo(1);

    fixture.emitter.respondWith("failing", SendOutcome.ACKNOWLEDGED);
    for (int i = 0; i < 3; i++) {
      fixture.advance(Duration.ofMinutes(2));
      fixture.drain();
    }
    assertThat(fixture.delivered()).containsExactlyInAnyOrder(1L, 3L, 2L, 4L);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void resendsOnlyTheRemainderAfterAFailedRequeue() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0), toFailingTopic(2));
    fixture.emitter.respondOnceWith("failing", REFUSED);
    fixture.queue.fail(QueueCall.SEND, CallFault.THROTTLED);
    fixture.drain();
    assertThat(fixture.queue.size()).isEqualTo(1);
    assertThat(fixture.queue.calls(QueueCall.DELETE)).isZero();

    fixture.advance(Duration.ofMinutes(1));
    fixture.drain();
    assertThat(fixture.delivered()).containsExactly(1L, 2L);
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.redelivered()).isZero();
  }

  @Test
  void doesNotRepeatARequeueWithAnUnknownOutcome() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0), toFailingTopic(2));
    fixture.emitter.respondWith("failing", REFUSED);
    fixture.queue.fail(
        QueueCall.SEND, CallFault.LOST_RESPONSE, CallFault.LOST_RESPONSE, CallFault.LOST_RESPONSE);
    for (int i = 0; i < 8; i++) {
      fixture.drain();
      fixture.advance(Duration.ofMinutes(2));
    }
    assertThat(fixture.queue.size()).as("the original and one possible duplicate").isEqualTo(2);

    fixture.emitter.respondWith("failing", SendOutcome.ACKNOWLEDGED);
    for (int i = 0; i < 3; i++) {
      fixture.drain();
      fixture.advance(Duration.ofMinutes(2));
    }
    assertThat(fixture.delivered()).contains(1L, 2L).hasSizeLessThanOrEqualTo(3);
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.redelivered()).as("the duplicate is counted").isPositive();
  }

  @Test
  void doesNotRepeatARerouteWithAnUnknownOutcome() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 600_000));
    fixture.queue.fail(
        QueueCall.SEND, CallFault.LOST_RESPONSE, CallFault.LOST_RESPONSE, CallFault.LOST_RESPONSE);
    for (int i = 0; i < 5; i++) {
      fixture.drain();
      fixture.advance(Duration.ofSeconds(61));
    }
    assertThat(fixture.queue.size()).isEqualTo(2);
    assertThat(fixture.queue.calls(QueueCall.SEND)).isEqualTo(1);
  }

  @Test
  void countsAPossibleDuplicateAfterATimeout() throws Exception {
    fixture.put(toFailingTopic(1));
    fixture.emitter.respondOnceWith("failing", TIMED_OUT);
    fixture.drain();
    fixture.advance(Duration.ofSeconds(10));
    fixture.drain();

    assertThat(fixture.delivered()).containsExactly(1L);
    assertThat(fixture.redelivered()).isEqualTo(1);
  }

  @Test
  void countsAPossibleDuplicateAfterAReceiveByAnotherReplica() throws Exception {
    fixture.put(toFailingTopic(1));
    fixture.emitter.respondOnceWith("failing", REFUSED);
    fixture.drain();
    fixture.advance(Duration.ofSeconds(10));
    fixture.queue.receive(10, Duration.ZERO, Duration.ofSeconds(20)); // another replica, which dies
    fixture.advance(Duration.ofSeconds(21));
    fixture.drain();

    assertThat(fixture.redelivered()).isEqualTo(1);
  }

  /** The new bundle does not record that another replica may have sent the record. */
  @Test
  void countsPossibleDuplicatesWhenRequeueing() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0), toFailingTopic(2));
    fixture.emitter.respondWith("failing", REFUSED);
    fixture.queue.receive(10, Duration.ZERO, Duration.ofSeconds(20)); // another replica, which dies
    fixture.advance(Duration.ofSeconds(21));
    fixture.drain();

    assertThat(fixture.bundles("resent")).isEqualTo(1);
    assertThat(fixture.redelivered()).as("one delivered, one requeued").isEqualTo(2);
  }

  @Test
  void retriesAFailedDeleteWithoutResending() throws Exception {
    for (CallFault fault : new CallFault[] {CallFault.THROTTLED, CallFault.LOST_REQUEST}) {
      fixture.put(DrainFixture.dueAfter(1, 0));
      fixture.queue.fail(QueueCall.DELETE, fault);
      fixture.drain();
      assertThat(fixture.queue.size()).isEqualTo(1);
      fixture.advance(DrainFixture.LEASE);
      fixture.drain();
      assertThat(fixture.queue.size()).isZero();
    }
    assertThat(fixture.emitter.attempts()).hasSize(2);
  }

  @Test
  void retriesAfterLeaseExpiryWhenTheVisibilityChangeFails() throws Exception {
    fixture.put(toFailingTopic(1));
    fixture.emitter.respondOnceWith("failing", REFUSED);
    fixture.queue.fail(QueueCall.CHANGE_VISIBILITY, CallFault.LOST_REQUEST);
    fixture.drain();
    fixture.advance(DrainFixture.LEASE);
    fixture.drain();

    assertThat(fixture.delivered()).containsExactly(1L);
  }
}
