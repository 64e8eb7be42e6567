package io.delayline.loadtest.compare;

import static io.delayline.loadtest.result.Statistics.median;

import io.delayline.loadtest.compare.ComparedSystem.SystemName;
import io.delayline.loadtest.result.ResultFormatter;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.workload.Workload;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Collects the runs of one scenario, and renders their medians and Delayline's ratio to each. */
final class ComparisonTable {
  private final Map<String, Map<SystemName, List<Double>>> figures = new LinkedHashMap<>();
  private long violations;

  void addRun(
      SystemName system, Workload workload, List<RunResult> results, CpuSnapshot.CpuPerRecord cpu) {
    RunResult main = results.getFirst();
    if (workload.isDueAtOnce()) {
      add("records per second", system, main.outcome().drainPerSecond());
    }
    add("p99 lateness, ms", system, main.tiers().getLast().p99());
    if (results.size() > 1) {
      add(
          "maximum lateness of a second target, ms",
          system,
          results.getLast().tiers().getLast().max());
    }
    if (!main.samples().isEmpty()) {
      add("intake, records per second", system, main.outcome().intakePerSecond());
      add("resident memory, MiB", system, ResultFormatter.peakResidentMib(main.samples()));
      add("emulator CPU, µs per record", system, cpu.emulators());
    }
    if (system != SystemName.PRODUCER) {
      add("scheduler CPU, µs per record", system, cpu.scheduler());
    }
    if (system != SystemName.ARTEMIS) {
      add("Kafka broker CPU, µs per record", system, cpu.broker());
      cpu.threads()
          .forEach((name, micros) -> add("CPU of " + name + ", µs per record", system, micros));
    }

    add("duplicates", system, (double) main.outcome().duplicates());
    countViolations(results);
  }

  void addLaterBurst(String ordinal, SystemName system, List<RunResult> results) {
    add(
        ordinal + " burst, records per second",
        system,
        results.getFirst().outcome().drainPerSecond());
    countViolations(results);
  }

  private void countViolations(List<RunResult> results) {
    violations +=
        results.stream()
            .map(RunResult::outcome)
            .mapToLong(totals -> totals.lost() + totals.early() + totals.altered())
            .sum();
  }

  void add(String figure, SystemName system, double value) {
    figures
        .computeIfAbsent(figure, _ -> new EnumMap<>(SystemName.class))
        .computeIfAbsent(system, _ -> new ArrayList<>())
        .add(value);
  }

  /** The delivery rates of the system's latest run, to show progress. */
  List<String> lastRates(SystemName system) {
    return figures.entrySet().stream()
        .filter(figure -> figure.getKey().matches("(.* burst, )?records per second"))
        .map(figure -> Objects.requireNonNull(figure.getValue().get(system)).getLast())
        .map(rate -> String.format(Locale.ROOT, "%,.0f records per second", rate))
        .toList();
  }

  /** The number of lost, early or altered records in all runs. */
  long violations() {
    return violations;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    figures.forEach((figure, bySystem) -> {
      lines.add(figure);
      double own = median(Objects.requireNonNull(bySystem.get(SystemName.DELAYLINE)));
      bySystem.forEach((system, values) -> {
        double median = median(values);
        String ratio =
            system == SystemName.DELAYLINE || median == 0
                ? ""
                : String.format(Locale.ROOT, "ratio %.2f", own / median);
        lines.add(
            String.format(
                Locale.ROOT,
                "  %-10s %,8.0f  %-11s runs %s",
                system,
                median,
                ratio,
                values.stream().map(Math::round).toList()));
      });
    });
    lines.add("lost, early or altered: " + violations);
    return lines;
  }
}
