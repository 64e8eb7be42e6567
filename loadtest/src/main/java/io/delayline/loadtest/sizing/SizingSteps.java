package io.delayline.loadtest.sizing;

import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.Workload;
import io.delayline.runtime.AwsPrices;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** The loads that one replica is measured with. Each prints its result. */
final class SizingSteps {
  private static final RecordGenerator RECORDS = RecordGenerator.random(RecordGenerator.KB);
  private static final int FIRST_RECORDS = 50;

  /** The index omits records that are due within 5 s. */
  private static final DelayDistribution STEP_DELAYS = DelayDistribution.parse("6s..8s");

  /** The replica is then about 100 s old. */
  private static final DelayDistribution BURST_DELAY = DelayDistribution.parse("85s");

  private static final int BURST_RECORDS_PER_VCPU = 80_000;
  private static final double ON_TIME_SECONDS = 2;

  private final WorkloadRunner runner;
  private final double vcpu;
  private boolean correct = true;

  SizingSteps(SystemUnderTest system, double vcpu) {
    this.runner = new WorkloadRunner(system, AwsPrices.US_EAST_1, WorkloadRunner.DEFAULT_TIMEOUT);
    this.vcpu = vcpu;
  }

  /** Whether no record so far was lost, early or altered. */
  boolean isCorrect() {
    return correct;
  }

  /** Times the replica's first indexed records and cancels by id, until they are committed. */
  void firstRecords() {
    Workload workload =
        new Workload(FIRST_RECORDS, 0, DelayDistribution.parse("14m"), false, RECORDS)
            .awaiting(Duration.ZERO)
            .withIds(Workload.IdUsage.CANCELLED_AFTERWARDS);
    WorkloadRunner.WorkloadResult result = runner.run("first records", workload);
    System.out.printf(
        "  The first %d records with ids took %.1f s, and their cancels %.1f s.%n",
        FIRST_RECORDS,
        FIRST_RECORDS / result.run().outcome().intakePerSecond(),
        FIRST_RECORDS / result.cancelsPerSecond());
  }

  /**
   * Raises the rate until a step fails. A step also fails if intake ends more than 2 s after
   * sending, because the delay would otherwise hide a backlog that a longer step would reveal.
   */
  void steady(Workload.IdUsage ids, List<Integer> ratesPerVcpu, int seconds) {
    String name = ids == Workload.IdUsage.NONE ? "without ids" : "with ids";
    for (int ratePerVcpu : ratesPerVcpu) {
      int rate = Math.max(1, (int) (ratePerVcpu * vcpu));
      RunResult run =
          run(name, new Workload(rate * seconds, rate, STEP_DELAYS, false, RECORDS).withIds(ids));
      double intakeLag = rate * seconds / run.outcome().intakePerSecond() - seconds;
      double lateness = run.tiers().getLast().max() / 1_000;
      boolean onTime = Math.max(intakeLag, lateness) <= ON_TIME_SECONDS;
      System.out.printf(
          "  %,6d/s %-11s %-7s  at most %.2f s late, intake %.1f s behind, %s%n",
          rate, name, onTime ? "on time" : "BEHIND", lateness, intakeLag, usage(run));
      if (!onTime) {
        return;
      }
    }
  }

  /** Measures intake and delivery of records that are written at once and due at once. */
  void burst() {
    int records = (int) (BURST_RECORDS_PER_VCPU * vcpu);
    RunResult run =
        run(
            "burst",
            new Workload(records, 0, BURST_DELAY, true, RECORDS).withIds(Workload.IdUsage.NONE));
    System.out.printf(
        "  Burst of %,d: intake %,.0f/s, delivery %,.0f/s, %s%n",
        records, run.outcome().intakePerSecond(), run.outcome().drainPerSecond(), usage(run));
  }

  private RunResult run(String name, Workload workload) {
    WorkloadRunner.WorkloadResult result = runner.run(name, workload);
    result.notes().forEach(note -> System.out.println("  " + note));
    RunResult.DeliveryTotals totals = result.run().outcome();
    if (totals.lost() + totals.early() + totals.altered() > 0) {
      correct = false;
      System.out.printf(
          "  FAILED: %d lost, %d early, %d altered%n",
          totals.lost(), totals.early(), totals.altered());
    }
    return result.run();
  }

  /** A replica that falls behind without using its quota is waiting for the emulators. */
  private String usage(RunResult run) {
    List<RunResult.ReplicaUsage> samples =
        run.samples().stream().flatMap(sample -> sample.processes().stream()).toList();
    double busiest =
        samples.stream()
            .map(RunResult.ReplicaUsage::processorShare)
            .sorted(Comparator.reverseOrder())
            .limit(Math.max(1, samples.size() / 2))
            .mapToDouble(Double::doubleValue)
            .average()
            .orElse(Double.NaN);
    return "%.0f %% of the quota in the busier half, %.0f MiB resident, %d duplicates"
        .formatted(
            100 * busiest / vcpu,
            samples.stream().mapToDouble(RunResult.ReplicaUsage::residentMib).max().orElse(0),
            run.outcome().duplicates());
  }
}
