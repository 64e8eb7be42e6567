package io.delayline.feature.requests.progress;

import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.check.RepeatWait;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SourcePartition;
import io.delayline.relay.DeliveryHold;
import java.time.Duration;

/** Holds messages back while a timely request for them may still be unread. */
public record UnreadRequestHold(
    WatermarkLimit limit, TransactionWaits transactionWaits, RepeatWait repeats)
    implements DeliveryHold {
  /** Returns whether a request can prevent the delivery of a message. */
  public static boolean canBeAffected(DelayedMessage message) {
    return CancellationCheck.canBeCancelled(message) || Occurrence.is(message);
  }

  @Override
  public boolean holdsBack(String target, long dueSecond) {
    return limit.holdsBack(target, dueSecond);
  }

  @Override
  public boolean holdsBack(SourcePartition partition, long dueSecond) {
    return limit.partitions().holdsAll(partition, dueSecond);
  }

  @Override
  public boolean appliesTo(DelayedMessage message) {
    return canBeAffected(message);
  }

  @Override
  public boolean isLateByDesign(DelayedMessage message) {
    return canBeAffected(message)
        && (repeats.wasReleased(message) || transactionWaits.includes(message));
  }

  @Override
  public Duration waited(String target) {
    return limit.waited(target);
  }

  @Override
  public Duration waited(SourcePartition partition) {
    return limit.waited(partition);
  }
}
