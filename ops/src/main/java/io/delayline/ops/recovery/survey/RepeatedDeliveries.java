package io.delayline.ops.recovery.survey;

import io.delayline.model.DelayedMessage;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** Bounds the duplicates that come from a new checkpoint or new offsets. Thread-safe. */
final class RepeatedDeliveries {
  private final RecoveryContext context;
  private final boolean hasTier;
  private final Instant dueUntil;
  private final Instant mixedFrom;
  private final PositionSet promoted = new PositionSet();
  private final AtomicLong reread = new AtomicLong();

  RepeatedDeliveries(RecoveryContext context) {
    Duration range = context.queueRange().plusSeconds(context.sliceSchedule().windowSeconds());
    this.context = context;
    this.hasTier = context.config().tier().bucket().isPresent();
    this.dueUntil = context.startedAt().plus(hasTier ? range : context.queueRange());
    this.mixedFrom = context.cutoff().minus(range);
  }

  /**
   * Notes a message that a new checkpoint may promote again. A mixed slice is promoted soon after
   * it is written, regardless of when its messages are due.
   */
  void onSeen(DelayedMessage message) {
    if (!message.due().isBefore(context.cutoff())
        && (message.due().isBefore(dueUntil)
            || (hasTier && message.source().timestamp().isAfter(mixedFrom)))) {
      promoted.add(RecordPosition.of(message.source()));
    }
  }

  /**
   * Counts a record that is read again after the offsets have expired. A replica may have handled
   * it already.
   */
  void onRecord(SourceReader.TopicRecord record) {
    if (context.offsets().haveExpired()
        && !record.settled()
        && record.decoded().messageToDeliver().isPresent()) {
      reread.incrementAndGet();
    }
  }

  /**
   * Returns the most duplicates that can occur. Each new checkpoint promotes a message's retained
   * rows again, and a regrouped message has two rows.
   */
  long count(int newCheckpoints) {
    return reread.get() + promoted.size() * newCheckpoints * (hasTier ? 2 : 1);
  }
}
