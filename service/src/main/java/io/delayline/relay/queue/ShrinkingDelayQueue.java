package io.delayline.relay.queue;

import io.delayline.codec.BundleBase64;
import io.delayline.model.Bundle;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.payload.BundleShrinker;
import io.delayline.runtime.CallPurpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Sends a refused bundle again in smaller parts. A queue's limit can be lowered after a replica has
 * read it, and after a row was written.
 *
 * <p>SQS has no error code of its own for the size, so the size is halved until the queue takes the
 * largest part. No other part is sent before that, and all chunks are written by then, so a failing
 * table causes no duplicates. Thread-safe.
 */
public record ShrinkingDelayQueue(DelayQueue delegate, BundleShrinker shrinker, LongSupplier nanos)
    implements DelayQueue {
  /** The lowest MaximumMessageSize that SQS allows. */
  private static final int MIN_MESSAGE_BYTES = 1024;

  @Override
  public List<SendOutcome> send(List<OutgoingBundle> entries) {
    long start = nanos.getAsLong();
    List<SendOutcome> outcomes = new ArrayList<>(delegate.send(entries));
    boolean mayShrink = true;
    for (int i = 0; i < entries.size(); i++) {
      if (outcomes.get(i) instanceof SendOutcome.PermanentFailure refusal) {
        // One failure ends the attempts, because each can take a whole timeout.
        outcomes.set(
            i,
            mayShrink
                ? sendInParts(entries.get(i), refusal, start)
                : SendOutcome.notApplied(refusal.rejection().detail()));
        mayShrink = !(outcomes.get(i) instanceof SendOutcome.Retriable);
      }
    }
    return outcomes;
  }

  private SendOutcome sendInParts(OutgoingBundle entry, SendOutcome refusal, long start) {
    List<Bundle> parts = List.of(entry.bundle());
    SendOutcome outcome = refusal;
    while (outcome instanceof SendOutcome.PermanentFailure) {
      int refusedBytes = parts.getFirst().size();
      try {
        parts = halve(parts);
      } catch (ServiceUnavailableException e) {
        return SendOutcome.notApplied(e);
      }
      if (parts.getFirst().size() >= refusedBytes) {
        return outcome;
      }
      outcome = sendParts(parts.subList(0, 1), entry, start).getFirst();
    }
    if (outcome instanceof SendOutcome.Retriable) {
      return outcome;
    }
    for (List<Bundle> batch : limits().split(parts.subList(1, parts.size()), part -> part)) {
      if (!sendParts(batch, entry, start).stream().allMatch(SendOutcome.ACKNOWLEDGED::equals)) {
        return SendOutcome.unknownOutcome("SQS took only some parts of an oversized bundle");
      }
    }
    return outcome;
  }

  /** Takes and returns the parts with the largest first. */
  private List<Bundle> halve(List<Bundle> parts) {
    int limit = (int) Math.max(MIN_MESSAGE_BYTES, BundleBase64.size(parts.getFirst().size()) / 2);
    return parts.stream()
        .flatMap(part -> shrinker.shrink(part, limit).stream())
        .sorted(Comparator.comparingInt(Bundle::size).reversed())
        .toList();
  }

  private List<SendOutcome> sendParts(List<Bundle> parts, OutgoingBundle whole, long start) {
    long elapsed = Duration.ofNanos(nanos.getAsLong() - start).toSeconds();
    int delay = (int) Math.max(0, whole.delaySeconds() - elapsed);
    return delegate.send(parts.stream().map(part -> new OutgoingBundle(part, delay)).toList());
  }

  @Override
  public DelayQueue withPurpose(CallPurpose purpose) {
    return new ShrinkingDelayQueue(delegate.withPurpose(purpose), shrinker, nanos);
  }

  @Override
  public QueueLimits limits() {
    return delegate.limits();
  }

  @Override
  public void probeClock() {
    delegate.probeClock();
  }

  @Override
  public List<ReceivedMessage> receive(int maxMessages, Duration wait, Duration visibility) {
    return delegate.receive(maxMessages, wait, visibility);
  }

  @Override
  public List<SendOutcome> delete(List<ReceivedMessage> messages) {
    return delegate.delete(messages);
  }

  @Override
  public List<SendOutcome> changeVisibility(List<ReceivedMessage> messages, Duration visibility) {
    return delegate.changeVisibility(messages, visibility);
  }
}
