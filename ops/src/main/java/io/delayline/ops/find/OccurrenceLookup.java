package io.delayline.ops.find;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.series.SeriesQuery;
import io.delayline.ops.series.StoredSeries;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Resolves the definitions of series to their occurrences, and determines the state of one. */
record OccurrenceLookup(DeploymentClient client, FindOptions options) {
  /** Replaces a definition with its current occurrences. */
  List<IndexedMessage> withCurrentOccurrences(List<IndexedMessage> latest) {
    return latest.stream()
        .flatMap(message ->
            seriesOf(message)
                .map(series -> series.currentOccurrences(Instant.now()))
                .orElse(List.of(message))
                .stream())
        .toList();
  }

  /** Locates a message that is not cancelled; empty unless it is an occurrence. */
  Optional<FindResult> find(IndexedMessage message) {
    return seriesOf(message).map(series -> find(series, message.subject().id().due()));
  }

  private Optional<StoredSeries> seriesOf(IndexedMessage message) {
    IndexKey key = IndexKey.ofOccurrence(message.subject());
    return message.series()
        ? SeriesQuery.of(client).definedAt(key, message.position())
        : Optional.empty();
  }

  private FindResult find(StoredSeries series, Instant due) {
    CancelKey subject = series.occurrence(due).subject();
    return new PurgeLookup(client, options.scanTime())
        .apply(
            locate(series, subject),
            subject.topic(),
            subject.id(),
            Optional.of(series.position().timestamp()));
  }

  private FindResult locate(StoredSeries series, CancelKey subject) {
    Instant due = subject.id().due();
    Instant now = Instant.now();
    FindResult planned =
        only(subject, new MessageSearchEvidence.LaterOccurrence(series.position().origin()));
    if (series.upcoming(now).filter(due::isAfter).isPresent()) {
      return planned;
    }
    // The first unclaimed occurrence is stored, unless an outage has skipped it for a later one.
    boolean isCurrent =
        due.equals(series.state().claimed())
            || series.unclaimed().filter(due::equals).isPresent()
            || series.overdue(now).filter(due::equals).isPresent();
    // All occurrences of a series have the same origin, so the search goes by id and due time.
    FindResult result =
        new MessageLocator(client, options).locate(subject, Optional.empty(), isCurrent);
    if (!isCurrent && due.isAfter(now) && result.messages().getFirst().message() == null) {
      return planned;
    }
    return result.found()
        ? result
        : result.withNotes(
            List.of("After an outage, a series skips the occurrences that it has missed."));
  }

  private static FindResult only(CancelKey subject, MessageSearchEvidence evidence) {
    return FindResult.of(MessageStatus.of(subject.topic(), subject.id(), evidence));
  }
}
