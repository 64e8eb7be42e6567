package io.delayline.ops.cli;

import io.delayline.ops.action.smoke.SmokePath;
import io.delayline.ops.action.smoke.SmokePathResult;
import io.delayline.ops.action.smoke.SmokeRunner;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.WatchWiring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code delayline smoke}: tests every path of a running installation. */
@Command(
    name = "smoke",
    description =
        "Sends a few records over every enabled path of a running installation, and fails if "
            + "one is missing, changed, early or late. This machine's clock must be correct.%n",
    footer =
        """

        With default settings, the parked path takes just over 15 minutes, and s3 20.
        The rejected path leaves one dead letter, which may raise an alarm. The purge
        path needs the default TOPIC, AWS_REGION and permission to write to the table.
        The replicas must be allowed to write to TOPIC. You need to read it and the
        dead-letter topics, and to write to the delay topic.

        Example: delayline smoke --skip parked,rejected

        Exit codes: 0 every tested path works, 1 failure, 2 invalid usage.\
        """)
final class SmokeCommand implements Callable<Integer> {
  private static final String ROW = "%-11s %8s %13s  %s";

  @Parameters(
      arity = "0..1",
      paramLabel = "TOPIC",
      description = "The target topic. Default: ${DEFAULT-VALUE}, which is created if missing.")
  private String target = SmokeRunner.DEFAULT_TARGET;

  @Option(
      names = "--skip",
      paramLabel = "PATH",
      split = ",",
      description = "Paths to omit: ${COMPLETION-CANDIDATES}. Omitting parked also omits s3.")
  private List<SmokePath> skip = List.of();

  @Option(
      names = "--max-lateness",
      paramLabel = "DURATION",
      description = "Fail if a record is later than this. Default: 2s.")
  private Duration maxLateness = Duration.ofSeconds(2);

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "How long to wait for a record after its due time. Default: 30s.")
  private Duration timeout = Duration.ofSeconds(30);

  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  record SmokeReport(boolean passed, List<SmokePathResult> paths, List<String> notTested) {}

  @Override
  public Integer call() throws InterruptedException {
    Set<SmokePath> paths = EnumSet.allOf(SmokePath.class);
    paths.removeAll(skip);
    if (skip.contains(SmokePath.PARKED)) {
      paths.remove(SmokePath.S3);
    }
    try (InstallationPorts ports = connection.open()) {
      var options = new SmokeRunner.Options(target, maxLateness, timeout);
      SmokeReport report = report(WatchWiring.smokeRunner(ports, options).run(paths));
      output.print(report, table(report));
      return report.passed() ? 0 : 1;
    }
  }

  private static SmokeReport report(List<SmokePathResult> results) {
    if (results.isEmpty()) {
      throw new IllegalArgumentException(
          "--skip leaves no enabled path to test. Skip fewer paths.");
    }
    List<String> tested = results.stream().map(SmokePathResult::path).toList();
    return new SmokeReport(
        results.stream().allMatch(SmokePathResult::passed),
        results,
        Stream.of(SmokePath.values())
            .map(SmokePath::toString)
            .filter(path -> !tested.contains(path))
            .toList());
  }

  private static List<String> table(SmokeReport report) {
    List<String> lines = new ArrayList<>();
    lines.add(ROW.formatted("path", "arrived", "max lateness", "result"));
    for (SmokePathResult result : report.paths()) {
      String arrived = result.arrived() + " of " + result.expected();
      String lateness = result.maxLatenessMs() == null ? "-" : result.maxLatenessMs() + " ms";
      String verdict = result.passed() ? "ok" : "FAILED: " + String.join("; ", result.problems());
      lines.add(ROW.formatted(result.path(), arrived, lateness, verdict));
    }
    if (!report.notTested().isEmpty()) {
      lines.add("Skipped or not enabled: " + String.join(", ", report.notTested()));
    }
    return lines;
  }
}
