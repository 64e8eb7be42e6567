package io.delayline.relay.checkpoint;

import io.delayline.model.ServiceUnavailableException;
import java.util.Optional;

/**
 * Increases the shard count for {@code delayline shards}.
 *
 * <p>The new cursors are created at the frontier before the count is raised. They cannot skip a
 * row: writers use a new shard only after the count has risen, and the late-write check keeps their
 * rows at or above the frontier. Running the command again completes an interrupted increase.
 */
public record ShardExpander(CheckpointStore checkpoints) {
  /**
   * This many partition keys allow 256,000 write units per second, far above DynamoDB's table quota
   * of 40,000. Each shard also costs an assignment and several reads per tick.
   */
  public static final int MAX_SHARDS = 256;

  public sealed interface ExpansionResult {
    /** The count was increased as requested. */
    record Expanded(int before, int now) implements ExpansionResult {}

    /** The count already had the requested value. */
    record AlreadyAtCount(int shards) implements ExpansionResult {}

    /** The count is already higher. Lowering it would strand the rows of the higher shards. */
    record AlreadyHigher(int current) implements ExpansionResult {}

    /** There is no frontier: no replica has run on this table yet. */
    record NoReplicaYet() implements ExpansionResult {}

    /** Cursors exist without a frontier. A running replica will recreate it. */
    record FrontierMissing(int cursors) implements ExpansionResult {}
  }

  /**
   * Raises the shard count to {@code shards}, from 1 to {@value #MAX_SHARDS}.
   *
   * @throws InvalidCheckpointException if the checkpoint is invalid; nothing is changed
   * @throws ServiceUnavailableException if a call fails; a retry completes the increase
   */
  public ExpansionResult raise(int shards) {
    if (shards < 1 || shards > MAX_SHARDS) {
      throw new IllegalArgumentException(
          "The shard count must be 1 to " + MAX_SHARDS + ", but is " + shards);
    }
    Optional<Frontier> found = CheckpointSnapshot.frontier(checkpoints);
    int cursors = checkpoints.cursors().size();
    return found
        .<ExpansionResult>map(frontier ->
            frontier.shards() < shards
                ? raise(frontier, shards)
                : notExpanded(frontier.shards(), shards))
        .orElseGet(() ->
            cursors == 0
                ? new ExpansionResult.NoReplicaYet()
                : new ExpansionResult.FrontierMissing(cursors));
  }

  private ExpansionResult raise(Frontier frontier, int shards) {
    for (int shard = frontier.shards(); shard < shards; shard++) {
      createCursor(shard, Cursor.at(frontier.second()));
    }
    int now = raiseShardCount(shards);
    return now == shards
        ? new ExpansionResult.Expanded(frontier.shards(), now)
        : notExpanded(now, shards);
  }

  private static ExpansionResult notExpanded(int current, int shards) {
    return current == shards
        ? new ExpansionResult.AlreadyAtCount(current)
        : new ExpansionResult.AlreadyHigher(current);
  }

  /** An existing cursor comes from an interrupted increase and is equally valid. */
  private void createCursor(int shard, Cursor cursor) {
    try {
      checkpoints.createCursor(shard, cursor);
    } catch (ServiceUnavailableException e) {
      if (checkpoints.cursor(shard).isEmpty()) {
        throw e;
      }
    }
  }

  /** Returns the count read back, which a concurrent command may have raised further. */
  private int raiseShardCount(int shards) {
    Optional<ServiceUnavailableException> unknown = Optional.empty();
    try {
      checkpoints.raiseShards(shards);
    } catch (ServiceUnavailableException e) {
      unknown = Optional.of(e);
    }
    int now = checkpoints.frontier().map(Frontier::shards).orElse(0);
    if (now < shards) {
      throw unknown.orElseGet(() ->
          new ServiceUnavailableException(
              "Raising the shard count had no effect: it is still "
                  + now
                  + ". Run the command again."));
    }
    return now;
  }
}
