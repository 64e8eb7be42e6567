package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.CancelMarker.Scope;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The messages with one key that its effective markers suppress.
 *
 * @param markers both the markers for all messages with the key and the markers for single messages
 */
public record CancelledMessages(CancelKey subject, List<CancelMarker> markers, WriteOrder order) {
  /** Reads the {@link WriteOrder} if there are markers. */
  static CancelledMessages of(CancelKey subject, List<CancelMarker> markers, MarkerStore store) {
    return new CancelledMessages(
        subject,
        markers,
        markers.isEmpty() ? WriteOrder.BY_TIMESTAMP : new WriteOrder(store.readTopicLogs()));
  }

  public boolean contains(RecordPosition message) {
    return markers.stream().anyMatch(marker -> covers(marker, message));
  }

  boolean covers(CancelMarker marker, RecordPosition message) {
    return switch (marker.scope()) {
      case Scope.BeforeCancel _ -> order.covers(marker.position(), message, cancelRecords());
      case Scope.UpToMillisecond _ -> order.isUpToMillisecondOf(marker.position(), message);
      case Scope.SingleMessage _, Scope.UnknownOrder _ -> marker.position().equals(message);
    };
  }

  /** Like {@link #contains}, without the requests that may have been sent before the message. */
  public boolean containsForCertain(RecordPosition message) {
    return markers.stream()
        .anyMatch(marker -> covers(marker, message) && !hasUnknownOrder(marker, message));
  }

  /** Returns whether a request may have been sent before the message or after it. */
  boolean hasUnknownOrder(RecordPosition message) {
    return markers.stream().anyMatch(marker -> hasUnknownOrder(marker, message));
  }

  /** The marker of a cancel after the deadline has that time, which is not the cancel's own. */
  private static boolean hasUnknownOrder(CancelMarker marker, RecordPosition message) {
    return marker.isByDueTime()
        ? marker.position().timestamp().isBefore(marker.subject().deadline())
            && WriteOrder.isUnknown(marker.position(), message)
        : marker.scope() instanceof Scope.UnknownOrder && marker.position().equals(message);
  }

  /** Like {@link #hasUnknownOrder}, for the requests by id alone. */
  boolean hasUnknownOrderById(RecordPosition message) {
    return markers.stream()
        .anyMatch(marker -> !marker.isByDueTime() && hasUnknownOrder(marker, message));
  }

  /** Returns the positions of the cancels by due time. */
  private List<RecordPosition> cancelRecords() {
    return markers.stream().filter(CancelMarker::isByDueTime).map(CancelMarker::position).toList();
  }

  /** Returns the timestamp up to which all messages with this key are cancelled, if any are. */
  public Optional<Instant> upTo() {
    return markers.stream()
        .filter(marker -> !marker.isForSingleMessage())
        .map(marker -> marker.position().timestamp())
        .max(Comparator.naturalOrder());
  }
}
