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
 * Applies the {@link CancelVerdict} to the cached markers of a message's due second. The cache can
 * lack a marker that was added after the second was closed. Two kinds of messages therefore need a
 * separate call: an occurrence that was cancelled under another definition, and a {@link RepeatWait
 * possible repeat}. Thread-safe.
 *
 * @param suppressed counts suppressed messages, including duplicates
 */
record MarkerCheck(
    MarkerReadScheduler reads,
    CancelMarkerResolver resolver,
    MissedCancelDetector missed,
    RepeatWait repeats,
    Counter suppressed)
    implements CancellationCheck {
  static final Verdict ORDER_UNKNOWN =
      new Verdict.Reject(
          new Rejection(
              RejectReason.ORDER_UNKNOWN,
              "A request with this delay-id was written to another partition within %d s of this record, so it is unknown which was sent first. Give all records of an id the same key, and never a null key. Their producers must also hash keys alike: with librdkafka, set partitioner=murmur2_random. Resend this record if it was the later one, and otherwise dismiss it."
                  .formatted(WriteOrder.UNKNOWN_WITHIN.toSeconds())));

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
          Runnable deliver = () -> deliver(cancels, position, callback);
          CancelVerdict verdict = CancelVerdict.of(position, isOccurrence, cancels, null);
          if (verdict == CancelVerdict.UNKNOWN) {
            reads.readAlone(
                subject.due(),
                () ->
                    CancelVerdict.of(
                        position, isOccurrence, cancels, resolver.readInAnyState(subject)),
                known -> conclude(known, callback, deliver),
                failing(callback));
          } else {
            conclude(
                verdict,
                callback,
                () -> awaitRepeatedCancel(message, isOccurrence, cancels, callback, deliver));
          }
        },
        failing(callback));
  }

  /** Decides by the stored single markers, for a message whose cached ones can be incomplete. */
  void checkUncached(
      DelayedMessage message, boolean isOccurrence, Consumer<Verdict> callback, Runnable ifKept) {
    RecordPosition position = RecordPosition.of(message.source());
    reads.readAlone(
        message.due(),
        () -> resolver.readCancelled(CancelKey.of(message)),
        cancels ->
            conclude(
                CancelVerdict.of(position, isOccurrence, cancels, null),
                callback,
                () -> awaitRepeatedCancel(message, isOccurrence, cancels, callback, ifKept)),
        failing(callback));
  }

  private void awaitRepeatedCancel(
      DelayedMessage message,
      boolean isOccurrence,
      CancelledMessages cancels,
      Consumer<Verdict> callback,
      Runnable ifKept) {
    RecordPosition position = RecordPosition.of(message.source());
    if (isOccurrence || !repeats.isPossibleRepeat(position, cancels)) {
      ifKept.run();
    } else if (repeats.holds(cancels.subject(), position)) {
      String cause = "the message was cancelled before, and that cancel may be repeated too";
      callback.accept(new Verdict.Wait(cause, repeats.onHeld(position)));
    } else {
      reads.readAlone(
          message.due(),
          () -> repeats.release(cancels.subject(), position),
          verdict -> conclude(verdict, callback, ifKept),
          failing(callback));
    }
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

  private void conclude(CancelVerdict verdict, Consumer<Verdict> callback, Runnable ifKept) {
    if (verdict == CancelVerdict.ORDER_UNKNOWN) {
      callback.accept(ORDER_UNKNOWN);
    } else if (verdict == CancelVerdict.CANCELLED) {
      suppressed.increment();
      callback.accept(CANCELLED);
    } else {
      ifKept.run();
    }
  }

  private void deliver(
      CancelledMessages cancels, RecordPosition position, Consumer<Verdict> callback) {
    callback.accept(Verdict.DELIVER);
    if (!cancels.hasManyMarkers()) { // So many cancels have found their key.
      missed.onDelivery(cancels.subject(), position);
    }
  }

  private static Consumer<String> failing(Consumer<Verdict> callback) {
    return cause -> callback.accept(new Verdict.Wait("the cancellation check failed: " + cause));
  }
}
