package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.CapacityNumberFormat.count;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.number;

import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.relay.queue.DeadlineBatcher;
import io.delayline.runtime.Tuning;
import java.util.ArrayList;
import java.util.List;

/**
 * Models the table units and the storage for the id index and the cancel markers. Each cancel finds
 * one message and is in time. {@code IdCostModelTest} compares the units with a simulated replica.
 */
record IdCostModel(SteadyLoad load, int replicas, CancelLogModel log) {
  private static final String INDEX = "index";
  private static final String MARKERS = "markers";

  /** An index entry for a UUID, including {@link #OVERHEAD_BYTES}. */
  private static final double ENTRY_BYTES = 280;

  /** A single marker for a UUID, without {@link #OVERHEAD_BYTES}. */
  private static final double MARKER_BYTES = 290;

  /** The tag of a marker that is written in a batch, which is stored twice. */
  private static final double TAG_BYTES = 34;

  private static final double WRITES_PER_MARKER = 2;

  /** DynamoDB adds these bytes to an item's storage, but not to its reads and writes. */
  private static final double OVERHEAD_BYTES = 100;

  /** A delivering replica closes three seconds at a time. */
  private static final double CLOSINGS_PER_SECOND = 1 / 3.0;

  /** After a closing, a replica looks for packs in the log. It reads each window once. */
  private static final double QUERIES_PER_CLOSING = MarkerPlace.SHARDS;

  /** A tick looks in the log and in three windows. */
  static final double TICK_QUERIES_PER_SECOND =
      4 * MarkerPlace.SHARDS / DefaultSettings.TICK_SECONDS;

  /**
   * The time between the starts of two watermark reads, which a replica's concurrent cancels share.
   */
  private static final double SHARED_READ_SECONDS = 0.01;

  IdCostModel(SteadyLoad load, int replicas) {
    this(load, replicas, CancelLogModel.of(load, replicas));
  }

  List<BillItem> lines(PriceList prices) {
    List<BillItem> lines = new ArrayList<>();
    if (load.indexedPerSecond() > 0) {
      lines.addAll(index(prices));
    }
    if (load.withIdPerSecond() > 0) {
      lines.addAll(List.of(markerWrites(prices), markerReads(prices), markerStorage(prices)));
    }
    return lines;
  }

  /** The bytes per second to and from the table. */
  double traffic() {
    double packs = 2 * log.movedBytes() + log.seconds().bytes() * (1 + replicas);
    return ENTRY_BYTES * entries()
        + MARKER_BYTES * singles() * (WRITES_PER_MARKER + replicas)
        + NetworkRoute.BASE64_RATIO * packs;
  }

  private double entries() {
    return load.indexedPerSecond() + load.cancelsByIdPerSecond();
  }

  private List<BillItem> index(PriceList prices) {
    double records = load.indexedPerSecond();
    double cancels = load.cancelsByIdPerSecond();
    String formula = "%s records/s + %s cancels/s".formatted(number(records), number(cancels));
    return List.of(
        prices.monthly(UnitPrice.WRITE, INDEX, entries(), formula),
        prices.monthly(UnitPrice.READ, INDEX, entries(), formula),
        prices.stored(
            UnitPrice.STORAGE,
            INDEX,
            entries() * ENTRY_BYTES,
            DefaultSettings.TTL_GRACE_DAYS + delayDays() * records / entries(),
            "entries"));
  }

  private BillItem markerWrites(PriceList prices) {
    double singles = singles();
    return prices.monthly(
        UnitPrice.WRITE,
        MARKERS,
        singles * WRITES_PER_MARKER + log.writeUnits() + closings(),
        "%s single markers/s × %s%s, and the watermark"
            .formatted(number(singles), count(WRITES_PER_MARKER, "unit"), packWritesFormula()));
  }

  private String packWritesFormula() {
    return log.log().items() == 0
        ? ""
        : " + packs of %s units/s × 3 in the log, %s × 2 in windows and %s in seconds"
            .formatted(
                number(log.log().writeUnits()),
                number(log.windows().writeUnits()),
                number(log.seconds().writeUnits()));
  }

  /**
   * Every replica that delivers a message with an id reads all shards of that second. If one has
   * markers, it also reads the delay topics' logs, which order them.
   */
  private BillItem markerReads(PriceList prices) {
    double queries =
        replicas * MarkerPlace.SHARDS * -Math.expm1(-load.withIdPerSecond() / replicas);
    double shardBytes = secondBytes() / MarkerPlace.SHARDS;
    double units = Math.max(1, Math.ceil(shardBytes / RecordSizeModel.READ_UNIT_BYTES));
    double withMarkers = nonEmptyShards(load.cancelsPerSecond());
    double orders = queries * withMarkers / MarkerPlace.SHARDS;
    double moves =
        (closings() + windowReads()) * QUERIES_PER_CLOSING
            + TICK_QUERIES_PER_SECOND
            + log.movedBytes() / RecordSizeModel.READ_UNIT_BYTES;
    double checks = watermarkReads();
    return prices.monthly(
        UnitPrice.READ,
        MARKERS,
        queries * units + orders + checks + moves,
        "%s queries/s × %s + %s order and %s watermark reads/s + %s units/s of log and windows"
            .formatted(
                number(queries),
                count(units, "unit"),
                number(orders),
                number(checks),
                number(moves)));
  }

  private static double nonEmptyShards(double perSecond) {
    return new PoissonBuckets(perSecond, MarkerPlace.SHARDS, 1).nonEmptyBuckets();
  }

  /** Until it is due, a packed marker takes about as much space in its window as later. */
  private BillItem markerStorage(PriceList prices) {
    return prices.stored(
        UnitPrice.STORAGE,
        MARKERS,
        secondBytes() + (singles() + log.seconds().items()) * OVERHEAD_BYTES,
        DefaultSettings.KEPT_AFTER_DUE_DAYS + delayDays(),
        "markers");
  }

  /** The markers per second that have an item of their own. */
  private double singles() {
    return Math.max(0, load.cancelsPerSecond() - log.log().markers());
  }

  /**
   * The single markers per second that are written in batches. Markers that are offered to the log
   * are never batched.
   */
  private double batched() {
    return load.cancelsByIdPerSecond() * (1 - CancelLogModel.offeredShare(load));
  }

  /** The size of the items under the keys of one due second. */
  private double secondBytes() {
    return singles() * MARKER_BYTES + batched() * TAG_BYTES + log.seconds().bytes();
  }

  private double closings() {
    return Math.min(load.withIdPerSecond(), replicas * CLOSINGS_PER_SECOND);
  }

  /** The watermark is read after each pack, each batch of markers, and each other marker. */
  private double watermarkReads() {
    double batched = batched();
    double lingerSeconds = Tuning.MARKER_LINGER.toMillis() / 1e3;
    double batchSize = Math.min(1 + batched / replicas * lingerSeconds, DeadlineBatcher.MAX_WRITES);
    double callers = Math.max(0, singles() - batched) + batched / batchSize + log.log().items();
    double perInterval = callers / replicas * SHARED_READ_SECONDS;
    return callers / (perInterval + Math.exp(-perInterval));
  }

  private double delayDays() {
    double parked = load.parkedPerSecond();
    return parked / (parked + load.queuedPerSecond()) * load.parkedDelays().meanDays();
  }

  private double windowReads() {
    return Math.min(closings(), (double) replicas / MarkerPlace.Window.SECONDS);
  }
}
