package io.delayline.ops.recovery.restore;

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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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
  private final Set<CancelMarker> buffer = new LinkedHashSet<>();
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
    buffer.add(marker);
    bytes += MarkerCodec.toBytes(marker).length;
    if (bytes >= BUFFER_BYTES) {
      flush();
    }
  }

  /** Writes the buffered markers. If a write fails, they stay in the buffer. */
  synchronized void flush() {
    if (buffer.isEmpty()) {
      return;
    }
    bytes = 0;
    long watermark = store.readWatermarks().ofAll();
    List<MarkerPack> packs = new ArrayList<>();
    buffer.stream()
        .collect(
            Collectors.groupingBy(
                marker -> placeOf(marker, watermark), LinkedHashMap::new, Collectors.toList()))
        .forEach((place, markers) -> packs.addAll(MarkerPack.copies(place, markers)));
    // Sort keys are hashes, so this order spreads each call over the partitions.
    packs.sort(Comparator.comparing(MarkerPack::sortKey));
    BatchSplitter.split(
            packs,
            pack -> pack.content().length,
            ParkedStore.MAX_BATCH,
            ParkedStore.MAX_BATCH_BYTES)
        .forEach(batch -> store.putPacks(batch, retention));
    buffer.clear();
  }

  /**
   * A frozen replica has left the consumer group, and so counts as stopped. When it resumes, it
   * still reads the seconds that are open, but not a window that it has begun to close.
   */
  private static MarkerPlace placeOf(CancelMarker marker, long watermark) {
    long second = marker.shard().second();
    long start = MarkerPlace.Window.startOf(second);
    return start < watermark && watermark <= second
        ? marker.shard()
        : new MarkerPlace.Window(start, 0);
  }
}
