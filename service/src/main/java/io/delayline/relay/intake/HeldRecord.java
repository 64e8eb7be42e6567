package io.delayline.relay.intake;

import io.delayline.model.DelayedMessage;
import io.delayline.relay.delivery.DeliveryTimer;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * A polled record in the delivery timer. Its offset settles only after delivery.
 *
 * @param message kept separately because {@link InFlightRecord} is not thread-safe
 * @param send is called at the due time
 */
record HeldRecord(InFlightRecord record, DelayedMessage message, Consumer<InFlightRecord> send)
    implements DeliveryTimer.DueTask {
  @Override
  public Instant due() {
    return message.due();
  }

  @Override
  public void fire() {
    send.accept(record);
  }
}
