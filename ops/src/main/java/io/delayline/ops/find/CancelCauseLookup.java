package io.delayline.ops.find;

import io.delayline.headers.DecodedRecord;
import io.delayline.index.IndexEntry;
import io.delayline.index.IndexKey;
import io.delayline.marker.CancelKey;
import io.delayline.marker.CancelMarker;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds out whether a cancelled message was replaced. Its markers do not say so, but the request
 * does: in the id index, in its delay topic, or in its event.
 */
record CancelCauseLookup(DeploymentClient client, Duration scanTime) {

  private static final int MAX_ENTRIES = 200;

  /**
   * Returns empty if no source has the request.
   *
   * @param message empty if the message itself was not seen
   */
  Optional<CancelCause> find(CancelKey subject, Optional<RecordPosition> message) {
    List<CancelMarker> markers = client.cancels().markersOf(subject, message);
    if (markers.isEmpty()) {
      return Optional.of(
          new CancelCause.Cancel()); // The message is an occurrence of a stopped series.
    }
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
    List<IndexEntry> entries = indexEntries(subject);
    Optional<CancelCause> byId =
        markers.stream()
            .filter(marker -> !marker.isByDueTime())
            .findFirst()
            .flatMap(marker -> firstRequestAfter(message.orElse(marker.position()), entries));
    if (byId.orElse(null) instanceof CancelCause.Replacement) {
      return byId;
    }
    Optional<CancelCause> known =
        byDueTime.isEmpty()
            ? byId
            : replacementByDueTime(subject, message, entries)
                .or(() -> inDelayTopics(subject, byDueTime, since));
    return known.or(() -> inEvents(subject, since));
  }

  /** Returns the id's latest entries, earliest first. */
  private List<IndexEntry> indexEntries(CancelKey subject) {
    String id = IndexedMessageLookup.withoutAttempt(subject.id().delayId());
    return new IndexedMessageLookup(client).isIndexed(subject.topic())
        ? new IdIndexQuery(client.table().idIndex(), client.cancels().writeOrder())
            .entries(new IndexKey(subject.topic(), id), MAX_ENTRIES)
        : List.of();
  }

  private static Optional<CancelCause> replacementByDueTime(
      CancelKey subject, Optional<RecordPosition> message, List<IndexEntry> entries) {
    return entries.stream()
        .dropWhile(entry -> message.isPresent() && !message.get().equals(entry.position()))
        .filter(entry -> entry.movedFrom().equals(Optional.of(subject.due())))
        .flatMap(entry -> entry.message().stream())
        .filter(next -> next.subject().id().delayId().equals(subject.id().delayId()))
        .findFirst()
        .map(next -> CancelCause.replacedBy(next.subject().id(), next.position()));
  }

  /** The first request by id after a message has cancelled it. */
  private static Optional<CancelCause> firstRequestAfter(
      RecordPosition message, List<IndexEntry> entries) {
    List<IndexEntry> fromRequest =
        entries.stream()
            .dropWhile(entry -> !entry.position().equals(message))
            .skip(1)
            .dropWhile(entry -> entry.kind() != IndexEntry.EntryKind.REQUEST)
            .toList();
    if (fromRequest.isEmpty()) {
      return Optional.empty();
    }
    IndexEntry request = fromRequest.getFirst();
    // When 'delayline reschedule' limits its request, the index has a cancel at the origin of a
    // message, followed by the copy of that message.
    boolean isLimit =
        entries.stream()
                .filter(each -> each.position().origin().equals(request.position().origin()))
                .count()
            > 1;
    return Optional.of(
        fromRequest.stream()
            .limit(isLimit ? 2 : 1)
            .filter(entry -> !entry.isDefinition())
            .flatMap(entry -> entry.message().stream())
            .findFirst()
            .map(next -> CancelCause.replacedBy(next.subject().id(), next.position()))
            .orElse(new CancelCause.Cancel()));
  }

  /** Reads until it has found a replacement, or all the requests. */
  private Optional<CancelCause> inDelayTopics(
      CancelKey subject, Set<RecordOrigin> requests, Instant since) {
    Map<RecordPosition, CancelCause> found = new LinkedHashMap<>();
    var key = new IndexKey(subject.topic(), subject.id().delayId());
    new IdRecordScan(client, key, scanTime)
        .run(
            Optional.of(since),
            (position, record) -> {
              DecodedRecord request =
                  record instanceof DecodedRecord.Indexed(_, var next)
                      ? next.orElse(record)
                      : record;
              if (request instanceof DecodedRecord.Cancellation(var cancel, var replacement)
                  && cancel.subject().equals(subject)
                  && requests.contains(cancel.position().origin())) {
                found.put(
                    cancel.position(),
                    replacement
                        .map(next -> CancelCause.replacedBy(next.id(), position))
                        .orElse(new CancelCause.Cancel()));
                return replacement.isEmpty() && found.size() < requests.size();
              }
              return true;
            });
    return found.values().stream()
        .reduce(CancelCause::orReplacement)
        .filter(
            cause -> cause instanceof CancelCause.Replacement || found.size() == requests.size());
  }

  private Optional<CancelCause> inEvents(CancelKey subject, Instant since) {
    var history = new EventHistory(subject.topic(), subject.id().delayId(), subject.due());
    history.read(client, Optional.of(since), scanTime);
    return history.causeOfCancel(subject.due());
  }
}
