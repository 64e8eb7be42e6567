package io.delayline.cancel;

import io.delayline.cancel.CancelMarker.MarkerState;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.runtime.Sleeper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Read-only lookup of cancellations for operator tools. Never decides or moves a marker. It reads
 * packs once, so use one instance for a page of messages, and a new one to see later cancels.
 * Thread-safe.
 */
public final class CancelStatusQuery {
  /**
   * The packs of a window and of its seconds. They are discarded together, because a marker that is
   * being moved is found only if its window is read before its second.
   */
  private record WindowPacks(long start, Map<MarkerPlace, MarkerCache> places) {}

  private final MarkerStore store;
  private final Supplier<Sleeper> sleepers;
  private final Map<MarkerPlace, MarkerCache> log = new ConcurrentHashMap<>();
  private WindowPacks latest = new WindowPacks(-1, Map.of());

  public CancelStatusQuery(MarkerStore store, Supplier<Sleeper> sleepers) {
    this.store = store;
    this.sleepers = sleepers;
  }

  /**
   * Returns the position of the latest effective cancel. Messages written after it are unaffected.
   *
   * @param topic the target topic
   * @param id its due time is matched to the second only
   * @throws io.delayline.model.ServiceUnavailableException if the table is unavailable
   */
  public Optional<RecordWriteOrder> latestCancel(String topic, MessageId id) {
    String wanted = withoutTime(new CancelKey(topic, id).encoded());
    long second = id.due().getEpochSecond();
    List<RecordWriteOrder> found = new ArrayList<>();
    Consumer<CancelMarker> collect =
        marker -> {
          if (marker.key().second() == second && withoutTime(marker.subject()).equals(wanted)) {
            found.add(marker.upTo());
          }
        };
    Stream.of(
            MarkerPlace.Log.all(), MarkerPlace.Window.allOf(second), CancelMarkerKey.allOf(second))
        .flatMap(List::stream)
        .forEach(place ->
            MarkerRange.all(place)
                .readAll(
                    store,
                    page -> {
                      cancelledIn(page).forEach(collect);
                      page.packs().forEach(pack -> pack.effectiveMarkers().forEach(collect));
                    }));
    return found.stream().reduce(RecordWriteOrder::later);
  }

  /**
   * Returns whether this exact message was cancelled.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the table is unavailable
   */
  public boolean isCancelled(DelayedMessage message) {
    return CancelMarkerReader.mustBeChecked(message, message.due())
        && isCancelled(CancelKey.of(message), RecordWriteOrder.of(message.source()));
  }

  /** Like {@link #isCancelled(DelayedMessage)}, for a message from the id index. */
  public boolean isCancelled(CancelKey subject, RecordWriteOrder position) {
    return cancelsOf(subject).contains(position);
  }

  CancelledMessages cancelsOf(CancelKey subject) {
    CancelMarkerKey key = subject.markerKey();
    Map<MarkerPlace, MarkerCache> window = windowOf(key.second());
    List<CancelMarker> found = new ArrayList<>();
    MarkerPlace.Log.all().forEach(place -> found.addAll(packed(log, place, subject)));
    MarkerPlace.Window.allOf(key.second())
        .forEach(place -> found.addAll(packed(window, place, subject)));
    found.addAll(packed(window, key, subject));
    MarkerRange.ofSubject(key, subject.encoded())
        .readAll(store, page -> found.addAll(cancelledIn(page)));
    return CancelledMessages.of(subject, found, store);
  }

  private synchronized Map<MarkerPlace, MarkerCache> windowOf(long second) {
    long start = MarkerPlace.Window.startOf(second);
    if (latest.start() != start) {
      latest = new WindowPacks(start, new ConcurrentHashMap<>());
    }
    return latest.places();
  }

  private List<CancelMarker> packed(
      Map<MarkerPlace, MarkerCache> caches, MarkerPlace place, CancelKey subject) {
    return caches
        .computeIfAbsent(
            place,
            _ -> new MarkerCache(store, MarkerRange.packsOf(place), _ -> List.of(), sleepers))
        .read(List.of(subject))
        .markersOf(subject);
  }

  /** Reads where offsets order the records. */
  public OffsetOrder offsetOrder() {
    return new OffsetOrder(store.readLogs());
  }

  private static List<CancelMarker> cancelledIn(MarkerPage page) {
    return page.markers().keySet().stream()
        .filter(marker -> page.markers().get(marker) == MarkerState.CANCELLED)
        .toList();
  }

  private static String withoutTime(String subject) {
    return subject.substring(subject.indexOf(' '));
  }
}
