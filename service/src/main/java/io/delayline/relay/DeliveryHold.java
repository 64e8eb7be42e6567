package io.delayline.relay;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SourcePartition;
import java.time.Duration;

/**
 * Tells the drain that a {@link DeliveryGate} keeps a target's messages of whole due seconds
 * waiting. The drain then keeps their bundles invisible in SQS, instead of receiving them again and
 * again. Implementations are thread-safe.
 */
public interface DeliveryHold {
  DeliveryHold NONE =
      new DeliveryHold() {
        @Override
        public boolean holdsBack(String target, long dueSecond) {
          return false;
        }

        @Override
        public boolean appliesTo(DelayedMessage message) {
          return false;
        }

        @Override
        public Duration waited(String target) {
          return Duration.ZERO;
        }
      };

  /** Returns whether this epoch second is held back for a target at the moment. Must be cheap. */
  boolean holdsBack(String target, long dueSecond);

  /** Like {@link #holdsBack(String, long)}, for the messages that were written to a partition. */
  default boolean holdsBack(SourcePartition partition, long dueSecond) {
    return false;
  }

  /** Returns whether the message waits while its second is held back. */
  boolean appliesTo(DelayedMessage message);

  /** Returns whether a message has just been held back for a reason that needs no operator. */
  default boolean isLateByDesign(DelayedMessage message) {
    return false;
  }

  /** Returns how long the earliest second that is held back for a target has been overdue. */
  Duration waited(String target);

  default Duration waited(SourcePartition partition) {
    return Duration.ZERO;
  }
}
