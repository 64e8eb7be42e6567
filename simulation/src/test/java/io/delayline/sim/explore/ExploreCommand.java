package io.delayline.sim.explore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.sim.harness.engine.Seeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The command line of {@code simulation/explore}. */
@Command(
    name = "simulation/explore",
    sortOptions = false,
    usageHelpWidth = 100,
    customSynopsis = "simulation/explore (--minutes N | --seed SEED) [OPTION...] [TEST...]",
    description = {
      "Runs the simulation's tests on new seeds, or replays a seed.",
      TimeSharingSchedule.GENERATOR
          + " and "
          + TimeSharingSchedule.RECOVERY_GENERATOR
          + " share half of the time. Another test is not repeated if it takes no seed, or has"
          + " failed "
          + TimeSharingSchedule.MAX_SCRIPT_FAILURES
          + " times."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:Every run passed.",
      "1:A run failed, or nothing ran.",
      "2:The arguments are wrong.",
      "130:Interrupted, and no run had failed."
    })
final class ExploreCommand implements Callable<Integer> {
  private static final int INTERRUPTED = 130;

  /** Longer than the simulator's own timeout, which can say where a run hangs. */
  private static final Duration RUN_TIMEOUT = Duration.ofMinutes(10);

  /** A benchmark replays its scenarios at a larger size. */
  private static final Duration REPLAY_TIMEOUT = Duration.ofHours(1);

  @Parameters(
      paramLabel = "TEST",
      description = "A family (a test class) or Family#method; * matches any text. Default: all.")
  private List<String> selected = new ArrayList<>();

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "Start runs on new seeds for this long, and let the last ones finish.")
  private @Nullable Double minutes;

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      description = "Run each test once with this seed, and show what it prints.")
  private @Nullable Long seed;

  @Option(
      names = "--trace",
      paramLabel = "N",
      description = "With --seed: print every step of record rN.")
  private @Nullable Integer traced;

  @Option(
      names = "--skip",
      paramLabel = "TEST",
      split = ",",
      description = "Leave these tests out.")
  private List<String> skipped = new ArrayList<>();

  @Option(
      names = "--workers",
      paramLabel = "N",
      description = "The number of JVMs, each with up to 3 GB of heap. Default: one per core.")
  private int workers = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "-D",
      paramLabel = "NAME=VALUE",
      description = "A system property for the tests, such as -Dsimulation.burst=300000.")
  private Map<String, String> properties = new LinkedHashMap<>();

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  boolean help;

  @CommandLine.Spec private CommandLine.Model.@Nullable CommandSpec spec;

  private final List<TestMethod> methods;
  private final BranchReport branchReport;
  private final Path reports;
  private final PrintWriter out;

  ExploreCommand(List<TestMethod> methods, Path relaySources, Path reports, PrintWriter out) {
    this.methods = methods;
    this.branchReport = new BranchReport(relaySources);
    this.reports = reports;
    this.out = out;
  }

  public static void main(String[] args) {
    var command =
        new ExploreCommand(
            TestMethod.ofSimulation(),
            Path.of(System.getProperty("explore.sources")),
            Path.of("simulation/target"),
            new PrintWriter(System.out, true, UTF_8));
    Thread main = Thread.currentThread();
    var exitCode = new CompletableFuture<Integer>();
    // After a signal, the summary is still printed and decides the exit code.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              main.interrupt();
              Runtime.getRuntime().halt(exitCode.join());
            }));
    try {
      exitCode.complete(new CommandLine(command).execute(args));
    } finally {
      exitCode.complete(1);
    }
  }

  @Override
  public Integer call() throws Exception {
    validate();
    List<TestMethod> tests = selectTests();
    List<String> flags = new ArrayList<>();
    properties.forEach((name, value) -> flags.add("-D" + name + "=" + value));
    var report = new ExplorationReport(tests, flags, out);
    var branches = new BranchCounter();
    int exitCode;
    try {
      new Exploration(schedule(tests), workerSettings(flags), report, branches).run(workers);
      exitCode = report.hasRuns() ? 0 : 1;
    } catch (InterruptedException e) {
      exitCode = INTERRUPTED;
    }
    report.printFamilies();
    if (seed == null) {
      writeReports(report.notRun(), branches);
    }
    report.printVerdict();
    return report.hasFailures() ? 1 : exitCode;
  }

  private void validate() {
    require(
        (minutes == null) != (seed == null),
        "Give either --minutes to explore, or --seed to replay.");
    require(minutes == null || minutes > 0, "--minutes must be above 0.");
    require(workers > 0, "--workers must be at least 1.");
    require(traced == null || seed != null, "--trace needs --seed.");
    require(!properties.containsKey(Seeds.PROPERTY), "Give the seed with --seed.");
  }

  private List<TestMethod> selectTests() {
    String families =
        methods.stream()
            .map(TestMethod::family)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    for (String pattern : Stream.concat(selected.stream(), skipped.stream()).toList()) {
      require(
          methods.stream().anyMatch(method -> method.matches(pattern)),
          "No test matches '%s'. The families are %s.".formatted(pattern, families));
    }
    List<TestMethod> tests =
        methods.stream()
            .filter(method -> selected.isEmpty() || selected.stream().anyMatch(method::matches))
            .filter(method -> skipped.stream().noneMatch(method::matches))
            .toList();
    require(!tests.isEmpty(), "--skip leaves no test to run.");
    return tests;
  }

  private RunSchedule schedule(List<TestMethod> tests) {
    if (seed != null) {
      return RunSchedule.replay(tests, seed);
    }
    Duration duration = Duration.ofNanos(Math.round(Objects.requireNonNull(minutes) * 60e9));
    out.printf(
        "Exploring %d of %d tests for %d s. Workers: %d.%n",
        tests.size(), methods.size(), duration.toSeconds(), workers);
    return new TimeSharingSchedule(tests, duration, System::nanoTime);
  }

  private WorkerProcess.Settings workerSettings(List<String> userFlags)
      throws IOException, URISyntaxException {
    List<String> flags = new ArrayList<>(userFlags);
    if (seed == null) {
      flags.addAll(BranchCounter.jvmFlags(branchReport.packages()));
      return new WorkerProcess.Settings(flags, RUN_TIMEOUT, _ -> {});
    }
    flags.add("-XX:TieredStopAtLevel=1"); // a replay is too short for the optimizing compiler
    if (traced != null) {
      flags.add("-Dsimulation.record=" + traced);
    }
    return new WorkerProcess.Settings(flags, REPLAY_TIMEOUT, out::println);
  }

  private void writeReports(List<String> notRun, BranchCounter branches)
      throws IOException, ClassNotFoundException {
    Files.createDirectories(reports);
    Path notRunFile = Files.write(reports.resolve("not-run.txt"), notRun);
    if (!notRun.isEmpty()) {
      out.println("The tests that did not run are in " + notRunFile);
    }
    if (!skipped.isEmpty()) {
      out.println("Left out with --skip: " + String.join(", ", skipped));
    }
    branchReport.write(branches, reports.resolve("branches.txt"), out);
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
  }
}
