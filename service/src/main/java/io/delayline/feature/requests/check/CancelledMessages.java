package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.CancelMarker.Scope;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The messages with one key that its effective markers suppress. Immutable. */
public final class CancelledMessages {
  /** Up to this many markers are all examined for each message. */
  private static final int FEW_MARKERS = 16;

  private final CancelKey subject;
  private final List<CancelMarker> markers;
  private final WriteOrder order;
  private final Optional<MarkerCandidates> candidates;
  private final Optional<Instant> upTo;

  /** Takes both the markers for all messages with the key and the markers for single messages. */
  public CancelledMessages(CancelKey subject, List<CancelMarker> markers, WriteOrder order) {
    this.subject = subject;
    this.markers = markers;
    this.order = order;
    this.candidates =
        markers.size() > FEW_MARKERS
            ? Optional.of(new MarkerCandidates(markers, order))
            : Optional.empty();
    Instant latest = null;
    for (CancelMarker marker : markers) {
      Instant time = marker.position().timestamp();
      if (!marker.isForSingleMessage() && (latest == null || time.isAfter(latest))) {
        latest = time;
      }
    }
    this.upTo = Optional.ofNullable(latest);
  }

  /** Reads the {@link WriteOrder} if there are markers. */
  static CancelledMessages of(CancelKey subject, List<CancelMarker> markers, MarkerStore store) {
    return new CancelledMessages(
        subject,
        markers,
        markers.isEmpty() ? WriteOrder.BY_TIMESTAMP : new WriteOrder(store.readTopicLogs()));
  }

  public CancelKey subject() {
    return subject;
  }

  public List<CancelMarker> markers() {
    return markers;
  }

  /** Returns whether there are so many markers that the messages of the key should share them. */
  boolean hasManyMarkers() {
    return candidates.isPresent();
  }

  private List<CancelMarker> deciding(RecordPosition message) {
    return candidates.map(many -> many.of(message)).orElse(markers);
  }

  public boolean contains(RecordPosition message) {
    return !covering(message, deciding(message)).isEmpty();
  }

  /** Returns all markers that cancel a message. */
  List<CancelMarker> covering(RecordPosition message) {
    return covering(message, markers);
  }

  private List<CancelMarker> covering(RecordPosition message, List<CancelMarker> among) {
    List<RecordPosition> cancelRecords = new ArrayList<>();
    for (CancelMarker marker : among) {
      if (marker.isByDueTime()) {
        cancelRecords.add(marker.position());
      }
    }
    List<CancelMarker> found = new ArrayList<>(among);
    found.removeIf(marker -> !covers(marker, message, cancelRecords));
    return found;
  }

  private boolean covers(
      CancelMarker marker, RecordPosition message, List<RecordPosition> cancelRecords) {
    return switch (marker.scope()) {
      case Scope.BeforeCancel _ -> order.covers(marker.position(), message, cancelRecords);
      case Scope.UpToMillisecond _ -> order.isUpToMillisecondOf(marker.position(), message);
      case Scope.SingleMessage _, Scope.UnknownOrder _, Scope.Repeat _ ->
          marker.position().equals(message);
    };
  }

  /** Like {@link #contains}, without the requests that may have been sent before the message. */
  public boolean containsForCertain(RecordPosition message) {
    List<CancelMarker> found = covering(message, deciding(message));
    found.removeIf(marker -> hasUnknownOrder(marker, message));
    return !found.isEmpty();
  }

  /** Returns whether a request may have been sent before the message or after it. */
  boolean hasUnknownOrder(RecordPosition message) {
    return deciding(message).stream().anyMatch(marker -> hasUnknownOrder(marker, message));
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
    return deciding(message).stream()
        .anyMatch(marker -> !marker.isByDueTime() && hasUnknownOrder(marker, message));
  }

  /** Returns the timestamp up to which all messages with this key are cancelled, if any are. */
  public Optional<Instant> upTo() {
    return upTo;
  }
}
