package io.delayline.feature.requests.log;

import io.delayline.feature.requests.check.SingleFlight;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One move of packs to the next place of their markers. It deletes a pack only after every copy is
 * acknowledged. A repeated, concurrent or late move therefore only adds duplicates, and moves need
 * no lease or cursor. Used by one thread.
 */
final class PackMover {
  /** The heap for the markers that are regrouped at once: about 100,000. */
  private static final long MAX_REGROUPED_BYTES = 35_000_000;

  /** The heap of a marker, apart from its id and its target. */
  private static final int MARKER_BYTES = 300;

  /** About 10 ms of work in code that is not compiled yet. */
  private static final int MARKERS_PER_TURN = 2_000;

  private record ShardOfTarget(MarkerShard shard, String target) {}

  private final MarkerStore store;
  private final CancelPolicy policy;
  private final PackWriter writer;
  private final Supplier<Sleeper> sleepers;
  private final long nearSecond;
  private final List<MarkerPack> sources = new ArrayList<>();

  /** Has no duplicates, because two equal copies in one batch write would fail that write. */
  private final Set<CancelMarker> markers = new LinkedHashSet<>();

  private long regroupedBytes;
  private int markersInTurn;

  /**
   * @param nearSecond markers go to their seconds if their window starts before this epoch second.
   *     Only such windows may be moved.
   */
  PackMover(
      MarkerStore store,
      CancelPolicy policy,
      PackWriter writer,
      Supplier<Sleeper> sleepers,
      long nearSecond) {
    this.store = store;
    this.policy = policy;
    this.writer = writer;
    this.sleepers = sleepers;
    this.nearSecond = nearSecond;
  }

  /**
   * Adds a decided pack to the move, and flushes if the memory is full.
   *
   * @throws UnreadablePackException without adding the pack
   */
  void add(MarkerPack pack) {
    for (CancelMarker marker : pack.effectiveMarkers()) {
      CancelKey subject = marker.subject();
      markers.add(marker);
      regroupedBytes += MARKER_BYTES + subject.id().delayId().length() + subject.topic().length();
      shareCpu(1);
    }
    sources.add(pack);
    regroupedBytes += pack.content().length;
    if (regroupedBytes >= MAX_REGROUPED_BYTES) {
      flush();
    }
  }

  /** Copies the added markers, and deletes their packs. */
  void flush() {
    List<MarkerPack> copies = new ArrayList<>();
    byNextPlace()
        .forEach((place, group) -> {
          copies.addAll(MarkerPack.copies(place, group, policy.limits().groupMarkers()));
          shareCpu(group.size());
        });
    markers.clear();
    regroupedBytes = 0;
    writer.writeAll(copies, batch -> store.putPacks(batch, policy.markerRetention()));
    checkWindowsAreOpen(copies);
    writer.writeAll(sources, store::deletePacks);
    sources.clear();
  }

  /**
   * A marker skips its window if the window is near, if the marker's target has enough markers for
   * packs of its own in that second, or if the window would get too few markers for a pack.
   */
  private Map<MarkerPlace, List<CancelMarker>> byNextPlace() {
    Map<ShardOfTarget, List<CancelMarker>> byShard = new LinkedHashMap<>();
    for (CancelMarker marker : markers) {
      listOf(byShard, new ShardOfTarget(marker.shard(), marker.subject().topic())).add(marker);
    }
    Map<MarkerPlace, List<CancelMarker>> byPlace = new LinkedHashMap<>();
    Map<MarkerPlace, List<CancelMarker>> byWindow = new LinkedHashMap<>();
    byShard.forEach((key, group) -> {
      long window = MarkerPlace.Window.startOf(key.shard().second());
      if (window < nearSecond || group.size() >= policy.limits().groupMarkers()) {
        listOf(byPlace, key.shard()).addAll(group);
      } else {
        listOf(byWindow, new MarkerPlace.Window(window, 0)).addAll(group);
      }
    });
    byWindow.forEach((window, group) -> {
      if (group.size() < MarkerPack.MIN_MARKERS) {
        group.forEach(marker -> listOf(byPlace, marker.shard()).add(marker));
      } else {
        byPlace.put(window, group);
      }
    });
    return byPlace;
  }

  private static <K> List<CancelMarker> listOf(Map<K, List<CancelMarker>> lists, K key) {
    return lists.computeIfAbsent(key, _ -> new ArrayList<>());
  }

  /**
   * A replica reads a window only once, after it has closed one of its seconds. A copy therefore
   * counts only if its whole window is still open after the write. Lanes do not matter, because
   * their readers read the window again.
   */
  private void checkWindowsAreOpen(List<MarkerPack> copies) {
    long earliest = Long.MAX_VALUE;
    for (MarkerPack copy : copies) {
      if (copy.place() instanceof MarkerPlace.Window window) {
        earliest = Math.min(earliest, window.start());
      }
    }
    if (earliest != Long.MAX_VALUE && store.readWatermarks().ofAll() > earliest) {
      throw new ServiceUnavailableException("A window was closed during the move.");
    }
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
}
