package io.delayline.ops.recovery;

import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.fact.withdrawal.MarkerSnapshot;
import io.delayline.runtime.Sleeper;
import java.util.function.Supplier;

/**
 * Queries the table's markers to learn whether a message is cancelled, and so needs no recovery.
 * The lookup can miss a cancel (see {@link MarkerSnapshot}). That message is then restored, and a
 * replica drops it at its due time. Thread-safe.
 */
final class TableMarkerLookup {
  /** The markers get an eighth of the heap, which is about a million of them for each GiB. */
  private static final int HEAP_DIVISOR = 8;

  private final MarkerSnapshot markers;

  TableMarkerLookup(RecoveryContext context, RecoveryTable table) {
    this(table.stores().markerStore(), context.options().heapBytes(), context.host()::newSleeper);
  }

  TableMarkerLookup(MarkerStore store, long heapBytes, Supplier<Sleeper> sleepers) {

    this.markers =
        new MarkerSnapshot(store::read, store::readTopicLogs, heapBytes / HEAP_DIVISOR, sleepers);
  }

  /**
   * Returns whether a marker cancels the message. Returns false for an occurrence, because even a
   * cancelled occurrence must be restored to continue its series.
   */
  boolean isCancelled(DelayedMessage message) {
    return !Occurrence.is(message) && markers.cancels(message);
  }
}
