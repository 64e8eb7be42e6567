package io.delayline.loadtest.suite;

import io.delayline.loadtest.deployment.ReplicaCpu;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.drill.Counters;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Measures what ids and cancels by id cost one replica. */
record IdLoadRunner(SystemUnderTest system, DeploymentCache.Runner runner) {
  /** The forms of the workload. */
  static final String PLAIN = "without ids";

  static final String INDEXED = "with ids";
  static final String CANCELLED = "half cancelled";

  /** Suffixes for a form, which give the keys of its figures per message. */
  static final String CPU = ": CPU µs";

  static final String CALLS = ": DynamoDB calls";

  /** The percentage of cancels that were answered with "cancelled". */
  static final String IN_EFFECT = "cancels in effect";

  /** The time in ms from the last cancel's planned send until all offsets were committed. */
  static final String INTAKE_LAG = "intake lag";

  private static final int WARM_UP_RATE = 1_000;

  /** Runs the three forms of a workload that cancels, and returns the result of the last. */
  BenchmarkRepetition compareForms(String name, Workload workload, BenchmarkBaselines reference) {
    Workload plain = workload.withoutCancels().withIds(Workload.IdUsage.NONE);
    // The warm-up had ids. Code that is not yet compiled for plain records would lower the ratios.
    runner.run("warm-up", plain.atRate(WARM_UP_RATE), system);
    Map<String, Double> figures = new HashMap<>();
    measure(name, PLAIN, plain, figures);
    measure(name, INDEXED, workload.withoutCancels().withIds(Workload.IdUsage.UNIQUE), figures);
    return new BenchmarkRepetition(measure(name, CANCELLED, workload, figures), figures, reference);
  }

  /** Runs only the form that cancels. */
  BenchmarkRepetition runOnOneCpu(String name, Workload workload, BenchmarkBaselines reference) {
    cpu().pinToOneCpu();
    Map<String, Double> figures = new HashMap<>();
    return new BenchmarkRepetition(measure(name, CANCELLED, workload, figures), figures, reference);
  }

  private WorkloadRunner.WorkloadResult measure(
      String name, String form, Workload workload, Map<String, Double> figures) {
    Counters before = system.counters();
    Duration cpuBefore = cpu().withoutCompilers();
    WorkloadRunner.WorkloadResult result = runner.run(name, workload, system.withoutMetrics());
    double micros = cpu().withoutCompilers().minus(cpuBefore).toNanos() / 1e3 / workload.records();
    Counters counters = system.counters().since(before);
    double calls = counters.dynamoCalls() / workload.records();
    figures.put(form + CPU, micros);
    figures.put(form + CALLS, calls);
    if (workload.cancelPercent() > 0) {
      double cancelled = counters.sum("delayline_cancels_total", "answer=\"cancelled\"");
      figures.put(IN_EFFECT, 100 * cancelled / (workload.records() - workload.expected()));
      double seconds = workload.expected() / result.run().outcome().intakePerSecond();
      double planned = (double) workload.records() / workload.perSecond();
      figures.put(INTAKE_LAG, 1e3 * (seconds - planned - Workload.CANCEL_LAG_SECONDS));
    }
    System.out.printf(
        "%s, %s: %,.0f µs of CPU, %.2f DynamoDB calls, %.2f write and %.2f read units per"
            + " message%n",
        name,
        form,
        micros,
        calls,
        counters.sum("delayline_dynamodb_write_units_total") / workload.records(),
        counters.sum("delayline_dynamodb_read_units_total") / workload.records());
    return new WorkloadRunner.WorkloadResult(result.run(), counters, result.notes());
  }

  private ReplicaCpu cpu() {
    return new ReplicaCpu(system.relays().getFirst().process().orElseThrow());
  }
}
