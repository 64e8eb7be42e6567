package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Recurrence;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Checks one series for {@link SeriesSweep}, and sends a copy of its next occurrence if that is
 * overdue. The stored copy may only be delayed, which is harmless. The two have different tokens,
 * so only one gets the claim. If an earlier occurrence still waits, the one that is claimed first
 * skips the other. An occurrence that is lost after its claim is not sent again. Thread-safe.
 *
 * @param largeCopies limits the definitions whose headers take far more memory than their size
 */
public record SeriesContinuer(
    SeriesEnder ender,
    MessageDeliverer deliverer,
    SuccessorWriter queue,
    InFlightBudget largeCopies,
    Host host) {
  /** Longer than a failover, and than the pause between two attempts to deliver an occurrence. */
  public static final Duration OVERDUE_AFTER = Duration.ofMinutes(1);

  // A further copy of one occurrence waits as long as the previous one was late, within these.
  private static final Duration MIN_RESEND_DELAY = Duration.ofMinutes(2);
  private static final Duration MAX_RESEND_DELAY = Duration.ofMinutes(30);

  /**
   * The sweep's concurrency limit is enough to bound the memory for copies up to this footprint.
   */
  private static final int LARGE_BYTES = 128 * 1024;

  private static final Duration CALLBACK_TIMEOUT = Duration.ofSeconds(10);

  sealed interface Result {
    /** The series cannot be overdue before this time. */
    record CheckAt(Instant time) implements Result {}

    /** The series is overdue, and its definition is not stored. */
    record CannotContinue() implements Result {}
  }

  static final Result CHECK_AGAIN = new Result.CheckAt(Instant.MIN);

  Result check(IndexEntry listed, Instant now) throws InterruptedException {
    try {
      // Intake lists a series before it writes the entry.
      Optional<SeriesState> state = store().state(listed);
      if (state.filter(found -> !found.needsSweep(now)).isPresent()) {
        return unlist(state.get());
      }
      Optional<Recurrence> times =
          state.map(SeriesState::definition).flatMap(Occurrence::recurrenceOf);
      return times.isPresent() ? check(state.orElseThrow(), times.get(), now) : CHECK_AGAIN;
    } catch (ServiceUnavailableException e) {
      return CHECK_AGAIN; // The store's decorator reports the failure.
    }
  }

  private Result check(SeriesState state, Recurrence times, Instant now)
      throws InterruptedException {
    Instant passed = state.passedUpTo(now);
    Optional<Instant> next = times.after(passed);
    Instant overdueAt = overdueAt(next.orElse(passed), state.continuation().continuedAt(), now);
    if (now.isBefore(overdueAt)) {
      // While the sweep pauses after sending a copy, the series can continue and lose another
      // occurrence.
      return new Result.CheckAt(next.orElse(passed).plus(OVERDUE_AFTER));
    }
    Optional<DelayedMessage> copy =
        store()
            .definition(state.definition())
            .map(stored ->
                new Occurrence(stored)
                    .inPhaseWith(state.definition())
                    .newCopy(next.orElse(state.lastClaimed()), host.random()));
    long bytes = copy.map(message -> message.source().footprint()).orElse(0L);
    if (bytes <= LARGE_BYTES) {
      return continueWith(copy, state, next.isEmpty(), now);
    }
    if (!largeCopies.tryReserve(1, bytes)) {
      return CHECK_AGAIN;
    }
    try {
      return continueWith(copy, state, next.isEmpty(), now);
    } finally {
      largeCopies.unreserve(1, bytes);
    }
  }

  private Result continueWith(
      Optional<DelayedMessage> copy, SeriesState state, boolean isFinished, Instant now)
      throws InterruptedException {
    if (copy.isPresent() && waitsForTarget(copy.get())) {
      return CHECK_AGAIN;
    }
    if (isFinished) { // The last occurrence was lost before it could end the series.
      ender.end(state.definition(), state.lastClaimed(), SeriesReporter.FINISHED);
    } else if (copy.isEmpty() && state.hasEnded()) {
      return unlist(state);
    } else if (copy.isEmpty()) {
      // Reads the state again, because a concurrent stop can also delete the definition.
      boolean unchanged = store().state(state.definition()).equals(Optional.of(state));
      return unchanged ? new Result.CannotContinue() : CHECK_AGAIN;
    } else if (store().markContinued(state, now)) {
      SendOutcome timeout = SendOutcome.unknownOutcome("timeout");
      ender.reporter().continued(copy.get(), await(done -> queue.send(copy.get(), done), timeout));
    }
    return CHECK_AGAIN;
  }

  private Result unlist(SeriesState stopped) {
    ender.stopper().end(stopped.definition(), stopped.endsAt());
    return CHECK_AGAIN;
  }

  /** Ignores a {@code continuedAt} in the future, which a wrong clock has written. */
  private static Instant overdueAt(Instant due, Instant continuedAt, Instant now) {
    if (!continuedAt.isAfter(due) || continuedAt.isAfter(now.plus(SeriesContinuation.MAX_AHEAD))) {
      return due.plus(OVERDUE_AFTER);
    }
    Duration delay = Collections.max(List.of(Duration.between(due, continuedAt), MIN_RESEND_DELAY));
    return continuedAt.plus(Collections.min(List.of(delay, MAX_RESEND_DELAY)));
  }

  /**
   * Returns whether the occurrence's target is known to be failing. The stored occurrence may then
   * wait without a claim, and look lost although it is not.
   */
  private boolean waitsForTarget(DelayedMessage copy) throws InterruptedException {
    return await(
        callback -> deliverer.checkTarget(copy, failure -> callback.accept(failure.isPresent())),
        true);
  }

  private <T> T await(Consumer<Consumer<T>> call, T onTimeout) throws InterruptedException {
    var result = new AtomicReference<Optional<T>>(Optional.empty());
    Sleeper sleeper = host.newSleeper();
    call.accept(value -> {
      result.set(Optional.of(value));
      sleeper.wake();
    });
    sleeper.sleep(CALLBACK_TIMEOUT);
    return result.get().orElse(onTimeout);
  }

  SeriesStore store() {
    return ender.stopper().store();
  }
}
