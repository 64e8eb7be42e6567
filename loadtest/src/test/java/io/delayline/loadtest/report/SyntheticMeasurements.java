package io.delayline.loadtest.report;

import io.delayline.loadtest.result.LoadTestResults;
import io.delayline.loadtest.result.RunResult;
import java.util.List;
import java.util.SplittableRandom;

/** Synthetic measurements in the format of {@code loadtest/run}. */
final class SyntheticMeasurements {

  private static final LoadTestResults.MachineInfo MACHINE =
      new LoadTestResults.MachineInfo("AMD EPYC 7B13", 2, 24_047, "25.0.1+8-LTS");

  private SyntheticMeasurements() {}

  /** A burst of 20,000 parked records on two replicas, which deliver at this rate. */
  static LoadTestResults burst(double perSecond) {
    return single(
        new SyntheticRun("burst", 20_000, 0, perSecond, true, 2).generate(new SplittableRandom(1)));
  }

  static LoadTestResults single(RunResult run) {
    return new LoadTestResults(
        "2026-06-21T00:00:00Z",
        "loadtest/run --local",
        MACHINE,
        "Kafka, ElasticMQ and dynalite on the same machine",
        List.of(run));
  }

  static RunResult emptyRun(String name) {
    RunResult.CostPerRecord none = new RunResult.CostPerRecord(0, 0, 0, 0, 0, 0, 0);
    return new RunResult(
        name,
        "0 records",
        0,
        new RunResult.DeliveryTotals(0, 0, 0, 0, 0, 0, 0, 0, 0),
        List.of(),
        List.of(),
        List.of(),
        new RunResult.CostByPath(none, none));
  }
}
