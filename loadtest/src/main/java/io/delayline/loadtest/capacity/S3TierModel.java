package io.delayline.loadtest.capacity;

import static io.delayline.runtime.Tuning.MAX_SLICE_MEMORY;
import static io.delayline.runtime.Tuning.OBJECT_FOOTPRINT;
import static io.delayline.runtime.Tuning.SLICE_FOOTPRINT;
import static io.delayline.runtime.Tuning.WINDOW_FOOTPRINT;

import io.delayline.feature.tier.RegroupingEstimate;
import io.delayline.feature.tier.RetentionClass;
import io.delayline.model.Route;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.Tuning;
import java.util.Optional;

/**
 * Models the S3 tier for a steady flow of parked records. See docs/maintainer/features.md for the
 * terms.
 *
 * @param perSecond parked records of all replicas; positive
 */
record S3TierModel(RecordSizeModel size, DelayRange delays, double perSecond, int replicas) {
  static final double WINDOW_SECONDS = Route.MAX_DELAY_SECONDS / 3.0;

  /**
   * The traffic per second that moves records from their slices to the delay queue.
   *
   * @param queries table queries that find reference rows
   * @param messages SQS messages of references
   * @param visibleTogether bundles that are sent in one call and are due in the same second
   */
  record SlicePromotion(
      double queries,
      double readUnits,
      double messages,
      WriteCallRates sends,
      double visibleTogether) {}

  /**
   * Makes the relay's choice between slices per window, mixed slices and inline rows.
   *
   * @param inlineUnits write units per record with inline rows, including any deletes
   * @param shards limits the number of stripes
   * @return empty if inline rows are cheapest
   */
  Optional<S3TierUsagePerRecord> choose(double inlineUnits, int shards, PriceList prices) {
    double flush =
        new SteadyStateModel.BatchingModel(size, replicas, 1)
            .forParking()
            .recordsPerFlush(perSecond);
    double seconds = (flush - 1) * replicas / perSecond;
    double classes = delays.retentionClasses(flush);
    double puts = Math.max(classes, groups(flush, OBJECT_FOOTPRINT)) / flush;
    double byWindow = slices(flush, seconds) / flush;

    // A replica predicts the regrouping from its own records only. Costs are per million records.
    double sample =
        Math.max(
            flush,
            Math.min(perSecond / replicas * WINDOW_SECONDS, size.recordsIn(MAX_SLICE_MEMORY)));
    double predicted = slices(sample, sample * replicas / perSecond) / sample;
    double load = perSecond / replicas * WINDOW_SECONDS / size.recordsIn(MAX_SLICE_MEMORY);
    var estimate = new RegroupingEstimate(predicted, load, true);
    int stripes = estimate.stripes(flush / classes, shards);
    double mixed = stripes * Math.max(classes, groups(flush / stripes, SLICE_FOOTPRINT)) / flush;
    double slicePrice = prices.usd(UnitPrice.WRITE) + prices.usd(UnitPrice.S3GET);
    double dayPrice = 1e6 * size.bytes() / PriceList.GB * UnitPrice.S3STORAGE.usd() / 30;
    double objectCost =
        puts
                * (prices.usd(UnitPrice.S3PUT)
                    + S3TierUsagePerRecord.REQUESTS_PER_MESSAGE * prices.usd(UnitPrice.SQS))
            + dayPrice * RetentionClass.ALL.getFirst().days();
    double windowCost = byWindow * slicePrice;
    double mixedCost = (mixed + predicted) * slicePrice + dayPrice * delays.retentionDays();
    if (inlineUnits * prices.usd(UnitPrice.WRITE) <= objectCost + Math.min(windowCost, mixedCost)) {
      return Optional.empty();
    }
    return Optional.of(
        mixedCost < windowCost
            ? regrouped(puts, mixed, estimate.isLight() ? 2 : 1, stripes)
            : new S3TierUsagePerRecord(puts, byWindow, 0, 0, seconds));
  }

  /**
   * The mixed slices that all replicas write for one stripe during these windows are regrouped
   * together, as far as memory allows.
   */
  private S3TierUsagePerRecord regrouped(
      double intakePuts, double mixedSlices, int windows, int stripes) {
    double arrived = Math.max(1, perSecond * windows * WINDOW_SECONDS / stripes);
    double records =
        arrived
            / Math.max(
                groups(arrived, MAX_SLICE_MEMORY),
                Math.ceil(arrived * mixedSlices / Tuning.MESSAGE_SLICES));
    double seconds = records * stripes / perSecond;
    double groups = groups(records, OBJECT_FOOTPRINT);
    double objects = groups + delays.retentionClasses(records) - 1;
    double slices = Math.min(records, slices(records * stripes, seconds) / stripes + groups - 1);
    return new S3TierUsagePerRecord(
        intakePuts + objects / records, slices / records, mixedSlices, 1 / records, seconds);
  }

  /**
   * Each shard joins its slices of a window into messages, and only the records of one message
   * share bundles.
   */
  SlicePromotion promotion(S3TierUsagePerRecord usage, int shards) {
    double due = perSecond * WINDOW_SECONDS;
    boolean areSmall = size.footprint() / usage.windowSlices() <= Tuning.SMALL_SLICE_FOOTPRINT;
    double usedShards = occupied(due * usage.windowSlices(), areSmall ? 1 : shards);
    double perShard = due / usedShards;
    double capacity =
        Math.min(size.recordsIn(WINDOW_FOOTPRINT), Tuning.MESSAGE_SLICES / usage.windowSlices());
    double full = Math.min(perShard, capacity);
    PoissonBuckets message = bySecond(usage, full);
    double rest = perShard % full;
    double bundles =
        Math.floor(perShard / full) * message.bundles()
            + (rest > 0 ? bySecond(usage, rest).bundles() : 0);
    double messages = Math.ceil(perShard / full);
    double calls = messages * Math.ceil(bundles / messages / DelayQueue.MAX_BATCH);
    double units = Math.ceil(perShard * usage.rowBytes() / RecordSizeModel.READ_UNIT_BYTES);
    double queries = usedShards / WINDOW_SECONDS;
    return new SlicePromotion(
        queries,
        queries * units,
        queries * messages + perSecond * usage.regroupings(),
        new WriteCallRates(
            perSecond,
            queries * bundles,
            queries * Math.min(bundles, calls),
            size.bundleBytes(perShard / bundles)),
        message.bundles() / message.nonEmptyBuckets());
  }

  /** Spreads the records of one message over the seconds that its slices cover. */
  private PoissonBuckets bySecond(S3TierUsagePerRecord usage, double records) {
    double covered =
        delays.distinct() == 0 ? 1 : Math.min(1, (1 + usage.arrivalSeconds()) / WINDOW_SECONDS);
    double slices = Math.max(1, records * usage.windowSlices());
    return new PoissonBuckets(
        records, WINDOW_SECONDS * (1 - Math.pow(1 - covered, slices)), size.maxRecordsPerBundle());
  }

  /** The window slices for records that arrived within the given time. */
  private double slices(double records, double arrivalSeconds) {
    double windows = occupied(records, delays.windows(arrivalSeconds, WINDOW_SECONDS));
    return Math.min(records, windows * groups(records / windows, SLICE_FOOTPRINT));
  }

  private double groups(double records, long footprint) {
    return Math.min(records, Math.ceil(records / size.recordsIn(footprint)));
  }

  /** The expected number of buckets that randomly placed items occupy. */
  private static double occupied(double items, double buckets) {
    return Math.min(items, buckets * (1 - Math.pow(1 - 1 / buckets, items)));
  }
}
