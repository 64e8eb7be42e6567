package io.delayline.relay.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.codec.SampleMessages;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class FakeDelayQueueTest extends DelayQueueContract {
  private static final Duration VISIBILITY = Duration.ofSeconds(20);
  private static final OutgoingBundle ENTRY =
      new OutgoingBundle(
          SampleMessages.bundle(SampleMessages.message(1, SampleMessages.NOON, 10)), 0);

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final FakeDelayQueue queue = new FakeDelayQueue(clock);

  @Override
  protected DelayQueue queue() {
    return queue;
  }

  @Override
  protected Instant now() {
    return clock.instant();
  }

  @Override
  protected void pass(Duration time) {
    clock.advance(time);
  }

  @Test
  void injectsOneFaultPerCallInOrder() {
    queue.fail(
        QueueCall.SEND, CallFault.THROTTLED, CallFault.LOST_RESPONSE, CallFault.PARTLY_REFUSED);
    assertThat(queue.send(List.of(ENTRY))).containsExactly(SendOutcome.notApplied("throttled"));
    assertThat(queue.size()).isZero();
    assertThat(queue.send(List.of(ENTRY)))
        .containsExactly(SendOutcome.unknownOutcome("no response"));
    assertThat(queue.size()).isEqualTo(1);
    assertThat(queue.send(List.of(ENTRY, ENTRY)))
        .containsExactly(SendOutcome.ACKNOWLEDGED, SendOutcome.notApplied("InternalError"));
    assertThat(queue.size()).isEqualTo(2);
    assertThat(queue.send(List.of(ENTRY))).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(queue.calls(QueueCall.SEND)).isEqualTo(4);
  }

  @Test
  void hidesMessagesAfterALostReceiveResponse() {
    queue.send(List.of(ENTRY));
    queue.fail(QueueCall.RECEIVE, CallFault.LOST_RESPONSE);
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> queue.receive(10, Duration.ZERO, VISIBILITY));
    assertThat(queue.visible()).isZero();
    clock.advance(VISIBILITY);
    assertThat(queue.receive(10, Duration.ZERO, VISIBILITY).getFirst().receiveCount()).isEqualTo(2);
  }

  @Test
  void invalidatesTheReceiptHandleOnRedelivery() {
    queue.send(List.of(ENTRY));
    List<ReceivedMessage> first = queue.receive(10, Duration.ZERO, VISIBILITY);
    clock.advance(VISIBILITY);
    queue.receive(10, Duration.ZERO, VISIBILITY);
    assertThat(queue.delete(first)).hasOnlyElementsOfType(SendOutcome.PermanentFailure.class);
    assertThat(queue.size()).isEqualTo(1);
  }

  @Test
  void returnsNoMessagesBeyondTheInFlightQuota() {
    Duration longPoll = Duration.ofSeconds(1);
    queue.limitInFlight(2);
    queue.send(List.of(new OutgoingBundle(ENTRY.bundle(), 900), ENTRY, ENTRY, ENTRY));

    List<ReceivedMessage> first = queue.receive(10, longPoll, VISIBILITY);

    assertThat(first).as("a delayed message does not count").hasSize(2);
    assertThat(queue.receive(10, longPoll, VISIBILITY)).isEmpty();
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> queue.receive(10, Duration.ZERO, VISIBILITY))
        .withMessage("OverLimit");
    queue.delete(first.subList(0, 1));
    assertThat(queue.receive(10, longPoll, VISIBILITY)).hasSize(1);
    clock.advance(VISIBILITY);
    assertThat(queue.inFlight()).isZero();
  }

  @Test
  void failsTheTestOnSqsLimitViolations() {
    assertAgainstTheRules(Collections.nCopies(11, ENTRY));
    assertAgainstTheRules(List.of(new OutgoingBundle(ENTRY.bundle(), 901)));
    assertAgainstTheRules(List.of(new OutgoingBundle(ENTRY.bundle(), -1)));
    assertAgainstTheRules(
        List.of(
            new OutgoingBundle(
                SampleMessages.bundle(SampleMessages.message(1, SampleMessages.NOON, 800_000)),
                0)));
    OutgoingBundle large =
        new OutgoingBundle(
            SampleMessages.bundle(SampleMessages.message(1, SampleMessages.NOON, 500_000)), 0);
    assertAgainstTheRules(List.of(large, large));
    assertThatExceptionOfType(AssertionError.class)
        .isThrownBy(() -> queue.receive(10, Duration.ofSeconds(21), VISIBILITY));
  }

  private void assertAgainstTheRules(List<OutgoingBundle> entries) {
    assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> queue.send(entries));
  }
}
