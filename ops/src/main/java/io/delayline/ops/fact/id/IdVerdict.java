package io.delayline.ops.fact.id;

import io.delayline.model.MessageId;
import java.time.Instant;

/**
 * What has become of a message, or of all that an {@link IdSelector} selects. Every command that
 * finds, changes or replaces messages starts from it. It does not say where a message is.
 */
public sealed interface IdVerdict {
  /** Neither a message nor a cancel was found. */
  record Unknown() implements IdVerdict {}

  /** The message is neither cancelled nor due yet. */
  record Pending(MessageId message) implements IdVerdict {}

  /** The message has reached its due time without a cancel. */
  record PastDue(MessageId message) implements IdVerdict {}

  /** A request has cancelled the message without replacing it. */
  record Cancelled(MessageId message) implements IdVerdict {}

  /** A request has replaced the message. */
  record Moved(MessageId from, CancelCause.Replacement to) implements IdVerdict {}

  /** The message is cancelled or moved, and the warning says why that cannot be told apart. */
  record CancelledOrMoved(MessageId message, String warning) implements IdVerdict {}

  /** The id has a series that has not ended. */
  record SeriesRunning() implements IdVerdict {}

  /** Nothing is pending, and the id was last used for a series. */
  record SeriesEnded(Instant lastDue) implements IdVerdict {}
}
