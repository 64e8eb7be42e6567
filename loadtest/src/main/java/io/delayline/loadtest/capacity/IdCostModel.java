package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.CapacityNumberFormat.count;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.number;

import io.delayline.queue.DeadlineBatcher;
import io.delayline.runtime.Tuning;
import java.util.ArrayList;
import java.util.List;

/**
 * Models the table units and the storage for the id index and the cancel markers. Each cancel finds
 * one message and is in time. {@code IdCostModelTest} compares the units with a simulated replica.
 */
record IdCostModel(SteadyLoad load, int replicas) {
  private static final String INDEX = "index";
  private static final String MARKERS = "markers";

  /** An index entry or a marker for a UUID, including DynamoDB's 100 bytes per item. */
  private static final double ITEM_BYTES = 280;

  /** The tag of a marker for a cancel by id, which is stored twice. */
  private static final double TAG_BYTES = 34;

  private static final double WRITES_PER_MARKER = 2;
  private static final double MARKER_SHARDS = 4;

  /** A query is charged for a marker without these bytes. */
  private static final double OVERHEAD_BYTES = 100;

  private static final double READ_UNIT_BYTES = 4_096;

  /** A delivering replica raises the cancel watermark this often. */
  private static final double WATERMARK_WRITES_PER_SECOND = 0.5;

  /** A replica's concurrent cancels share their reads of the watermark. */
  private static final double MAX_WATERMARK_READS_PER_SECOND = 100;

  List<BillItem> lines(PriceList prices) {
    List<BillItem> lines = new ArrayList<>();
    if (load.indexedPerSecond() > 0) {
      lines.addAll(index(prices));
    }
    if (load.withIdPerSecond() > 0) {
      lines.addAll(markers(prices));
    }
    return lines;
  }

  /** The bytes per second to and from the table. */
  double traffic() {
    return ITEM_BYTES * (entries() + load.cancelsPerSecond() * (WRITES_PER_MARKER + replicas));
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
            entries() * ITEM_BYTES,
            DefaultSettings.TTL_GRACE_DAYS + delayDays() * records / entries(),
            "entries"));
  }

  /** Every replica that delivers a message with an id reads that second's markers in its shard. */
  private List<BillItem> markers(PriceList prices) {
    double cancels = load.cancelsPerSecond();
    double each = load.withIdPerSecond() / replicas;
    double queries = replicas * new PoissonBuckets(each, MARKER_SHARDS, 1).nonEmptyBuckets();
    double bytes = cancels * ITEM_BYTES + load.cancelsByIdPerSecond() * TAG_BYTES;
    double shardBytes = (bytes - cancels * OVERHEAD_BYTES) / MARKER_SHARDS;
    double units = Math.max(1, Math.ceil(shardBytes / READ_UNIT_BYTES));
    double checks = watermarkReads();
    return List.of(
        prices.monthly(
            UnitPrice.WRITE,
            MARKERS,
            cancels * WRITES_PER_MARKER + replicas * Math.min(each, WATERMARK_WRITES_PER_SECOND),
            "%s cancels/s × %s, and the watermark"
                .formatted(number(cancels), count(WRITES_PER_MARKER, "unit"))),
        prices.monthly(
            UnitPrice.READ,
            MARKERS,
            queries * units + checks,
            "%s queries/s × %s + %s watermark reads/s"
                .formatted(number(queries), count(units, "unit"), number(checks))),
        prices.stored(
            UnitPrice.STORAGE,
            MARKERS,
            bytes,
            DefaultSettings.KEPT_AFTER_DUE_DAYS + delayDays(),
            "markers"));
  }

  /** A cancel by due time reads the watermark, and so does each batch of cancels by id. */
  private double watermarkReads() {
    double byId = load.cancelsByIdPerSecond();
    double lingerSeconds = Tuning.MARKER_LINGER.toMillis() / 1e3;
    double batchSize = Math.min(1 + byId / replicas * lingerSeconds, DeadlineBatcher.MAX_WRITES);
    return Math.min(
        load.cancelsByDueTimePerSecond() + byId / batchSize,
        replicas * MAX_WATERMARK_READS_PER_SECOND);
  }

  private double delayDays() {
    double parked = load.parkedPerSecond();
    return parked / (parked + load.queuedPerSecond()) * load.parkedDelays().meanDays();
  }
}
