package io.delayline.testrelay;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.OccurrenceStep;
import io.delayline.feature.requests.series.SeriesEnder;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Recurrence;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A series and its next occurrence. It makes a replica's claims on the id index, so stops and
 * replacements have the same results. Nothing is ever duplicated here, so one token is enough.
 */
record RunningSeries(Occurrence next, Recurrence recurrence, SeriesEnder ender) {
  RunningSeries(DelayedMessage first, SeriesEnder ender) {
    this(new Occurrence(first), SeriesHeaderParser.recurrenceOf(first).orElseThrow(), ender);
  }

  /** Returns empty if the series was stopped or replaced before its next occurrence. */
  Optional<OccurrenceStep> claim() {
    Instant due = next.message().due();
    return store()
        .claim(next.definition(), due, next.token())
        .map(state -> new OccurrenceStep(due, state, Optional.of(recurrence)));
  }

  RunningSeries movedTo(Instant due) {
    return new RunningSeries(new Occurrence(next.successor(due, next.token())), recurrence, ender);
  }

  void end(String reason) {
    ender.end(next.definition(), next.message().due(), reason);
  }

  /** Counts the remaining occurrences up to and including that time, up to a limit. */
  long countUntil(Instant time, long limit) {
    Instant endsAt = store().state(next.definition()).orElseThrow().endsAt();
    Instant end = Collections.min(List.of(time.plusMillis(1), endsAt));
    return recurrence.countBetween(next.message().due().minusMillis(1), end, limit);
  }

  private SeriesStore store() {
    return ender.stopper().store();
  }
}
