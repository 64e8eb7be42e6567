package io.delayline.relay;

import java.time.Instant;

/**
 * The two points at which the relay must agree with a recovery. Unlike a {@link RelayListener}, a
 * log may block. If it throws {@link io.delayline.model.ServiceUnavailableException}, the relay
 * tries the step again later.
 */
public interface RecoveryLog {
  RecoveryLog NONE = new RecoveryLog() {};

  /** The relay has found a table without a checkpoint, and creates one after this call returns. */
  default void beforeFirstCheckpoint() {}

  /** Returns whether the delay queue may have lost a bundle that was sent after this time. */
  default boolean wasQueueLostAfter(Instant time) {
    return false;
  }
}
