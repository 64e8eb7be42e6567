package io.delayline.relay.delivery;

import io.delayline.model.DelayedMessage;
import io.delayline.model.Rejection;
import java.time.Duration;
import java.util.Optional;

/**
 * A message with everything that can be computed before its due time.
 *
 * @param rejection present if the message goes to the dead-letter topic when it is due
 */
public record PreparedDelivery(
    DelayedMessage message,
    Optional<Rejection> rejection,
    Optional<Duration> expiresAfter,
    Emitter.PreparedSend record) {
  /** The heap that the delivery headers and this object typically add to a message. */
  public static final int OVERHEAD_BYTES = 384;

  /** Returns this delivery with the rejection of a gate, if there is one. */
  public PreparedDelivery rejectedWith(Optional<Rejection> ofGate) {
    return ofGate.isEmpty() ? this : new PreparedDelivery(message, ofGate, expiresAfter, record);
  }
}
