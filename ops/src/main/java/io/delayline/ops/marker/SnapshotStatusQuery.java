package io.delayline.ops.marker;

import io.delayline.feature.requests.cancel.CancelStatusQuery;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.Sleeper;

/**
 * Answers from a {@link MarkerSnapshot}, so that many messages with any due times share their
 * reads. Markers that do not fit the snapshot are looked up for each message.
 */
public final class SnapshotStatusQuery extends CancelStatusQuery {
  private static final int HEAP_DIVISOR = 6;

  private final Watermarks watermarks;
  private final MarkerSnapshot snapshot;

  public SnapshotStatusQuery(MarkerStore store) {
    this(store, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
  }

  SnapshotStatusQuery(MarkerStore store, long snapshotBytes) {
    super(store, Sleeper::real);
    this.watermarks = store.readWatermarks();
    this.snapshot =
        new MarkerSnapshot(store::read, store::readTopicLogs, snapshotBytes, Sleeper::real);
  }

  /** Returns the watermarks from before any marker was read. */
  public Watermarks watermarks() {
    return watermarks;
  }

  @Override
  public boolean isCancelled(CancelKey subject, RecordPosition position) {
    return snapshot
        .isCancelled(subject, position)
        .orElseGet(() -> super.isCancelled(subject, position));
  }

  @Override
  public WriteOrder writeOrder() {
    return snapshot.order();
  }
}
