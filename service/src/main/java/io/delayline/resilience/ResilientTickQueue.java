package io.delayline.resilience;

import io.delayline.health.ExternalCall;
import io.delayline.model.SendOutcome;
import io.delayline.relay.promote.TickQueue;
import io.delayline.resilience.CallRetrier.Policy;
import java.time.Duration;
import java.util.Optional;

/** Retries and monitors the calls to the tick queue. */
public record ResilientTickQueue(TickQueue delegate, ResourceCaller queue) implements TickQueue {
  @Override
  public SendOutcome send(OutgoingTick posting) {
    return queue.single(ExternalCall.SEND_TICK, Policy.EXTENDED, posting, delegate::send);
  }

  @Override
  public Optional<ReceivedTick> receive(Duration wait, Duration visibility) {
    return queue.get(ExternalCall.RECEIVE_TICK, () -> delegate.receive(wait, visibility));
  }

  @Override
  public SendOutcome delete(ReceivedTick message) {
    return queue.single(ExternalCall.DELETE_TICK, Policy.EXTENDED, message, delegate::delete);
  }

  @Override
  public SendOutcome changeVisibility(ReceivedTick message, Duration visibility) {
    return queue.single(
        ExternalCall.CHANGE_TICK_VISIBILITY,
        Policy.STANDARD,
        message,
        entry -> delegate.changeVisibility(entry, visibility));
  }
}
