package io.delayline.feature.requests.series;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.OnceOnlyCallback;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.delivery.DropTask;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Owns an occurrence from its receipt until it is settled: checks for a purge, claims it, has it
 * delivered, and sends its successor. {@link OccurrenceStep} decides what follows the claim.
 * Thread-safe; no method blocks.
 *
 * <p>A duplicate can send a second successor, but each has its own token and only one token gets
 * the next claim, so a series cannot fork. That token gets the claim again after a crash, so a
 * series cannot end.
 */
public final class OccurrenceHandler {
  /**
   * How long the last step of an occurrence is retried. The wait is worthwhile, because repeating
   * the whole occurrence would deliver a duplicate.
   */
  private static final Duration RETRY_TIME = Duration.ofSeconds(10);

  private static final Duration RETRY_DELAY = Duration.ofMillis(500);
  private static final int MAX_UNSETTLED = 20_000;

  /** The budget for background writes is the budget for waiting claims divided by this number. */
  private static final int BACKGROUND_BUDGET_DIVISOR = 4;

  private final SeriesStore store;
  private final SeriesEnder ender;
  private final SeriesReporter reporter;
  private final MessageDeliverer deliverer;
  private final DeliveryTimer timer;
  private final SuccessorWriter successors;
  private final InFlightBudget waitingCalls;
  private final InFlightBudget backgroundWrites;
  private final ClockSkewMonitor clock;
  private final Host host;
  private final BoundedExecutor tableCalls;

  /** Delivered occurrences that SQS will return. Forgetting one causes only a duplicate. */
  private final SequencedSet<String> unsettled = new LinkedHashSet<>();

  /**
   * @param waitingCalls limits the occurrences that wait for the table. Further ones wait in SQS,
   *     so that a slow table cannot use up the memory that other records need.
   */
  public OccurrenceHandler(
      SeriesEnder ender,
      MessageDeliverer deliverer,
      DeliveryTimer timer,
      SuccessorWriter successors,
      InFlightBudget waitingCalls,
      ClockSkewMonitor clock,
      Host host) {
    this.store = ender.stopper().store();
    this.ender = ender;
    this.reporter = ender.reporter();
    this.deliverer = deliverer;
    this.timer = timer;
    this.successors = successors;
    this.waitingCalls = waitingCalls;
    this.backgroundWrites = waitingCalls.share(BACKGROUND_BUDGET_DIVISOR);
    this.clock = clock;
    this.host = host;
    this.tableCalls = host.bulkExecutor(Tuning.SERIES_CALLS);
  }

  /**
   * Processes a copy of an occurrence that is due within the lead time.
   *
   * @param callback receives {@link SendOutcome.Settled} once the series no longer needs this copy
   */
  public void handle(
      DelayedMessage message,
      BiConsumer<DelayedMessage, Consumer<SendOutcome>> delivery,
      Consumer<SendOutcome> callback) {
    // Retries for a failing target would otherwise take the table calls from punctual occurrences.
    Runnable claim =
        () ->
            deliverer.checkTarget(
                message,
                failure ->
                    failure.ifPresentOrElse(
                        outcome -> {
                          keepClaim(message);
                          callback.accept(outcome);
                        },
                        () ->
                            callTable(message, callback, done -> claim(message, delivery, done))));
    if (deliverer.gate().mayDrop(message)) {
      Consumer<IndexEntry> end =
          definition -> ender.end(definition, message.due(), SeriesReporter.PURGED);
      timer.schedule(
          new DropTask(deliverer.gate(), message, afterDrop(message, end, callback), claim));
    } else {
      claim.run();
    }
  }

  /** Dead-letters a copy that cannot be stored. The callback is that of {@link #handle}. */
  public void deadLetter(
      DelayedMessage message, Rejection rejection, Consumer<SendOutcome> callback) {
    deliverer.reject(
        DeadLetter.of(new Occurrence(message).asSingleMessage().source(), rejection),
        afterDrop(
            message,
            definition -> ender.endBefore(definition, message.due(), rejection.reason().name()),
            callback));
  }

  /** Like {@link #deadLetter}, for a first occurrence. A resend starts its series again. */
  void deadLetterDefinition(
      DelayedMessage first, Rejection rejection, Consumer<SendOutcome> callback) {
    deliverer.reject(
        DeadLetter.of(first.source(), rejection),
        afterDrop(
            first,
            definition -> ender.endBefore(definition, first.due(), rejection.reason().name()),
            callback));
  }

