package io.delayline.feature.requests.intake;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexOperation;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.intake.IntakeStep;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes one record through those of these steps that it needs, in this order:
 *
 * <ol>
 *   <li>An {@link IndexedRecord} updates the id index.
 *   <li>A {@link CancelRecord} has its cancel decided, and then gets its {@link DueTimeResult}.
 *   <li>The first occurrence of a series stores its definition.
 * </ol>
 */
final class RequestStep implements IntakeStep {
  /**
   * Knows which requests of the record's partition are applied. Implementations are thread-safe.
   */
  interface Tracker {
    Tracker NONE = new Tracker() {};

    /** Takes a record over from the read-ahead, and reports whether that has applied it. */
    default void claim(long offset, Consumer<Boolean> wasApplied) {
      wasApplied.accept(false);
    }

    /** Returns whether all messages of the record's target may have to wait for it. */
    default boolean holdsBackTarget(long offset) {
      return false;
    }

    /** Returns which earlier records that can name this message are unknown to the indexer. */
    default DueTimeResult.Unread unreadBefore(long offset, CancelKey subject) {
      return DueTimeResult.Unread.NOTHING;
    }

    /** Notes that the record can cancel no further message. */
    default void markApplied(long offset) {}
  }

  private final RequestSteps steps;
  private final Tracker tracker;
  private final IntakeStep.Context record;
  private final long offset;
  private @Nullable IndexOperation operation;
  private @Nullable DueTimeResult result;

  /** The first occurrence of a series, once its definition is stored. */
  private @Nullable DelayedMessage firstOccurrence;

  RequestStep(RequestSteps steps, Tracker tracker, IntakeStep.Context record) {
    this.steps = steps;
    this.tracker = tracker;
    this.record = record;
    this.offset = record.source().origin().offset();
  }

  @Override
  public boolean startNext() {
    switch (record.decoded()) {
      case IndexedRecord indexed -> index(indexed);
      case CancelRecord(CancelRequest request, _) -> cancel(request);
      case DecodedRecord.Accepted(var first) when mustStoreDefinition(first) ->
          storeDefinition(first);
      default -> {
        return false;
      }
    }
    return true;
  }

  @Override
  public void abandon() {
    if (operation != null) {
      operation.abandon();
    }
  }

  /** Returns the record's index operation, which all its attempts share. */
  IndexOperation operationFor(IndexEntry entry) {
    if (operation == null) {
      operation = steps.indexer().newOperation(entry, record.deferSettlement());
    }
    return operation;
  }

  private void index(IndexedRecord indexed) {
    IndexOperation current = operationFor(indexed.entry());
    boolean hasFurtherRequest = indexed.next().orElse(null) instanceof DecodedRecord.NeedsStep;
    Consumer<SendOutcome> onResult =
        outcome -> {
          if (!current.mayStillCancel() && !hasFurtherRequest) {
            tracker.markApplied(offset);
          }
          onIndexResult(indexed, outcome);
        };
    tracker.claim(
        offset,
        wasApplied -> {
          if (wasApplied
              && !steps.indexer().unanswered().remove(indexed.entry())
              && record.tryBegin()) {
            current.skip();
            tracker.markApplied(offset);
            onIndexResult(indexed, SendOutcome.ACKNOWLEDGED);
            return;
          }
          if (wasApplied) {
            current.markWritten(); // It has found nothing so far, and looks once more.
          }
          if (tracker.holdsBackTarget(offset)) {
            steps.indexer().submitUrgent(current, record::tryBegin, onResult);
          } else {
            steps.indexer().submit(current, record::tryBegin, onResult);
          }
        });
  }

  private void onIndexResult(IndexedRecord indexed, SendOutcome outcome) {
    if (outcome instanceof SendOutcome.Acknowledged) {
      operation = null;
      record.proceed(indexed.next());
    } else {
      onIndexFailure(outcome);
    }
  }

  /** Evicts only after a failure: in a mere burst, back-pressure is cheaper than refetching. */
  private void onIndexFailure(SendOutcome failure) {
    record.markStalled();
    record.allowEviction();
    retry(failure);
  }

  /** A backoff could double a short wait, and make a replacement or a new series late. */
  private void retry(SendOutcome failure) {
    if (failure instanceof SendOutcome.Retriable(_, _, var wait, _) && wait.isPresent()) {
      record.retryAfter(wait.get());
    } else {
      record.retry();
    }
  }

  private void cancel(CancelRequest request) {
    record.allowEviction();
    if (result != null) {
      result.start(
          record,
          tracker.unreadBefore(offset, request.subject()),
          outcome -> onCancelResult(request, outcome));
      return;
    }
    steps
        .cancels()
        .start(
            request,
            record::tryBegin,
            outcome -> {
              if (result != null) {
                record.proceed(Optional.of(record.decoded()));
              } else {
                onCancelResult(request, outcome);
              }
            },
            event -> onDecided(request, event));
  }

  private void onDecided(CancelRequest request, LifecycleEvent event) {
    if (request.isIndexed() && event.kind() != LifecycleEvent.EventType.TOO_LATE) {
      result = new DueTimeResult(steps, record.source().origin(), request, event);
    } else {
      steps.cancels().publishResult(event, record.deferSettlement());
    }
  }

  private void onCancelResult(CancelRequest request, SendOutcome outcome) {
    boolean isDecided = outcome instanceof SendOutcome.Acknowledged;
    // A cancel for a closed second only reads its result, which can take minutes.
    if (isDecided || steps.cancels().decider().isClosed(request.subject())) {
      tracker.markApplied(offset);
    }
    if (outcome instanceof SendOutcome.Retriable) {
      record.markStalled();
    }
    if (isDecided) {
      record.proceed(record.decoded().messageToDeliver().map(DecodedRecord.Accepted::new));
    } else {
      retry(outcome);
    }
  }

  private boolean mustStoreDefinition(DelayedMessage message) {
    return firstOccurrence == null && steps.definitions().isPresent() && Occurrence.is(message);
  }

  /** Stores a definition before its first occurrence, so that the series can survive its loss. */
  private void storeDefinition(DelayedMessage first) {
    steps
        .definitions()
        .orElseThrow()
        .write(
            first,
            record::tryBegin,
            inPhase -> firstOccurrence = inPhase,
            outcome -> {
              if (outcome instanceof SendOutcome.Acknowledged) {
                record.proceed(
                    Optional.ofNullable(firstOccurrence).map(DecodedRecord.Accepted::new));
              } else if (outcome instanceof SendOutcome.Dropped) {
                record.proceed(Optional.empty());
              } else {
                onIndexFailure(outcome);
              }
            });
  }
}
