package io.delayline.ops.query.pending;

import io.delayline.model.DelayedMessage;

/** Receives the messages that a {@link PendingReader} finds, in any order and on any thread. */
interface MessageSink {

  void accept(PendingCursor position, DelayedMessage message);

  /** Returns false once no message at or after this position is of use any more. */
  default boolean wants(PendingCursor position) {
    return true;
  }
}
