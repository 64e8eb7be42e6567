package io.delayline.feature.tier;

/**
 * What a replica expects of the regrouping of its mixed slices. {@link SliceSchedule} explains the
 * two choices that follow from it.
 *
 * @param slicesPerRecord the slices that a regrouping without stripes writes
 * @param load the memory for the records that the replica parks during one window, as a multiple of
 *     the memory of one regrouping
 * @param isSteady whether the replica also parked records during the previous window
 */
public record RegroupingEstimate(double slicesPerRecord, double load, boolean isSteady) {
  /** At this load, two replicas fill one regrouping in two windows. */
  private static final double LIGHT_LOAD = 0.25;

  /** Whether the mixed slices of two windows should be regrouped together. */
  public boolean isLight() {
    return isSteady && load <= LIGHT_LOAD;
  }

  /**
   * Returns the number of stripes that needs the fewest slices for a flush. It is a power of two,
   * so that replicas with different estimates still agree on the shard of many windows.
   */
  public int stripes(double records, int shards) {
    int stripes = 1;
    while (2 * stripes <= shards && slices(records, 2 * stripes) < slices(records, stripes)) {
      stripes *= 2;
    }
    return stripes;
  }

  /**
   * Each stripe needs a mixed slice. Once a stripe fits into one regrouping, more stripes save
   * nothing.
   */
  private double slices(double records, int stripes) {
    return stripes + records * slicesPerRecord / Math.clamp(load, 1, stripes);
  }
}
