package io.delayline.resilience;

import io.delayline.health.ExternalCall;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.resilience.CallRetrier.Policy;
import io.delayline.runtime.CallPurpose;
import java.time.Duration;
import java.util.List;

/** Retries and monitors the calls to the delay queue. */
public record ResilientDelayQueue(DelayQueue delegate, ResourceCaller queue, ExternalCall sendCall)
    implements DelayQueue {
  public ResilientDelayQueue(DelayQueue delegate, ResourceCaller queue) {
    this(delegate, queue, ExternalCall.ENQUEUE_NEW);
  }

  @Override
  public QueueLimits limits() {
    return delegate.limits();
  }

  @Override
  public void probeClock() {
    queue.run(ExternalCall.CHECK_CLOCK, Policy.NONE, delegate::probeClock);
  }

  @Override
  public DelayQueue withPurpose(CallPurpose purpose) {
    ExternalCall call =
        switch (purpose) {
          case PARKING -> ExternalCall.ENQUEUE_OVERFLOW;
          case PROMOTION -> ExternalCall.ENQUEUE_PROMOTED;
          case DRAIN -> ExternalCall.REQUEUE;
          case INTAKE, INDEX, TICKS, IDLE -> ExternalCall.ENQUEUE_NEW;
        };
    return new ResilientDelayQueue(delegate.withPurpose(purpose), queue.copy(), call);
  }

  /** A retry reuses the delay of the first attempt, so the retry window is far below the lead. */
  @Override
  public List<SendOutcome> send(List<OutgoingBundle> entries) {
    return queue.batch(sendCall, Policy.NOT_IDEMPOTENT, entries, delegate::send);
  }

  @Override
  public List<ReceivedMessage> receive(int maxMessages, Duration wait, Duration visibility) {
    return queue.get(
        ExternalCall.RECEIVE_BUNDLES, () -> delegate.receive(maxMessages, wait, visibility));
  }

  @Override
  public List<SendOutcome> delete(List<ReceivedMessage> messages) {
    return queue.batch(ExternalCall.DELETE_BUNDLES, Policy.EXTENDED, messages, delegate::delete);
  }

  @Override
  public List<SendOutcome> changeVisibility(List<ReceivedMessage> messages, Duration visibility) {
    return queue.batch(
        ExternalCall.CHANGE_BUNDLE_VISIBILITY,
        Policy.STANDARD,
        messages,
        entries -> delegate.changeVisibility(entries, visibility));
  }
}
