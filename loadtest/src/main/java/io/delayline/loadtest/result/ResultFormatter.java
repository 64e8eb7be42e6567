package io.delayline.loadtest.result;

import java.util.List;
import java.util.stream.Collectors;

/** Results as text for a terminal. */
public final class ResultFormatter {
  private static final double PERCENT = 100;

  private ResultFormatter() {}

  public static String run(RunResult run) {
    return "%s%n%s%n%s%s%s"
        .formatted(
            run.workload(),
            outcome(run.outcome()),
            tiers(run.tiers()),
            cost(run.cost()),
            processes(run.samples()));
  }

  private static String outcome(RunResult.DeliveryTotals outcome) {
    return """
        sent %,d   delivered %,d   lost %,d   early %,d   altered %,d   duplicates %,d
        intake %,.0f/s   peak delivery %,.0f/s   drain of the busiest due second %,.0f/s
    """
        .formatted(
            outcome.sent(),
            outcome.delivered(),
            outcome.lost(),
            outcome.early(),
            outcome.altered(),
            outcome.duplicates(),
            outcome.intakePerSecond(),
            outcome.peakPerSecond(),
            outcome.drainPerSecond());
  }

  /** Formats lateness, one line per tier. */
  private static String tiers(List<RunResult.TierLateness> tiers) {
    String head =
        "%-14s %10s %8s %8s %8s %8s %8s   within 100 ms      2 s%n"
            .formatted("lateness, ms", "records", "p50", "p95", "p99", "p99.9", "max");
    return tiers.stream().map(ResultFormatter::tier).collect(Collectors.joining("", head, ""));
  }

  private static String tier(RunResult.TierLateness tier) {
    return "%-14s %,10d %,8.0f %,8.0f %,8.0f %,8.0f %,8.0f %14.2f %% %6.2f %%%n"
        .formatted(
            tier.name(),
            tier.records(),
            tier.p50(),
            tier.p95(),
            tier.p99(),
            tier.p999(),
            tier.max(),
            PERCENT * tier.within100Millis(),
            PERCENT * tier.within2Seconds());
  }

  private static String cost(RunResult.CostByPath cost) {
    String lines = path("short path", cost.shortPath()) + path("long path", cost.longPath());
    if (cost.longPath().records() > 0) {
      lines +=
          "Not counted: deletes after the run. Deleting a row costs as much as writing it.%n"
              .formatted();
    }
    return lines.isEmpty()
        ? ""
        : "%n%-14s %10s %10s %10s %12s %12s %12s %15s%n%s"
            .formatted(
                "per record",
                "records",
                "SQS calls",
                "billed",
                "table calls",
                "write units",
                "read units",
                "USD per million",
                lines);
  }

  private static String path(String name, RunResult.CostPerRecord path) {
    return path.records() == 0
        ? ""
        : "%-14s %,10d %10.4f %10.4f %12.4f %12.4f %12.4f %15.4f%n"
            .formatted(
                name,
                path.records(),
                path.sqsCalls(),
                path.sqsUnits(),
                path.tableCalls(),
                path.writeUnits(),
                path.readUnits(),
                path.usdPerMillion());
  }

  private static String processes(List<RunResult.ResourceSample> samples) {
    double cores =
        samples.stream()
            .mapToDouble(sample ->
                sample.processes().stream()
                    .mapToDouble(RunResult.ReplicaUsage::processorShare)
                    .sum())
            .max()
            .orElse(0);
    return peakResidentMib(samples) == 0
        ? ""
        : "%nPeak resident memory of one relay: %,.0f MiB. Peak CPU of all relays: %.1f cores.%n"
            .formatted(peakResidentMib(samples), cores);
  }

  /** The peak resident memory of any relay; 0 without samples. */
  public static double peakResidentMib(List<RunResult.ResourceSample> samples) {
    return samples.stream()
        .flatMap(sample -> sample.processes().stream())
        .mapToDouble(RunResult.ReplicaUsage::residentMib)
        .max()
        .orElse(0);
  }
}