  /**
   * Ends the series if the dropped copy was its next occurrence. A copy of an earlier one says
   * nothing about the next, but it may still owe the series a successor.
   */
  private Consumer<SendOutcome> afterDrop(
      DelayedMessage message, Consumer<IndexEntry> end, Consumer<SendOutcome> callback) {
    var definition = SeriesStore.entryOf(message);
    return outcome -> {
      if (!(outcome instanceof SendOutcome.Settled)) {
        callback.accept(outcome);
        return;
      }
      callTable(
          message,
          callback,
          done -> {
            if (store
                .state(definition)
                .filter(state -> message.due().isAfter(state.lastClaimed()))
                .isPresent()) {
              end.accept(definition);
              done.accept(outcome);
            } else {
              claim(message, (_, delivered) -> delivered.accept(outcome), done);
            }
          });
    };
  }

  private void claim(
      DelayedMessage message,
      BiConsumer<DelayedMessage, Consumer<SendOutcome>> delivery,
      Consumer<SendOutcome> callback) {
    Instant now = host.wall().instant();
    long nowNanos = host.nanos().getAsLong();
    if (!clock.isTrusted()) { // It may be months away, and a claim cannot be taken back.
      callback.accept(SendOutcome.notApplied("the clock is skewed"));
      return;
    }
    var occurrence = new Occurrence(message);
    Optional<SeriesState> claim =
        store.claim(occurrence.definition(), message.due(), occurrence.token(), now);
    reporter.claimed(claim.isPresent());
    if (claim.isEmpty()) {
      if (!wasDelivered(message)) {
        store
            .state(occurrence.definition())
            .ifPresent(state -> reportRefusal(occurrence, state, now));
      }
      callback.accept(SendOutcome.Dropped.DUPLICATE);
      return;
    }
    // A replica of 0.8.0 that reads a definition again makes a copy with another phase.
    Occurrence inPhase = occurrence.inPhaseWith(claim.get().definition());
    if (!claim.get().continuation().definitionStored() && !claim.get().hasEnded()) {
      // Release 0.3.0 stored no definitions, and the sweep needs one to continue the series.
      writeInBackground(message, () -> store.putDefinition(inPhase.message()));
    }
    var step = OccurrenceStep.of(inPhase.message(), claim.get());
    if (!step.delivers() && now.isAfter(message.due())) {
      // Claims again, with the due time as the time of the claim. This copy skips no occurrence,
      // but the time stored with its first claim could cause its successor's claim to be refused.
      store.claim(occurrence.definition(), message.due(), occurrence.token());
    }
    InstantSource steadyTime = () -> now.plusNanos(host.nanos().getAsLong() - nowNanos);
    var claimed = new ClaimedOccurrence(inPhase, step, steadyTime, callback);
    if (step.delivers() && !wasDelivered(message)) {
      delivery.accept(occurrence.asSingleMessage(), claimed::onDelivery);
    } else {
      claimed.onDelivery(SendOutcome.Dropped.DUPLICATE);
    }
  }

  private void reportRefusal(Occurrence refused, SeriesState state, Instant now) {
    DelayedMessage message = refused.message();
    if (state.continuation().keptTokens().contains(refused.token())) {
      // This copy had the claim, and the sweep's copy of a later occurrence has it now.
      reporter.missed(message, 1);
    } else if (message.due().isAfter(state.claimed())
        && SeriesEnder.mayHaveEnded(state, state.claimed())
        && SeriesHeaderParser.recurrenceOf(message)
            .flatMap(times -> times.after(now))
            .isPresent()) {
      // The schedule has further times, so the series was ended by a write that timed out but took
      // effect.
      ender.repeatUnlessStopped(refused.definition(), state.claimed());
    }
  }

  /**
   * Repeats the claim of an occurrence that still waits for its target, so that the sweep does not
   * consider the series lost. Does so only while a later occurrence is about to look overdue.
   */
  private void keepClaim(DelayedMessage waiting) {
    Instant now = host.wall().instant();
    Instant since = SeriesStopper.later(waiting.due(), now.minus(SeriesContinuer.OVERDUE_AFTER));
    if (clock.isTrusted()
        && SeriesHeaderParser.recurrenceOf(waiting)
            .flatMap(times -> times.after(since))
            .filter(now::isAfter)
            .isPresent()) {
      skipUpTo(new Occurrence(waiting), now);
    }
  }

  /** Repeats the claim, so that the sweep does not treat any occurrence up to this time as lost. */
  private void skipUpTo(Occurrence occurrence, Instant time) {
    DelayedMessage message = occurrence.message();
    writeInBackground(
        message,
        () -> store.claim(occurrence.definition(), message.due(), occurrence.token(), time));
  }

