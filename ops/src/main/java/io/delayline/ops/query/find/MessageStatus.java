package io.delayline.ops.query.find;

import io.delayline.ops.base.MessageView;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of one message. Unknown fields are null.
 *
 * @param message the record, if it was read from the table or from its delay topic
 */
public record MessageStatus(
    MessageState state,
    @Nullable String topic,
    @Nullable String id,
    @Nullable Instant due,
    @Nullable MessageView message,
    MessageSearchEvidence evidence) {

  static MessageStatus withoutDue(
      @Nullable String topic, @Nullable String id, MessageSearchEvidence evidence) {
    return new MessageStatus(evidence.state(), topic, id, null, null, evidence);
  }

  /** Whether more than the due time that the user gave shows that the message exists. */
  boolean isSeen() {
    boolean isAssumed =
        evidence instanceof MessageSearchEvidence.InQueue queued
            && queued.inferredFrom() == MessageSearchEvidence.QueueInference.DUE_TIME;
    return message != null || (state != MessageState.NOT_FOUND && !isAssumed);
  }

  Optional<Instant> written() {
    return evidence instanceof MessageSearchEvidence.InTarget(var deliveries)
        ? Optional.of(deliveries.getFirst().written())
        : Optional.ofNullable(message).map(MessageView::written);
  }
}
