package io.delayline.feature.requests.cancel;

import io.delayline.model.DelayedMessage;
import java.time.Instant;
import java.util.function.Consumer;

/** Checks whether a message that is about to be delivered was cancelled. */
public interface CancellationCheck {
  /** The check to use when cancellation is disabled. */
  CancellationCheck NONE = (message, callback) -> callback.accept(CancelVerdict.NOT_CANCELLED);

  /** Cancelling requires a producer-assigned id, and {@link #allowsCancel enough time}. */
  static boolean canBeCancelled(DelayedMessage message) {
    return allowsCancel(message.source().timestamp(), message.due()) && message.hasProducerId();
  }

  /**
   * Returns whether a message may have a delay of at least the minimum window. A timestamp after
   * the due time can hide such a delay, because the producer's clock may be fast. The result must
   * not depend on the current time, or a late copy could escape its cancel.
   */
  static boolean allowsCancel(Instant written, Instant due) {
    return !written.isAfter(due.minus(CancelDecider.MIN_WINDOW)) || written.isAfter(due);
  }

  /**
   * Calls back exactly once: on this thread if the verdict is known, otherwise after a table read.
   */
  void check(DelayedMessage message, Consumer<CancelVerdict> callback);

  /**
   * Like {@link #check}, for an occurrence of a series, which can have been moved before its
   * definition was written.
   */
  default void checkOccurrence(DelayedMessage occurrence, Consumer<CancelVerdict> callback) {
    check(occurrence, callback);
  }

  /** Starts the reads of {@link #checkOccurrence}, so that they overlap with the claim. */
  default void prepare(DelayedMessage occurrence) {}

  /** Returns whether a timely request for this due epoch second may still be unread. */
  default boolean holdsBack(long second) {
    return false;
  }

  sealed interface CancelVerdict {
    /** The message must be delivered, and can no longer be cancelled. */
    record NotCancelled() implements CancelVerdict {}

    /** The message must never be delivered. */
    record Cancelled() implements CancelVerdict {}

    /** The markers could not be read, or may be incomplete, so delivery must wait. */
    record CheckFailed(String cause) implements CancelVerdict {}

    CancelVerdict NOT_CANCELLED = new NotCancelled();
    CancelVerdict CANCELLED = new Cancelled();
  }
}
