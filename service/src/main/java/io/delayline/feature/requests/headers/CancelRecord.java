package io.delayline.feature.requests.headers;

import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import java.util.Optional;

/**
 * A request that names its message by the due time.
 *
 * @param replacement the message to schedule once the cancel is decided
 */
public record CancelRecord(CancelRequest cancel, Optional<DelayedMessage> replacement)
    implements DecodedRecord.NeedsStep {
  @Override
  public CancelRecord withSource(SourceRecord record) {
    return new CancelRecord(
        cancel,
        replacement.map(message -> new DelayedMessage(record, message.target(), message.id())));
  }

  @Override
  public Optional<String> delayId() {
    return Optional.of(cancel.subject().id().delayId());
  }

  @Override
  public Optional<DelayedMessage> messageToDeliver() {
    return replacement;
  }
}
