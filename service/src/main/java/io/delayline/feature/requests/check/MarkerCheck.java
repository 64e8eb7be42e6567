package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.DeliveryGate.Verdict;
import io.micrometer.core.instrument.Counter;
import java.util.function.Consumer;

/**
 * Applies the {@link CancelVerdict} to the cached markers of a message's due second. Only {@code
 * CancelDecider.extendToDefinition} adds a marker after a second is closed, and the cache can lack
 * that marker. An occurrence that was cancelled under another definition therefore needs a separate
 * read. Thread-safe.
 *
 * @param suppressed counts suppressed messages, including duplicates
 */
record MarkerCheck(
    MarkerReadScheduler reads,
    CancelMarkerResolver resolver,
    MissedCancelDetector missed,
    Counter suppressed)
    implements CancellationCheck {
  static final Verdict ORDER_UNKNOWN =
      new Verdict.Reject(
          new Rejection(
              RejectReason.ORDER_UNKNOWN,
              "A request with this delay-id was written to another partition within %d ms of this record, so it is unknown which was sent first. Give all records of an id the same key, and never a null key. Resend this record if it was the later one, and otherwise dismiss it."
                  .formatted(WriteOrder.UNKNOWN_WITHIN.toMillis())));

  @Override
  public void check(DelayedMessage message, Consumer<Verdict> callback) {
    if (CancellationCheck.canBeCancelled(message)) {
      check(message, false, callback);
    } else {
      callback.accept(Verdict.DELIVER);
    }
  }

  private void check(DelayedMessage message, boolean isOccurrence, Consumer<Verdict> callback) {
    CancelKey subject = CancelKey.of(message);
    RecordPosition position = RecordPosition.of(message.source());
    reads.lookUp(
        subject,
        cancels -> {
          CancelVerdict verdict = CancelVerdict.of(position, isOccurrence, cancels, null);
          if (verdict == CancelVerdict.UNKNOWN) {
            reads.readAlone(
                subject.due(),
                () ->
                    CancelVerdict.of(
                        position, isOccurrence, cancels, resolver.readInAnyState(subject)),
                known -> conclude(cancels, position, known, callback),
                failing(callback));
          } else {
            conclude(cancels, position, verdict, callback);
          }
        },
        failing(callback));
  }

  @Override
  public void checkDefinition(DelayedMessage first, Consumer<Verdict> callback) {
    RecordPosition position = RecordPosition.of(first.source());
    reads.lookUp(
        CancelKey.of(first),
        cancels ->
            callback.accept(
                cancels.hasUnknownOrderById(position) ? ORDER_UNKNOWN : Verdict.DELIVER),
        failing(callback));
  }

  @Override
  public void checkOccurrence(DelayedMessage occurrence, Consumer<Verdict> callback) {
    check(occurrence, true, callback);
  }

  @Override
  public void prepare(DelayedMessage occurrence) {
    reads.lookUp(CancelKey.of(occurrence), _ -> {}, _ -> {}); // only fills the cache
  }

  private void conclude(
      CancelledMessages cancels,
      RecordPosition position,
      CancelVerdict verdict,
      Consumer<Verdict> callback) {
    if (verdict == CancelVerdict.ORDER_UNKNOWN) {
      callback.accept(ORDER_UNKNOWN);
      return;
    }
    boolean cancelled = verdict == CancelVerdict.CANCELLED;
    suppressed.increment(cancelled ? 1 : 0);
    callback.accept(cancelled ? CancellationCheck.CANCELLED : Verdict.DELIVER);
    if (!cancelled && !cancels.hasManyMarkers()) { // So many cancels have found their key.
      missed.onDelivery(cancels.subject(), position);
    }
  }

  private static Consumer<String> failing(Consumer<Verdict> callback) {
    return cause -> callback.accept(new Verdict.Wait("the cancellation check failed: " + cause));
  }
}
