package io.delayline.ops.recovery.survey;

import io.delayline.feature.requests.check.CancelVerdict;
import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerIndex;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.DelayedMessage;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Matches messages with the markers that a table scan returns anyway, so it makes no calls of its
 * own. Messages and markers may arrive in any order. Once its memory is full, it finds fewer
 * cancels or none. Thread-safe.
 */
final class ScannedMarkerMatcher {
  private static final int MAX_MESSAGES = 50_000;
  private static final int MAX_MARKER_BYTES = 16 << 20;

  private final MarkerIndex markers = new MarkerIndex();
  private final Map<RecordPosition, CancelKey> messages = new ConcurrentHashMap<>();

  void onMarker(CancelMarker marker, MarkerState state) {
    if (state == MarkerState.CANCELLED && hasAllMarkers()) {
      markers.add(marker);
    }
  }

  void onMessage(DelayedMessage message) {
    if (CancellationCheck.canBeCancelled(message) && messages.size() < MAX_MESSAGES) {
      messages.putIfAbsent(RecordPosition.of(message.source()), CancelKey.of(message));
    }
  }

  /**
   * Returns whether no marker was dropped for lack of memory. A dropped marker might show that a
   * known marker is only a repeat.
   */
  private boolean hasAllMarkers() {
    return markers.bytes() < MAX_MARKER_BYTES;
  }

  private boolean isCancelled(CancelKey subject, RecordPosition position, WriteOrder order) {
    var effective = new CancelledMessages(subject, markers.markersOf(subject), order);
    return CancelVerdict.of(position, false, effective, null) == CancelVerdict.CANCELLED;
  }

  /** Returns the positions of the cancelled messages. */
  List<RecordPosition> cancelled(WriteOrder order) {
    return messages.entrySet().stream()
        .filter(each -> hasAllMarkers() && isCancelled(each.getValue(), each.getKey(), order))
        .map(Map.Entry::getKey)
        .toList();
  }
}
