package io.delayline.feature.requests.decide;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.MessageId;
import io.delayline.order.RecordPosition;
import java.util.Optional;

/**
 * A request to cancel or replace a message.
 *
 * @param position the position of the requesting record, or of its original if it is a copy
 * @param replacement the id of the replacing message, if any
 * @param isIndexed whether the target has the id index, which then decides the result
 * @param hasKey whether the requesting record has a key, which puts it into its message's partition
 */
public record CancelRequest(
    CancelKey subject,
    RecordPosition position,
    Optional<MessageId> replacement,
    boolean isIndexed,
    boolean hasKey) {
  /** Creates a request without a key, for a target without the id index. */
  public CancelRequest(
      CancelKey subject, RecordPosition position, Optional<MessageId> replacement) {
    this(subject, position, replacement, false, false);
  }
}
