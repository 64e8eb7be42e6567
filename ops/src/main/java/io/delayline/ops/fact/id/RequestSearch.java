package io.delayline.ops.fact.id;

import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.model.RecordOrigin;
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

/**
 * Finds the request that has cancelled a message, if the id index does not show it. It looks in the
 * delay topics, and then in the events.
 */
record RequestSearch(IdRecords records, Duration scanTime) {
  /**
   * Returns empty if no source has the request.
   *
   * @param markers the markers that cancel the message; not empty
   * @param isSeen false if the markers may belong to several messages with this key
   */
  Optional<CancelCause> find(CancelKey subject, List<CancelMarker> markers, boolean isSeen) {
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
        IdSelector.keysOf(
            IdSelector.meaningsOf(subject.topic(), subject.id().delayId(), subject.due()));
    records.scan(
        keys::contains,
        records.all().since(since).within(scanTime),
        source -> {
          RecordPosition position = RecordPosition.of(source);
          DecodedRecord record = records.decode(source);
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
    history.read(records.cluster(), records.settings().config(), Optional.of(since), scanTime);
    return history.causeOfCancel(subject.due());
  }
}