  /** Makes a write after the waiting claims, or not at all. */
  private void writeInBackground(DelayedMessage message, Runnable write) {
    Instant now = host.wall().instant();
    long bytes = message.source().footprint();
    if (!backgroundWrites.tryReserve(1, bytes)) {
      return;
    }
    try {
      tableCalls
          .dueAt(Instant.MAX, now)
          .execute(() -> {
            try {
              write.run();
            } catch (ServiceUnavailableException e) {
              // The store's decorator reports the failure.
            } finally {
              backgroundWrites.unreserve(1, bytes);
            }
          });
    } catch (RejectedExecutionException e) { // stopping
      backgroundWrites.unreserve(1, bytes);
    }
  }

  private void callTable(
      DelayedMessage message,
      Consumer<SendOutcome> callback,
      Consumer<Consumer<SendOutcome>> call) {
    var once = new OnceOnlyCallback(callback);
    long bytes = message.source().footprint();
    if (!waitingCalls.tryReserve(1, bytes)) {
      once.accept(SendOutcome.notApplied("too many occurrences are waiting for the table"));
      return;
    }
    once.runGuarded(() ->
        tableCalls
            .dueAt(message.due(), host.wall().instant())
            .execute(() -> {
              waitingCalls.unreserve(1, bytes);
              once.runGuarded(() -> {
                try {
                  call.accept(once);
                } catch (ServiceUnavailableException e) {
                  once.accept(SendOutcome.notApplied(e));
                }
              });
            }));
  }

  private synchronized boolean wasDelivered(DelayedMessage message) {
    return !unsettled.isEmpty() && unsettled.remove(identity(message));
  }

  private synchronized void rememberDelivery(DelayedMessage message) {
    unsettled.add(identity(message));
    if (unsettled.size() > MAX_UNSETTLED) {
      unsettled.removeFirst();
    }
  }

  private static String identity(DelayedMessage message) {
    return message.source().origin() + " " + message.id();
  }

  /** The steps after the delivery. Each passes ownership to its callback. */
  private final class ClaimedOccurrence {
    private final Occurrence occurrence;
    private final OccurrenceStep step;
    private final Consumer<SendOutcome> callback;
    private final InstantSource steadyTime;
    private long retryUntilNanos;

    /**
     * @param steadyTime counts on from the claim with the monotonic clock
     */
    ClaimedOccurrence(
        Occurrence occurrence,
        OccurrenceStep step,
        InstantSource steadyTime,
        Consumer<SendOutcome> callback) {
      this.steadyTime = steadyTime;
      this.occurrence = occurrence;
      this.step = step;
      this.callback = callback;
    }

    void onDelivery(SendOutcome outcome) {
      if (outcome instanceof SendOutcome.Settled) {
        retryUntilNanos = host.nanos().getAsLong() + RETRY_TIME.toNanos();
        advance();
      } else {
        callback.accept(outcome);
      }
    }

    private void advance() {
      // A clock that has jumped ahead would suspend the series for as long.
      Instant wall = host.wall().instant();
      Instant now = clock.isTrusted() ? wall : steadyTime.instant();
      Consumer<SendOutcome> settle = outcome -> settleOrRetry(outcome, now);
      switch (step.next(now)) {
        // A failed send may have taken effect, so each attempt gets a new token.
        case OccurrenceStep.Next.Successor(Instant due) ->
            successors.send(occurrence.newCopy(due, host.random()), settle);
        case OccurrenceStep.Next.Stopped()
            when SeriesEnder.mayHaveEnded(step.state(), step.due()) ->
            end(() -> ender.repeatUnlessStopped(occurrence.definition(), step.due()), settle);
        case OccurrenceStep.Next.Stopped() -> settle.accept(SendOutcome.ACKNOWLEDGED);
        case OccurrenceStep.Next.End(String reason) ->
            end(() -> ender.end(step.state().definition(), step.due(), reason), settle);
      }
    }

    private void end(Runnable calls, Consumer<SendOutcome> settle) {
      callTable(
          occurrence.message(),
          settle,
          done -> {
            calls.run();
            done.accept(SendOutcome.ACKNOWLEDGED);
          });
    }

    private void settleOrRetry(SendOutcome outcome, Instant now) {
      if (outcome instanceof SendOutcome.Settled) {
        callback.accept(outcome);
        long missed = step.missed(now);
        reporter.missed(occurrence.message(), missed);
        if (missed > 0) {
          skipUpTo(occurrence, now);
        }
      } else if (host.nanos().getAsLong() - retryUntilNanos <= 0) {
        host.delayedExecutor(RETRY_DELAY, host.threads()).execute(this::advance);
      } else {
        rememberDelivery(occurrence.message());
        callback.accept(SendOutcome.unknownOutcome("the series could not be continued or ended"));
      }
    }
  }
}
