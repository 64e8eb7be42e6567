package io.delayline.relay;

import io.delayline.model.Bundle;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import java.time.Duration;
import java.time.Instant;

/**
 * Observes the relay's steps. The relay calls a listener from many threads, and again for a
 * duplicate. A listener must neither block nor throw.
 */
public interface RelayListener {
  RelayListener NONE = new RelayListener() {};

  /** Returns a listener that calls this one, and then the next. */
  default RelayListener and(RelayListener next) {
    return new CompositeListener(this, next);
  }

  /** Intake has read a record with this timestamp, whether or not the record is valid. */
  default void recordRead(Instant timestamp) {}

  /** Intake has accepted a message for delivery. */
  default void accepted(DelayedMessage message) {}

  /** DynamoDB has acknowledged the bundle's row. */
  default void parked(Bundle bundle) {}

  /** Records that belong in the table may have been sent to SQS. They are not settled yet. */
  default void overflowed() {}

  /** This replica has received a tick and scheduled its period. */
  default void tickHandled() {}

  /** The bundle has moved from DynamoDB to SQS. The relay does not report a reference. */
  default void promoted(Bundle bundle) {}

  /** The target topic has acknowledged the message, this long after its due time. */
  default void delivered(DelayedMessage message, Duration sinceDue) {}

  /** An attempt has ended without settling the message, which stays in SQS. */
  default void postponed(DelayedMessage message) {}

  /** The dead-letter topic has acknowledged the record. */
  default void rejected(DeadLetter letter) {}
}
