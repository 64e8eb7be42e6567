package io.delayline.cancel;

import io.delayline.cancel.CancelMarker.MarkerState;
import io.delayline.events.EventPublisher;
import io.delayline.runtime.BoundedExecutor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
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
    BiFunction<CancelKey, RecordWriteOrder, Optional<Boolean>> reportedInTime)
    implements CancelDecider.MarkerWriter {

  /** Returns a handler that decides with this writer, on the calling thread. */
  public CancelHandler handler(EventPublisher events, InstantSource wall) {
    return new CancelHandler(
        new CancelDecider(store, this),
        events,
        new BoundedExecutor(Runnable::run, Integer.MAX_VALUE),
        wall,
        new SimpleMeterRegistry());
  }

  @Override
  public boolean tryWrite(CancelKey subject, CancelMarker marker, Instant requested) {
    return wasInTime(subject, marker, requested)
        && write(marker, MarkerState.CANCELLED) == MarkerState.CANCELLED;
  }

  boolean wasInTime(CancelKey subject, CancelMarker marker, Instant requested) {
    return !CancelDecider.isPastDeadline(subject, marker)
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
