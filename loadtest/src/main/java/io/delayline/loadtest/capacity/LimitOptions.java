package io.delayline.loadtest.capacity;

import io.delayline.loadtest.result.ResultsFile;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Command-line options for the throughput limits of replicas, Kafka and AWS. */
final class LimitOptions {
  @Option(
      names = "--measured",
      paramLabel = "FILE",
      description =
          "A loadtest/run result file with a burst. Its best rates per replica replace --in and"
              + " --out.")
  private @Nullable Path measured;

  @Option(
      names = "--in",
      paramLabel = "N",
      description =
          "Records per second that a replica reads and stores. Default: 4500, less below 1 vCPU.")
  private @Nullable Integer in;

  @Option(
      names = "--out",
      paramLabel = "N",
      description =
          "Records per second that a replica delivers in its first burst. Default: by --vcpu.")
  private @Nullable Integer out;

  @Option(
      names = "--ingress",
      paramLabel = "MB",
      description = "MB/s that the Kafka cluster accepts from clients (${DEFAULT-VALUE}).")
  private int ingress = 200;

  @Option(
      names = "--network",
      paramLabel = "MB",
      description = "MB/s per task in each direction (${DEFAULT-VALUE}, assumed).")
  private int network = 75;

  @Option(
      names = "--sqs-calls",
      paramLabel = "N",
      description = "Calls per second per SQS action and queue (${DEFAULT-VALUE}, assumed).")
  private int sqsCalls = 10_000;

  @Option(
      names = "--sqs-in-flight",
      paramLabel = "N",
      description = "Messages in flight in one queue (${DEFAULT-VALUE}).")
  private int sqsInFlight = 120_000;

  @Option(
      names = "--key-writes",
      paramLabel = "N",
      description = "Write units per second per partition key (${DEFAULT-VALUE}).")
  private int keyWrites = 1_000;

  @Option(
      names = "--key-reads",
      paramLabel = "N",
      description = "Read units per second per partition key (${DEFAULT-VALUE}).")
  private int keyReads = 3_000;

  @Option(
      names = "--table-writes",
      paramLabel = "N",
      description = "Write units per second for the warm table (${DEFAULT-VALUE}).")
  private int tableWrites = 40_000;

  @Option(
      names = "--table-reads",
      paramLabel = "N",
      description = "Read units per second for the warm table (${DEFAULT-VALUE}).")
  private int tableReads = 40_000;

  ThroughputLimits limits(double vcpu, double prefetchBytes) {
    return new ThroughputLimits(
        rates(ReplicaThroughput.ofTask(vcpu)),
        ingress,
        network,
        sqsCalls,
        sqsInFlight,
        keyWrites,
        keyReads,
        tableWrites,
        tableReads,
        prefetchBytes);
  }

  private ReplicaThroughput rates(ReplicaThroughput defaults) {
    if (measured != null) {
      if (in != null || out != null) {
        throw new IllegalArgumentException("--measured cannot be combined with --in or --out.");
      }
      return ReplicaThroughput.of(ResultsFile.read(measured), measured.toString());
    }
    return in == null && out == null
        ? defaults
        : new ReplicaThroughput(
            in == null ? defaults.in() : in,
            out == null ? defaults.out() : out,
            "from --in and --out, or their defaults");
  }
}
