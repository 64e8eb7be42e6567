package io.delayline.cancel;

import io.delayline.marker.CancelKey;
import io.delayline.marker.CancelMarker;
import io.delayline.marker.MarkerIndex;
import io.delayline.marker.MarkerPlace;
import io.delayline.marker.MarkerRange;
import io.delayline.marker.MarkerShard;
import io.delayline.marker.MarkerStore;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.Sleeper;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the markers of closed seconds by shard, and evicts the least recently used. The cache
 * never goes stale, because a second is closed before it is read. Thread-safe.
 */
final class ShardCache {

  /** Holds all shards of the largest second that is cached. */
  private static final long MAX_BYTES = MarkerPlace.SHARDS * MarkerCache.MAX_BYTES;

  static final int MAX_SHARDS = 10_000;

  private final MarkerStore store;
  private final CancelMarkerResolver resolver;
  private final CancelWatermark watermark;
  private final Supplier<Sleeper> sleepers;
  private final Map<MarkerShard, CachedShard> shards = new LinkedHashMap<>(16, 0.75f, true);
  private long cachedBytes;

  ShardCache(MarkerStore store, CancelWatermark watermark, Supplier<Sleeper> sleepers) {
    this.store = store;
    this.resolver = new CancelMarkerResolver(store);
    this.watermark = watermark;
    this.sleepers = sleepers;
  }

  /** Returns a shard without reading it. It remains usable after its eviction. */
  synchronized CachedShard get(MarkerShard key) {
    CachedShard shard = shards.computeIfAbsent(key, CachedShard::new);
    if (shards.size() > MAX_SHARDS) { // During an outage, no load makes room.
      countAndEvict(shard);
    }
    return shard;
  }

  synchronized List<CachedShard> allOf(long second) {
    return MarkerShard.allOf(second).stream().map(this::get).toList();
  }

  /**
   * Closes the subject's second, and returns its markers. Blocks.
   *
   * @throws ServiceUnavailableException if the table is unavailable
   */
  CancelledMessages cancelsOf(CancelKey subject) {
    CachedShard shard = get(subject.shard());
    return shard.cancelsOf(subject, shard.read(List.of(subject)));
  }

  private synchronized void countAndEvict(CachedShard shard) {
    if (shard.equals(shards.get(shard.key))) {
      long bytes = shard.markers.bytes();
      cachedBytes += bytes - shard.countedBytes;
      shard.countedBytes = bytes;
    }
    var eldest = shards.values().iterator();
    while ((cachedBytes > MAX_BYTES || shards.size() > MAX_SHARDS) && eldest.hasNext()) {
      CachedShard candidate = eldest.next();
      if (candidate.loaders.get() == 0 && !candidate.equals(shard)) {
        cachedBytes -= candidate.countedBytes;
        eldest.remove();
      }
    }
  }

  /** The markers of one shard. */
  final class CachedShard {
    private final MarkerShard key;
    private final MarkerCache markers;
    private final AtomicInteger loaders = new AtomicInteger();
    private long countedBytes;

    /** Null until the shard is loaded. */
    private volatile @Nullable WriteOrder order;

    private CachedShard(MarkerShard key) {
      this.key = key;
      this.markers = new MarkerCache(store, MarkerRange.all(key), resolver::resolve, sleepers);
    }

    boolean isLoaded() {
      return order != null;
    }

    /** Returns all markers if the shard is loaded and fits in memory. */
    Optional<MarkerIndex> cached() {
      return isLoaded() ? markers.cached() : Optional.empty();
    }

    /**
     * Closes the second and reads the shard, unless the shard is already loaded. Returns the write
     * order that applies to the shard's markers.
     */
    WriteOrder load() {
      WriteOrder known = order;
      if (known == null) {
        loaders.incrementAndGet();
        try {
          watermark.close(key.second());
          markers.load();
        } finally {
          loaders.decrementAndGet();
          countAndEvict(this);
        }
        boolean isEmpty = markers.cached().filter(index -> index.bytes() == 0).isPresent();
        known = isEmpty ? WriteOrder.BY_TIMESTAMP : new WriteOrder(store.readTopicLogs());
        order = known;
      }
      return known;
    }

    /**
     * Returns the markers that {@link #cancelsOf} needs for these subjects. Blocks unless the shard
     * is cached.
     */
    MarkerIndex read(Collection<CancelKey> subjects) {
      load();
      return markers.read(subjects);
    }

    /** Whether {@link #cancelsOf} blocks, because the shard has too many single markers. */
    boolean needsReadPerSubject() {
      return markers.lacksSingleMarkers();
    }

    CancelledMessages cancelsOf(CancelKey subject, MarkerIndex index) {
      List<CancelMarker> found = new ArrayList<>(index.markersOf(subject));
      if (needsReadPerSubject()) {
        found.addAll(resolver.resolve(subject));
      }
      return new CancelledMessages(subject, found, load());
    }
  }
}
