package io.delayline.ops.marker;

import io.delayline.feature.requests.cancel.CancelDecider;
import io.delayline.feature.requests.cancel.CancelPolicy;
import io.delayline.feature.requests.cancel.CancelStatusQuery;
import io.delayline.feature.requests.cancel.CancelledMessages;
import io.delayline.feature.requests.cancel.MarkerWriter;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Writes the markers of past requests again, for a recovery. The clock and the watermark have moved
 * on since, so a request gets the result that a replica has reported. Without a report, its
 * timestamp decides. Safe only while no replica runs, because replicas cache the markers of closed
 * seconds. Thread-safe.
 *
 * @param reportedInTime whether a replica has reported the cancel as in time, if that is known
 */
public record ReplayedMarkerWriter(
    MarkerStore store,
    CancelStatusQuery status,
    CancelPolicy policy,
    BiFunction<CancelKey, RecordPosition, Optional<Boolean>> reportedInTime)
    implements MarkerWriter {

  @Override
  public boolean tryWrite(CancelMarker marker, Instant requested) {
    return wasInTime(marker, requested)
        && write(marker, MarkerState.CANCELLED) == MarkerState.CANCELLED;
  }

  boolean wasInTime(CancelMarker marker, Instant requested) {
    CancelKey subject = marker.subject();
    return !CancelDecider.isPastDeadline(marker)
        && reportedInTime
            .apply(subject, marker.position())
            .orElse(requested.isBefore(subject.due().minus(policy.window())));
  }

  @Override
  public CancelledMessages cancelsOf(CancelKey subject) {
    return status.cancelsOf(subject);
  }

  /** Stores a marker with this state, unless it is already decided. Returns its final state. */
  public MarkerState write(CancelMarker marker, MarkerState decision) {
    MarkerState state = store.createIfAbsent(marker, marker.expiry(policy.markerRetention()));
    return state == MarkerState.ASKED ? store.decide(marker, decision) : state;
  }
}
