package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.feature.requests.watermark.CancelWatermark;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Keeps the most recently used shards and windows. They stay valid while the replica runs, because
 * a second is closed before it is read. It is closed only for the targets of one lane, so each lane
 * has its own. {@link MarkerMemory} limits the size of their markers. Thread-safe.
 */
final class ShardCache {
  static final int MAX_SHARDS = 10_000;

  /** While a replica is frozen, it counts as stopped, so a recovery can add to closed seconds. */
  private static final Duration MAX_IDLE = Duration.ofSeconds(30);

  private record ShardKey(Lane lane, MarkerShard shard) {}

  private record WindowKey(Lane lane, long start) {}

  private final MarkerSource source;
  private final CancelWatermark watermark;
  private final InstantSource wall;
  private final SequencedMap<ShardKey, CachedShard> shards = new LinkedHashMap<>(16, 0.75f, true);
  private final SequencedMap<WindowKey, UnmovedMarkers> windows =
      new LinkedHashMap<>(16, 0.75f, true);

  private Instant lastUse = Instant.EPOCH;

  ShardCache(MarkerSource source, CancelWatermark watermark, InstantSource wall) {
    this.wall = wall;
    this.source = source;
    this.watermark = watermark;
  }

  /** Returns a subject's shard without reading it. It remains usable after its eviction. */
  CachedShard of(CancelKey subject) {
    return get(watermark.laneFor(subject), subject.shard());
  }

  /** Returns all shards of a subject's second. */
  List<CachedShard> allOf(CancelKey subject) {
    Lane lane = watermark.laneFor(subject);
    return MarkerShard.allOf(subject.due().getEpochSecond()).stream()
        .map(shard -> get(lane, shard))
        .toList();
  }

  synchronized CachedShard get(Lane lane, MarkerShard shard) {
    Instant now = wall.instant();
    if (now.isAfter(lastUse.plus(MAX_IDLE))) {
      shards.clear();
      windows.clear();
    }
    lastUse = now;

    var key = new ShardKey(lane, shard);
    CachedShard cached = shards.get(key);
    return cached == null || cached.shouldBeReplaced()
        ? put(
            shards,
            key,
            new CachedShard(shard, windowOf(lane, shard.second()), source.forLane(lane)))
        : cached;
  }

  private UnmovedMarkers windowOf(Lane lane, long second) {
    var key = new WindowKey(lane, MarkerPlace.Window.startOf(second));
    UnmovedMarkers window = windows.get(key);
    return window == null || window.shouldBeReplaced()
        ? put(windows, key, new UnmovedMarkers(lane, key.start(), source.forLane(lane), watermark))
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
