package io.delayline.feature.requests.check;

import io.delayline.feature.requests.watermark.HeldPartitions;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import java.util.function.Consumer;

/**
 * Makes the messages of {@link HeldPartitions} wait. Afterwards, it reads the markers that were
 * written after their seconds were closed, which the usual check can lack. Thread-safe.
 */
record HeldMessageCheck(MarkerCheck usual, HeldPartitions partitions) implements CancellationCheck {

  @Override
  public void check(DelayedMessage message, Consumer<Verdict> callback) {
    if (CancellationCheck.canBeCancelled(message)) {
      check(message, false, callback, () -> usual.check(message, callback));
    } else {
      usual.check(message, callback);
    }
  }

  private void check(
      DelayedMessage message,
      boolean isOccurrence,
      Consumer<Verdict> callback,
      Runnable otherwise) {
    RecordOrigin origin = message.source().origin();
    if (partitions.holds(origin, message.target().topic(), message.dueSecond())) {
      callback.accept(new Verdict.Wait("intake has not read the cancels in its partition"));
    } else if (partitions.mayLackMarkers(origin, message.dueSecond())) {
      usual.checkUncached(message, isOccurrence, callback, otherwise);
    } else {
      otherwise.run();
    }
  }

  @Override
  public void checkOccurrence(DelayedMessage occurrence, Consumer<Verdict> callback) {
    check(occurrence, true, callback, () -> usual.checkOccurrence(occurrence, callback));
  }

  @Override
  public void checkDefinition(DelayedMessage first, Consumer<Verdict> callback) {
    usual.checkDefinition(first, callback);
  }

  @Override
  public void prepare(DelayedMessage occurrence) {
    usual.prepare(occurrence);
  }
}
