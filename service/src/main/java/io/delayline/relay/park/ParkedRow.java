package io.delayline.relay.park;

import io.delayline.codec.BundleCounts;
import io.delayline.model.Bundle;
import io.delayline.model.RowPartitionKey;
import java.time.Instant;

/**
 * A bundle as it is written to the table. Rows are never updated.
 *
 * @param key the partition key
 * @param sortKey identical for the same records in the same order; at most 1,024 bytes (DynamoDB)
 * @param due the earliest due time of the records; for a reference, when the drain needs it
 * @param count the number of records
 * @param expiresAt the DynamoDB TTL, truncated to epoch seconds in the table
 * @param stamp a random identifier of this write, so that its rollback cannot delete a later write
 *     of the same row
 * @param counts routes the bundle if it goes to SQS instead; not written to the table
 */
public record ParkedRow(
    RowPartitionKey key,
    String sortKey,
    Instant due,
    int count,
    Bundle bundle,
    Instant expiresAt,
    long stamp,
    BundleCounts counts) {
  /** An upper bound on the size of an item apart from its bundle. */
  public static final int OVERHEAD_BYTES = 2 * 1024;

  /** Creates a row whose records are not at hand, such as a reference. */
  public ParkedRow(
      RowPartitionKey key,
      String sortKey,
      Instant due,
      int count,
      Bundle bundle,
      Instant expiresAt,
      long stamp) {
    this(key, sortKey, due, count, bundle, expiresAt, stamp, BundleCounts.NONE);
  }

  public RowKey rowKey() {
    return new RowKey(key, sortKey);
  }

  /** Returns the same row under another primary key. */
  public ParkedRow withKey(RowPartitionKey newKey, String newSortKey) {
    return new ParkedRow(newKey, newSortKey, due, count, bundle, expiresAt, stamp, counts);
  }
}
