package io.delayline.loadtest.capacity;

/**
 * What the S3 tier uses to store one record.
 *
 * @param puts objects written
 * @param windowSlices slices within one window
 * @param mixedSlices slices that span windows; if there are any, the record is stored twice
 * @param regroupings SQS messages of mixed slices
 * @param arrivalSeconds the time within which the records of one window slice arrived
 */
record S3TierUsagePerRecord(
    double puts,
    double windowSlices,
    double mixedSlices,
    double regroupings,
    double arrivalSeconds) {
  /** A reference row with an id filter of up to {@link #SMALL_FILTER_BYTES}. */
  static final double ROW_BYTES = 340;

  private static final double SMALL_FILTER_BYTES = 44;
  private static final double MAX_FILTER_BYTES = 600;
  private static final double FILTER_BYTES_PER_RECORD = 2;

  /** A message of references is sent, received and deleted. */
  static final int REQUESTS_PER_MESSAGE = 3;

  /** Each slice needs one GET, and a row of one write unit that is left to TTL. */
  double slices() {
    return windowSlices + mixedSlices;
  }

  double rowBytes() {
    return rowBytes(windowSlices) + rowBytes(mixedSlices);
  }

  private static double rowBytes(double slices) {
    double filters =
        Math.clamp(FILTER_BYTES_PER_RECORD, slices * SMALL_FILTER_BYTES, slices * MAX_FILTER_BYTES);
    return slices * (ROW_BYTES - SMALL_FILTER_BYTES) + filters;
  }

  int copies() {
    return mixedSlices > 0 ? 2 : 1;
  }
}
