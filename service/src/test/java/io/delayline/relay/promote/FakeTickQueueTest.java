package io.delayline.relay.promote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.codec.SampleMessages;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.promote.FakeTickQueue.TickQueueCall;
import io.delayline.relay.promote.TickQueue.OutgoingTick;
import io.delayline.relay.promote.TickQueue.ReceivedTick;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FakeTickQueueTest extends TickQueueContract {
  private static final OutgoingTick TICK = new OutgoingTick("tick", "1767225600000", "tick");

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final FakeTickQueue queue = new FakeTickQueue(clock);

  @Override
  protected TickQueue queue() {
    return queue;
  }

  @Override
  protected void pass(Duration time) {
    clock.advance(time);
  }

  @Test
  void deduplicatesForFiveMinutes() {
    queue.send(TICK);
    clock.advance(Duration.ofMinutes(5).minusMillis(1));
    queue.send(TICK);
    assertThat(queue.size()).isEqualTo(1);
    clock.advance(Duration.ofMillis(1));
    queue.send(TICK);
    assertThat(queue.size()).isEqualTo(2);
  }

  @Test
  void retainsMessagesForOneHour() {
    queue.send(TICK);
    clock.advance(Duration.ofHours(1).minusMillis(1));
    ReceivedTick received = queue.receive(Duration.ZERO, LONG_VISIBILITY).orElseThrow();
    clock.advance(Duration.ofMillis(1));
    assertThat(queue.size()).isZero();
    assertThat(queue.changeVisibility(received, LONG_VISIBILITY))
        .isInstanceOf(SendOutcome.PermanentFailure.class);
  }

  @Test
  void rejectsExpiredReceiptHandle() {
    queue.send(TICK);
    ReceivedTick received = queue.receive(Duration.ZERO, VISIBILITY).orElseThrow();
    clock.advance(VISIBILITY);
    assertThat(queue.delete(received)).isInstanceOf(SendOutcome.PermanentFailure.class);
    queue.receive(Duration.ZERO, VISIBILITY);
    assertThat(queue.delete(received)).isInstanceOf(SendOutcome.PermanentFailure.class);
    assertThat(queue.size()).isEqualTo(1);
  }

  @Test
  void appliesOneScriptedFaultPerCall() {
    queue.fail(TickQueueCall.POST, CallFault.LOST_REQUEST, CallFault.LOST_RESPONSE);
    assertThat(queue.send(TICK)).isEqualTo(SendOutcome.unknownOutcome("no response"));
    assertThat(queue.size()).isZero();
    assertThat(queue.send(TICK)).isEqualTo(SendOutcome.unknownOutcome("no response"));
    assertThat(queue.size()).isEqualTo(1);
    queue.fail(TickQueueCall.RECEIVE, CallFault.LOST_RESPONSE);
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> queue.receive(Duration.ZERO, VISIBILITY));
    assertThat(queue.receive(Duration.ZERO, VISIBILITY)).isEmpty();
    queue.fail(TickQueueCall.RECEIVE, CallFault.THROTTLED);
    queue.heal();
    clock.advance(VISIBILITY);
    assertThat(queue.receive(Duration.ZERO, VISIBILITY)).isPresent();
    assertThat(queue.calls(TickQueueCall.RECEIVE)).isEqualTo(3);
  }

  @Test
  void failsTestOnLimitViolation() {
    assertLimitViolation(new OutgoingTick("", "id", "body"));
    assertLimitViolation(new OutgoingTick("group", "a b", "body"));
    assertLimitViolation(new OutgoingTick("group", "é", "body"));
    assertLimitViolation(new OutgoingTick("g".repeat(129), "id", "body"));
    assertLimitViolation(new OutgoingTick("group", "id", ""));
    assertLimitViolation(new OutgoingTick("group", "id", "\u0000"));
    assertThatExceptionOfType(AssertionError.class)
        .isThrownBy(() -> queue.receive(Duration.ZERO, Duration.ofHours(13)));
  }

  private void assertLimitViolation(OutgoingTick posting) {
    assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> queue.send(posting));
  }
}
