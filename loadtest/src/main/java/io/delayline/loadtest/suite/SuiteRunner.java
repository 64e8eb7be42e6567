package io.delayline.loadtest.suite;

import io.delayline.loadtest.baseline.ServiceBaselines;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.result.LoadTestResults.GoalResult;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.run.SeriesRunner;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.loadtest.workload.SeriesWorkload;
import io.delayline.loadtest.workload.Workload;
import io.delayline.runtime.AwsPrices;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs benchmarks with their baselines and control runs, and evaluates their goals. */
public final class SuiteRunner implements AutoCloseable {
  /** Describes the local environment in the result file. */
  public static final String SERVICES = "Kafka, ElasticMQ and dynalite on the same machine";

  private static final Logger LOG = LoggerFactory.getLogger(SuiteRunner.class);

  /** Lets the relays finish cleaning up after a workload. */
  private static final Duration COOL_DOWN = Duration.ofSeconds(2);

  /** Groups benchmarks by profile, fewest replicas first, so that relays can be reused. */
  private static final Comparator<Benchmark> ORDER =
      Comparator.comparing(Benchmark::profile).thenComparingInt(Benchmark::replicas);

  private final LocalTestbed testbed;
  private final ServiceBaselines baselines;
  private final Benchmark burst;
  private final SeriesWorkload series;
  private final AwsPrices prices;
  private final Duration timeout;
  private final DeploymentCache deployments;
  private final DeploymentCache controlDeployments;
  private final Map<Benchmark, List<BenchmarkRepetition>> results = new HashMap<>();

  public record SuiteResult(List<RunResult> runs, List<GoalResult> figures) {
    public boolean allGoalsMet() {
      return figures.stream().allMatch(GoalResult::isReached);
    }
  }

  /**
   * @param burst the control for some benchmarks; run on demand even if it is not selected
   */
  SuiteRunner(
      LocalTestbed testbed,
      ServiceBaselines baselines,
      Benchmark burst,
      SeriesWorkload series,
      AwsPrices prices,
      Duration timeout) {
    this.testbed = testbed;
    this.baselines = baselines;
    this.burst = burst;
    this.series = series;
    this.prices = prices;
    this.timeout = timeout;
    this.deployments = new DeploymentCache(testbed, "", this::runWorkload);
    this.controlDeployments = new DeploymentCache(testbed, "other-", this::runWorkload);
  }

  SuiteResult runAll(List<Benchmark> benchmarks) {
    benchmarks.stream().sorted(ORDER).forEach(this::runOrReportFailure);
    return new SuiteResult(
        benchmarks.stream()
            .flatMap(benchmark -> repetitions(benchmark).stream())
            .map(BenchmarkRepetition::run)
            .toList(),
        benchmarks.stream().flatMap(benchmark -> figures(benchmark).stream()).toList());
  }

  /** Empty if the benchmark was aborted. */
  private List<BenchmarkRepetition> repetitions(Benchmark benchmark) {
    return results.getOrDefault(benchmark, List.of());
  }

  private List<GoalResult> figures(Benchmark benchmark) {
    return benchmark.goals().stream()
        .map(goal -> goal.evaluate(benchmark, repetitions(benchmark)))
        .toList();
  }

  /** A failed benchmark does not abort the others. */
  private void runOrReportFailure(Benchmark benchmark) {
    try {
      runBenchmark(benchmark);
    } catch (RuntimeException e) {
      LOG.error("Benchmark {} was aborted", benchmark.name(), e);
      System.err.println("Benchmark " + benchmark.name() + " was aborted: " + e.getMessage());
      deployments.close(); // the relays may be the cause
    } finally {
      controlDeployments.close(); // frees CPU for the next benchmark
    }
  }

  private void runBenchmark(Benchmark benchmark) {
    if (results.containsKey(benchmark)) {
      return;
    }
    if (benchmark.usesBurstAsControl()) {
      runBenchmark(burst);
    }
    BenchmarkBaselines reference =
        new BenchmarkBaselines(
            ceilings(benchmark), BenchmarkBaselines.ControlMedians.of(repetitions(burst)));
    testbed.awsProxies().set(benchmark.awsLatency(testbed.awsLatency()));
    if (benchmark.profile() == Benchmark.RelayProfile.SERIES) {
      deployments.close();
      results.put(
          benchmark,
          IntStream.rangeClosed(1, benchmark.repetitions())
              .mapToObj(repetition -> runSeries(benchmark, repetition, reference))
              .toList());
      return;
    }
    SystemUnderTest system = deployments.acquire(benchmark.profile(), benchmark.replicas());
    if (benchmark.alternatesWithControl()) { // relays are comparable only after full JIT warm-up
      runOnce(benchmark.name() + ", warm-up", benchmark, system, reference);
      if (!benchmark.isControlOnSameRelays()) {
        runControl(benchmark, reference);
      }
    }
    List<BenchmarkRepetition> repetitions = new ArrayList<>();
    Optional<BenchmarkRepetition> before = runControl(benchmark, reference);
    for (int i = 1; i <= benchmark.repetitions(); i++) {
      String name = benchmark.repetitions() == 1 ? benchmark.name() : benchmark.name() + " " + i;
      System.err.println(name);
      BenchmarkRepetition result = runOnce(name, benchmark, system, reference);
      Optional<BenchmarkRepetition> after = runControl(benchmark, reference);
      repetitions.add(result.withControlRuns(before, after));
      before = after;
    }
    results.put(benchmark, repetitions);
  }

