package io.delayline.loadtest.recovery;

import io.delayline.ops.base.terminal.CommandRunner;
import picocli.CommandLine.Command;

/** {@code loadtest/recovery}: measures the two procedures of docs/operator/recovery.md. */
@Command(
    name = "loadtest/recovery",
    usageHelpAutoWidth = true,
    description = "Fills a local installation, damages it, and measures 'delayline recover'.%n",
    subcommands = {LostQueueBenchmark.class, FullComparisonBenchmark.class})
public final class RecoveryBenchmark {
  private RecoveryBenchmark() {}

  public static void main(String[] arguments) {
    CommandRunner.runAndExit(new RecoveryBenchmark(), arguments);
  }
}
