package io.delayline.sim.explore;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Prints each failure at once, and at the end the runs of each family and the failures.
 * Thread-safe.
 */
final class ExplorationReport {
  private static final String ROW = "%-36s %7s %8s %8s  %s";
  private static final int MAX_NAMED_METHODS = 2;
  private static final int MAX_REPEATED_LENGTH = 200;

  private record Failure(SeededRun run, String message) {}

  private static final class Tally {
    final List<TestMethod> notRun = new ArrayList<>();
    final Map<String, Integer> observations = new TreeMap<>();
    Duration time = Duration.ZERO;
    int runs;
    int failures;
    boolean seeded;
  }

  private final Map<String, Tally> families = new TreeMap<>();
  private final Tally total = new Tally();
  private final List<Failure> failures = new ArrayList<>();
  private final List<String> replayOptions;
  private final PrintWriter out;

  ExplorationReport(List<TestMethod> methods, List<String> replayOptions, PrintWriter out) {
    this.replayOptions = replayOptions;
    this.out = out;
    methods.forEach(method -> tallies(method).forEach(tally -> tally.notRun.add(method)));
  }

  synchronized void add(SeededRun run, WorkerResult result, Duration time) {
    if (result.status() == WorkerResult.Status.SKIPPED) {
      return;
    }
    for (Tally tally : tallies(run.method())) {
      tally.notRun.remove(run.method());
      tally.time = tally.time.plus(time);
      tally.runs++;
      tally.failures += result.failed() ? 1 : 0;
      tally.seeded |= result.seeded();
      result
          .observations()
          .forEach((statement, holds) ->
              tally.observations.merge(statement, holds ? 1 : 0, Integer::sum));
    }
    if (result.failed()) {
      failures.add(new Failure(run, result.failure()));
      out.printf(
          "%nFAILED %s%n%s  Replay: %s%n",
          run.method(), result.failure().indent(2), replayCommand(run));
    }
  }

  synchronized void abandon(SeededRun run, Duration time) {
    out.printf("Interrupted after %d s: %s%n", time.toSeconds(), replayCommand(run));
  }

  synchronized void printProgress() {
    out.printf(
        "So far: %d runs, %d failed, %d tests not run yet.%n",
        total.runs, total.failures, total.notRun.size());
  }

  synchronized void printFamilies() {
    out.println();
    out.println(ROW.formatted("Family", "Runs", "Failures", "Seconds", "").stripTrailing());
    families.forEach(this::printRow);
    printRow("Total", total);
    families.forEach(this::printObservations);
  }

  private void printObservations(String family, Tally tally) {
    tally.observations.forEach((statement, runs) ->
        out.printf(
            "%n%s: in %d of %d runs (%d %%), %s.%n",
            family, runs, tally.runs, 100 * runs / tally.runs, statement));
  }

  synchronized void printVerdict() {
    out.println();
    if (total.runs == 0) {
      out.println("No test ran to its end.");
    } else if (failures.isEmpty()) {
      out.printf("%d of %d runs passed.%n", total.runs, total.runs);
    } else {
      out.printf(
          "%d of %d runs FAILED. Replay them, and add --trace N to follow the record rN:%n",
          total.failures, total.runs);
      failures.forEach(failure ->
          out.printf("%n  %s%n  %s%n", inOneLine(failure.message()), replayCommand(failure.run())));
    }
  }

  private static String inOneLine(String message) {
    String line = message.strip().replaceAll("\\s+", " ");
    return line.length() > MAX_REPEATED_LENGTH
        ? line.substring(0, MAX_REPEATED_LENGTH) + " ..."
        : line;
  }

  synchronized List<String> notRun() {
    return total.notRun.stream().map(TestMethod::toString).sorted().toList();
  }

  synchronized boolean hasFailures() {
    return !failures.isEmpty();
  }

  synchronized boolean hasRuns() {
    return total.runs > 0;
  }

  private List<Tally> tallies(TestMethod method) {
    return List.of(families.computeIfAbsent(method.family(), _ -> new Tally()), total);
  }

  private void printRow(String name, Tally tally) {
    out.println(
        ROW.formatted(name, tally.runs, tally.failures, tally.time.toSeconds(), remark(tally))
            .stripTrailing());
  }

  private static String remark(Tally tally) {
    if (tally.notRun.isEmpty()) {
      return tally.seeded ? "" : "takes no seed";
    }
    if (tally.notRun.size() > MAX_NAMED_METHODS) {
      return "not run: " + tally.notRun.size() + " tests";
    }
    return tally.notRun.stream()
        .map(TestMethod::name)
        .collect(Collectors.joining(", ", "not run: ", ""));
  }

  private String replayCommand(SeededRun run) {
    List<String> words = new ArrayList<>(replayOptions);
    words.add(run.method().toString());
    return "simulation/explore --seed " + run.seed() + " " + String.join(" ", words);
  }
}
