package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerGroup;
import io.delayline.feature.requests.marker.MarkerIndex;
import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.runtime.Backoff;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * The store, limits and threads that the {@link MarkerCache caches} of one replica or query share.
 * Thread-safe.
 *
 * @param decide returns a page without the single markers that are not in effect
 */
record MarkerSource(
    MarkerStore store,
    UnaryOperator<MarkerPage> decide,
    MarkerLimits limits,
    MarkerMemory memory,
    Executor threads,
    Supplier<Sleeper> sleepers,
    RandomGenerator random) {

  /** The first pauses are short, so that a few throttled calls make no message late. */
  private static final Backoff BULK_BACKOFF =
      new Backoff(Duration.ofMillis(150), Duration.ofSeconds(2));

  /** After this many throttled calls for one page, a bulk read falls back to the normal retries. */
  private static final int MAX_BULK_CALLS = 10;

  /** The usual size of a single marker's item. */
  private static final int SINGLE_MARKER_BYTES = 290;

  /**
   * Returns the source for the reader of a lane. It leaves the undecided markers of the excepted
   * targets to their writers, because their seconds are still open.
   */
  MarkerSource forLane(Lane lane) {
    return lane.isAll()
        ? this
        : new MarkerSource(
            store,
            page -> decide.apply(inLane(page, lane)),
            limits,
            memory,
            threads,
            sleepers,
            random);
  }

  private static MarkerPage inLane(MarkerPage page, Lane lane) {
    Predicate<CancelMarker> isIncluded = marker -> lane.includes(marker.subject().topic());
    Map<CancelMarker, MarkerState> markers = new LinkedHashMap<>(page.markers());
    markers.keySet().removeIf(isIncluded.negate());
    List<MarkerPack> packs =
        page.packs().stream()
            .filter(pack ->
                pack.state() != MarkerState.ASKED
                    || pack.withState(MarkerState.CANCELLED).effectiveMarkers().stream()
                        .anyMatch(isIncluded))
            .toList();
    return new MarkerPage(markers, packs, page.next());
  }

  PageReader newReader(List<MarkerRange> ranges) {
    return new PageReader(ranges, store::read, threads, sleepers);
  }

  /**
   * Returns a reader for a large group. Its pauses after throttled calls grow far longer than those
   * of other readers, so the reads for other targets get the capacity of the partition key first.
   */
  PageReader newBulkReader(List<MarkerRange> ranges) {
    var throttledCalls = new AtomicInteger();
    return new PageReader(ranges, range -> readInBulk(range, throttledCalls), threads, sleepers);
  }

  private MarkerPage readInBulk(MarkerRange range, AtomicInteger throttledCalls) {
    for (int call = 0; call < MAX_BULK_CALLS; call++) {
      try {
        return store.readWithoutRetry(range);
      } catch (ThrottledException _) {
        Duration pause = BULK_BACKOFF.jittered(throttledCalls.incrementAndGet(), random);
        SingleFlight.sleepWithinCall(sleepers.get(), pause);
      } catch (ServiceUnavailableException _) {
        break; // The next call is retried, and its failure is reported.
      }
    }
    return store.read(range);
  }

  /** Returns the group in which the page has ended, if it is large enough to skip its rest. */
  Optional<MarkerGroup> largeGroupAtEnd(MarkerPage page) {
    return page.next()
        .flatMap(rest -> rest.after().flatMap(last -> MarkerGroup.of(rest.place(), last)))
        .filter(group -> bytesOf(group, page) >= limits.skipBytes());
  }

  private static long bytesOf(MarkerGroup group, MarkerPage page) {
    long singleMarkers =
        page.markers().keySet().stream()
            .filter(marker -> marker.sortKey().startsWith(group.prefix()))
            .count();
    return singleMarkers * SINGLE_MARKER_BYTES
        + page.packs().stream()
            .filter(pack -> pack.sortKey().startsWith(group.prefix()))
            .mapToLong(pack -> pack.content().length)
            .sum();
  }

  /** Decides a page, and adds its markers as {@link MarkerIndex#addAll} does. */
  void addTo(MarkerIndex index, MarkerPage page, LongPredicate isWanted) {
    MarkerPage decided = decide.apply(page);
    index.addAll(decided.markers().keySet(), decided.packs(), isWanted);
  }
}
