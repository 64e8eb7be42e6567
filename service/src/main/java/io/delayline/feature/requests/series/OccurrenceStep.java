package io.delayline.feature.requests.series;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Recurrence;
import io.delayline.model.RejectReason;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides what follows the claim of an occurrence. It reads neither a clock nor a store, so
 * replicas and the test relay share it.
 *
 * @param state the result of the claim
 * @param recurrence empty if the headers are invalid
 */
public record OccurrenceStep(Instant due, SeriesState state, Optional<Recurrence> recurrence) {
  /** Bounds the CPU time after an outage: ten weeks of one occurrence per minute. */
  private static final long MAX_MISSED = 100_000;

  /** How the series goes on. */
  public sealed interface Next {
    record Successor(Instant due) implements Next {}

    /** The schedule has no further time, so the caller must end the series. */
    record End(String reason) implements Next {}

    /** The series has already ended before its next time, usually by a request. */
    record Stopped() implements Next {}
  }

  static OccurrenceStep of(DelayedMessage occurrence, SeriesState state) {
    return new OccurrenceStep(occurrence.due(), state, SeriesHeaderParser.recurrenceOf(occurrence));
  }

  /** Returns false if the series that this one replaced had already claimed this time. */
  public boolean delivers() {
    return due.isAfter(state.startsAfter());
  }

  /**
   * Returns what follows once this occurrence is settled.
   *
   * @param now the occurrences up to this time are skipped, if this one was delivered
   */
  public Next next(Instant now) {
    if (recurrence.isEmpty()) {
      return new Next.End(RejectReason.BAD_HEADER.name());
    }
    Instant after = Collections.max(List.of(state.lastClaimed(), skippedUpTo(now)));
    return recurrence
        .get()
        .after(after)
        .<Next>map(
            time -> time.isBefore(state.endsAt()) ? new Next.Successor(time) : new Next.Stopped())
        .orElseGet(() -> new Next.End(SeriesReporter.FINISHED));
  }

  /** Counts the occurrences that {@link #next} skips. */
  long missed(Instant now) {
    Instant limit = Collections.min(List.of(skippedUpTo(now).plusNanos(1), state.endsAt()));
    return recurrence.map(times -> times.countBetween(due, limit, MAX_MISSED)).orElse(0L);
  }

  private Instant skippedUpTo(Instant now) {
    return delivers() && now.isAfter(due) ? now : due;
  }
}
