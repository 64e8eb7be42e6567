package io.delayline.relay;

import io.delayline.model.DelayedMessage;
import java.time.Duration;

/**
 * Tells the drain that a {@link DeliveryGate} keeps the messages of whole due seconds waiting. The
 * drain then keeps their bundles invisible in SQS, instead of receiving them again and again.
 * Implementations are thread-safe.
 */
public interface DeliveryHold {
  DeliveryHold NONE =
      new DeliveryHold() {
        @Override
        public boolean holdsBack(long dueSecond) {
          return false;
        }

        @Override
        public boolean appliesTo(DelayedMessage message) {
          return false;
        }

        @Override
        public Duration waited() {
          return Duration.ZERO;
        }
      };

  /** Returns whether this epoch second is held back at the moment. */
  boolean holdsBack(long dueSecond);

  /** Returns whether this epoch second is held back for one target. Must be cheap. */
  default boolean holdsBack(String target, long dueSecond) {
    return holdsBack(dueSecond);
  }

  /** Returns whether the message waits while its second is held back. */
  boolean appliesTo(DelayedMessage message);

  /** Returns how long the earliest second that is held back has been overdue. */
  Duration waited();

  /** Returns how long the earliest second that is held back for one target has been overdue. */
  default Duration waited(String target) {
    return waited();
  }
}
