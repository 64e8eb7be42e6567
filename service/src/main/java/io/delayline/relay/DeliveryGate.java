package io.delayline.relay;

import io.delayline.model.DelayedMessage;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides whether a message is delivered, is dropped, is dead-lettered, or waits. The relay asks
 * twice:
 *
 * <ol>
 *   <li>{@link #check} runs ahead of the due time, and can make a remote call. It can rely only on
 *       the message's id, target, origin and times, because a large message has no key, value or
 *       headers until it is loaded.
 *   <li>{@link #mayDrop} runs just before the send, and sees the whole message. Use it, with {@link
 *       #drop}, to decide by the content, or if the answer can change until the due time.
 * </ol>
 *
 * <p>The relay calls a gate from many threads, and no method may block or throw.
 */
public interface DeliveryGate {
  /** Lets every message pass. */
  DeliveryGate OPEN = (_, callback) -> callback.accept(Verdict.DELIVER);

  /** The result of {@link #check}. */
  sealed interface Verdict {
    Verdict DELIVER = new Deliver();

    /** The relay delivers the message at its due time. */
    record Deliver() implements Verdict {}

    /** The relay settles the message without delivering it. */
    record Drop(SendOutcome.Dropped reason) implements Verdict {}

    /** The relay sends the message to the dead-letter topic at its due time. */
    record Reject(Rejection rejection) implements Verdict {}

    /**
     * The gate cannot decide yet. The message waits in SQS, and the relay checks it again.
     *
     * @param retryAfter limits the backoff before that check
     */
    record Wait(String cause, Optional<Duration> retryAfter) implements Verdict {
      public Wait(String cause) {
        this(cause, Optional.empty());
      }
    }
  }

  /**
   * Checks a message a few seconds before it is due, so that a remote call does not make it late.
   *
   * @param callback must be called exactly once, on any thread
   */
  void check(DelayedMessage message, Consumer<Verdict> callback);

  /**
   * Returns whether the relay must call {@link #drop} at the due time. Makes no remote call. The
   * drain also asks earlier, so that it need not load a large message only to drop it.
   */
  default boolean mayDrop(DelayedMessage message) {
    return false;
  }

  /**
   * Drops a due message, unless {@link #mayDrop} has turned false. Calls exactly one of the
   * callbacks, on any thread.
   *
   * @param callback receives {@link SendOutcome.Dropped}, or a retriable failure if the gate cannot
   *     decide yet
   */
  default void drop(DelayedMessage message, Consumer<SendOutcome> callback, Runnable ifKept) {
    ifKept.run();
  }

  /**
   * Checks a message, and then either calls {@code send} or reports why the message is not sent.
   *
   * @param send gets a rejection if the message must go to the dead-letter topic
   */
  default void admit(
      DelayedMessage message, Consumer<Optional<Rejection>> send, Consumer<SendOutcome> ifUnsent) {
    check(
        message,
        verdict -> {
          switch (verdict) {
            case Verdict.Deliver() -> send.accept(Optional.empty());
            case Verdict.Reject(var rejection) -> send.accept(Optional.of(rejection));
            case Verdict.Drop(var reason) -> ifUnsent.accept(reason);
            case Verdict.Wait(String cause, var retryAfter) ->
                ifUnsent.accept(
                    new SendOutcome.Retriable(cause, false, retryAfter, Optional.empty()));
          }
        });
  }

  /** Returns a gate that also asks the next gate about each message that this one lets pass. */
  default DeliveryGate and(DeliveryGate next) {
    return new CompositeGate(this, next);
  }
}
