package io.delayline.feature.requests.cancel;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.MessageId;
import io.delayline.order.RecordPosition;
import java.util.Optional;

/**
 * A request to cancel or replace a message.
 *
 * @param position the position of the requesting record, or of its original if it is a copy
 * @param replacement the id of the replacing message, if any
 */
public record CancelRequest(
    CancelKey subject, RecordPosition position, Optional<MessageId> replacement) {}
