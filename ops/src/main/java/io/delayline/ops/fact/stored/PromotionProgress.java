package io.delayline.ops.fact.stored;

import io.delayline.config.Config;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Cursor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares the checkpoint with the position that promotion should have reached.
 *
 * @param targetSecond the epoch second that all cursors should have reached by now
 * @param period the tick period
 */
public record PromotionProgress(CheckpointSnapshot snapshot, long targetSecond, Duration period) {
  /** Returns empty if the table has no frontier. */
  public static Optional<PromotionProgress> read(
      CheckpointStore checkpoints, Config config, Instant now) {
    Duration period = config.parking().tickPeriod();
    return CheckpointSnapshot.frontier(checkpoints)
        .map(frontier -> CheckpointSnapshot.read(frontier, checkpoints))
        .map(snapshot ->
            new PromotionProgress(
                snapshot,
                CheckpointSnapshot.expectedSecond(
                    snapshot.frontier().second(), now, period, config.shortDelay().shortDelayMax()),
                period));
  }

  /** Returns the epoch second before which all rows are promoted. */
  public long promotedBefore() {
    return snapshot.cursors().values().stream().mapToLong(Cursor::second).min().orElse(0);
  }

  /** Whether the shard's cursor has passed this row, which may not be deleted yet. */
  public boolean isPromoted(RowPartitionKey key, String sortKey) {
    Cursor cursor = snapshot.cursors().get(key.shard());
    return cursor != null && new Cursor(key.second(), sortKey).compareTo(cursor) <= 0;
  }

  /** Returns the lag of the slowest shard. */
  public long maxLagSeconds() {
    return lagSeconds(promotedBefore());
  }

  /** The position of one shard's cursor. */
  public record ShardProgress(int shard, Instant promotedBefore, long lagSeconds) {}

  /** Returns the shards that have a valid cursor, in order. */
  public List<ShardProgress> shards() {
    List<ShardProgress> shards = new ArrayList<>();
    new TreeMap<>(snapshot.cursors())
        .forEach((shard, cursor) ->
            shards.add(
                new ShardProgress(
                    shard, Instant.ofEpochSecond(cursor.second()), lagSeconds(cursor.second()))));
    return shards;
  }

  /** Returns a warning if the frontier is overdue by more than one tick period. */
  public Optional<String> stallWarning() {
    long missing = targetSecond - snapshot.frontier().second();
    return missing > period.toSeconds()
        ? Optional.of(
            "The frontier has not advanced for %d s. Check that replicas run and can use the tick queue."
                .formatted(missing + period.toSeconds()))
        : Optional.empty();
  }

  private long lagSeconds(long second) {
    return Math.max(0, targetSecond - second);
  }
}
