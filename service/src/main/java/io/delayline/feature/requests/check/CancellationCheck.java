package io.delayline.feature.requests.check;

import io.delayline.codec.WaitingDeadLetter;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.DeliveryGate.Verdict;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Drops cancelled messages. A message that has passed the check can no longer be cancelled. A
 * message waits while its markers cannot be read, or may be incomplete.
 */
public interface CancellationCheck extends DeliveryGate {
  Verdict CANCELLED = new Verdict.Drop(SendOutcome.Dropped.CANCELLED);

  /** The check to use when cancellation is disabled. */
  CancellationCheck NONE = (message, callback) -> callback.accept(Verdict.DELIVER);

  /** Cancelling requires a producer-assigned id, and {@link #allowsCancel enough time}. */
  static boolean canBeCancelled(DelayedMessage message) {
    return allowsCancel(message.source().timestamp(), message.due())
        && message.hasProducerId()
        && !WaitingDeadLetter.is(message);
  }

  /**
   * Returns whether a message may have a delay of at least the minimum window. A timestamp after
   * the due time can hide such a delay, because the producer's clock may be fast. The result must
   * not depend on the current time, or a late copy could escape its cancel.
   */
  static boolean allowsCancel(Instant written, Instant due) {
    return !written.isAfter(due.minus(CancelKey.MIN_WINDOW)) || written.isAfter(due);
  }

  /**
   * Like {@link #check}, for an occurrence of a series, which can have been moved before its
   * definition was written.
   */
  default void checkOccurrence(DelayedMessage occurrence, Consumer<Verdict> callback) {
    check(occurrence, callback);
  }

  /**
   * Rejects the definition of a series if it may have been sent before a request or after it. Call
   * it for the first occurrence, before the claim, which a stopped series does not get.
   */
  default void checkDefinition(DelayedMessage first, Consumer<Verdict> callback) {
    callback.accept(Verdict.DELIVER);
  }

  /** Starts the reads of {@link #checkOccurrence}, so that they overlap with the claim. */
  default void prepare(DelayedMessage occurrence) {}
}
