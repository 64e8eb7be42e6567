package io.delayline.loadtest.recovery;

import static io.delayline.loadtest.recovery.RecoveryTestbed.secondsBetween;

import io.delayline.loadtest.deployment.RunningScript;
import io.delayline.local.RelayProcess;
import io.delayline.ops.base.terminal.ProgressReporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code loadtest/recovery full}: measures the full comparison at several sizes. */
@Command(
    name = "full",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description = {
      "Measures the full comparison, with the id index and the S3 tier.%n",
      "A replica stores messages that are due over one day, and stops. The command then runs on"
          + " the intact table, and again after the table is deleted, without a copy. The live"
          + " heap is the most that a full collection has left.%n"
    },
    footer = {
      "",
      "Exit codes: 0 time and heap grew at most 1.2 times as much as the count (12 times for ten"
          + " times the messages), and the plan for the deleted table had every message;"
          + " 1 otherwise; 2 invalid usage."
    })
final class FullComparisonBenchmark implements Callable<Integer> {
  /**
   * Starts with a small heap that grows in small steps, so that a full garbage collection occurs
   * near the peak usage.
   */
  private static final String GC_OPTIONS = "-Xms56m -Xmn48m -XX:MinHeapFreeRatio=20 -Xlog:gc:file=";

  /** Allows for noise, with which even linear growth can exceed the ratio of the counts. */
  private static final double GROWTH_TOLERANCE = 1.2;

  private static final Pattern LIVE_MIB = Pattern.compile("Pause Full.*->(\\d+)M");
  private static final Pattern MINUTES = Pattern.compile("will take about (\\d+) min");
  private static final Pattern STORED = Pattern.compile("store ([\\d,]+) messages again");

  @Option(
      names = "--waiting",
      paramLabel = "COUNT",
      split = ",",
      defaultValue = "100000,1000000",
      description = "Waiting messages of each run, in ascending order. Default: ${DEFAULT-VALUE}.")
  private List<Integer> counts = new ArrayList<>();

  /**
   * @param stopSeconds until the command says that the replicas may start
   * @param stored the messages that the plan stores again
   */
  private record Result(
      String table, int waiting, double stopSeconds, double seconds, long liveMib, long stored) {}

  @Override
  public Integer call() throws IOException {
    if (counts.getFirst() < 1 || !counts.equals(counts.stream().distinct().sorted().toList())) {
      throw new IllegalArgumentException("--waiting needs positive counts in ascending order.");
    }
    System.out.println("On dynalite and S3Proxy:");
    System.out.printf(
        "%-8s %10s %10s %9s %9s %11s %13s %9s%n",
        "table",
        "waiting",
        "stored",
        "stop s",
        "total s",
        "messages/s",
        "estimate min",
        "heap MiB");
    List<Result> intact = new ArrayList<>();
    List<Result> deleted = new ArrayList<>();
    for (int count : counts) {
      try (var installation = new RecoveryTestbed()) {
        fill(installation, count);
        Instant damagedAt = Instant.now();
        intact.add(measure(installation, damagedAt, "intact", count));
        installation.damage().deleteTable();
        deleted.add(measure(installation, damagedAt, "deleted", count));
      }
    }
    boolean passed = deleted.stream().allMatch(result -> result.stored() == result.waiting());
    for (int i = 1; i < counts.size(); i++) {
      passed &= compare(intact.get(i - 1), intact.get(i));
      passed &= compare(deleted.get(i - 1), deleted.get(i));
    }
    return passed ? 0 : 1;
  }

  private static void fill(RecoveryTestbed installation, int count) {
    installation.enableTier();
    RelayProcess replica = installation.startReplica(Map.of());
    installation.sendDistant(count);
    RecoveryTestbed.await("the queue is empty", () -> installation.site().queue().messages() == 0);
    replica.stop();
  }

  private static Result measure(
      RecoveryTestbed installation, Instant damagedAt, String table, int count) throws IOException {
    Path gcLog = installation.testbed().directory().resolve("gc-" + table + ".log");
    Map<String, String> options = Map.of("JDK_JAVA_OPTIONS", GC_OPTIONS + gcLog.getFileName());
    long start = System.nanoTime();
    try (var _ = ProgressReporter.start("Recovering the " + table + " table");
        RunningScript command = installation.recover(damagedAt, options)) {
      command.awaitOutput("Start the replicas now", RecoveryTestbed.TIMEOUT);
      double stopSeconds = secondsBetween(start, System.nanoTime());
      String output = command.awaitExit(RecoveryTestbed.TIMEOUT);
      double seconds = secondsBetween(start, System.nanoTime());
      long liveMib = largest(LIVE_MIB, Files.readString(gcLog));
      long stored = largest(STORED, output);
      System.out.printf(
          "%-8s %,10d %,10d %9.1f %9.1f %,11.0f %13d %9d%n",
          table,
          count,
          stored,
          stopSeconds,
          seconds,
          count / seconds,
          largest(MINUTES, output),
          liveMib);
      return new Result(table, count, stopSeconds, seconds, liveMib, stored);
    }
  }

  private static long largest(Pattern number, String text) {
    return number
        .matcher(text)
        .results()
        .mapToLong(found -> Long.parseLong(found.group(1).replace(",", "")))
        .max()
        .orElseThrow(() -> new IllegalStateException("Cannot find " + number + " in: " + text));
  }

  private static boolean compare(Result small, Result large) {
    double count = (double) large.waiting() / small.waiting();
    double stop = large.stopSeconds() / small.stopSeconds();
    double total = large.seconds() / small.seconds();
    double heap = (double) large.liveMib() / small.liveMib();
    System.out.printf(
        "%s table, %.1f times the messages: %.2f times the stop, %.2f the total, %.2f the heap%n",
        large.table(), count, stop, total, heap);
    double limit = GROWTH_TOLERANCE * count;
    return stop <= limit && total <= limit && heap <= limit;
  }
}
