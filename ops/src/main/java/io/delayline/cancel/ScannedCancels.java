package io.delayline.cancel;

import io.delayline.model.DelayedMessage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Matches messages with the markers that a scan passes anyway, in any order and without a call. It
 * finds fewer or none once its memory is full. Thread-safe.
 */
public final class ScannedCancels {
  private static final int MAX_MESSAGES = 50_000;
  private static final int MAX_MARKER_BYTES = 16 << 20;

  private final MarkerIndex markers = new MarkerIndex();
  private final Map<RecordWriteOrder, CancelKey> messages = new ConcurrentHashMap<>();

  public void onMarker(CancelMarker marker, CancelMarker.MarkerState state) {
    if (state == CancelMarker.MarkerState.CANCELLED && hasAllMarkers()) {
      markers.add(marker);
    }
  }

  public void onMessage(DelayedMessage message) {
    if (CancelMarkerReader.canBeCancelled(message) && messages.size() < MAX_MESSAGES) {
      messages.putIfAbsent(RecordWriteOrder.of(message.source()), CancelKey.of(message));
    }
  }

  /** An unknown marker could show that a known one is only its repeat. */
  private boolean hasAllMarkers() {
    return markers.bytes() < MAX_MARKER_BYTES;
  }

  /** Returns the positions of the cancelled messages. */
  public List<RecordWriteOrder> cancelled(List<DelayTopicLog> logs) {
    var order = new OffsetOrder(logs);
    return messages.entrySet().stream()
        .filter(each ->
            hasAllMarkers()
                && new CancelledMessages(each.getValue(), markers.markersOf(each.getValue()), order)
                    .contains(each.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
