package io.delayline.ops.recovery.restore;

import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.decide.CancelDecider;
import io.delayline.feature.requests.decide.MarkerWriter;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.watermark.CancelPolicy;
import java.time.Instant;
import java.util.function.BiPredicate;

/**
 * Writes the markers of past requests again, for a recovery. The clock and the watermark have moved
 * on since, so they cannot decide a request. Safe only while no replica runs, because replicas
 * cache the markers of closed seconds. Thread-safe.
 *
 * @param takesEffect decides a marker, given the timestamp of its request
 */
record ReplayedMarkerWriter(
    MarkerStore store,
    CancelStatusQuery status,
    CancelPolicy policy,
    BiPredicate<CancelMarker, Instant> takesEffect)
    implements MarkerWriter {

  @Override
  public boolean tryWrite(CancelMarker marker, Instant requested) {
    return wasInTime(marker, requested)
        && write(marker, MarkerState.CANCELLED) == MarkerState.CANCELLED;
  }

  boolean wasInTime(CancelMarker marker, Instant requested) {
    return !CancelDecider.isPastDeadline(marker) && takesEffect.test(marker, requested);
  }

  @Override
  public CancelledMessages cancelsOf(CancelKey subject) {
    return status.cancelsOf(subject);
  }

  /** Stores a marker with this state, unless it is already decided. Returns its final state. */
  MarkerState write(CancelMarker marker, MarkerState decision) {
    MarkerState state =
        store.createIfAbsent(marker, decision, marker.expiry(policy.markerRetention()));
    return state == MarkerState.ASKED ? store.decide(marker, decision) : state;
  }
}
