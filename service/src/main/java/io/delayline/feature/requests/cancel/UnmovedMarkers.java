package io.delayline.feature.requests.cancel;

import io.delayline.feature.requests.marker.MarkerLevel;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerRange;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The markers of one window that the ticks have left in the log or under the window's keys. There
 * are usually none. Thread-safe.
 *
 * <p>Each item is read once. A log pack cannot take effect if it arrives after its earliest second
 * is closed. Once any second of a window is closed, {@link PackMover} moves no marker to it.
 */
final class UnmovedMarkers {
  /**
   * @param end an epoch second; the caches are for all earlier seconds of the window
   */
  private record Progress(long end, List<MarkerCache> caches) {}

  private final long start;
  private final MarkerSource source;
  private final CancelWatermark watermark;
  private final SingleFlight reads;
  private volatile Progress done;

  /** The read in progress. If it fails, the next call continues it. */
  private @Nullable Progress next;

  /**
   * @param start the first epoch second of the window
   */
  UnmovedMarkers(long start, MarkerSource source, CancelWatermark watermark) {
    this.start = start;
    this.source = source;
    this.watermark = watermark;
    this.reads = new SingleFlight(source.sleepers());
    this.done = new Progress(start, List.of());
  }

  /** Returns the caches that are not empty, once {@link #read} has covered this epoch second. */
  Optional<List<MarkerCache>> of(long second) {
    Progress known = done;
    return second < known.end() ? Optional.of(known.caches()) : Optional.empty();
  }

  /** Closes an epoch second, and reads the log and the window. Large groups are skipped. */
  void read(long second) {
    reads.runUntil(() -> second < done.end(), () -> advance(second));
  }

  private void advance(long second) {
    Progress step = next == null ? plan(watermark.close(second)) : next;
    next = step;
    step.caches().forEach(cache -> cache.common().read());
    done =
        new Progress(
            step.end(),
            Stream.concat(done.caches().stream(), step.caches().stream())
                .filter(cache -> !cache.isEmpty())
                .toList());
    next = null;
  }

  private Progress plan(long closedBefore) {
    long end = Math.min(closedBefore, start + MarkerPlace.Window.SECONDS);
    return new Progress(end, MarkerLevel.inReadOrder(level -> unreadCaches(level, end)));
  }

  /** Returns what must still be read at one level for the epoch seconds before {@code end}. */
  private List<MarkerCache> unreadCaches(MarkerLevel level, long end) {
    long from = done.end();
    boolean isFirstRead = from == start;
    return switch (level) {
      case LOG ->
          List.of(
              newCache(
                  level,
                  log ->
                      isFirstRead
                          ? MarkerRange.dueBefore(log, end)
                          : MarkerRange.dueBetween(log, from, end)));
      case WINDOW -> isFirstRead ? List.of(newCache(level, MarkerRange::all)) : List.of();
      case SECOND -> List.of(); // Each CachedShard reads its own key afterwards.
    };
  }

  private MarkerCache newCache(MarkerLevel level, Function<MarkerPlace, MarkerRange> range) {
    return new MarkerCache(
        source,
        level.placesOf(start).stream().map(range).toList(),
        second -> MarkerPlace.Window.startOf(second) == start);
  }

  boolean shouldBeReplaced() {
    return MarkerCache.shouldBeReplaced(done.caches());
  }
}
