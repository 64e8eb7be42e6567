package io.delayline.ops.recovery.restore;

import io.delayline.config.Config;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.park.ParkedRow;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Spreads the rows of a burst over all keys that the same tick promotes, because DynamoDB writes
 * only 1 MB a second to one key. Rows beyond the delay queue's range keep their keys, under which
 * the other commands look for them.
 */
record BurstSpreader(Config config, InstantSource wall) {
  /** The amount of data that DynamoDB writes to one key in a quarter of a second. */
  private static final long BURST_BYTES = 256 << 10;

  /**
   * @param rows the rows that are written together
   */
  List<ParkedRow> spread(List<ParkedRow> rows, int shards) {
    Instant endOfRange = wall.instant().plus(config.shortDelay().shortDelayMax());
    Map<RowPartitionKey, Long> bytes =
        rows.stream()
            .filter(row -> row.key().start().isBefore(endOfRange))
            .collect(
                Collectors.groupingBy(
                    ParkedRow::key, Collectors.summingLong(row -> row.bundle().size())));
    return rows.stream()
        .map(row -> bytes.getOrDefault(row.key(), 0L) > BURST_BYTES ? moved(row, shards) : row)
        .toList();
  }

  private ParkedRow moved(ParkedRow row, int shards) {
    long period = config.parking().tickPeriod().toSeconds();
    long range = config.shortDelay().shortDelayMax().toSeconds();
    long firstOfTick = row.key().second() - Math.floorMod(row.key().second() - range, period);
    int hash = row.sortKey().hashCode();
    var key =
        new RowPartitionKey(
            firstOfTick + Math.floorMod(hash / shards, period), Math.floorMod(hash, shards));
    return row.withKey(key, row.sortKey());
  }
}
