package io.delayline.ops.recovery.survey;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.order.RecordPosition;

/**
 * Compares a queue recovery's sources with the backlog counts of the minutes after the damage. That
 * reveals a table that is damaged too. Thread-safe.
 */
public final class BacklogCheck {
  /**
   * The share of the counted messages that the sources must have. It is below 1, because a repeated
   * record or a repeated write makes the counts too high.
   */
  private static final double MIN_FOUND_SHARE = 0.9;

  private final RecoveryContext context;
  private final long from;
  private final long to;
  private final PositionSet found = new PositionSet();
  private volatile long counted;

  public BacklogCheck(RecoveryContext context) {
    this.context = context;
    this.from = context.damagedAt().getEpochSecond();
    this.to = context.damagedAt().plus(context.queueRange()).getEpochSecond();
  }

  /**
   * Reads the backlog counts. Call it before the search, so that the search sees every counted
   * message.
   */
  public void readCounts(BacklogStore store) {
    counted =
        store.read(from, to).stream()
            .filter(minute -> isCompared(minute.start()))
            .mapToLong(BacklogMinute::records)
            .sum();
  }

  public void onSeen(DelayedMessage message) {
    if (isCompared(message.dueSecond()) && !context.offsets().isNew(message.source())) {
      found.add(RecordPosition.of(message.source()));
    }
  }

  private boolean isCompared(long second) {
    return second / 60 > from / 60 && second / 60 < to / 60;
  }

  public static boolean isShort(long found, long expected) {
    return found < MIN_FOUND_SHARE * expected;
  }

  public long counted() {
    return counted;
  }

  public long found() {
    return found.size();
  }
}
