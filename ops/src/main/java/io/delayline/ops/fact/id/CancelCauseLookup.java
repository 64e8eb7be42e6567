package io.delayline.ops.fact.id;

import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.order.RecordPosition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out whether a cancelled message was replaced. Its markers do not say so, but the request
 * does.
 *
 * @param entries the latest index entries of the application's id, earliest first
 */
record CancelCauseLookup(
    CancelStatusQuery cancels, List<IndexEntry> entries, RequestSearch requests) {

  /**
   * Returns empty if no source has the request.
   *
   * @param message empty if the message itself was not seen
   */
  Optional<CancelCause> find(CancelKey subject, Optional<RecordPosition> message) {
    List<CancelMarker> markers = cancels.markersOf(subject, message);
    if (markers.isEmpty()) {
      // The message is an occurrence of a stopped series.
      return Optional.of(new CancelCause.Cancel());
    }
    Optional<CancelCause> byId =
        markers.stream()
            .filter(marker -> !marker.isByDueTime())
            .findFirst()
            .flatMap(marker -> firstRequestAfter(message.orElse(marker.position())));
    boolean isOnlyById = markers.stream().noneMatch(CancelMarker::isByDueTime);
    return Stream.concat(
            replacementByDueTime(subject, message).stream(),
            byId.filter(cause -> isOnlyById || cause instanceof CancelCause.Replacement).stream())
        .min(Comparator.comparingInt(this::rank))
        .or(() -> requests.find(subject, markers, message.isPresent()));
  }

  /**
   * Ranks causes so that the first replacement wins. That replacement is delivered even if another
   * request also cancels its original.
   */
  private int rank(CancelCause cause) {
    return cause instanceof CancelCause.Replacement(_, var position)
        ? entries.stream().map(IndexEntry::position).toList().indexOf(position.orElseThrow())
        : entries.size();
  }

  /**
   * Searches the index entries for a replacement by due time. For an occurrence, the replacement
   * can be older than the definition, if the definition was sent again.
   */
  private Optional<CancelCause> replacementByDueTime(
      CancelKey subject, Optional<RecordPosition> message) {
    Optional<IndexEntry> own =
        entries.stream()
            .filter(entry -> !entry.isSeries() && message.equals(Optional.of(entry.position())))
            .findFirst();
    return entries.stream()
        .skip(own.map(entries::indexOf).orElse(0))
        .filter(entry -> entry.movedFrom().equals(Optional.of(subject.due())))
        .flatMap(entry -> entry.message().stream())
        .filter(next -> next.subject().id().delayId().equals(subject.id().delayId()))
        .findFirst()
        .map(next -> CancelCause.replacedBy(next.subject().id(), next.position()));
  }

  /**
   * Returns the cause from the first request by id after the message, which is the request that
   * cancelled it.
   */
  private Optional<CancelCause> firstRequestAfter(RecordPosition message) {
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
}
