package io.delayline.feature.tier;

import io.delayline.runtime.AwsPrices;

/**
 * The price of keeping records in the table or in S3, in millionths of a USD.
 *
 * @param deletesItems whether the relay deletes rows and chunks, which costs as much as writing
 *     them
 */
public record TableVersusS3Costs(AwsPrices prices, boolean deletesItems) {
  /** S3 Standard costs 0.023 USD per GiB and month. */
  private static final double PER_BYTE_AND_DAY = 0.023e6 / (1L << 30) / 30;

  /** A reference is sent, received and deleted. */
  private static final int SQS_REQUESTS = 3;

  double table(long writeUnits) {
    return writeUnits * prices.write() * (deletesItems ? 2 : 1);
  }

  /**
   * Counts only the shortest retention, because longer storage costs more in the table than in S3.
   */
  double objects(long count, long bytes) {
    return count * (prices.s3Put() + SQS_REQUESTS * prices.sqs())
        + storage(bytes, RetentionClass.ALL.getFirst());
  }

  /** Each slice needs a row of one write unit, which is left to TTL, and one read. */
  double slices(double count) {
    return count * (prices.write() + prices.s3Get());
  }

  double storage(long bytes, RetentionClass retention) {
    return bytes * PER_BYTE_AND_DAY * retention.days();
  }
}
