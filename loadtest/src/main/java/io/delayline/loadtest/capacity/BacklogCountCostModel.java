package io.delayline.loadtest.capacity;

import io.delayline.runtime.Tuning;

/** Models the table units per second for the backlog counts, which have one item per due hour. */
record BacklogCountCostModel(SteadyLoad load, int replicas) {
  private static final double MINUTE = 60;
  private static final double HOUR = 3_600;

  /** An eventually consistent read unit covers 8 KiB. */
  private static final double ITEMS_PER_READ_UNIT = 8;

  /**
   * A replica buffers an hour's counts for a share of their delay, and also makes early writes.
   * With the counts of cancels, an item takes two units.
   */
  double writeUnits() {
    double parked = load.parkedPerSecond() / replicas;
    double queued = load.queuedPerSecond() / replicas;
    double items = load.delays() == 0 ? hours() : Math.min(hours(), load.delays());
    double writes = flushes(queued, 0) + 1.0 / Tuning.BACKLOG_EARLY_WRITE_INTERVAL.toSeconds();
    for (int item = 0; item < items; item++) {
      writes += flushes(parked / items, (item + 0.5) / items * 2 * load.parkedForSeconds());
    }
    return replicas * Math.min(parked + queued, writes) * (load.cancelsPerSecond() > 0 ? 2 : 1);
  }

  /** Every replica reads all items once a minute. */
  double readUnits() {
    double items = Math.min(hours(), load.parkedPerSecond() * load.parkedForSeconds());
    return replicas * Math.max(1, items / ITEMS_PER_READ_UNIT) / MINUTE;
  }

  private double hours() {
    return Math.ceil(load.parkedDelays().to() / HOUR);
  }

  private static double flushes(double records, double delay) {
    double buffered = Math.clamp(delay / Tuning.BACKLOG_FLUSH_DIVISOR, MINUTE, HOUR);
    return records / (1 + records * buffered);
  }
}
