package io.delayline.feature.requests.check;

import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the {@link MarkerCache caches} within one limit, by evicting the least recently used.
 * Thread-safe.
 */
final class MarkerMemory {
  /**
   * A cache is evicted after this idle time. It must exceed the time to read the largest second,
   * because that second's other caches are idle during the read.
   */
  private static final Duration MAX_IDLE = Duration.ofMinutes(10);

  private static final class Usage {
    long bytes;
    long lastUsedMillis;
  }

  private final long maxBytes;
  private final InstantSource wall;
  private final Map<MarkerCache, Usage> caches = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;

  MarkerMemory(long maxBytes, InstantSource wall) {
    this.maxBytes = maxBytes;
    this.wall = wall;
  }

  synchronized void onUse(MarkerCache cache) {
    Usage usage = caches.get(cache);
    if (usage != null) {
      usage.lastUsedMillis = wall.millis();
    }
  }

  /** Counts the growth of a cache. Evicts other caches if necessary, and this one last. */
  synchronized void onGrowth(MarkerCache cache, long addedBytes) {
    if (addedBytes == 0 || cache.isEvicted()) {
      return;
    }
    caches.computeIfAbsent(cache, _ -> new Usage()).bytes += addedBytes;
    bytes += addedBytes;
    onUse(cache);
    long idleSince = wall.millis() - MAX_IDLE.toMillis();
    for (var eldest = caches.entrySet().iterator(); eldest.hasNext(); ) {
      var entry = eldest.next();
      if (bytes <= maxBytes && entry.getValue().lastUsedMillis >= idleSince) {
        break;
      }
      bytes -= entry.getValue().bytes;
      entry.getKey().evict();
      eldest.remove();
    }
  }

  /** Stops counting the other caches, which their owner has discarded. */
  synchronized void forgetAllBut(MarkerCache kept) {
    caches.keySet().retainAll(Set.of(kept));
    bytes = caches.values().stream().mapToLong(usage -> usage.bytes).sum();
  }
}
