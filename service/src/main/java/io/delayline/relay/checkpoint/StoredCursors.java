package io.delayline.relay.checkpoint;

import java.util.List;
import java.util.Map;

/**
 * All cursor items in the table.
 *
 * @param valid the valid cursors, by shard
 * @param invalid the invalid items
 */
public record StoredCursors(Map<Integer, Cursor> valid, List<CheckpointProblem> invalid) {
  public StoredCursors {
    valid = Map.copyOf(valid);
    invalid = List.copyOf(invalid);
  }

  /** Returns the cursors, or throws if any item is invalid. */
  Map<Integer, Cursor> orThrow() {
    InvalidCheckpointException.throwIfAny(invalid);
    return valid;
  }
}
