package io.delayline.feature.requests.index;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.decide.CancelHandler;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the results of one {@link IndexOperation}. The last of a request's own results carries
 * their number. Thread-safe.
 */
final class CancelResults {
  private final IndexEntry entry;
  private final CancelHandler cancels;
  private final UnansweredRequests unanswered;
  private final Runnable onEventsDone;

  /** Counts the events in flight, plus one for the operation. */
  private final AtomicInteger unfinished = new AtomicInteger(1);

  private int expected;
  private int reported;
  private volatile boolean withholdsNotFound;

  /**
   * The latest of the request's own results. It is held back until it is known whether it is the
   * last one, which carries the number of results.
   */
  private @Nullable LifecycleEvent heldBack;

  CancelResults(
      IndexEntry entry,
      CancelHandler cancels,
      UnansweredRequests unanswered,
      Runnable onEventsDone) {
    this.unanswered = unanswered;
    this.entry = entry;
    this.cancels = cancels;
    this.onEventsDone = onEventsDone;
  }

  void withholdNotFound() {
    withholdsNotFound = true;
  }

  synchronized void expect(List<Decision> decisions) {
    for (Decision decision : decisions) {
      expected += isOwn(decision) ? 1 : 0;
    }
  }

  /**
   * @param allRead whether no further decision can be found
   */
  synchronized void report(Decision decision, LifecycleEvent result, boolean allRead) {
    decision.occurrence().ifPresent(cancels::countCancelled);
    boolean isFirstAnswer = decision.answers().filter(unanswered::remove).isPresent();
    if (!isOwn(decision)) {
      decision
          .answers()
          .ifPresent(_ -> publish(isFirstAnswer ? result.with(LifecycleEvent.RESULTS, 1) : result));
      return;
    }
    Optional.ofNullable(heldBack).ifPresent(this::publish);
    heldBack = null;
    if (++reported < expected) {
      publish(result);
    } else if (allRead) {
      publish(result.with(LifecycleEvent.RESULTS, expected));
    } else {
      heldBack = result;
    }
  }

  /**
   * Publishes the result that was held back, or "not found" for a request without results. Call
   * this method after every decision has been reported.
   */
  synchronized void publishLast(Instant now) {
    if (entry.kind() == EntryKind.REQUEST && expected == 0 && !withholdsNotFound) {
      publish(CancelResultEvents.notFound(entry, now));
    } else if (heldBack != null) {
      publish(heldBack.with(LifecycleEvent.RESULTS, expected));
    }
  }

  private boolean isOwn(Decision decision) {
    return decision.answers().map(IndexEntry::position).equals(Optional.of(entry.position()));
  }

  private void publish(LifecycleEvent event) {
    unfinished.incrementAndGet();
    cancels.publishResult(event, this::release);
  }

  /** Call it once when no more results follow. The last release runs the callback. */
  void release() {
    if (unfinished.decrementAndGet() == 0) {
      onEventsDone.run();
    }
  }
}
