package io.delayline.drain;

import io.delayline.headers.Occurrence;
import io.delayline.headers.SeriesHeaderParser;
import io.delayline.index.SeriesState;
import io.delayline.index.SeriesStopper;
import io.delayline.model.DelayedMessage;
import io.delayline.model.OnceOnlyCallback;
import io.delayline.model.Recurrence;
import io.delayline.model.RejectReason;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Advances a series by one occurrence: claims it, has it delivered, sends its successor, and only
 * then lets it be settled. Thread-safe; no method blocks.
 *
 * <p>A duplicate can send a second successor, but each has its own token and only one token gets
 * the next claim, so a series cannot fork. That token gets the claim again after a crash, so a
 * series cannot end.
 */
public final class OccurrenceHandler {
  /** Repeating only the send is worth a wait, because repeating the occurrence is a duplicate. */
  private static final Duration SEND_RETRY_TIME = Duration.ofSeconds(10);

  private static final Duration SEND_RETRY_DELAY = Duration.ofMillis(500);

  /** Bounds the CPU time after an outage: ten weeks of one occurrence per minute. */
  private static final long MAX_MISSED = 100_000;

  private static final int MAX_UNSETTLED = 20_000;

  private final SeriesStopper series;
  private final SuccessorWriter successors;
  private final InFlightBudget waitingCalls;
  private final ClockSkewMonitor clock;
  private final SeriesReporter reporter;
  private final Host host;
  private final BoundedExecutor tableCalls;

  /** Delivered occurrences that SQS will return. Forgetting one causes only a duplicate. */
  private final SequencedSet<String> unsettled = new LinkedHashSet<>();

  /**
   * @param waitingCalls limits the occurrences that wait for the table. Further ones wait in SQS,
   *     so that a slow table cannot use up the memory that other records need.
   */
  public OccurrenceHandler(
      SeriesStopper series,
      SuccessorWriter successors,
      InFlightBudget waitingCalls,
      ClockSkewMonitor clock,
      SeriesReporter reporter,
      Host host) {
    this.series = series;
    this.successors = successors;
    this.waitingCalls = waitingCalls;
    this.clock = clock;
    this.reporter = reporter;
    this.host = host;
    this.tableCalls = host.bulkExecutor(Tuning.SERIES_CALLS);
  }

  /**
   * Processes a copy of an occurrence that is due within the lead time.
   *
   * @param knownFailure why the delivery of an overdue occurrence would fail now
   * @param deliver delivers, dead-letters or cancels the occurrence as a single message
   * @param callback receives an acknowledgement once the series no longer needs this copy
   */
  void handle(
      DelayedMessage message,
      Optional<SendOutcome> knownFailure,
      BiConsumer<DelayedMessage, Consumer<SendOutcome>> deliver,
      Consumer<SendOutcome> callback) {
    if (!clock.isTrusted()) { // It may be months away, and a claim cannot be taken back.
      callback.accept(SendOutcome.notApplied("the clock is skewed"));
      return;
    }
    // Retries for a failing target would otherwise take the table calls from punctual occurrences.
    if (knownFailure.isPresent()) {
      callback.accept(knownFailure.get());
      return;
    }
    var occurrence = new Occurrence(message);
    callTable(
        message,
        callback,
        done -> {
          Optional<SeriesState> claim =
              series.store().claim(occurrence.definition(), message.due(), occurrence.token());
          reporter.claimed(claim.isPresent());
          if (claim.isEmpty()) {
            // The series has ended, or another copy continues it.
            done.accept(SendOutcome.Dropped.DUPLICATE);
            return;
          }
          var claimed = new ClaimedOccurrence(occurrence, claim.get(), done);
          if (claimed.belongsToPredecessor() || wasDelivered(message)) {
            claimed.onDelivery(SendOutcome.Dropped.DUPLICATE);
          } else {
            deliver.accept(occurrence.asSingleMessage(), claimed::onDelivery);
          }
        });
  }

  /** Ends a series at an occurrence that will have no successor, unless it ended earlier. */
  void end(DelayedMessage last, String reason, Consumer<SendOutcome> callback) {
    Instant endsAt = last.due().plusMillis(1);
    callTable(
        last,
        callback,
        done -> {
          series
              .end(new Occurrence(last).definition(), endsAt)
              .filter(state -> state.endsAt().equals(endsAt))
              .ifPresent(_ -> reporter.ended(last, reason));
          done.accept(SendOutcome.ACKNOWLEDGED);
        });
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
                  once.accept(SendOutcome.notApplied(String.valueOf(e.getMessage())));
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

  /** The steps after the claim. Each passes ownership to its callback. */
  private final class ClaimedOccurrence {
    private final Occurrence occurrence;
    private final DelayedMessage message;
    private final SeriesState state;
    private final Optional<Recurrence> recurrence;
    private final Consumer<SendOutcome> callback;
    private long retryUntilNanos;

    ClaimedOccurrence(Occurrence occurrence, SeriesState state, Consumer<SendOutcome> callback) {
      this.occurrence = occurrence;
      this.message = occurrence.message();
      this.state = state;
      this.recurrence = SeriesHeaderParser.recurrenceOf(message);
      this.callback = callback;
    }

    /** Whether the series that this one replaced had already claimed this time. */
    boolean belongsToPredecessor() {
      return !message.due().isAfter(state.startsAfter());
    }

    void onDelivery(SendOutcome outcome) {
      if (outcome instanceof SendOutcome.Settled) {
        retryUntilNanos = host.nanos().getAsLong() + SEND_RETRY_TIME.toNanos();
        sendSuccessor();
      } else {
        callback.accept(outcome);
      }
    }

    private void sendSuccessor() {
      // A clock that has jumped ahead would suspend the series for as long.
      Instant now = host.wall().instant();
      boolean skipsMissed =
          !belongsToPredecessor() && now.isAfter(message.due()) && clock.isTrusted();
      Instant after = skipsMissed ? now : state.lastClaimed();
      Optional<Instant> next = recurrence.flatMap(times -> times.after(after));
      Consumer<SendOutcome> settle = outcome -> settle(outcome, skipsMissed ? now : message.due());
      if (next.isEmpty()) {
        end(
            message,
            recurrence.isPresent() ? SeriesReporter.FINISHED : RejectReason.BAD_HEADER.name(),
            settle);
      } else if (!next.get().isBefore(state.endsAt())) {
        settle.accept(SendOutcome.ACKNOWLEDGED);
      } else {
        // A failed attempt may have taken effect, and two copies with one token are both delivered.
        String token = Long.toUnsignedString(host.random().nextLong(), Character.MAX_RADIX);
        successors.send(
            occurrence.successor(next.get(), token),
            outcome -> {
              if (outcome instanceof SendOutcome.Settled
                  || host.nanos().getAsLong() - retryUntilNanos > 0) {
                settle.accept(outcome);
              } else {
                host.delayedExecutor(SEND_RETRY_DELAY, host.threads()).execute(this::sendSuccessor);
              }
            });
      }
    }

    private void settle(SendOutcome outcome, Instant skippedUpTo) {
      if (outcome instanceof SendOutcome.Settled) {
        callback.accept(outcome);
        Instant limit = Collections.min(List.of(skippedUpTo.plusNanos(1), state.endsAt()));
        recurrence.ifPresent(times ->
            reporter.missed(message, times.countBetween(message.due(), limit, MAX_MISSED)));
      } else {
        rememberDelivery(message);
        callback.accept(SendOutcome.unknownOutcome("the next occurrence could not be stored"));
      }
    }
  }
}
