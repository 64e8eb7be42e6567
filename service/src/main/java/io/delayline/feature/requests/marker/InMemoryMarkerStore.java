package io.delayline.feature.requests.marker;

import io.delayline.model.SendOutcome;
import io.delayline.order.DelayTopicLog;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps cancel markers in memory, for the test relay and tests. Nothing expires. Thread-safe. */
public class InMemoryMarkerStore implements MarkerStore {
  private record Item(CancelMarker marker, MarkerState state) {}

  private static final int PAGE_MARKERS = 4_000;

  private final NavigableMap<String, Item> items = new TreeMap<>();
  private final NavigableMap<String, MarkerPack> packs = new TreeMap<>();
  private final Map<String, DelayTopicLog> logs = new TreeMap<>();
  private Watermarks watermarks = Watermarks.NONE;

  @Override
  public synchronized MarkerState createIfAbsent(
      CancelMarker marker, MarkerState state, Instant expiresAt) {
    return items.computeIfAbsent(keyOf(marker), _ -> new Item(marker, state)).state();
  }

  @Override
  public synchronized void putCancelled(CancelMarker marker, Instant expiresAt) {
    items.put(keyOf(marker), new Item(marker, MarkerState.CANCELLED));
  }

  @Override
  public synchronized List<SendOutcome> putAll(List<CancelMarker> markers, Duration retention) {
    markers.forEach(marker -> items.put(keyOf(marker), new Item(marker, MarkerState.ASKED)));
    return Collections.nCopies(markers.size(), SendOutcome.ACKNOWLEDGED);
  }

  @Override
  public synchronized MarkerState decide(CancelMarker marker, MarkerState decision) {
    Item item =
        items.computeIfPresent(
            keyOf(marker),
            (_, old) -> old.state() == MarkerState.ASKED ? new Item(old.marker(), decision) : old);
    return item == null ? MarkerState.TOO_LATE : item.state();
  }

  @Override
  public synchronized MarkerPage read(MarkerRange range) {
    List<Item> found = select(items, range).limit(PAGE_MARKERS).toList();
    return found.size() < PAGE_MARKERS
        ? new MarkerPage(states(found.stream()), select(packs, range).toList(), Optional.empty())
        : new MarkerPage(
            states(found.stream()),
            List.of(),
            Optional.of(range.continuedAfter(found.getLast().marker().sortKey())));
  }

  private static <T> Stream<T> select(NavigableMap<String, T> stored, MarkerRange range) {
    String from = range.after().map(sortKey -> sortKey + '\0').orElse(range.start());
    String to = range.below().orElse(range.start() + Character.MAX_VALUE);
    return stored.subMap(keyOf(range.place(), from), keyOf(range.place(), to)).values().stream();
  }

  @Override
  public synchronized List<SendOutcome> putPacks(List<MarkerPack> batch, Duration retention) {
    batch.forEach(pack -> packs.put(keyOf(pack.place(), pack.sortKey()), pack));
    return Collections.nCopies(batch.size(), SendOutcome.ACKNOWLEDGED);
  }

  @Override
  public synchronized MarkerState decidePack(MarkerPack pack, MarkerState decision) {
    MarkerPack stored =
        packs.computeIfPresent(
            keyOf(pack.place(), pack.sortKey()),
            (_, old) -> old.state() == MarkerState.ASKED ? old.withState(decision) : old);
    return stored == null ? MarkerState.TOO_LATE : stored.state();
  }

  @Override
  public synchronized List<SendOutcome> deletePacks(List<MarkerPack> batch) {
    batch.forEach(pack -> packs.remove(keyOf(pack.place(), pack.sortKey())));
    return Collections.nCopies(batch.size(), SendOutcome.ACKNOWLEDGED);
  }

  @Override
  public synchronized Watermarks readWatermarks() {
    return watermarks;
  }

  @Override
  public synchronized void raiseWatermark(Lane lane, long second) {
    watermarks = watermarks.raise(lane, second);
  }

  @Override
  public synchronized void raiseSkipped(long second) {
    watermarks = watermarks.skipUpTo(second);
  }

  @Override
  public synchronized void removeLane(Lane lane, long second) {
    watermarks = watermarks.without(lane, second);
  }

  @Override
  public synchronized List<DelayTopicLog> readTopicLogs() {
    return List.copyOf(logs.values());
  }

  @Override
  public synchronized void putTopicLog(DelayTopicLog log) {
    logs.put(log.topic(), log);
  }

  /** Returns a snapshot of all packs, sorted by key. */
  public synchronized List<MarkerPack> packs() {
    return List.copyOf(packs.values());
  }

  public synchronized int size() {
    return items.size();
  }

  private static Map<CancelMarker, MarkerState> states(Stream<Item> found) {
    Map<CancelMarker, MarkerState> states = new LinkedHashMap<>();
    found.forEach(item -> states.put(item.marker(), item.state()));
    return states;
  }

  private static String keyOf(CancelMarker marker) {
    return keyOf(marker.shard(), marker.sortKey());
  }

  private static String keyOf(MarkerPlace place, String sortKey) {
    return place.partitionKey() + " " + sortKey;
  }
}
