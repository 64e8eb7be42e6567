package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexRange;
import java.time.Instant;

/** Ends the series that no request has stopped, and reports that. Thread-safe. */
public record SeriesEnder(SeriesStopper stopper, SeriesReporter reporter) {
  /**
   * Ends a series at an occurrence that will have no successor, unless it ended earlier.
   *
   * @param reason {@link SeriesReporter#FINISHED}, {@link SeriesReporter#PURGED} or an error code
   * @throws io.delayline.model.ServiceUnavailableException if the table is unavailable
   */
  public void end(IndexEntry definition, Instant lastDue, String reason) {
    end(definition, endAfter(lastDue), lastDue, reason);
  }

  /**
   * Ends a series at an occurrence that was dead-lettered before it was due. A duplicate of that
   * occurrence gets no claim, and so cannot mistake this end for one that a purge caused.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the table is unavailable
   */
  void endBefore(IndexEntry definition, Instant due, String reason) {
    end(definition, due, due, reason);
  }

  private void end(IndexEntry definition, Instant endsAt, Instant lastDue, String reason) {
    stopper
        .end(definition, endsAt)
        .filter(state -> state.endsAt().equals(endsAt))
        .ifPresent(_ -> reporter.ended(definition, lastDue, reason));
  }

  /** Returns whether {@link #end} may have ended the series at this occurrence. */
  static boolean mayHaveEnded(SeriesState state, Instant due) {
    return state.endsAt().equals(endAfter(due));
  }

  /**
   * Ends a purged series again, unless a request has stopped it. The first end may not have been
   * reported, if the purge was undone before a replica learned that the end was stored. A request
   * that caused the same end is recognized by its timestamp, which equals that end.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the table is unavailable
   */
  void repeatUnlessStopped(IndexEntry definition, Instant lastDue) {
    var requests = IndexRange.at(definition.key(), IndexEntry.EntryKind.REQUEST, endAfter(lastDue));
    if (stopper.store().earliest(requests).isEmpty()) {
      end(definition, lastDue, SeriesReporter.PURGED);
    }
  }

  private static Instant endAfter(Instant lastDue) {
    return lastDue.plusMillis(1);
  }
}
