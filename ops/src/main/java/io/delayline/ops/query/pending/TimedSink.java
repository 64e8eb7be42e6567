package io.delayline.ops.query.pending;

import io.delayline.model.DelayedMessage;
import io.delayline.ops.base.Deadline;
import java.util.function.Consumer;

/** Passes messages to a visitor until a deadline. */
record TimedSink(Deadline deadline, Consumer<DelayedMessage> visitor) implements MessageSink {
  @Override
  public void accept(PendingCursor position, DelayedMessage message) {
    // An interrupted reader takes delivered messages for overdue ones.
    if (wants(position)) {
      visitor.accept(message);
    }
  }

  @Override
  public boolean wants(PendingCursor position) {
    return !deadline.hasPassed();
  }
}
