package io.delayline.ops.recovery.survey;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import io.delayline.relay.park.RowKey;
import io.delayline.runtime.Tuning;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Where promotion continues after a recovery. Rows ahead of the cursors will be delivered. Rows
 * behind them will not, so their messages must be stored again if they are still needed.
 *
 * @param isNew whether this checkpoint has yet to replace the table's own
 * @param stored the table's checkpoint, as {@link #read} returns it
 * @param wasRecreated whether a replica has created the checkpoint since the damage
 */
public record PromotionStart(
    Frontier frontier,
    Map<Integer, Cursor> cursors,
    boolean isNew,
    Optional<CheckpointSnapshot> stored,
    boolean wasRecreated) {

  /**
   * Keeps a valid checkpoint, unless the table is a restored copy. A copy's cursors would promote
   * the rows again that were delivered after it was taken.
   */
  public static PromotionStart of(RecoveryContext context, Optional<Table> table) {
    Optional<CheckpointSnapshot> stored = table.flatMap(own -> read(context, own));
    boolean wasRecreated =
        table.stream()
            .anyMatch(own ->
                !own.stores()
                    .journal()
                    .read(JournalEntry.CheckpointCreated.class, context.damagedAt())
                    .isEmpty());
    if (stored.isPresent() && !context.tableIsCopy()) {
      return new PromotionStart(
          stored.get().frontier(), stored.get().cursors(), false, stored, wasRecreated);
    }
    long now = context.startedAt().getEpochSecond();
    long second = Math.max(now, stored.map(old -> old.frontier().second()).orElse(now));
    int shards =
        stored
            .or(() -> context.copy().flatMap(copy -> read(context, copy)))
            .map(old -> old.frontier().shards())
            .orElse(Tuning.INITIAL_SHARDS);
    return new PromotionStart(
        new Frontier(second, shards),
        IntStream.range(0, shards)
            .boxed()
            .collect(Collectors.toMap(shard -> shard, _ -> Cursor.at(second))),
        true,
        stored,
        wasRecreated);
  }

  /** Returns empty if any item of the checkpoint is missing or invalid. */
  public static Optional<CheckpointSnapshot> read(RecoveryContext context, Table table) {
    CheckpointStore checkpoints =
        context
            .config()
            .validating(table.stores().checkpoints(), context.host().wall(), context.clock());
    try {
      return checkpoints
          .frontier()
          .map(frontier -> CheckpointSnapshot.read(frontier, checkpoints))
          .filter(snapshot -> snapshot.problems().isEmpty());
    } catch (InvalidCheckpointException _) {
      return Optional.empty();
    }
  }

  boolean willPromote(RowKey row) {
    Cursor cursor = cursors.get(row.key().shard());
    long second = row.key().second();
    return cursor != null
        && (second == cursor.second()
            ? Arrays.compareUnsigned(row.sortKey().getBytes(UTF_8), cursor.after().getBytes(UTF_8))
                > 0
            : second > cursor.second());
  }

  public Instant lowestCursor() {
    return Instant.ofEpochSecond(Collections.min(cursors.values()).second());
  }

  /** Writes the frontier last, so that an interrupted write leaves no valid checkpoint. */
  public void storeIfNew(Table table) {
    if (isNew) {
      table.maintenance().deleteCheckpoint();
      cursors.forEach(table.stores().checkpoints()::createCursor);
      table.stores().checkpoints().createFrontier(frontier);
    }
  }
}
