package io.delayline.ops.recovery.restore;

import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.decide.CancelDecider;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.decide.MarkerWriter;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.ops.recovery.survey.MarkerSet;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.List;

/**
 * Stores the markers that a damaged table lacks: first the markers from the table's restored copy,
 * and then the markers of the cancels by due time. They take effect only after {@link #flush}. All
 * replicas must be stopped. Thread-safe.
 */
final class MarkerRestorer implements MarkerWriter {
  private final ReplayedMarkerWriter singles;
  private final WindowPackWriter packs;
  private final MarkerSet inTable;
  private final MarkerSet fromCopy;

  /**
   * @param inTable the markers that the table has; if the set omits some, they are stored again
   */
  MarkerRestorer(ReplayedMarkerWriter singles, MarkerSet inTable) {
    this.singles = singles;
    this.packs = new WindowPackWriter(singles.store(), singles.policy().markerRetention());
    this.inTable = inTable;
    this.fromCopy = inTable.newEmptySet();
  }

  /** Stores a decided marker of the copy. */
  void copy(CancelMarker marker, MarkerState state) {
    if (!inTable.contains(marker, state)) {
      fromCopy.add(marker, state);
      write(marker, state);
    }
  }

  /** Stores the marker of a cancel that was in time, unless it is already decided. */
  void cancel(CancelRequest request) {
    new CancelDecider(singles.store(), this).cancel(request);
  }

  @Override
  public boolean tryWrite(CancelMarker marker, Instant requested) {
    if (isStored(marker, MarkerState.CANCELLED)) {
      return true;
    }
    if (isStored(marker, MarkerState.TOO_LATE) || !singles.wasInTime(marker, requested)) {
      return false;
    }
    write(marker, MarkerState.CANCELLED);
    return true;
  }

  /** Reads nothing, because {@link #cancel} reports no result. */
  @Override
  public CancelledMessages cancelsOf(CancelKey subject) {
    return new CancelledMessages(subject, List.of(), WriteOrder.BY_TIMESTAMP);
  }

  private boolean isStored(CancelMarker marker, MarkerState state) {
    return inTable.contains(marker, state) || fromCopy.contains(marker, state);
  }

  private void write(CancelMarker marker, MarkerState state) {
    if (state == MarkerState.CANCELLED) {
      packs.add(marker);
    } else {
      singles.write(marker, state);
    }
  }

  void flush() {
    packs.flush();
  }
}
