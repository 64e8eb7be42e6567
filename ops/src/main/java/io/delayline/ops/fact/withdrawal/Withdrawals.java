package io.delayline.ops.fact.withdrawal;

import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.check.CancelVerdict;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.source.table.Table;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells which markers, purges and ends of series keep a message from arriving. It connects on first
 * use, and keeps the cancel log and the purge rules that it has read until {@link #renew}.
 *
 * <p>There are two readers of markers. {@link CancelStatusQuery} always answers, and evicts to stay
 * within its memory. {@link MarkerSnapshot} lets messages in any order share their reads, and so
 * evicts nothing. What does not fit it is left to the first reader. Thread-safe.
 */
public final class Withdrawals {
  private static final int SNAPSHOT_HEAP_DIVISOR = 6;

  /** So many messages of a listing get a lookup each, before further ones share their reads. */
  private static final int SINGLE_LOOKUPS = 500;

  /** A replica can still deliver a message for so long after its purge. */
  private static final Duration PURGE_DELAY = Duration.ofSeconds(10);

  private final Table table;
  private final InstantSource wall;
  private final long snapshotBytes;
  private final Supplier<Sleeper> sleepers;
  private final boolean sharesAllReads;

  /** Is present in a listing. */
  private final Optional<Supplier<MarkerFilter>> filter;

  private final AtomicLong listed = new AtomicLong();
  private volatile boolean mayScan;
  private volatile Reads reads;

  /** What was read since the last renewal. */
  private final class Reads {
    final Lazy<CancelStatusQuery> markers =
        new Lazy<>(() -> new CancelStatusQuery(store(), sleepers));
    final Lazy<MarkerSnapshot> snapshot =
        new Lazy<>(() ->
            new MarkerSnapshot(store()::read, store()::readTopicLogs, snapshotBytes, sleepers));
    final Lazy<Watermarks> watermarks = new Lazy<>(() -> store().readWatermarks());
    final Lazy<KnownPurges> purges =
        new Lazy<>(() -> KnownPurges.read(table.stores().purges()::read));
  }

  private Withdrawals(
      Table table,
      InstantSource wall,
      long snapshotBytes,
      Supplier<Sleeper> sleepers,
      boolean sharesAllReads,
      Optional<Supplier<MarkerFilter>> filter) {
    this.table = table;
    this.wall = wall;
    this.snapshotBytes = snapshotBytes;
    this.sleepers = sleepers;
    this.sharesAllReads = sharesAllReads;
    this.filter = filter;
    this.reads = new Reads();
  }

  /** For one page or one poll. Each message gets its own lookup. */
  public static Withdrawals forFew(Table table, InstantSource wall) {
    return new Withdrawals(table, wall, heapShare(), Sleeper::real, false, Optional.empty());
  }

  /** For thousands of messages, which share their reads. */
  public static Withdrawals forMany(Table table, InstantSource wall) {
    return forMany(table, wall, heapShare(), Sleeper::real);
  }

  /** Like the other method, with so many bytes for the shared reads. */
  public static Withdrawals forMany(
      Table table, InstantSource wall, long bytes, Supplier<Sleeper> sleepers) {
    return new Withdrawals(table, wall, bytes, sleepers, true, Optional.empty());
  }

  /**
   * For an unknown number of messages. The first get a lookup each, and further ones share their
   * reads.
   *
   * @param tickPeriod the replicas' setting
   */
  public static Withdrawals forListing(Table table, InstantSource wall, Duration tickPeriod) {
    Supplier<MarkerFilter> filter = new Lazy<>(() -> new MarkerFilter(table, wall, tickPeriod));
    return new Withdrawals(table, wall, heapShare(), Sleeper::real, false, Optional.of(filter));
  }

  private static long heapShare() {
    return Runtime.getRuntime().maxMemory() / SNAPSHOT_HEAP_DIVISOR;
  }

  /** Makes later lookups see all cancels and purges up to now. No lookup may be under way. */
  public void renew() {
    reads = new Reads();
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
   * Returns whether a purge has certainly kept, or will keep, an entry's message or every
   * occurrence from arriving. The message may be long past, so ended rules count too.
   */
  public boolean isPurged(IndexEntry entry) {
    if (entry.scheduled().isEmpty()) {
      return false;
    }
    PurgeRules purges = purges().rules();
    return Stream.concat(purges.rules().stream(), purges.ended().stream())
        .anyMatch(rule ->
            rule.covers(entry.key().topic(), entry.position().timestamp(), entry.due())
                && entry.due().isAfter(rule.createdAt().plus(PURGE_DELAY))
                && (!entry.isSeries() || purges.rules().contains(rule)));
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
    return isRefused || (needsLookup(stored) && hasCancel(message, sharesNextLookup(message)));
  }

  private boolean sharesNextLookup(IndexedMessage message) {
    return sharesAllReads
        || (filter.isPresent() && !message.series() && listed.incrementAndGet() > SINGLE_LOOKUPS);
  }

  /** Like the other method, for a message that may be long past, with its entry expired. */
  public boolean isCancelled(IndexedMessage message) {
    return (message.series()
            && seriesOf(message).filter(state -> state.endedBefore(message.due())).isPresent())
        || hasCancel(message);
  }

  /** Returns whether a marker suppresses the message, whatever the state of its series is. */
  public boolean hasCancel(IndexedMessage message) {
    return hasCancel(message, sharesAllReads || filter.isPresent());
  }

  private boolean hasCancel(IndexedMessage message, boolean shares) {
    CancelStatusQuery markers = markers();
    CancelVerdict verdict = shares ? reads.snapshot.get().verdict(message) : CancelVerdict.UNKNOWN;
    return verdict == CancelVerdict.UNKNOWN
        ? message.isCancelled(markers)
        : verdict.preventsDelivery();
  }

  /**
   * Returns whether the shared reads alone show a decided cancel of a single message. It misses the
   * markers that do not fit their memory, and is false for every occurrence.
   */
  public boolean isKnownCancelled(DelayedMessage message) {
    return !Occurrence.is(message) && reads.snapshot.get().cancels(message);
  }

  /**
   * Lets a long listing scan the table for the markers, and then look up only the messages that may
   * have one. Messages with scattered due times share too few reads.
   */
  public void allowScan() {
    mayScan = true;
  }

  /** Returns false if {@link #willArrive} reads no markers for this message. */
  public boolean needsLookup(DelayedMessage message) {
    boolean isFiltered = mayScan && listed.get() >= SINGLE_LOOKUPS && !Occurrence.is(message);
    return message.hasProducerId()
        && (!isFiltered || filter.orElseThrow().get().mayHaveMarker(message));
  }

  /** Returns the due times of a running series' markers. Only for a listing, which then scans. */
  public Set<Instant> markedTimes(IndexKey series) {
    return filter.orElseThrow().get().markedTimes(series);
  }

  /** Returns a target's cancel watermark. Later lookups see all markers of earlier seconds. */
  public long cancelWatermark(String target) {
    if (sharesAllReads) {
      return reads.watermarks.get().of(target);
    }
    long watermark = store().readWatermarks().of(target);
    renew();
    return watermark;
  }

  /** Returns the stored markers. */
  public CancelStatusQuery markers() {
    if (sharesAllReads) {
      reads.watermarks.get(); // They must be older than every marker that is read.
    }
    return reads.markers.get();
  }

  public KnownPurges purges() {
    return reads.purges.get();
  }

  public WriteOrder writeOrder() {
    return sharesAllReads ? reads.snapshot.get().order() : markers().writeOrder();
  }

  private Optional<SeriesState> seriesOf(IndexedMessage occurrence) {
    IndexKey id = IndexKey.ofOccurrence(occurrence.subject());
    return table.stores().idIndex().state(SeriesStore.entryAt(id, occurrence.position()));
  }

  private MarkerStore store() {
    return table.stores().markerStore();
  }
}
