package io.delayline.relay.checkpoint;

/**
 * Describes an invalid or missing frontier or cursor to an operator.
 *
 * @param name the item's sort key
 * @param problem a sentence that describes the problem
 * @param advice the repair steps, worded to apply to one item or several
 */
public record CheckpointProblem(String name, String problem, String advice) {
  /** Safe in any order with cursor repairs: replicas validate the cursors before recreating it. */
  public static final String REPAIR_FRONTIER =
      "Delete the invalid frontier: once all cursors are valid, a replica recreates it within"
          + " seconds. Until then nothing is parked or promoted, and long delays wait in the delay"
          + " queue.";

  /** Keeping the old {@code after} would skip the rows of the new second that sort up to it. */
  public static final String REPAIR_CURSOR =
      "Set the 'second' of each invalid cursor to its last valid value, or lower if unsure: use"
          + " delayline_cursor_lowest, unless 0, or an epoch second when promotion was healthy."
          + " Remove its 'after'; do not delete the cursor. A lower value delivers the rows since"
          + " then again; a higher one skips rows. The shard is not promoted until then.";

  /** The missing cursor may have lagged behind the others. */
  static final String CREATE_CURSOR =
      "Create each missing cursor in the format of the others, at its last position, or lower if"
          + " unsure. A lower value delivers the rows since then again; a higher one skips rows.";
}
