package io.delayline.feature.tier;

import io.delayline.codec.SliceReferenceCodec;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SliceReference;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.park.ParkedRow;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Builds the rows that refer to slices. A row's key follows from the slice's content, so repeating
 * a regrouping overwrites its rows.
 *
 * @param ttlGrace how long a row is kept after its last due time
 */
public record ReferenceRowFactory(
    SliceSchedule schedule, ShardCountCache shards, Duration ttlGrace, RandomGenerator random) {
  /** Sorts after every topic name, so the inline rows of a second are promoted first. */
  public static final String SORT_KEY_PREFIX = "~slice#";

  /**
   * The row of a slice within one window. The small slices of a window share a shard, because only
   * the records of one shard can share bundles.
   */
  ParkedRow inWindow(SliceReference slice) {
    long shardHash =
        slice.footprint() <= Tuning.SMALL_SLICE_FOOTPRINT
            ? schedule.windowNumber(slice.firstDue())
            : slice.checksum().hashCode();
    return row(slice, schedule.windowOf(slice.firstDue()), shardHash);
  }

  /**
   * The mixed slices of a second and stripe share a shard, because only one shard's rows can be
   * regrouped together.
   */
  ParkedRow mixed(SliceReference slice, long second, int stripes) {
    long window = schedule.windowNumber(Instant.ofEpochSecond(second));
    return row(slice, second, window + schedule.stripeOf(slice.firstDue(), stripes));
  }

  private ParkedRow row(SliceReference slice, long second, long shardHash) {
    return new ParkedRow(
        new RowPartitionKey(second, Math.floorMod(shardHash, shards.orOne())),
        SORT_KEY_PREFIX + slice.checksum(),
        schedule.queueDue(slice),
        slice.count(),
        SliceReferenceCodec.encode(List.of(slice)),
        slice.lastDue().plus(ttlGrace),
        random.nextLong());
  }
}
