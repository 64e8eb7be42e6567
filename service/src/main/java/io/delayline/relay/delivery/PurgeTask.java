package io.delayline.relay.delivery;

import io.delayline.feature.purge.PurgeCheck;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Drops a purged record when it is due, without a cancellation check or a payload load. See {@link
 * PurgeCheck#drop} for the callbacks.
 */
public record PurgeTask(
    PurgeCheck purges, DelayedMessage message, Consumer<SendOutcome> callback, Runnable ifUndone)
    implements DeliveryTimer.DueTask {
  @Override
  public Instant due() {
    return message.due();
  }

  @Override
  public void fire() {
    purges.drop(message, callback, ifUndone);
  }
}
