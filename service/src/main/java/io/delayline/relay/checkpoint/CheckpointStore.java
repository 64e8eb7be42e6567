package io.delayline.relay.checkpoint;

import java.util.Map;
import java.util.Optional;

/**
 * The port for the checkpoint: the frontier and one cursor per shard. All reads are strongly
 * consistent. All writes are conditional and return {@code false} if the condition fails.
 *
 * <p>Every method throws {@link io.delayline.model.ServiceUnavailableException} if the call fails.
 * A write that threw may still have been applied; only a read can tell. Reads throw {@link
 * InvalidCheckpointException} for an invalid item.
 */
public interface CheckpointStore {
  /** Returns the frontier, or empty if it does not exist. */
  Optional<Frontier> frontier();

  /** Creates the frontier unless it exists. */
  boolean createFrontier(Frontier frontier);

  /** Raises the frontier to this epoch second, if it is lower. */
  boolean raiseFrontier(long second);

  /** Raises the shard count to this number, if it is lower. */
  boolean raiseShards(int shards);

  /** Returns a shard's cursor, or empty if it does not exist. */
  Optional<Cursor> cursor(int shard);

  /** Creates a shard's cursor unless it exists. */
  boolean createCursor(int shard, Cursor cursor);

  /** Moves a shard's cursor, if it is still at {@code from}. */
  boolean moveCursor(int shard, Cursor from, Cursor to);

  /** Returns all cursor items. Invalid items are returned rather than thrown. */
  StoredCursors cursorItems();

  /** Returns all cursors by shard. */
  default Map<Integer, Cursor> cursors() {
    return cursorItems().orThrow();
  }
}
