package io.delayline.feature.requests.intake;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.index.DueTimeReader;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexOperation;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.DueTimeMatch;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.relay.intake.IntakeStep;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Completes a request by due time whose marker has taken effect, for a target with the id index. It
 * looks up what the request names, and publishes that result. If that can be an occurrence, it
 * stores a {@link IndexEntry#skip}, so that later definitions skip the occurrence too.
 */
final class DueTimeResult {
  /** What the read-ahead may have passed that concerns a request. */
  enum Unread {
    NOTHING,
    MESSAGES,
    /** Messages, and requests that move them. */
    MOVES
  }

  private final RequestSteps steps;
  private final RecordOrigin origin;
  private final CancelRequest cancel;
  private final LifecycleEvent ofMarker;
  private volatile DueTimeMatch match = DueTimeMatch.NOTHING;
  private @Nullable IndexOperation skip;

  /**
   * @param ofMarker the result if the message exists
   */
  DueTimeResult(
      RequestSteps steps, RecordOrigin origin, CancelRequest cancel, LifecycleEvent ofMarker) {
    this.steps = steps;
    this.origin = origin;
    this.cancel = cancel;
    this.ofMarker = ofMarker;
  }

  /** Makes an attempt without blocking. Repeat it until its outcome is an acknowledgement. */
  void start(IntakeStep.Context record, Unread unread, Consumer<SendOutcome> onResult) {
    Runnable finish =
        () -> {
          boolean mayChange =
              unread == Unread.MOVES || (unread == Unread.MESSAGES && !match.isFound());
          if (!mayChange || !postpone()) {
            publish(record.deferSettlement());
          }
          onResult.accept(SendOutcome.ACKNOWLEDGED);
        };
    lookUp(
        record::tryBegin,
        then(() -> storeSkip(record::tryBegin, then(finish, onResult)), onResult));
  }

  private static Consumer<SendOutcome> then(Runnable next, Consumer<SendOutcome> onFailure) {
    return outcome -> {
      if (outcome instanceof SendOutcome.Acknowledged) {
        next.run();
      } else {
        onFailure.accept(outcome);
      }
    };
  }

  private void lookUp(BooleanSupplier mayStart, Consumer<SendOutcome> onResult) {
    steps
        .indexer()
        .lookUp(
            cancel,
            mayStart,
            (reader, entries) -> match = DueTimeMatch.of(reader, entries),
            onResult);
  }

  /** A replacement has its own entry. Without a match, the definition may be unread. */
  private void storeSkip(BooleanSupplier mayStart, Consumer<SendOutcome> onResult) {
    if (cancel.replacement().isPresent()
        || (match != DueTimeMatch.OCCURRENCE && match != DueTimeMatch.NOTHING)) {
      onResult.accept(SendOutcome.ACKNOWLEDGED);
      return;
    }
    if (skip == null) {
      CancelKey subject = cancel.subject();
      var id = new MessageId(DueTimeReader.meaningsOf(subject).getFirst(), subject.due());
      IndexEntry entry = IndexEntry.skip(new CancelKey(subject.topic(), id), cancel.position());
      skip = steps.indexer().newOperation(entry, () -> {});
    }
    steps.indexer().submitUrgent(skip, mayStart, onResult);
  }

  /** Looks again once the earlier records are settled. Returns false if too many results wait. */
  private boolean postpone() {
    Runnable publish = () -> publish(() -> {});
    return steps
        .indexer()
        .unanswered()
        .postpone(origin, () -> lookUp(() -> true, then(publish, _ -> postpone())));
  }

  private void publish(Runnable onEventDone) {
    if (match == DueTimeMatch.OCCURRENCE) {
      steps.cancels().publishForOccurrence(event(), onEventDone);
    } else {
      steps.cancels().publishResult(event(), onEventDone);
    }
  }

  private LifecycleEvent event() {
    return switch (match) {
      case MESSAGE, OCCURRENCE -> ofMarker;
      case TOO_SHORT -> as(LifecycleEvent.EventType.TOO_LATE);
      case MOVED, NOTHING -> as(LifecycleEvent.EventType.NOT_FOUND).with(LifecycleEvent.RESULTS, 0);
    };
  }

  /** Keeps {@code createdUpTo}, from which a recovery learns that the marker was in time. */
  private LifecycleEvent as(LifecycleEvent.EventType kind) {
    return new LifecycleEvent(kind, ofMarker.delayId(), ofMarker.properties());
  }
}
