package io.delayline.relay;

import io.delayline.model.DelayedMessage;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Takes over the messages that need more than a delivery. The relay sends such a message through
 * SQS however soon it is due, and never splits it into chunks. Implementations are thread-safe, and
 * do not block.
 */
public interface MessageHandler {
  /**
   * Delivers a message at its due time, or dead-letters it with the rejection. It applies {@link
   * DeliveryGate#drop}, but leaves {@link DeliveryGate#check} to the handler.
   */
  interface Delivery {
    void start(
        DelayedMessage message, Optional<Rejection> rejection, Consumer<SendOutcome> callback);
  }

  boolean handles(DelayedMessage message);

  /**
   * Takes over a leased message that is due within the lead time.
   *
   * @param callback must be called exactly once; unless the outcome is {@link SendOutcome.Settled},
   *     the message returns to SQS
   */
  void handle(DelayedMessage message, Delivery delivery, Consumer<SendOutcome> callback);

  /**
   * Dead-letters a leased message that the table has rejected. The callback is that of {@link
   * #handle}.
   */
  void deadLetter(DelayedMessage message, Rejection rejection, Consumer<SendOutcome> callback);

  /** Returns the rejection for a message that does not fit into a bundle. */
  Rejection tooLarge();
}
