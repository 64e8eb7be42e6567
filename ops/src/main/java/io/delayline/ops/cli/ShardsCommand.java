package io.delayline.ops.cli;

import io.delayline.ops.action.setup.ShardIncrease;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.relay.checkpoint.ShardExpander;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code delayline shards}: raises the shard count. */
@Command(
    name = "shards",
    description = "Raises the number of shards for parked messages. It is never lowered.%n",
    footer =
        """

        Example: delayline shards 8

        Exit codes: 0 success, 1 failure, 2 invalid usage.\
        """)
final class ShardsCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "N",
      description = "The new number, up to " + ShardExpander.MAX_SHARDS + ".")
  private int shards;

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Override
  public Integer call() {
    if (shards < 1 || shards > ShardExpander.MAX_SHARDS) {
      throw new IllegalArgumentException(
          "N is " + shards + "; must be 1 to " + ShardExpander.MAX_SHARDS);
    }
    try (var _ = ProgressReporter.start("Adding shards")) {
      System.out.println(ShardIncrease.run(connection.readRelayConfig(), shards));
      return 0;
    }
  }
}
