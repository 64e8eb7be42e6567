package io.delayline.cancel;

import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import java.time.Instant;

/** Identifies the message to cancel by its target topic, {@code delay-id} and due time. */
public record CancelKey(String topic, MessageId id) {
  static CancelKey of(DelayedMessage message) {
    return new CancelKey(message.target().topic(), message.id());
  }

  Instant due() {
    return id.due();
  }

  CancelMarkerKey markerKey() {
    return CancelMarkerKey.of(encoded());
  }

  /**
   * Returns the stored form, at most 530 bytes. The id is length-prefixed because it can contain
   * any character, and no key may be a prefix of another.
   */
  String encoded() {
    String delayId = id.delayId();
    return due().toEpochMilli() + " " + topic + " " + delayId.length() + ":" + delayId;
  }
}
