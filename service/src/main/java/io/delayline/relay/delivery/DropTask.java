package io.delayline.relay.delivery;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.DeliveryGate;
import java.time.Instant;
import java.util.function.Consumer;

/** Calls {@link DeliveryGate#drop} when a message is due, without loading its payload. */
public record DropTask(
    DeliveryGate gate, DelayedMessage message, Consumer<SendOutcome> callback, Runnable ifKept)
    implements DeliveryTimer.DueTask {
  @Override
  public Instant due() {
    return message.due();
  }

  @Override
  public void fire() {
    gate.drop(message, callback, ifKept);
  }
}
