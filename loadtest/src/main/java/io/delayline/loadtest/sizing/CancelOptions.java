package io.delayline.loadtest.sizing;

import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options of {@link CancelBenchmark}. */
final class CancelOptions {
  private static final int CANCEL_PERCENT = 90;

  /** A cancel of a shorter delay could be too late without a fault of the replica. */
  private static final Duration MIN_MARGIN = Duration.ofMinutes(1);

  @Option(
      names = "--cancelled",
      required = true,
      paramLabel = "DELAYS",
      description = "The delays of the messages, such as 30m or 1h..7d.")
  String delays = "";

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Messages per second, not counting their cancels. Default: 1300.")
  int rate = 1_300;

  @Option(names = "--for", paramLabel = "TIME", description = "How long to send. Default: 5m.")
  Duration duration = Duration.ofMinutes(5);

  @Option(
      names = "--indexed",
      description = "Includes the target in DELAYLINE_ID_INDEX, which these cancels do not need.")
  boolean indexed;

  @Option(
      names = "--in-memory-table",
      description =
          "Replaces the DynamoDB emulator with a faster table. Use it with --indexed,"
              + " whose calls are too many for the emulator.")
  boolean inMemoryTable;

  @Option(
      names = "--profile",
      paramLabel = "FILE",
      description = "Writes a JFR recording of the replica, including its start.")
  @Nullable Path profile;

  Workload workload() {
    if (rate < 1 || duration.toSeconds() < LagHistory.MIN_SECONDS) {
      throw new IllegalArgumentException(
          "--rate must be positive, and --for at least " + LagHistory.MIN_SECONDS + "s.");
    }
    DelayDistribution distribution = DelayDistribution.parse(delays);
    if (distribution.tiers().getFirst().from().compareTo(duration.plus(MIN_MARGIN)) < 0) {
      throw new IllegalArgumentException(
          "The delays of --cancelled must be at least a minute longer than --for.");
    }
    return new Workload(
        Math.toIntExact(rate * duration.toSeconds()),
        rate,
        distribution,
        false,
        RecordGenerator.random(RecordGenerator.KB),
        CANCEL_PERCENT);
  }
}
