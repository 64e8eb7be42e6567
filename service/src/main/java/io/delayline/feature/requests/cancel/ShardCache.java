package io.delayline.feature.requests.cancel;

import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerShard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Keeps the most recently used shards and windows. They never go stale, because a second is closed
 * before it is read. {@link MarkerMemory} limits the size of their markers. Thread-safe.
 */
final class ShardCache {
  static final int MAX_SHARDS = 10_000;

  private final MarkerSource source;
  private final CancelWatermark watermark;
  private final SequencedMap<MarkerShard, CachedShard> shards =
      new LinkedHashMap<>(16, 0.75f, true);
  private final SequencedMap<Long, UnmovedMarkers> windows = new LinkedHashMap<>(16, 0.75f, true);

  ShardCache(MarkerSource source, CancelWatermark watermark) {
    this.source = source;
    this.watermark = watermark;
  }

  /** Returns a shard without reading it. It remains usable after its eviction. */
  synchronized CachedShard get(MarkerShard key) {
    CachedShard shard = shards.get(key);
    return shard == null || shard.shouldBeReplaced()
        ? put(shards, key, new CachedShard(key, windowOf(key.second()), source))
        : shard;
  }

  synchronized List<CachedShard> allOf(long second) {
    return MarkerShard.allOf(second).stream().map(this::get).toList();
  }

  private UnmovedMarkers windowOf(long second) {
    long start = MarkerPlace.Window.startOf(second);
    UnmovedMarkers window = windows.get(start);
    return window == null || window.shouldBeReplaced()
        ? put(windows, start, new UnmovedMarkers(start, source, watermark))
        : window;
  }

  private static <K, V> V put(SequencedMap<K, V> map, K key, V value) {
    map.put(key, value);
    if (map.size() > MAX_SHARDS) {
      map.pollFirstEntry();
    }
    return value;
  }
}
