package io.delayline.loadtest.capacity;

import java.util.function.DoubleUnaryOperator;

/**
 * Distributes records randomly over buckets: due seconds, or pairs of due second and shard. Only
 * records in the same bucket share a bundle.
 *
 * @param maxPerBundle the maximum number of records per bundle
 */
record PoissonBuckets(double records, double buckets, double maxPerBundle) {
  /** Above this mean per bucket, variance is negligible. */
  private static final double LARGE_MEAN = 500;

  /** The distribution is truncated at this many standard deviations. */
  private static final double MAX_DEVIATIONS = 10;

  /** The expected number of bundles. */
  double bundles() {
    return sum(count -> Math.ceil(count / maxPerBundle));
  }

  /** The expected write units, with one row per bundle. */
  double writeUnits(RecordSizeModel size) {
    return sum(count -> {
      double filled = Math.floor(count / maxPerBundle);
      double rest = count - filled * maxPerBundle;
      return filled * size.writeUnits(maxPerBundle) + (rest > 0 ? size.writeUnits(rest) : 0);
    });
  }

  /** The expected number of non-empty buckets. */
  double nonEmptyBuckets() {
    return -buckets * Math.expm1(-records / buckets);
  }

  /** The expected sum over all buckets of a function of their Poisson-distributed record counts. */
  double sum(DoubleUnaryOperator function) {
    double mean = records / buckets;
    if (mean > LARGE_MEAN) {
      return buckets * function.applyAsDouble(Math.rint(mean));
    }
    double maxCount = mean + MAX_DEVIATIONS * Math.sqrt(mean) + MAX_DEVIATIONS;
    double probability = Math.exp(-mean);
    double sum = 0;
    for (int count = 1; count <= maxCount; count++) {
      probability *= mean / count;
      sum += probability * function.applyAsDouble(count);
    }
    return buckets * sum;
  }
}
