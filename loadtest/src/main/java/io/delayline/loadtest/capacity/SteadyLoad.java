package io.delayline.loadtest.capacity;

import io.delayline.runtime.Tuning;

/**
 * A load with a constant average rate.
 *
 * @param perDay records per day
 * @param held the fraction due within 2 s, which waits in memory
 * @param queued the fraction due within 15 minutes; the rest is parked
 * @param parkedForSeconds the average delay of a parked record
 * @param delays the number of distinct delays per path; 0 if every record has its own
 * @param indexed the fraction that is written to the id index
 * @param cancelled the fraction that is cancelled: by id as far as records are indexed, and
 *     otherwise by due time
 * @param series occurrences of the same size, in addition to {@code perDay}
 */
record SteadyLoad(
    double perDay,
    double held,
    double queued,
    double parkedForSeconds,
    int delays,
    RecordSizeModel size,
    double indexed,
    double cancelled,
    SeriesLoad series) {
  /** The hours of a month, as AWS's calculator counts them. */
  static final double MONTH_HOURS = 730;

  static final double MONTH_SECONDS = MONTH_HOURS * 3600;

  static final double DAY_SECONDS = 86_400;

  SteadyLoad {
    if (delays < 0) {
      throw new IllegalArgumentException("--delays must not be negative.");
    }
    if (Math.min(indexed, cancelled) < 0 || Math.max(indexed, cancelled) > 1) {
      throw new IllegalArgumentException("--indexed and --cancelled must be between 0 and 100.");
    }
    if (perDay < 0 || held < 0 || queued < 0 || held + queued > 1 || parkedForSeconds <= 0) {
      throw new IllegalArgumentException(
          "--per-day, --held and --queued must not be negative, --held and --queued must not exceed"
              + " 100 % together, and --parked-for must be at least 1s.");
    }
  }

  SteadyLoad withSize(RecordSizeModel other) {
    return new SteadyLoad(
        perDay, held, queued, parkedForSeconds, delays, other, indexed, cancelled, series);
  }

  DelayRange parkedDelays() {
    return delays == 1
        ? DelayRange.fixed(parkedForSeconds)
        : new DelayRange(0, 2 * parkedForSeconds, delays);
  }

  double perSecond() {
    return perDay / DAY_SECONDS;
  }

  /** Records that wait in memory are due too soon to be indexed. */
  double indexedPerSecond() {
    return perSecond() * Math.min(indexed, 1 - held);
  }

  /** Records that wait in memory are also due too soon to be cancelled. */
  double cancelsPerSecond() {
    return perSecond() * Math.min(cancelled, 1 - held);
  }

  double cancelsByIdPerSecond() {
    return Math.min(indexedPerSecond(), cancelsPerSecond());
  }

  double cancelsByDueTimePerSecond() {
    return cancelsPerSecond() - cancelsByIdPerSecond();
  }

  double withIdPerSecond() {
    return indexedPerSecond() + cancelsByDueTimePerSecond();
  }

  double queuedPerSecond() {
    return perSecond() * queued;
  }

  double parkedPerSecond() {
    return perSecond() * Math.max(0, 1 - held - queued);
  }

  /**
   * The number of due seconds that one flush can cover, given the range of delays in seconds.
   * Records with the same delay that linger for a second span two due seconds.
   */
  double dueSeconds(double rangeSeconds) {
    return delays == 0
        ? rangeSeconds
        : Math.min(rangeSeconds, delays * (1.0 + Tuning.LONG_LINGER.toSeconds()));
  }
}
