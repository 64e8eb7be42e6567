package io.delayline.feature.purge;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import java.util.function.Consumer;

/** Checks whether a message was purged. A purge can be undone, so only due messages are dropped. */
public interface PurgeCheck {
  /** Whether the last known rules cover the message. Makes no remote call. */
  boolean covers(DelayedMessage message);

  /**
   * Drops a message that is due and covered, unless its purge has been undone. Does not block, and
   * calls exactly one of the callbacks, on any thread.
   *
   * @param callback receives {@link SendOutcome.Dropped#PURGED}, or a retriable failure if the
   *     rules cannot be read
   */
  void drop(DelayedMessage message, Consumer<SendOutcome> callback, Runnable ifUndone);
}
