package io.delayline.ops.fact.id;

import io.delayline.model.MessageId;
import io.delayline.order.RecordPosition;
import java.util.Optional;

/** The kind of request that has cancelled a message. */
public sealed interface CancelCause {

  /** A request that cancelled the message without replacing it. */
  record Cancel() implements CancelCause {}

  /**
   * A request that has scheduled another message.
   *
   * @param position empty if only an event shows the replacement
   */
  record Replacement(MessageId id, Optional<RecordPosition> position) implements CancelCause {}

  static CancelCause replacedBy(MessageId id, RecordPosition position) {
    return new Replacement(id, Optional.of(position));
  }

  /**
   * Returns this cause if it is a replacement, and otherwise the later one. The first replacement
   * is delivered even if a later request cancels its original as well.
   */
  default CancelCause orReplacement(CancelCause later) {
    return this instanceof Replacement ? this : later;
  }
}
