package io.delayline.loadtest.suite;

import io.delayline.loadtest.result.ResultFormatter;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.local.drill.Counters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The measurements of one repetition of a benchmark.
 *
 * @param rates from {@link ParkedPathRunner}, {@link IdLoadRunner} or {@link SeriesFigures}; empty
 *     for other benchmarks
 */
record BenchmarkRepetition(
    WorkloadRunner.WorkloadResult result, Map<String, Double> rates, BenchmarkBaselines reference) {
  /**
   * Uses the control runs just before and after this repetition as its reference, if there are any.
   */
  BenchmarkRepetition withControlRuns(
      Optional<BenchmarkRepetition> before, Optional<BenchmarkRepetition> after) {
    List<BenchmarkRepetition> controlRuns = Stream.concat(before.stream(), after.stream()).toList();
    return controlRuns.isEmpty()
        ? this
        : new BenchmarkRepetition(result, rates, reference.withControlRuns(controlRuns));
  }

  /** The run, including its baseline ceilings. */
  RunResult run() {
    RunResult run = result.run();
    return new RunResult(
        run.name(),
        run.workload(),
        run.replicas(),
        run.outcome(),
        run.tiers(),
        run.seconds(),
        run.samples(),
        run.cost(),
        reference.toCeilings());
  }

  private RunResult.DeliveryTotals outcome() {
    return result.run().outcome();
  }

  private RunResult.CostByPath cost() {
    return result.run().cost();
  }

  RunResult.TierLateness allTiers() {
    return result.run().tiers().getLast();
  }

  double p99() {
    return allTiers().p99();
  }

  double maxLateness() {
    return allTiers().max();
  }

  double intakeRate() {
    return outcome().intakePerSecond();
  }

  double drainRate() {
    return outcome().drainPerSecond();
  }

  /** The number of lost, early or altered records. */
  double violations() {
    return outcome().lost() + outcome().early() + outcome().altered();
  }

  double shortSqsCalls() {
    return nanIfZero(cost().shortPath().sqsCalls());
  }

  double longSqsCalls() {
    return nanIfZero(cost().longPath().sqsCalls());
  }

  double tableCalls() {
    return nanIfZero(cost().longPath().tableCalls());
  }

  /** Every record needs calls, so 0 means missing metrics. NaN fails every goal. */
  private static double nanIfZero(double calls) {
    return calls == 0 ? Double.NaN : calls;
  }

  /**
   * DynamoDB reads per delivered record. On the short path, only cancellation checks read the
   * table.
   */
  double shortReads() {
    Counters counters = result.counters();
    double reads =
        Stream.of("GetItem", "Query")
            .mapToDouble(action ->
                counters.sum(
                    "delayline_dynamodb_calls_total",
                    "action=\"%s\",purpose=\"drain\"".formatted(action)))
            .sum();
    return reads / Math.max(1, counters.delivered());
  }

  double cancelRate() {
    return result.cancelsPerSecond();
  }

  /** A figure of {@link #rates}. NaN, which fails every goal, if it is missing. */
  double figure(String name) {
    return rates.getOrDefault(name, Double.NaN);
  }

  /** Omits one query, which the series sweep makes each minute regardless of the records. */
  double indexCalls() {
    Counters counters = result.counters();
    String calls = "delayline_dynamodb_calls_total";
    double queries = counters.sum(calls, "action=\"Query\",purpose=\"index\"");
    return counters.sum(calls, "purpose=\"index\"") - Math.min(1, queries);
  }

  double residentMib() {
    return ResultFormatter.peakResidentMib(result.run().samples());
  }

  double recordsPerBundle() {
    return result.counters().delivered() / Math.max(1, result.counters().bundles("received"));
  }
}
