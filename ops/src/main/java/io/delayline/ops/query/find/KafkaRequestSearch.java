package io.delayline.ops.query.find;

import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks for a request in the delay topics, and then in the events. */
record KafkaRequestSearch(FindSources sources, Duration scanTime) implements RequestSearch {

  @Override
  public Optional<CancelCause> find(CancelKey subject, List<CancelMarker> markers, boolean isSeen) {
    Instant since =
        markers.stream()
            .map(marker -> marker.position().timestamp())
            .min(Comparator.naturalOrder())
            .orElseThrow();
    // The marker of a late request has its origin, but an earlier timestamp.
    Set<RecordOrigin> byDueTime =
        markers.stream()
            .filter(CancelMarker::isByDueTime)
            .map(marker -> marker.position().origin())
            .collect(Collectors.toSet());
    Optional<CancelCause> known =
        byDueTime.isEmpty() ? Optional.empty() : inDelayTopics(subject, byDueTime, since, isSeen);
    return known.or(() -> inEvents(subject, since));
  }

  /** Returns the first replacement of a message that was seen, and otherwise the last one. */
  private Optional<CancelCause> inDelayTopics(
      CancelKey subject, Set<RecordOrigin> requests, Instant since, boolean isSeen) {
    SequencedMap<RecordPosition, CancelCause> found = new LinkedHashMap<>();
    // The replacement of a retry has the application's id, but its cancel has the retry's.
    Set<IndexKey> keys =
        IdSelector.meaningsOf(subject.topic(), subject.id().delayId(), subject.due()).stream()
            .map(IdSelector::key)
            .collect(Collectors.toSet());
    sources.scanIds(
        keys,
        Optional.of(since),
        ScanLimit.of(scanTime),
        (position, record) -> {
          DecodedRecord request =
              record instanceof IndexedRecord(_, var next) ? next.orElse(record) : record;
          if (request instanceof CancelRecord(var cancel, var replacement)
              && cancel.subject().equals(subject)
              && requests.contains(cancel.position().origin())) {
            found.put(
                cancel.position(),
                replacement
                    .map(next -> CancelCause.replacedBy(next.id(), position))
                    .orElse(new CancelCause.Cancel()));
            return (replacement.isEmpty() || !isSeen) && found.size() < requests.size();
          }
          return true;
        });
    SequencedMap<RecordPosition, CancelCause> ordered = isSeen ? found : found.reversed();
    return ordered.values().stream()
        .reduce(CancelCause::orReplacement)
        .filter(
            cause -> cause instanceof CancelCause.Replacement || found.size() == requests.size());
  }

  private Optional<CancelCause> inEvents(CancelKey subject, Instant since) {
    var history = new EventHistory(subject.topic(), subject.id().delayId(), subject.due());
    history.read(sources, Optional.of(since), scanTime);
    return history.causeOfCancel(subject.due());
  }
}
