package io.delayline.loadtest.capacity;

import io.delayline.model.Route;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.Tuning;

/**
 * The AWS traffic per second of a steady load.
 *
 * @param queued from intake to the delay queue
 * @param parked from intake to the table
 * @param writeUnits write units for the parked rows
 * @param promoted from the table to the delay queue
 * @param drain receives and deletes on the delay queue
 */
record SteadyStateModel(
    WriteCallRates queued,
    WriteCallRates parked,
    double writeUnits,
    WriteCallRates promoted,
    DrainCallRates drain) {
  static SteadyStateModel of(SteadyLoad load, FleetSize fleet, DesignAlternative design) {
    BatchingModel batching =
        new BatchingModel(load.size(), fleet.replicas(), design.maxRecordsPerBundle(load.size()));
    double seconds = load.dueSeconds(Route.MAX_DELAY_SECONDS);
    double keys = load.dueSeconds(2 * load.parkedForSeconds()) * fleet.shards();
    WriteCallRates queued = batching.of(load.queuedPerSecond(), seconds, DelayQueue.MAX_BATCH);
    WriteCallRates parked =
        batching.forParking().of(load.parkedPerSecond(), keys, ParkedStore.MAX_BATCH);
    WriteCallRates promoted = promoted(parked, load.size(), fleet.shards(), design);
    return new SteadyStateModel(
        queued,
        parked,
        batching.forParking().writeUnits(load.parkedPerSecond(), keys),
        promoted,
        DrainCallRates.of(queued, promoted, 1, fleet.replicas() * Tuning.RECEIVERS));
  }

  /**
   * Models batching at intake: a replica lingers for {@link Tuning#LONG_LINGER} after the first
   * record, then flushes.
   *
   * @param maxPerBundle the maximum number of records per bundle
   * @param flushRecords the number of records that ends the linger time early
   */
  record BatchingModel(
      RecordSizeModel size, int replicas, double maxPerBundle, double flushRecords) {
    BatchingModel(RecordSizeModel size, int replicas, double maxPerBundle) {
      this(size, replicas, maxPerBundle, Double.POSITIVE_INFINITY);
    }

    /** Adds the early flush that applies to parking. */
    BatchingModel forParking() {
      double byBytes = BurstModel.IN_FLIGHT_BYTES / size.footprint();
      double inFlight = Math.min(DefaultSettings.IN_FLIGHT_RECORDS, byBytes);
      return new BatchingModel(
          size,
          replicas,
          maxPerBundle,
          Math.ceil(inFlight / Tuning.PARKING_BUDGET_DIVISOR / Tuning.EARLY_FLUSH_DIVISOR));
    }

    /**
     * The traffic caused by storing {@code records} per second.
     *
     * @param buckets the number of due seconds, times shards if parked
     * @param batch the maximum number of bundles per call
     */
    WriteCallRates of(double records, double buckets, int batch) {
      double bundles = spread(records, buckets).bundles();
      double calls = flushesPerSecond(records) * Math.max(1, bundles / batch);
      double bytes = size.bundleBytes(recordsPerFlush(records) / bundles);
      return new WriteCallRates(records, flushesPerSecond(records) * bundles, calls, bytes);
    }

    /** Write units per second, with one row per bundle. */
    double writeUnits(double records, double buckets) {
      return flushesPerSecond(records) * spread(records, buckets).writeUnits(size);
    }

    private PoissonBuckets spread(double records, double buckets) {
      return new PoissonBuckets(recordsPerFlush(records), buckets, maxPerBundle);
    }

    double recordsPerFlush(double records) {
      return Math.min(flushRecords, 1 + records / replicas * Tuning.LONG_LINGER.toSeconds());
    }

    /** Summed over all replicas. */
    private double flushesPerSecond(double records) {
      return records / recordsPerFlush(records);
    }
  }

  /** Rows of one second and shard are joined, page by page. */
  private static WriteCallRates promoted(
      WriteCallRates parked, RecordSizeModel size, int shards, DesignAlternative design) {
    double row = parked.recordsPerBundle();
    PoissonBuckets joined =
        new PoissonBuckets(parked.records(), shards, design.maxRecordsPerMergedBundle(size, row));
    double bundles = Math.min(joined.bundles(), parked.bundles());
    double calls = Math.max(pages(parked, shards), bundles / DelayQueue.MAX_BATCH);
    double rows = bundles == 0 ? 1 : parked.bundles() / bundles;
    return new WriteCallRates(
        parked.records(), bundles, Math.min(bundles, calls), size.bundleBytes(row, rows));
  }

  /** Pages promoted per second; at least one per shard and minute. */
  static double pages(WriteCallRates parked, int shards) {
    double bytes = parked.bundles() * parked.bytes();
    double full = Math.max(parked.bundles() / Tuning.PAGE_ROWS, bytes / Tuning.PAGE_BYTES);
    return Math.max(full, shards / DefaultSettings.TICK_SECONDS);
  }
}
