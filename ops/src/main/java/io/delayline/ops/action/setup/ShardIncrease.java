package io.delayline.ops.action.setup;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.app.AwsResources;
import io.delayline.config.Config;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import io.delayline.relay.checkpoint.ShardExpander;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.InstantSource;

/** Raises the shard count of a table. */
public final class ShardIncrease {
  private ShardIncrease() {}

  /**
   * Returns a sentence about the result.
   *
   * @throws ConfigurationException if the count would decrease, the checkpoint is missing or
   *     invalid, or DynamoDB is unavailable
   */
  public static String run(Config config, int shards) {
    ClockSkewMonitor clock = config.newSkewMonitor();
    try (AwsResources aws = AwsResources.create(clock, config, new SimpleMeterRegistry())) {
      DynamoStores table = aws.table().withRetries();
      CheckpointStore checkpoints =
          config.validating(table.checkpoints(), InstantSource.system(), clock);
      return run(checkpoints, table.name(), shards);
    } catch (ServiceUnavailableException e) {
      throw new ConfigurationException(String.valueOf(e.getMessage()), e);
    }
  }

  static String run(CheckpointStore checkpoints, String table, int shards) {
    try {
      return describe(new ShardExpander(checkpoints).raise(shards), table);
    } catch (InvalidCheckpointException e) {
      throw new ConfigurationException(String.valueOf(e.getMessage()), e);
    } catch (ServiceUnavailableException e) {
      throw new ConfigurationException(
          e.getMessage() + "; run the command again to complete the change.", e);
    }
  }

  private static String describe(ShardExpander.ExpansionResult raised, String table) {
    return switch (raised) {
      case ShardExpander.ExpansionResult.Expanded(int before, int now) ->
          "The table %s has %d shards now, up from %d.".formatted(table, now, before);
      case ShardExpander.ExpansionResult.AlreadyAtCount(int shards) ->
          "The table %s has %d shards already.".formatted(table, shards);
      case ShardExpander.ExpansionResult.AlreadyHigher(int current) ->
          throw new ConfigurationException(
              "The table %s has %d shards, and their number cannot be lowered: rows in the shards above would no longer be promoted. Keep the count; an unused shard costs only its reads."
                  .formatted(table, current));
      case ShardExpander.ExpansionResult.NoReplicaYet() ->
          throw new ConfigurationException(
              "The table %s has no frontier: no replica has run on it yet. Start one first."
                  .formatted(table));
      case ShardExpander.ExpansionResult.FrontierMissing(int cursors) ->
          throw new ConfigurationException(
              "The table %s has %d cursors but no frontier. A running replica restores it within seconds; then run this command again."
                  .formatted(table, cursors));
    };
  }
}
