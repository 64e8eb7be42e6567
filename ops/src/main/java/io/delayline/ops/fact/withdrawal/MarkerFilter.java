package io.delayline.ops.fact.withdrawal;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.log.CancelLog;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.ops.fact.stored.SeriesPages;
import io.delayline.ops.fact.stored.TableScanner;
import io.delayline.ops.source.table.Table;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Tells which messages may have a marker, from one scan of the table. Thread-safe. */
final class MarkerFilter {
  /** 8 MiB. With a million markers, 1.5 % of the other messages are looked up in vain. */
  private static final int BITS = 1 << 26;

  /** The hashes of the markers' subjects. */
  private final BitSet subjects = new BitSet(BITS);

  /** The markers' due times, for the ids of the running series. */
  private final Map<IndexKey, Set<Instant>> bySeries = new HashMap<>();

  /** Ticks may have moved the markers of earlier due times during the scan. */
  private final Instant completeFrom;

  /** Reads the log first, because a scan can miss a marker that leaves the log meanwhile. */
  MarkerFilter(Table table, InstantSource wall, Duration tickPeriod) {
    BitSet seriesIds = runningSeries(table.stores().idIndex());
    Consumer<ScannedItem> visitor =
        item -> {
          if (item instanceof ScannedItem.Marker(CancelMarker marker, _)) {
            add(marker.subject(), seriesIds);
          }
        };
    for (MarkerPlace log : MarkerPlace.Log.all()) {
      MarkerRange.all(log)
          .readAll(
              table.stores().markerStore(), page -> ScannedItem.Marker.forEachIn(page, visitor));
    }
    new TableScanner(table.maintenance()).scan(BundleReader.MAX_CONCURRENT_SLICES, visitor);
    Duration near = tickPeriod.multipliedBy(CancelLog.NEAR_TICKS + 1);
    this.completeFrom = wall.instant().plus(near).plusSeconds(MarkerPlace.Window.SECONDS);
  }

  private static BitSet runningSeries(SeriesStore index) {
    var ids = new BitSet();
    SeriesPages.forEach(
        index, Optional.empty(), page -> page.forEach(entry -> ids.set(bit(entry.key()))));
    return ids;
  }

  private synchronized void add(CancelKey subject, BitSet seriesIds) {
    subjects.set(bit(subject));
    IndexKey series = IndexKey.ofOccurrence(subject);
    if (seriesIds.get(bit(series))) {
      bySeries.computeIfAbsent(series, _ -> new HashSet<>()).add(subject.id().due());
    }
  }

  boolean mayHaveMarker(DelayedMessage message) {
    return message.due().isBefore(completeFrom) || subjects.get(bit(CancelKey.of(message)));
  }

  Set<Instant> markedTimes(IndexKey series) {
    return bySeries.getOrDefault(series, Set.of());
  }

  private static int bit(Object subject) {
    return subject.hashCode() & (BITS - 1);
  }
}
