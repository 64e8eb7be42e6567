package io.delayline.ops.marker;

import io.delayline.codec.BatchSplitter;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerCodec;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.relay.park.ParkedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Stores cancelled markers as packs in the windows of their due times. Safe only while no replica
 * runs, because a replica does not read a window again for the seconds that it has closed.
 * Thread-safe.
 */
final class WindowPackWriter {
  /** The encoded size of about 100,000 markers, which take 25 MB of heap. */
  private static final long BUFFER_BYTES = 8_000_000;

  private final MarkerStore store;
  private final Duration retention;
  private final Map<Long, Set<CancelMarker>> byWindow = new TreeMap<>();
  private long bytes;

  /**
   * @param store must throw unless it stores a whole batch
   */
  WindowPackWriter(MarkerStore store, Duration retention) {
    this.store = store;
    this.retention = retention;
  }

  /** Blocks while a full buffer is written. */
  synchronized void add(CancelMarker marker) {
    long window = MarkerPlace.Window.startOf(marker.shard().second());
    byWindow.computeIfAbsent(window, _ -> new LinkedHashSet<>()).add(marker);
    bytes += MarkerCodec.toBytes(marker).length;
    if (bytes >= BUFFER_BYTES) {
      flush();
    }
  }

  /** Writes the buffered markers. If a write fails, they stay in the buffer. */
  synchronized void flush() {
    bytes = 0;
    List<MarkerPack> packs = new ArrayList<>();
    byWindow.forEach((start, markers) ->
        packs.addAll(MarkerPack.copies(new MarkerPlace.Window(start, 0), List.copyOf(markers))));
    // Sort keys are hashes, so this order spreads each call over the partitions.
    packs.sort(Comparator.comparing(MarkerPack::sortKey));
    BatchSplitter.split(
            packs,
            pack -> pack.content().length,
            ParkedStore.MAX_BATCH,
            ParkedStore.MAX_BATCH_BYTES)
        .forEach(batch -> store.putPacks(batch, retention));
    byWindow.clear();
  }
}
