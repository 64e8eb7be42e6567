package io.delayline.ops.fact.withdrawal;

import io.delayline.feature.requests.check.CancelVerdict;
import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.check.SingleFlight;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerIndex;
import io.delayline.feature.requests.marker.MarkerLevel;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.UnreadablePackException;
import io.delayline.model.DelayedMessage;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.Sleeper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the cancels of many messages, in any order. The snapshot reads each {@link MarkerPlace}
 * at most once, so it misses later cancels. It evicts nothing, because messages in random order
 * would then need one read each. Once its memory is full, further places remain unknown. Read-only
 * and thread-safe.
 */
public final class MarkerSnapshot {
  /** An estimate of the memory for a place, apart from its markers. */
  private static final int PLACE_BYTES = 128;

  /** An estimate of the memory for a decoded marker. */
  private static final int DECODED_BYTES = 256;

  /** A key with more markers is read completely, so that its messages can share the result. */
  private static final int FEW_MARKERS = 16;

  private static final int MAX_CONCURRENT_READS = 251;

  /** Shared by all places without markers. */
  private final Optional<MarkerIndex> noMarkers = Optional.of(new MarkerIndex());

  /** A value is empty if the place is too large or has an unreadable pack. */
  private final Map<MarkerPlace, Optional<MarkerIndex>> places = new ConcurrentHashMap<>();

  /** The keys with many markers, which are decoded once for all their messages. */
  private final Map<CancelKey, CancelledMessages> decodedKeys = new ConcurrentHashMap<>();

  private final Function<MarkerRange, MarkerPage> pages;
  private final Supplier<List<DelayTopicLog>> logs;
  private final List<SingleFlight> reads;
  private final SingleFlight orderRead;
  private final AtomicLong freeBytes;
  private volatile @Nullable WriteOrder order;

  /**
   * @param pages see {@link MarkerStore#read}
   * @param logs see {@link MarkerStore#readTopicLogs}
   * @param maxBytes the memory limit, which each running read can exceed by one page
   */
  public MarkerSnapshot(
      Function<MarkerRange, MarkerPage> pages,
      Supplier<List<DelayTopicLog>> logs,
      long maxBytes,
      Supplier<Sleeper> sleepers) {
    this.pages = pages;
    this.logs = logs;
    this.freeBytes = new AtomicLong(maxBytes);
    this.reads =
        Stream.generate(() -> new SingleFlight(sleepers)).limit(MAX_CONCURRENT_READS).toList();
    this.orderRead = new SingleFlight(sleepers);
  }

  /** Returns true only if a decided marker is known to suppress this single message. */
  public boolean cancels(DelayedMessage message) {
    var single = new IndexedMessage(CancelKey.of(message), RecordPosition.of(message.source()));
    return message.hasProducerId() && verdict(single) == CancelVerdict.CANCELLED;
  }

  /** Fetches the message's markers for {@link CancelVerdict#of}. */
  public CancelVerdict verdict(IndexedMessage message) {
    CancelKey subject = message.subject();
    RecordPosition position = message.position();
    if (!message.canBeCancelled()) {
      return CancelVerdict.NOT_CANCELLED;
    }
    CancelledMessages decoded = decodedKeys.get(subject);
    if (decoded != null) {
      return CancelVerdict.of(position, message.series(), decoded, null);
    }
    List<CancelMarker> markers = new ArrayList<>();
    MarkerShard shard = subject.shard();
    for (MarkerPlace place : MarkerLevel.inReadOrder(level -> level.placesOf(shard))) {
      Optional<MarkerIndex> index = indexOf(place);
      if (index.isEmpty()) {
        // A marker that could not be read might show that a known marker is only a repeat.
        return CancelVerdict.UNKNOWN;
      }
      if (!index.equals(noMarkers)) {
        markers.addAll(index.get().markersOf(subject));
        if (!message.series()
            && markers.size() <= FEW_MARKERS
            && markers.stream().anyMatch(own -> isFinal(own, position))) {
          break; // No other marker can change the verdict.
        }
      }
    }
    WriteOrder known = markers.isEmpty() ? WriteOrder.BY_TIMESTAMP : order();
    var cancels = new CancelledMessages(subject, markers, known);
    long bytes = (long) markers.size() * DECODED_BYTES;
    // Half of the free memory stays for the places.
    if (markers.size() > FEW_MARKERS
        && 2 * bytes <= freeBytes.get()
        && decodedKeys.putIfAbsent(subject, cancels) == null) {
      freeBytes.addAndGet(-bytes);
    }
    return CancelVerdict.of(position, message.series(), cancels, null);
  }

  private static boolean isFinal(CancelMarker marker, RecordPosition message) {
    return !marker.isByDueTime()
        && !(marker.scope() instanceof CancelMarker.Scope.UnknownOrder)
        && marker.position().equals(message);
  }

  public WriteOrder order() {
    orderRead.runUntil(() -> order != null, () -> order = new WriteOrder(logs.get()));
    return Objects.requireNonNull(order);
  }

  private Optional<MarkerIndex> indexOf(MarkerPlace place) {
    reads
        .get(Math.floorMod(place.hashCode(), reads.size()))
        .runUntil(
            () -> places.containsKey(place) || freeBytes.get() <= 0,
            () -> {
              places.put(place, read(place));
              freeBytes.addAndGet(-PLACE_BYTES);
            });
    return places.getOrDefault(place, Optional.empty());
  }

  private Optional<MarkerIndex> read(MarkerPlace place) {
    var index = new MarkerIndex();
    long reserved = 0;
    Optional<MarkerRange> unread = Optional.of(MarkerRange.all(place));
    try {
      while (unread.isPresent()) {
        MarkerPage page = pages.apply(unread.get());
        addEffectiveMarkers(page, index);
        long growth = index.bytes() - reserved;
        reserved += growth;
        if (freeBytes.addAndGet(-growth) < 0 && growth > 0) {
          return Optional.empty();
        }
        unread = page.next();
      }
      return reserved == 0 ? noMarkers : Optional.of(index);
    } catch (UnreadablePackException _) {
      return Optional.empty();
    } finally {
      if (unread.isPresent()) {
        freeBytes.addAndGet(reserved);
      }
    }
  }

  private static void addEffectiveMarkers(MarkerPage page, MarkerIndex index) {
    page.markers().entrySet().stream()
        .filter(marker -> marker.getValue() == MarkerState.CANCELLED)
        .forEach(marker -> index.add(marker.getKey()));
    page.packs().forEach(pack -> pack.effectiveMarkers().forEach(index::add));
  }
}
