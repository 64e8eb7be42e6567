package io.delayline.cancel;

import io.delayline.marker.CancelKey;
import io.delayline.marker.CancelMarker;
import io.delayline.marker.MarkerIndex;
import io.delayline.marker.MarkerPage;
import io.delayline.marker.MarkerRange;
import io.delayline.marker.MarkerStore;
import io.delayline.model.ThrottledException;
import io.delayline.runtime.Sleeper;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The effective markers of one range, which is read once if it fits in memory. A failed read keeps
 * its pages, and the next one continues it. Thread-safe.
 */
final class MarkerCache {
  /** Holds at least 100,000 markers with ids like UUIDs. */
  static final long MAX_BYTES = 12 << 20;

  /**
   * The most calls for one page while the table throttles. Each call retries for about a second.
   */
  private static final int MAX_THROTTLED_CALLS = 4;

  private final MarkerStore store;
  private final MarkerRange range;
  private final Function<MarkerPage, List<CancelMarker>> singleMarkers;
  private final SingleFlight reads;
  private volatile Optional<MarkerRange> unread;

  /** Null if the range does not fit. */
  private volatile @Nullable MarkerIndex index = new MarkerIndex();

  private volatile boolean lacksSingleMarkers;

  /**
   * @param singleMarkers returns those single markers of a page that are in effect
   */
  MarkerCache(
      MarkerStore store,
      MarkerRange range,
      Function<MarkerPage, List<CancelMarker>> singleMarkers,
      Supplier<Sleeper> sleepers) {
    this.store = store;
    this.range = range;
    this.singleMarkers = singleMarkers;
    this.reads = new SingleFlight(sleepers);
    this.unread = Optional.of(range);
  }

  /** Blocks until the range is read, or is known not to fit. */
  void load() {
    reads.runUntil(() -> unread.isEmpty(), this::loadPage);
  }

  private void loadPage() {
    MarkerPage page = readPage(unread.orElseThrow());
    forEachMarker(page, this::add);
    if (index == null) {
      lacksSingleMarkers = page.packs().isEmpty();
    }
    unread = index == null ? Optional.empty() : page.next();
  }

  /**
   * Reads a page, and repeats a throttled call unless the page is the first. A range with many
   * pages is prone to throttling, because all replicas read its partition key. A failure would
   * return the waiting messages to the queue, whose backoff can outlast the rest of the read.
   */
  private MarkerPage readPage(MarkerRange rest) {
    for (int call = 1; ; call++) {
      try {
        return store.read(rest);
      } catch (ThrottledException e) {
        if (call == MAX_THROTTLED_CALLS || rest.after().isEmpty()) {
          throw e;
        }
      }
    }
  }

  private void add(CancelMarker marker) {
    MarkerIndex growing = index;
    if (growing != null) {
      growing.add(marker);
      index = growing.bytes() > MAX_BYTES ? null : growing;
    }
  }

  private void forEachMarker(MarkerPage page, Consumer<CancelMarker> action) {
    singleMarkers.apply(page).forEach(action);
    page.packs().forEach(pack -> pack.effectiveMarkers().forEach(action));
  }

  /** Returns all markers if that needs no call. */
  Optional<MarkerIndex> cached() {
    return unread.isEmpty() ? Optional.ofNullable(index) : Optional.empty();
  }

  /**
   * Returns at least the markers of these subjects. Packs allow no lookup by key, so a range that
   * does not fit is scanned, once for all the subjects.
   */
  MarkerIndex read(Collection<CancelKey> subjects) {
    load();
    return cached().orElseGet(() -> scan(subjects));
  }

  private MarkerIndex scan(Collection<CancelKey> subjects) {
    Set<CancelKey> wanted = new HashSet<>(subjects);
    var found = new MarkerIndex();
    MarkerRange scanned = lacksSingleMarkers ? MarkerRange.packsOf(range.place()) : range;
    scanned.readAll(
        store,
        page ->
            forEachMarker(
                page,
                marker -> {
                  if (wanted.contains(marker.subject())) {
                    found.add(marker);
                  }
                }));
    return found;
  }

  /**
   * Returns whether the range has so many single markers that {@link #read} omits them, and they
   * must be looked up by key.
   */
  boolean lacksSingleMarkers() {
    return lacksSingleMarkers;
  }

  long bytes() {
    MarkerIndex current = index;
    return current == null ? 0 : current.bytes();
  }
}
