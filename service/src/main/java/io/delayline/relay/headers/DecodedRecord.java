package io.delayline.relay.headers;

import io.delayline.codec.BundlePacker;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import java.util.Optional;

/** The result of decoding a record's control headers. */
public sealed interface DecodedRecord {
  /** A valid message to deliver at its due time. */
  record Accepted(DelayedMessage message) implements DecodedRecord {
    @Override
    public Accepted withSource(SourceRecord record) {
      return new Accepted(new DelayedMessage(record, message.target(), message.id()));
    }

    @Override
    public Optional<String> delayId() {
      return Optional.of(message.id().delayId());
    }

    @Override
    public Optional<DelayedMessage> messageToDeliver() {
      return Optional.of(message);
    }
  }

  /** An invalid record, to be dead-lettered. */
  record Rejected(Rejection rejection) implements DecodedRecord {
    @Override
    public Rejected withSource(SourceRecord record) {
      return this;
    }

    @Override
    public Optional<String> delayId() {
      return Optional.empty();
    }

    @Override
    public Optional<DelayedMessage> messageToDeliver() {
      return Optional.empty();
    }
  }

  /**
   * A kind of record that a feature defines. The feature's {@code IntakeStep} settles it, or turns
   * it into a message.
   */
  non-sealed interface NeedsStep extends DecodedRecord {}

  /** Returns this result for the same record with its payload evicted or restored. */
  DecodedRecord withSource(SourceRecord record);

  /** Returns the id of the message that the record concerns, unless the record is rejected. */
  Optional<String> delayId();

  /** Returns the message that the record schedules, if there is one. */
  Optional<DelayedMessage> messageToDeliver();

  /** Returns this result, or a rejection if its message is too large to be stored. */
  default DecodedRecord checkSize(BundlePacker packer) {
    Optional<Rejection> tooLarge = messageToDeliver().flatMap(packer::checkSize);
    return tooLarge.isPresent() ? new Rejected(tooLarge.get()) : this;
  }
}
