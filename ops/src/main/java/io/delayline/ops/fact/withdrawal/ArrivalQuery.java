package io.delayline.ops.fact.withdrawal;

import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.check.CancelVerdict;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.Sleeper;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Tells the commands and the console whether a message will arrive. It adds the ends of series and
 * the purges to the {@link CancelVerdict}. It reads the cancel log and the purge rules at most
 * once, so use a new query to see later changes. Thread-safe.
 */
public final class ArrivalQuery {
  private final CancelStatusQuery markers;
  private final Optional<MarkerSnapshot> snapshot;
  private final SeriesStore series;
  private final InstantSource wall;
  private final Supplier<KnownPurges> purges;

  /**
   * @param snapshot lets thousands of messages share their reads, as far as their markers fit it
   */
  public ArrivalQuery(
      MarkerStore markers,
      Optional<MarkerSnapshot> snapshot,
      SeriesStore series,
      PurgeStore purges,
      InstantSource wall) {
    this.wall = wall;
    this.markers = new CancelStatusQuery(markers, Sleeper::real);
    this.snapshot = snapshot;
    this.series = series;
    this.purges = once(() -> KnownPurges.read(purges::read));
  }

  /** Returns a supplier that reads at most once. */
  public static <T> Supplier<T> once(Supplier<T> read) {
    Map<Boolean, T> cache = new ConcurrentHashMap<>();
    return () -> cache.computeIfAbsent(true, _ -> read.get());
  }

  /** Returns the key, the position and the kind of a record's message. */
  public static IndexedMessage identify(DelayedMessage message) {
    return new IndexedMessage(
        CancelKey.of(message), RecordPosition.of(message.source()), Occurrence.is(message));
  }

  /** Returns whether a stored message, which no replica has checked yet, will be delivered. */
  public boolean willArrive(DelayedMessage stored) {
    return !isPurged(stored) && !isCancelled(stored, true);
  }

  public boolean isPurged(DelayedMessage message) {
    return purges().rules().find(message).isPresent();
  }

  /**
   * Returns whether a stored message is cancelled, or its series has ended before it.
   *
   * @param isWaiting false if a replica may have checked the message already
   */
  public boolean isCancelled(DelayedMessage stored, boolean isWaiting) {
    IndexedMessage message = identify(stored);
    Instant due = stored.due();
    // A replica also drops an occurrence whose series has no entry.
    boolean isRefused =
        message.series()
            && seriesOf(message)
                .filter(state ->
                    isWaiting ? state.mayDeliver(due, wall.instant()) : !state.endedBefore(due))
                .isEmpty();
    return isRefused || (stored.hasProducerId() && hasCancel(message));
  }

  /** Like the other method, for a message that may be long past, with its entry expired. */
  public boolean isCancelled(IndexedMessage message) {
    return (message.series()
            && seriesOf(message).filter(state -> state.endedBefore(message.due())).isPresent())
        || hasCancel(message);
  }

  /** Returns whether a marker suppresses the message, whatever the state of its series is. */
  public boolean hasCancel(IndexedMessage message) {
    CancelVerdict verdict =
        snapshot.map(each -> each.verdict(message)).orElse(CancelVerdict.UNKNOWN);
    return verdict == CancelVerdict.UNKNOWN
        ? message.isCancelled(markers)
        : verdict.preventsDelivery();
  }

  private Optional<SeriesState> seriesOf(IndexedMessage occurrence) {
    return series.state(
        SeriesStore.entryAt(IndexKey.ofOccurrence(occurrence.subject()), occurrence.position()));
  }

  /** Returns the stored markers. */
  public CancelStatusQuery markers() {
    return markers;
  }

  public KnownPurges purges() {
    return purges.get();
  }

  public WriteOrder writeOrder() {
    return snapshot.map(MarkerSnapshot::order).orElseGet(markers::writeOrder);
  }
}
