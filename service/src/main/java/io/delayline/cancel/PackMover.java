package io.delayline.cancel;

import io.delayline.marker.CancelMarker;
import io.delayline.marker.MarkerCodec;
import io.delayline.marker.MarkerPack;
import io.delayline.marker.MarkerPage;
import io.delayline.marker.MarkerPlace;
import io.delayline.marker.MarkerRange;
import io.delayline.marker.MarkerState;
import io.delayline.marker.MarkerStore;
import io.delayline.marker.UnreadablePackException;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.queue.DeadlineBatcher;
import io.delayline.runtime.ParallelCalls;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * One move of packs to the next place of their markers. It deletes a pack only after every copy is
 * acknowledged. A repeated, concurrent or late move therefore only adds duplicates, and moves need
 * no lease or cursor. Used by one thread.
 */
final class PackMover {
  /**
   * The encoded size of the markers that are regrouped at once: about 100,000, or 25 MB of heap.
   */
  private static final long MAX_REGROUPED_BYTES = 8_000_000;

  /** A move uses at most half the write capacity of a key, which is 1,000 KB a second. */
  private static final long NANOS_PER_BYTE = 2_000;

  /** About 10 ms of work in code that is not compiled yet. */
  private static final int MARKERS_PER_TURN = 2_000;

  private final MarkerStore store;
  private final Duration retention;
  private final Executor threads;
  private final Supplier<Sleeper> sleepers;
  private final long nearSecond;
  private final Runnable checkMayContinue;
  private final List<MarkerPack> sources = new ArrayList<>();
  private final Map<MarkerPlace, List<CancelMarker>> byPlace = new LinkedHashMap<>();
  private long regroupedBytes;
  private int markersInTurn;
  private @Nullable UnreadablePackException unreadable;

  /**
   * @param nearSecond markers skip a window that starts before this epoch second
   * @param checkMayContinue runs before each call, and throws to end the move
   */
  PackMover(
      MarkerStore store,
      Duration retention,
      Executor threads,
      Supplier<Sleeper> sleepers,
      long nearSecond,
      Runnable checkMayContinue) {
    this.store = store;
    this.retention = retention;
    this.threads = threads;
    this.sleepers = sleepers;
    this.nearSecond = nearSecond;
    this.checkMayContinue = checkMayContinue;
  }

  /**
   * Moves the packs of these ranges.
   *
   * @param isClosed whether each pack has a marker for a closed second. If true, this method
   *     decides an undecided pack; if false, it leaves the decision to the pack's writer.
   * @throws UnreadablePackException after the other packs are moved
   */
  void move(List<MarkerRange> ranges, boolean isClosed) {
    Consumer<MarkerPage> addAll = page -> page.packs().forEach(pack -> add(pack, isClosed));
    for (var shards : ranges.stream().gather(Gatherers.windowFixed(MarkerPlace.SHARDS)).toList()) {
      checkMayContinue.run();
      for (Supplier<MarkerPage> read : readFirstPages(shards)) {
        MarkerPage first = read.get();
        addAll.accept(first);
        first.next().ifPresent(rest -> rest.readAll(store, addAll));
      }
    }
    flush();
    if (unreadable != null) {
      throw unreadable;
    }
  }

  /**
   * Reads the first page of each range, in parallel because deliveries wait for these reads. A
   * returned supplier throws if its read failed.
   */
  private List<Supplier<MarkerPage>> readFirstPages(List<MarkerRange> ranges) {
    Supplier<MarkerPage> aborted =
        () -> {
          throw new ServiceUnavailableException("The read of cancel markers was aborted.");
        };
    try {
      return ParallelCalls.map(sleepers.get(), threads, ranges, this::readFirstPage, aborted);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of(aborted);
    }
  }

  private Supplier<MarkerPage> readFirstPage(MarkerRange range) {
    try {
      MarkerPage page = store.read(range);
      return () -> page;
    } catch (RuntimeException e) {
      return () -> {
        throw e;
      };
    }
  }

  private void add(MarkerPack found, boolean isClosed) {
    MarkerPack pack =
        found.state() == MarkerState.ASKED && isClosed
            ? found.withState(store.decidePack(found, MarkerState.TOO_LATE))
            : found;
    if (pack.state() == MarkerState.ASKED) {
      return;
    }
    try {
      for (CancelMarker marker : pack.effectiveMarkers()) {
        byPlace.computeIfAbsent(nextPlace(pack, marker), _ -> new ArrayList<>()).add(marker);
        regroupedBytes += MarkerCodec.toBytes(marker).length;
        shareCpu(1);
      }
      sources.add(pack);
      regroupedBytes += pack.state() == MarkerState.CANCELLED ? 0 : pack.content().length;
    } catch (UnreadablePackException e) {
      unreadable = e;
    }
    if (regroupedBytes >= MAX_REGROUPED_BYTES) {
      flush();
    }
  }

  private MarkerPlace nextPlace(MarkerPack pack, CancelMarker marker) {
    long window = MarkerPlace.Window.startOf(marker.shard().second());
    return pack.place() instanceof MarkerPlace.Log && window >= nearSecond
        ? new MarkerPlace.Window(window, 0)
        : marker.shard();
  }

  private void flush() {
    List<MarkerPack> copies = new ArrayList<>();
    byPlace.forEach((place, markers) -> {
      if (place instanceof MarkerPlace.Window && markers.size() < MarkerPack.MIN_MARKERS) {
        markers.stream()
            .collect(
                Collectors.groupingBy(CancelMarker::shard, LinkedHashMap::new, Collectors.toList()))
            .forEach((key, few) -> copies.addAll(MarkerPack.copies(key, few)));
      } else {
        copies.addAll(MarkerPack.copies(place, markers));
      }
      shareCpu(markers.size());
    });
    byPlace.clear();
    regroupedBytes = 0;
    writeAll(copies, batch -> store.putPacks(batch, retention));
    writeAll(sources, store::deletePacks);
    sources.clear();
  }

  /**
   * A move computes for up to a second, and virtual threads are not preempted. On one vCPU, every
   * send and write would wait that long. A yield does not help, because the carrier resumes this
   * thread first.
   */
  private void shareCpu(int handledMarkers) {
    markersInTurn += handledMarkers;
    if (markersInTurn >= MARKERS_PER_TURN) {
      markersInTurn = 0;
      SingleFlight.sleepWithinCall(sleepers.get(), Duration.ofMillis(1));
    }
  }

  private void writeAll(
      List<MarkerPack> packs, Function<List<MarkerPack>, List<SendOutcome>> write) {
    // Keys end with a hash or a random id, so this order spreads each call over the partitions.
    packs.sort(Comparator.comparingInt(pack -> pack.sortKey().hashCode()));
    long busiestKeyBytes = 0;
    for (int from = 0; from < packs.size(); from += DeadlineBatcher.MAX_WRITES) {
      if (from > 0) {
        SingleFlight.sleepWithinCall(
            sleepers.get(), Duration.ofNanos(busiestKeyBytes * NANOS_PER_BYTE));
      }
      checkMayContinue.run();
      var batch = packs.subList(from, Math.min(packs.size(), from + DeadlineBatcher.MAX_WRITES));
      for (SendOutcome outcome : write.apply(batch)) {
        if (!(outcome instanceof SendOutcome.Acknowledged)) {
          throw new ServiceUnavailableException("Moving cancel markers failed: " + outcome);
        }
      }
      busiestKeyBytes =
          Collections.max(
              batch.stream()
                  .collect(
                      Collectors.groupingBy(
                          MarkerPack::place, Collectors.summingLong(pack -> pack.content().length)))
                  .values());
    }
  }
}
