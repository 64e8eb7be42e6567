package io.delayline.relay.headers;

import io.delayline.codec.BundlePacker;
import io.delayline.feature.requests.cancel.CancelRequest;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import java.util.Optional;

/** The result of decoding a record's control headers. */
public sealed interface DecodedRecord {
  /** A valid message to deliver at its due time. */
  record Accepted(DelayedMessage message) implements DecodedRecord {}

  /**
   * A request to cancel another message.
   *
   * @param replacement the message to schedule once the cancel is decided
   */
  record Cancellation(CancelRequest cancel, Optional<DelayedMessage> replacement)
      implements DecodedRecord {}

  /**
   * A record that must update the id index first.
   *
   * @param next what the record is after that; empty for a cancel by id, unless it has a {@link
   *     QuotedId}
   */
  record Indexed(IndexEntry entry, Optional<DecodedRecord> next) implements DecodedRecord {}

  /** An invalid record, to be dead-lettered. */
  record Rejected(Rejection rejection) implements DecodedRecord {}

  /** Returns this result for the same record with its payload evicted or restored. */
  default DecodedRecord withSource(SourceRecord record) {
    return switch (this) {
      case Accepted(DelayedMessage message) -> new Accepted(withSource(record, message));
      case Cancellation(CancelRequest cancel, Optional<DelayedMessage> replacement) ->
          new Cancellation(cancel, replacement.map(message -> withSource(record, message)));
      case Indexed(var entry, var next) ->
          new Indexed(entry, next.map(decoded -> decoded.withSource(record)));
      case Rejected rejected -> rejected;
    };
  }

  private static DelayedMessage withSource(SourceRecord record, DelayedMessage message) {
    return new DelayedMessage(record, message.target(), message.id());
  }

  /** Returns this result, or a rejection if its message is too large to be stored. */
  default DecodedRecord checkSize(BundlePacker packer) {
    Optional<Rejection> tooLarge = messageToDeliver().flatMap(packer::checkSize);
    return tooLarge.isPresent() ? new Rejected(tooLarge.get()) : this;
  }

  /** Returns the id of the message that the record schedules or cancels, unless it is rejected. */
  default Optional<String> delayId() {
    return switch (this) {
      case Accepted(DelayedMessage message) -> Optional.of(message.id().delayId());
      case Cancellation(CancelRequest cancel, _) -> Optional.of(cancel.subject().id().delayId());
      case Indexed(IndexEntry entry, _) -> Optional.of(entry.key().delayId());
      case Rejected _ -> Optional.empty();
    };
  }

  /** Returns the accepted or replacement message, if there is one. */
  default Optional<DelayedMessage> messageToDeliver() {
    return switch (this) {
      case Accepted(DelayedMessage message) -> Optional.of(message);
      case Cancellation(CancelRequest cancel, Optional<DelayedMessage> replacement) -> replacement;
      case Indexed(_, var next) -> next.flatMap(DecodedRecord::messageToDeliver);
      case Rejected rejected -> Optional.empty();
    };
  }
}
