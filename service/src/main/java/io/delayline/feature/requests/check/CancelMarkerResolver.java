package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Resolves the markers of a closed second into effective cancellations. */
public record CancelMarkerResolver(MarkerStore store) {
  /** Decides the packs of a page, and keeps those of its single markers that are in effect. */
  MarkerPage decide(MarkerPage page) {
    Map<CancelMarker, MarkerState> markers = new LinkedHashMap<>();
    resolve(page).forEach(marker -> markers.put(marker, MarkerState.CANCELLED));
    return new MarkerPage(markers, page.packs().stream().map(this::decide).toList(), page.next());
  }

  /** Sets an undecided pack to {@code TOO_LATE}, unless its writer decides it first. */
  public MarkerPack decide(MarkerPack pack) {
    return pack.state() == MarkerState.ASKED
        ? pack.withState(store.decidePack(pack, MarkerState.TOO_LATE))
        : pack;
  }

  /**
   * Returns the single markers of a page that are in effect. Undecided markers are set to {@code
   * TOO_LATE}, unless the cancelling replica decides them first.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the table is unavailable
   */
  List<CancelMarker> resolve(MarkerPage page) {
    Map<CancelMarker, MarkerState> markers = page.markers();
    // A request that was retried leaves markers behind whose decision would change nothing.
    Set<CancelMarker> covered =
        markers.keySet().stream()
            .filter(marker -> markers.get(marker) == MarkerState.CANCELLED)
            .map(CancelMarker::withoutTag)
            .collect(Collectors.toSet());
    List<CancelMarker> effective = new ArrayList<>();
    markers.forEach((marker, state) -> {
      boolean mustDecide = state == MarkerState.ASKED && !covered.contains(marker.withoutTag());
      MarkerState finalState = mustDecide ? store.decide(marker, MarkerState.TOO_LATE) : state;
      if (finalState == MarkerState.CANCELLED) {
        effective.add(marker);
      }
    });
    return effective;
  }

  /** Reads the single markers of one key, whatever their states are. */
  List<CancelMarker> readInAnyState(CancelKey subject) {
    List<CancelMarker> stored = new ArrayList<>();
    MarkerRange.ofSubject(subject).readAll(store, page -> stored.addAll(page.markers().keySet()));
    return stored;
  }

  /** Reads the single markers of one key that are in effect, and decides none. */
  public CancelledMessages readCancelled(CancelKey subject) {
    Map<CancelMarker, MarkerState> stored = new LinkedHashMap<>();
    MarkerRange.ofSubject(subject).readAll(store, page -> stored.putAll(page.markers()));
    stored.values().removeIf(state -> state != MarkerState.CANCELLED);
    return CancelledMessages.of(subject, List.copyOf(stored.keySet()), store);
  }

  /** Reads and resolves the single markers of one key. */
  List<CancelMarker> resolve(CancelKey subject) {
    List<CancelMarker> effective = new ArrayList<>();
    MarkerRange.ofSubject(subject).readAll(store, page -> effective.addAll(resolve(page)));
    return effective;
  }
}
