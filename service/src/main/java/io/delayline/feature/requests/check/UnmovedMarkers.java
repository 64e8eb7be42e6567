package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerLevel;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.watermark.CancelWatermark;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The markers of one window that the ticks have left in the log or under the window's keys. There
 * are usually none. Thread-safe.
 *
 * <p>For {@link Lane#ALL}, each item is read once. A log pack cannot take effect if it arrives
 * after its earliest second is closed. Once any second of a window is closed, {@code PackMover}
 * moves no marker to it.
 *
 * <p>Neither holds for another lane: the earliest second of a pack can be that of an excepted
 * target, and releases before 0.8.0 ignore lanes. Its reader therefore reads the log and the window
 * again whenever it has closed further seconds.
 */
final class UnmovedMarkers {
  /**
   * @param end an epoch second; the caches are for all earlier seconds of the window
   */
  private record Progress(long end, List<MarkerCache> caches) {}

  private final Lane lane;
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
  UnmovedMarkers(Lane lane, long start, MarkerSource source, CancelWatermark watermark) {
    this.lane = lane;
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
    Progress step = next == null ? plan(watermark.close(lane, second)) : next;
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
    boolean readsAll = from == start || !lane.isAll();
    long wantedBefore = lane.isAll() ? start + MarkerPlace.Window.SECONDS : end;
    LongPredicate isWanted = second -> from <= second && second < wantedBefore;
    return switch (level) {
      case LOG ->
          List.of(
              newCache(
                  level,
                  log ->
                      readsAll
                          ? MarkerRange.dueBefore(log, end)
                          : MarkerRange.dueBetween(log, from, end),
                  isWanted));
      case WINDOW -> readsAll ? List.of(newCache(level, MarkerRange::all, isWanted)) : List.of();
      case SECOND -> List.of(); // Each CachedShard reads its own key afterwards.
    };
  }

  private MarkerCache newCache(
      MarkerLevel level, Function<MarkerPlace, MarkerRange> range, LongPredicate isWanted) {
    return new MarkerCache(source, level.placesOf(start).stream().map(range).toList(), isWanted);
  }

  Lane lane() {
    return lane;
  }

  boolean shouldBeReplaced() {
    return MarkerCache.shouldBeReplaced(done.caches());
  }
}
