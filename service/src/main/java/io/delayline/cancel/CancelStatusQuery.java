package io.delayline.cancel;

import io.delayline.marker.CancelKey;
import io.delayline.marker.CancelMarker;
import io.delayline.marker.MarkerPage;
import io.delayline.marker.MarkerPlace;
import io.delayline.marker.MarkerRange;
import io.delayline.marker.MarkerShard;
import io.delayline.marker.MarkerState;
import io.delayline.marker.MarkerStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.Sleeper;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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

  /**
   * An effective cancel.
   *
   * @param due messages that are due in another millisecond are unaffected
   * @param upTo messages that were written after it are unaffected
   */
  public record Cancel(Instant due, RecordPosition upTo) {
    /**
     * Returns whether a due time that a user has given refers to this cancel. A whole second
     * matches every millisecond of that second.
     */
    public boolean matches(Instant given) {
      return due.equals(given) || due.truncatedTo(ChronoUnit.SECONDS).equals(given);
    }
  }

  private final MarkerStore store;
  private final Supplier<Sleeper> sleepers;
  private final Map<MarkerPlace, MarkerCache> log = new ConcurrentHashMap<>();
  private WindowPacks latest = new WindowPacks(-1, Map.of());

  public CancelStatusQuery(MarkerStore store, Supplier<Sleeper> sleepers) {
    this.store = store;
    this.sleepers = sleepers;
  }

  /**
   * Returns the latest effective cancel of this due time, or else of its second.
   *
   * @param topic the target topic
   * @throws io.delayline.model.ServiceUnavailableException if the table is unavailable
   */
  public Optional<Cancel> latestCancel(String topic, MessageId id) {
    var wanted = new CancelKey(topic, id);
    long second = id.due().getEpochSecond();
    List<Cancel> found = new ArrayList<>();
    Consumer<CancelMarker> collect =
        marker -> {
          if (!marker.isForSingleMessage() && marker.subject().equalsToTheSecond(wanted)) {
            found.add(new Cancel(marker.subject().due(), marker.position()));
          }
        };
    MarkerPlace.allOf(second)
        .forEach(place ->
            MarkerRange.all(place)
                .readAll(
                    store,
                    page -> {
                      cancelledIn(page).forEach(collect);
                      page.packs().forEach(pack -> pack.effectiveMarkers().forEach(collect));
                    }));
    return latest(found.stream().filter(cancel -> cancel.due().equals(id.due())))
        .or(() -> latest(found.stream()));
  }

  private Optional<Cancel> latest(Stream<Cancel> cancels) {
    return cancels.reduce((last, next) -> writeOrder().laterBy(Cancel::upTo).apply(last, next));
  }

  /**
   * Returns whether this exact message was cancelled.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the table is unavailable
   */
  public boolean isCancelled(DelayedMessage message) {
    return CancellationCheck.canBeCancelled(message)
        && isCancelled(CancelKey.of(message), RecordPosition.of(message.source()));
  }

  /** Like {@link #isCancelled(DelayedMessage)}, for a message from the id index. */
  public boolean isCancelled(CancelKey subject, RecordPosition position) {
    return cancelsOf(subject).contains(position);
  }

  /**
   * Returns the effective markers that cancel a message.
   *
   * @param message empty for the markers of all messages with this key
   */
  public List<CancelMarker> markersOf(CancelKey subject, Optional<RecordPosition> message) {
    CancelledMessages cancels = cancelsOf(subject);
    return cancels.markers().stream()
        .filter(marker -> message.stream().allMatch(position -> cancels.covers(marker, position)))
        .toList();
  }

  CancelledMessages cancelsOf(CancelKey subject) {
    MarkerShard key = subject.shard();
    Map<MarkerPlace, MarkerCache> window = windowOf(key.second());
    List<CancelMarker> found = new ArrayList<>();
    MarkerPlace.Log.all().forEach(place -> found.addAll(packed(log, place, subject)));
    MarkerPlace.Window.allOf(key.second())
        .forEach(place -> found.addAll(packed(window, place, subject)));
    found.addAll(packed(window, key, subject));
    MarkerRange.ofSubject(subject).readAll(store, page -> found.addAll(cancelledIn(page)));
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

  /** Reads the order of the records. */
  public WriteOrder writeOrder() {
    return new WriteOrder(store.readTopicLogs());
  }

  private static List<CancelMarker> cancelledIn(MarkerPage page) {
    return page.markers().keySet().stream()
        .filter(marker -> page.markers().get(marker) == MarkerState.CANCELLED)
        .toList();
  }
}
