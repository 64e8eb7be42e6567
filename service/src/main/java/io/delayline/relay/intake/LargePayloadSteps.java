package io.delayline.relay.intake;

import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.relay.payload.PayloadStorage;
import io.delayline.runtime.BoundedExecutor;
import java.time.InstantSource;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * The steps that store a payload that is too large for a bundle, and delete it again. Thread-safe.
 *
 * @param writes stores payloads, earliest due time first
 * @param next receives a record that can now be batched
 */
record LargePayloadSteps(
    PayloadStorage payloads,
    BoundedExecutor writes,
    InstantSource wall,
    IntakeMemoryManager memory,
    PayloadRefetcher refetcher,
    RecordOutcomes outcomes,
    Consumer<InFlightRecord> next) {

  /** Returns whether the record must pass {@link #store} before it can be batched. */
  boolean mustStore(InFlightRecord record) {
    return !record.isPrepared() && !payloads.writer().fitsByUpperBound(record.message());
  }

  void store(InFlightRecord record) {
    if (!memory.tryReserveForStorage(record)) {
      refetcher.add(record);
      return;
    }
    try {
      writes.dueAt(record.message().due(), wall.instant()).execute(() -> write(record));
    } catch (RejectedExecutionException e) {
      outcomes.retry(record);
    }
  }

  private void write(InFlightRecord record) {
    if (!outcomes.begin(record, RecordState.WRITING_PAYLOAD)) {
      return;
    }
    SendOutcome outcome =
        SendOutcome.notApplied("the payload write was aborted by an unexpected error");
    try {
      var stored = payloads.writer().store(record.message());
      outcome =
          record
              .handler()
              .filter(_ -> stored.message().chunks().isPresent())
              .<SendOutcome>map(handler -> new SendOutcome.PermanentFailure(handler.tooLarge()))
              .orElse(stored.outcome());
      if (outcome instanceof SendOutcome.Acknowledged) {
        record.markPrepared(stored.message());
      }
    } catch (RuntimeException e) { // Encoding failed, and would fail again.
      outcome =
          new SendOutcome.PermanentFailure(new Rejection(RejectReason.UNREADABLE, e.toString()));
    } finally { // Report the outcome even after an Error.
      if (outcome instanceof SendOutcome.Acknowledged) {
        next.accept(record);
      } else {
        if (outcome instanceof SendOutcome.Retriable) {
          memory.onTableFailure(record);
        }
        record.onWriteFailure(outcome, false);
        outcomes.retry(record);
      }
    }
  }

  /** Deletes the stored payload, if any, of a delivered, dropped or dead-lettered record. */
  void delete(InFlightRecord record) {
    record.payloadReference().ifPresent(payloads.deleter()::deleteAsync);
  }
}
