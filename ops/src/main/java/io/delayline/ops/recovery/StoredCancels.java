package io.delayline.ops.recovery;

import io.delayline.config.Config;
import io.delayline.feature.requests.cancel.MarkerSnapshot;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.runtime.Sleeper;
import java.util.function.Supplier;

/**
 * The messages that need no recovery, because the table shows that they are cancelled. It can miss
 * some (see {@link MarkerSnapshot}), which the replicas then drop at their due time. Thread-safe.
 */
final class StoredCancels {
  /** The markers get an eighth of the heap, which is about a million of them for each GiB. */
  private static final int HEAP_DIVISOR = 8;

  private final boolean honoursCancels;
  private final MarkerSnapshot markers;

  StoredCancels(RecoveryContext context, RecoveryTable table) {
    this(
        context.config().cancellation().mode(),
        table.stores().markerStore(),
        context.options().heapBytes(),
        context.host()::newSleeper);
  }

  StoredCancels(
      Config.CancelMode mode, MarkerStore store, long heapBytes, Supplier<Sleeper> sleepers) {
    this.honoursCancels = mode != Config.CancelMode.OFF;
    this.markers =
        new MarkerSnapshot(store::read, store::readTopicLogs, heapBytes / HEAP_DIVISOR, sleepers);
  }

  /** Never true for an occurrence, because even a cancelled one continues its series. */
  boolean contains(DelayedMessage message) {
    return honoursCancels && !Occurrence.is(message) && markers.cancels(message);
  }
}
