package io.delayline.ops.query.find;

import io.delayline.model.MessageId;
import java.time.Instant;

/** What has become of the messages that an {@link IdSelector} selects. */
public sealed interface IdSummary {

  /** Neither a message nor a cancel was found. */
  record Unknown() implements IdSummary {}

  /** This is the latest message that is neither cancelled nor due yet. */
  record Pending(MessageId message) implements IdSummary {}

  /** Nothing is pending, and the latest message has reached its due time without a cancel. */
  record PastDue(MessageId message) implements IdSummary {}

  /** Nothing is pending, and the latest message, or its last replacement, is cancelled. */
  record Cancelled(MessageId message) implements IdSummary {}

  /** The message was moved once or more, and its last replacement is not cancelled. */
  record Moved(MessageId from, MessageId to) implements IdSummary {}

  /** The message is cancelled or moved, and the warning says why that cannot be told apart. */
  record CancelledOrMoved(MessageId message, String warning) implements IdSummary {}

  /** The id has a series that has not ended. */
  record SeriesRunning() implements IdSummary {}

  /** Nothing is pending, and the id was last used for a series. */
  record SeriesEnded(Instant lastDue) implements IdSummary {}
}
