package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.watermark.HeldPartitions;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.micrometer.core.instrument.Counter;
import java.util.function.Consumer;

/**
 * Makes the messages of {@link HeldPartitions} wait. Afterwards, it reads the markers that were
 * written after their seconds were closed, which the usual check can lack. Thread-safe.
 */
record HeldMessageCheck(
    CancellationCheck usual,
    HeldPartitions partitions,
    MarkerReadScheduler reads,
    CancelMarkerResolver resolver,
    Counter suppressed)
    implements CancellationCheck {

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
      reads.readAlone(
          message.due(),
          () -> resolver.readCancelled(CancelKey.of(message)),
          cancels -> {
            RecordPosition position = RecordPosition.of(message.source());
            CancelVerdict verdict = CancelVerdict.of(position, isOccurrence, cancels, null);
            if (verdict == CancelVerdict.CANCELLED) {
              suppressed.increment();
              callback.accept(CANCELLED);
            } else if (verdict == CancelVerdict.ORDER_UNKNOWN) {
              callback.accept(MarkerCheck.ORDER_UNKNOWN);
            } else {
              otherwise.run();
            }
          },
          cause -> callback.accept(new Verdict.Wait("the cancellation check failed: " + cause)));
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
