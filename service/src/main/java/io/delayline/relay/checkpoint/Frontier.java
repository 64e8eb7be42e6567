package io.delayline.relay.checkpoint;

import io.delayline.model.RowPartitionKey;

/**
 * The due time up to which promoters may read, and the shard count. Both only rise.
 *
 * @param second epoch seconds, exclusive; promoters may miss a row written below it
 * @param shards at least 1
 */
public record Frontier(long second, int shards) {
  public Frontier {
    if (shards < 1) {
      throw new IllegalArgumentException("The shard count must be at least 1, but is " + shards);
    }
  }

  /** Whether a promoter may already have read this partition. */
  public boolean hasPassed(RowPartitionKey key) {
    return key.second() < second;
  }
}
