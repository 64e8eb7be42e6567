package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerIndex;
import io.delayline.feature.requests.marker.MarkerLevel;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.order.WriteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The markers of one shard, wherever they are stored. The shard's own key is the last {@link
 * MarkerLevel}, so it is read after the {@link UnmovedMarkers} of the earlier levels. Thread-safe.
 */
final class CachedShard {
  /**
   * A blocking read that a lookup needs.
   *
   * @param key is equal for the lookups that can share the read
   */
  record Read(Kind kind, Object key, Runnable action) {
    enum Kind {
      /** Closes the second, and reads the log and the window. */
      WINDOW,
      SHARD,
      /** Reads the large groups of one target, which can take minutes. */
      GROUP
    }
  }

  /**
   * The key of {@link #byTarget} for the targets that have no skipped group in the log or window.
   */
  private static final String ANY_TARGET = "";

  private final MarkerShard key;
  private final UnmovedMarkers window;
  private final MarkerSource source;

  /**
   * The caches of the log, the window and the shard's own key. That key must be read after the
   * skipped groups of the log and the window, so a target with such a group needs a read of its
   * own.
   */
  private final Map<String, List<MarkerCache>> byTarget = new ConcurrentHashMap<>();

  /** Null until the second is closed. Later reads of the log have no markers of this second. */
  private @Nullable List<MarkerCache> unmoved;

  /** Null until a marker was found. */
  private volatile @Nullable WriteOrder order;

  CachedShard(MarkerShard key, UnmovedMarkers window, MarkerSource source) {
    this.key = key;
    this.window = window;
    this.source = source;
  }

  /** Returns the targets for which this shard is valid. */
  Lane lane() {
    return window.lane();
  }

  /** Returns the next read for the messages with the target and second of this subject. */
  Optional<Read> nextRead(CancelKey subject) {
    if (unmoved().isEmpty()) {
      return Optional.of(new Read(Read.Kind.WINDOW, window, () -> window.read(key.second())));
    }
    boolean isEmpty = true;
    for (MarkerCache cache : cachesOf(subject)) {
      MarkerCache.Part part = cache.unreadPartOf(subject).orElse(null);
      if (part != null) {
        return Optional.of(
            new Read(part.isGroup() ? Read.Kind.GROUP : Read.Kind.SHARD, part, part::read));
      }
      isEmpty = isEmpty && cache.isEmpty() && !cache.lacksSingleMarkersOf(subject);
    }
    return isEmpty || order != null
        ? Optional.empty()
        : Optional.of(
            new Read(
                Read.Kind.SHARD,
                this,
                () -> order = new WriteOrder(source.store().readTopicLogs())));
  }

  /** Makes the reads for a subject on this thread. Returns false if it stops at a large group. */
  boolean readUpToGroup(CancelKey subject) {
    for (var read = nextRead(subject); read.isPresent(); read = nextRead(subject)) {
      if (read.get().kind() == Read.Kind.GROUP) {
        return false;
      }
      read.get().action().run();
    }
    return true;
  }

  private synchronized Optional<List<MarkerCache>> unmoved() {
    if (unmoved == null) {
      unmoved = window.of(key.second()).orElse(null);
    }
    return Optional.ofNullable(unmoved);
  }

  private List<MarkerCache> cachesOf(CancelKey subject) {
    List<MarkerCache> caches = unmoved().orElseThrow();
    boolean followsGroup = false;
    for (MarkerCache cache : caches) {
      followsGroup |= cache.hasGroupOf(subject);
    }
    return byTarget.computeIfAbsent(
        followsGroup ? subject.topic() : ANY_TARGET,
        _ -> {
          var own = new MarkerCache(source, List.of(MarkerRange.all(key)), _ -> true);
          return Stream.concat(caches.stream(), Stream.of(own)).toList();
        });
  }

  /**
   * Returns the cached markers of a subject, or empty if they were evicted. Call it once {@link
   * #nextRead} returns empty.
   */
  Optional<List<MarkerIndex>> cached(CancelKey subject) {
    List<MarkerIndex> indexes = new ArrayList<>();
    for (MarkerCache cache : cachesOf(subject)) {
      Optional<List<MarkerIndex>> found = cache.indexesOf(subject);
      if (found.isEmpty()) {
        return found;
      }
      indexes.addAll(found.get());
    }
    return Optional.of(indexes);
  }

  /**
   * Returns the markers of subjects that have the same target. Blocks to scan the table if their
   * markers were evicted.
   */
  List<MarkerIndex> read(List<CancelKey> subjects) {
    return MarkerCache.read(cachesOf(subjects.getFirst()), subjects);
  }

  /** Returns whether {@link #read} would have to scan a large group. */
  boolean hasGroupOf(CancelKey subject) {
    return cachesOf(subject).stream().anyMatch(cache -> cache.hasGroupOf(subject));
  }

  /** Whether {@link #cancelsOf} blocks, because the shard has too many single markers. */
  boolean needsReadOf(CancelKey subject) {
    return cachesOf(subject).getLast().lacksSingleMarkersOf(subject);
  }

  CancelledMessages cancelsOf(CancelKey subject, List<MarkerIndex> indexes) {
    return cachesOf(subject).getLast().decoded(subject, () -> decode(subject, indexes));
  }

  private CancelledMessages decode(CancelKey subject, List<MarkerIndex> indexes) {
    List<CancelMarker> found = new ArrayList<>();
    indexes.forEach(index -> found.addAll(index.markersOf(subject)));
    if (needsReadOf(subject)) {
      found.addAll(new CancelMarkerResolver(source.store()).resolve(subject));
    }
    return new CancelledMessages(subject, found, order());
  }

  /** Returns the write order that applies to the markers that have been read. */
  WriteOrder order() {
    return Objects.requireNonNullElse(order, WriteOrder.BY_TIMESTAMP);
  }

  boolean shouldBeReplaced() {
    List<MarkerCache> caches = new ArrayList<>();
    byTarget.values().forEach(ofTarget -> caches.add(ofTarget.getLast()));
    unmoved().ifPresent(caches::addAll);
    return MarkerCache.shouldBeReplaced(caches);
  }
}
