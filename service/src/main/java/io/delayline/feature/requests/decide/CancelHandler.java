package io.delayline.feature.requests.decide;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.MessageId;
import io.delayline.model.SendOutcome;
import io.delayline.runtime.BoundedExecutor;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Decides cancel requests asynchronously and publishes their result events. Thread-safe. */
public final class CancelHandler {
  private static final SendOutcome ABORTED =
      SendOutcome.notApplied("the cancel was aborted by an unexpected error");

  private final CancelDecider decider;
  private final TopicLogTracker topicLogs;
  private final CancelReporter reporter;
  private final BoundedExecutor executor;
  private final InstantSource wall;

  /**
   * @param executor runs the decisions, earliest due time first
   */
  CancelHandler(
      CancelDecider decider,
      TopicLogTracker topicLogs,
      CancelReporter reporter,
      BoundedExecutor executor,
      InstantSource wall) {
    this.decider = decider;
    this.topicLogs = topicLogs;
    this.reporter = reporter;
    this.executor = executor;
    this.wall = wall;
  }

  /**
   * Cancels a message without blocking.
   *
   * @param mayStart is asked when the cancel's turn has come; if it refuses, the cancel fails
   * @param onResult receives {@link SendOutcome.Acknowledged} once the cancel is decided, or {@link
   *     SendOutcome.Retriable} if it must be retried
   * @param onEventDone runs after the decision, once the result event is published or dropped
   */
  public void handle(
      CancelRequest cancel,
      BooleanSupplier mayStart,
      Consumer<SendOutcome> onResult,
      Runnable onEventDone) {
    start(cancel, mayStart, onResult, event -> publishResult(event, onEventDone));
  }

  /**
   * Like {@link #handle}, but leaves the event to the caller.
   *
   * @param onEvent runs before a successful result
   */
  public void start(
      CancelRequest cancel,
      BooleanSupplier mayStart,
      Consumer<SendOutcome> onResult,
      Consumer<LifecycleEvent> onEvent) {
    if (!topicLogs.isStored()) {
      handleAlone(cancel, mayStart, onResult, onEvent);
      return;
    }
    decider.startCancel(
        cancel,
        mayStart,
        result -> {
          switch (result) {
            case SharedWrites.Result.InEffect _ -> {
              onEvent.accept(event(cancel, Optional.of(cancel.position().timestamp())));
              onResult.accept(SendOutcome.ACKNOWLEDGED);
            }
            case SharedWrites.Result.Failed(var outcome) -> onResult.accept(outcome);
            case SharedWrites.Result.WriteAlone _, SharedWrites.Result.Undecided _ ->
                handleAlone(cancel, mayStart, onResult, onEvent);
          }
        });
  }

  private void handleAlone(
      CancelRequest cancel,
      BooleanSupplier mayStart,
      Consumer<SendOutcome> onResult,
      Consumer<LifecycleEvent> onEvent) {
    Instant due = cancel.subject().due();
    Instant firstDue = cancel.replacement().map(MessageId::due).filter(due::isAfter).orElse(due);
    try {
      executor
          .dueAt(firstDue, wall.instant())
          .execute(() -> {
            if (mayStart.getAsBoolean()) {
              decide(cancel, onResult, onEvent);
            } else {
              onResult.accept(SendOutcome.notApplied("the partition is revoked"));
            }
          });
    } catch (RejectedExecutionException e) {
      onResult.accept(SendOutcome.notApplied("stopping"));
    }
  }

  private void decide(
      CancelRequest cancel, Consumer<SendOutcome> onResult, Consumer<LifecycleEvent> onEvent) {
    Optional<LifecycleEvent> result = Optional.empty();
    SendOutcome failure = ABORTED;
    try {
      topicLogs.storeObserved();
      result = Optional.of(event(cancel, decider.cancel(cancel)));
    } catch (RuntimeException e) {
      failure = SendOutcome.notApplied(e);
    } finally { // Report the outcome even after an Error.
      if (result.isEmpty()) {
        onResult.accept(failure);
      }
    }
    result.ifPresent(event -> {
      onEvent.accept(event);
      onResult.accept(SendOutcome.ACKNOWLEDGED);
    });
  }

  /** Returns the decider, for callers that schedule their own decisions. */
  public CancelDecider decider() {
    return decider;
  }

  public TopicLogTracker topicLogs() {
    return topicLogs;
  }

  /**
   * Counts and publishes a result without blocking.
   *
   * @param onEventDone runs once the event is published or dropped
   */
  public void publishResult(LifecycleEvent event, Runnable onEventDone) {
    reporter.publishResult(event, onEventDone);
  }

  /** See {@link CancelReporter#publishForOccurrence}. */
  public void publishForOccurrence(LifecycleEvent event, Runnable onEventDone) {
    reporter.publishForOccurrence(event, onEventDone);
  }

  /** Counts a withdrawn message whose due time is in no result. */
  public void countCancelled(Instant due) {
    reporter.onCancelled().accept(due);
  }

  private LifecycleEvent event(CancelRequest cancel, Optional<Instant> upTo) {
    EventType inTime = cancel.replacement().isPresent() ? EventType.MOVED : EventType.CANCELLED;
    return LifecycleEvent.of(
            upTo.isEmpty() ? EventType.TOO_LATE : inTime,
            cancel.subject().topic(),
            cancel.subject().id(),
            wall.instant())
        .with(LifecycleEvent.CREATED_UP_TO, upTo)
        .with(LifecycleEvent.MOVED_TO, cancel.replacement().map(MessageId::due));
  }
}
