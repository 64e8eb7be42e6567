package io.delayline.loadtest.suite;

import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.Workload;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.Map;

/**
 * Measures parking and promotion with one burst each. Promotion needs scaled times. Parking needs a
 * real delay, because intake waits for the table only if delays exceed 15 minutes.
 */
record ParkedPathRunner(SystemUnderTest system, DeploymentCache.Runner runner) {
  static final String PARKING_RATE = "parked per second";
  static final String OVERFLOW = "bundles that overflowed";
  static final String PROMOTION_RATE = "promoted per second";

  /** Three times the records, so that lingers and the last commit hardly affect the intake rate. */
  static Workload intakeBurst(Workload scaled, String delay) {
    return new Workload(
        3 * scaled.records(), 0, DelayDistribution.parse(delay), true, scaled.generator());
  }

  BenchmarkRepetition run(String name, Workload scaled, BenchmarkBaselines reference) {
    WorkloadRunner.WorkloadResult parked =
        runner.run(name, intakeBurst(scaled, "1d").awaiting(Duration.ZERO), system);
    try (var promotion = new PromotionRateSampler(system)) {
      WorkloadRunner.WorkloadResult result = runner.run(name, scaled, system);
      Map<String, Double> figures =
          Map.of(
              PARKING_RATE, parked.run().outcome().intakePerSecond(),
              OVERFLOW, parked.counters().count(MeterNames.OVERFLOW),
              PROMOTION_RATE, promotion.perSecond());
      System.out.printf(
          "%s: %,.0f records per second parked and %,.0f promoted%n",
          name, figures.get(PARKING_RATE), figures.get(PROMOTION_RATE));
      return new BenchmarkRepetition(result, figures, reference);
    }
  }
}
