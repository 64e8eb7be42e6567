package io.delayline.ops.query.pending;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.log.CancelLog;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.fact.withdrawal.ArrivalQuery;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tells whether messages are purged or cancelled. A few messages get a lookup each, and further
 * ones share their reads. Messages with scattered due times share little, so a listing that scans
 * the table also scans it for the markers, and then looks up only the messages that may have one.
 * Thread-safe.
 */
final class Withdrawals {

  private static final int SINGLE_LOOKUPS = 500;

  /** 8 MiB. With a million markers, 1.5 % of the other messages are looked up in vain. */
  private static final int FILTER_BITS = 1 << 26;

  /**
   * The hashes of the markers' subjects.
   *
   * @param bySeries the markers' due times, for the ids of the running series
   * @param completeFrom ticks may have moved the markers of earlier due times during the scan
   */
  private record MarkerFilter(
      BitSet bits, Map<IndexKey, Set<Instant>> bySeries, Instant completeFrom) {}

  private final PendingSources sources;
  private final AtomicLong lookups = new AtomicLong();
  private final Supplier<MarkerFilter> markers = ArrivalQuery.once(this::scanMarkers);
  private volatile boolean mayScan;

  Withdrawals(PendingSources sources) {
    this.sources = sources;
  }

  void allowScan() {
    mayScan = true;
  }

  boolean covers(DelayedMessage message) {
    if (sources.arrivals().isPurged(message)) {
      return true;
    } else if (!mayBeCancelled(message)) {
      return false;
    }
    boolean isSingle = lookups.incrementAndGet() <= SINGLE_LOOKUPS;
    return (isSingle ? sources.arrivals() : sources.sharedArrivals().get())
        .isCancelled(message, true);
  }

  /** Returns whether {@link #covers} must look the message up. */
  boolean mayBeCancelled(DelayedMessage message) {
    if (!message.hasProducerId() || !mayScan || lookups.get() < SINGLE_LOOKUPS) {
      return message.hasProducerId();
    }
    MarkerFilter filter = markers.get();
    return message.due().isBefore(filter.completeFrom())
        || filter.bits().get(bit(CancelKey.of(message)));
  }

  /** Scans the table for the markers, unless that has been done. */
  Set<Instant> markedTimes(IndexKey series) {
    return markers.get().bySeries().getOrDefault(series, Set.of());
  }

  /** Reads the log first, because a scan can miss a marker that leaves the log meanwhile. */
  private MarkerFilter scanMarkers() {
    var seriesIds = new BitSet();
    SeriesSearch.pages(
        sources, Optional.empty(), page -> page.forEach(entry -> seriesIds.set(bit(entry.key()))));
    var bits = new BitSet(FILTER_BITS);
    Map<IndexKey, Set<Instant>> bySeries = new HashMap<>();
    Consumer<ScannedItem> visitor =
        item -> {
          if (item instanceof ScannedItem.Marker(CancelMarker marker, _)) {
            synchronized (bits) {
              bits.set(bit(marker.subject()));
              IndexKey series = IndexKey.ofOccurrence(marker.subject());
              if (seriesIds.get(bit(series))) {
                bySeries
                    .computeIfAbsent(series, _ -> new HashSet<>())
                    .add(marker.subject().id().due());
              }
            }
          }
        };
    for (MarkerPlace log : MarkerPlace.Log.all()) {
      Optional<MarkerRange> unread = Optional.of(MarkerRange.all(log));
      while (unread.isPresent()) {
        MarkerPage page = sources.table().markerStore().read(unread.get());
        ScannedItem.Marker.forEachIn(page, visitor);
        unread = page.next();
      }
    }
    RowSearch.scan(sources.maintenance(), visitor);
    Duration near = sources.config().parking().tickPeriod().multipliedBy(CancelLog.NEAR_TICKS + 1);
    return new MarkerFilter(
        bits,
        bySeries,
        sources.wall().instant().plus(near).plusSeconds(MarkerPlace.Window.SECONDS));
  }

  private static int bit(Object subject) {
    return subject.hashCode() & (FILTER_BITS - 1);
  }
}