  /** The series never end, so each repetition has a deployment of its own. */
  private BenchmarkRepetition runSeries(
      Benchmark benchmark, int repetition, BenchmarkBaselines reference) {
    String name = benchmark.name() + repetition;
    Map<String, String> settings = benchmark.profile().settings(testbed);
    try (var deployment = new TestDeployment(testbed, name, settings, List.of("target", "other"))) {
      deployment.scaleUpTo(1);
      runWorkload(
          "warm-up",
          benchmark.profile().warmUp().withIds(Workload.IdUsage.NONE),
          deployment.systemUnderTest());
      SeriesRunner.SeriesResult result =
          new SeriesRunner(deployment, series, prices, timeout)
              .run(benchmark.name(), benchmark.workload());
      result.run().notes().forEach(System.err::println);
      return new BenchmarkRepetition(result.run(), SeriesFigures.of(result), reference);
    }
  }

  /** Runs the control, without the feature under test, if the benchmark has one. */
  private Optional<BenchmarkRepetition> runControl(
      Benchmark benchmark, BenchmarkBaselines reference) {
    if (!benchmark.alternatesWithControl()) {
      return Optional.empty();
    }
    if (benchmark.profile() == Benchmark.RelayProfile.LATENCY) {
      return Optional.of(runWithoutLatency(benchmark, reference));
    }
    boolean isShortPath = benchmark.profile() == Benchmark.RelayProfile.PARKING;
    SystemUnderTest system =
        isShortPath
            ? deployments.acquire(benchmark.profile(), benchmark.replicas())
            : controlDeployments.acquire(Benchmark.RelayProfile.DEFAULT, benchmark.replicas());
    Workload workload =
        isShortPath
            ? ParkedPathRunner.intakeBurst(benchmark.workload(), "12s")
            : benchmark.workload().withoutCancels();
    String name = benchmark.name() + ", control";
    return Optional.of(
        new BenchmarkRepetition(runWorkload(name, workload, system), Map.of(), reference));
  }

  /** Uses the same relays and proxies, so that only the latency differs. */
  private BenchmarkRepetition runWithoutLatency(Benchmark benchmark, BenchmarkBaselines reference) {
    SystemUnderTest system = deployments.acquire(benchmark.profile(), benchmark.replicas());
    testbed.awsProxies().set(Duration.ZERO);
    BenchmarkRepetition control =
        runOnce(benchmark.name() + ", control", benchmark, system, reference);
    testbed.awsProxies().set(benchmark.awsLatency(testbed.awsLatency()));
    return control;
  }

  private Map<ServiceBaselines.BaselineKind, Double> ceilings(Benchmark benchmark) {
    Map<ServiceBaselines.BaselineKind, Double> ceilings =
        new EnumMap<>(ServiceBaselines.BaselineKind.class);
    benchmark.goals().stream()
        .flatMap(goal -> goal.bound().stream())
        .forEach(bound -> ceilings.put(bound.ceiling(), baselines.perSecond(bound.ceiling())));
    return ceilings;
  }

  private BenchmarkRepetition runOnce(
      String name, Benchmark benchmark, SystemUnderTest system, BenchmarkBaselines reference) {
    Workload workload = benchmark.workload();
    IdLoadRunner ids = new IdLoadRunner(system, this::runWorkload);
    return switch (benchmark.profile()) {
      case ID_LOAD -> ids.compareForms(name, workload, reference);
      case ID_LOAD_ON_ONE_CPU -> ids.runOnOneCpu(name, workload, reference);
      case PARKING ->
          new ParkedPathRunner(system, this::runWorkload).run(name, workload, reference);
      default -> new BenchmarkRepetition(runWorkload(name, workload, system), Map.of(), reference);
    };
  }

  private WorkloadRunner.WorkloadResult runWorkload(
      String name, Workload workload, SystemUnderTest system) {
    WorkloadRunner.WorkloadResult result =
        new WorkloadRunner(system, prices, timeout).run(name, workload);
    result.notes().forEach(System.err::println);
    Sleep.forDuration(COOL_DOWN);
    return result;
  }

  @Override
  public void close() {
    try (deployments) {
      controlDeployments.close();
    }
  }
}
