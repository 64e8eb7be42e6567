package io.delayline.loadtest.suite;

import io.delayline.loadtest.baseline.ServiceBaselines;
import io.delayline.loadtest.suite.Benchmark.RelayProfile;
import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The suite's benchmarks. The goals assume two cores shared with all services. The report compares
 * result files by benchmark description and goal label.
 */
public final class Benchmarks {
  private static final int KB = RecordGenerator.KB;
  private static final int MIB = 1 << 20;
  private static final int BURST = 20_000;

  /** The memory limit of a replica with the documented settings. */
  private static final int MAX_RESIDENT_MIB = 400;

  /** Also the control for other benchmarks. */
  static final Benchmark ONE_RELAY =
      new Benchmark(
          "burst",
          "20,000 x 1 KB due in the same second, short path",
          RelayProfile.DEFAULT,
          1,
          3,
          burst(BURST, "10s"),
          goals(
              PerformanceGoal.atMost(
                      "maximum lateness", 2_000, "ms", BenchmarkRepetition::maxLateness)
                  .boundBy(ServiceBaselines.BaselineKind.DRAIN, BenchmarkRepetition::drainRate),
              PerformanceGoal.atLeast(
                      "intake per second", 5_000, "records", BenchmarkRepetition::intakeRate)
                  .boundBy(ServiceBaselines.BaselineKind.QUEUE, BenchmarkRepetition::intakeRate),
              PerformanceGoal.atMost(
                  "SQS calls per record", 0.06, "", BenchmarkRepetition::shortSqsCalls)));

  private static final Benchmark LARGE_BURST =
      new Benchmark(
          "large-burst",
          "200,000 x 1 KB due in the same second, short path",
          RelayProfile.DEFAULT,
          1,
          1,
          burst(10 * BURST, "60s"),
          goals(
              PerformanceGoal.percentOfBaseline(
                  "drain rate vs. Kafka and SQS baseline",
                  80,
                  ServiceBaselines.BaselineKind.DRAIN,
                  BenchmarkRepetition::drainRate),
              memoryGoal()));

  /**
   * The reference is the same replica's short path. A bare client of the emulators would not be
   * one: it has both cores for calls with finished rows, while the relay also consumes and encodes
   * the records, and shares the cores with the sender and the broker. Each call takes 20 ms, so
   * these goals fail if parking or promotion makes too few calls at once or needs more CPU time.
   */
  private static final Benchmark PARKED =
      new Benchmark(
          "parked",
          "parking 60,000 and promoting 20,000 vs. short path, with AWS latency",
          RelayProfile.PARKING,
          1,
          3,
          burst(BURST, "22s"),
          goals(
              versusControlIntake(
                  "parking rate vs. short-path intake",
                  80,
                  measured -> measured.figure(ParkedPathRunner.PARKING_RATE)),
              figureGoal("bundles that overflowed", 0, "", ParkedPathRunner.OVERFLOW),
              PerformanceGoal.atMost(
                  "DynamoDB calls per record", 0.05, "", BenchmarkRepetition::tableCalls),
              versusControlIntake(
                  "promotion rate vs. short-path intake",
                  100,
                  measured -> measured.figure(ParkedPathRunner.PROMOTION_RATE)),
              latenessGoal()));

  private static final Benchmark SPREAD =
      new Benchmark(
          "spread",
          "20,000 x 1 KB submitted at once, due over 30 s",
          RelayProfile.DEFAULT,
          1,
          3,
          load(BURST, 0, "3s..33s", KB),
          goals(
              PerformanceGoal.atMost("p99 lateness", 50, "ms", BenchmarkRepetition::p99),
              PerformanceGoal.atMost(
                  "SQS calls per record", 0.1, "", BenchmarkRepetition::shortSqsCalls)));

  private static final Benchmark TRICKLE =
      new Benchmark(
          "trickle",
          "300 x 1 KB at a low rate, with random delays of 3 to 20 s",
          RelayProfile.DEFAULT,
          1,
          3,
          load(300, 40, "3s..20s", KB),
          goals(
              PerformanceGoal.atMost("p99 lateness", 25, "ms", BenchmarkRepetition::p99),
              PerformanceGoal.atMost(
                  "maximum lateness", 100, "ms", BenchmarkRepetition::maxLateness)));

  private static final Benchmark STEADY =
      new Benchmark(
          "steady",
          "500 x 1 KB per second for 60 s, parked for a random time",
          RelayProfile.SCALED,
          1,
          1,
          load(30_000, 500, "12s..25s", KB),
          goals(
              latenessGoal(),
              PerformanceGoal.atMost(
                  "SQS calls per promoted record", 0.1, "", BenchmarkRepetition::longSqsCalls)));

  private static final Benchmark LARGE =
      new Benchmark(
          "large",
          "1,000 x 1 MiB over 60 s on both paths",
          RelayProfile.SCALED,
          1,
          1,
          load(1_000, 17, "5s:50%,12s:50%", MIB),
          goals(memoryGoal()));

  private static final Benchmark TWO_RELAYS =
      new Benchmark(
          "two-relays",
          "burst of 20,000, 2 replicas vs. 1",
          RelayProfile.DEFAULT,
          2,
          3,
          ONE_RELAY.workload(),
          goals(
              PerformanceGoal.atLeast(
                      "drain rate vs. one replica",
                      100,
                      "%",
                      measured ->
                          100
                              * measured.drainRate()
                              / measured.reference().control().drainPerSecond())
                  .boundBy(ServiceBaselines.BaselineKind.DRAIN, BenchmarkRepetition::drainRate)));

  private static final Benchmark PLAIN =
      new Benchmark(
          "plain",
          "burst of 20,000, one record per SQS message vs. bundles",
          RelayProfile.PLAIN,
          1,
          1,
          burst(BURST, "30s"),
          goals(
              PerformanceGoal.atMost(
                  "records per SQS message", 1, "", BenchmarkRepetition::recordsPerBundle),
              PerformanceGoal.atLeast(
                  "SQS call reduction from bundling",
                  5,
                  "times",
                  measured -> measured.shortSqsCalls() / measured.reference().control().sqsCalls()),
              PerformanceGoal.atLeast(
                  "drain speedup from bundling",
                  3,
                  "times",
                  measured ->
                      measured.reference().control().drainPerSecond() / measured.drainRate())));

  private static final Benchmark CANCELLED =
      new Benchmark(
          "cancelled",
          "burst of 100,000, 1 in 100 cancelled vs. none",
          RelayProfile.CANCELLING,
          1,
          5,
          new Workload(
              5 * BURST, 0, DelayDistribution.parse("40s"), true, RecordGenerator.random(KB), 1),
          goals(
              PerformanceGoal.atLeast(
                  "drain rate vs. no cancellation",
                  95,
                  "%",
                  measured ->
                      100 * measured.drainRate() / measured.reference().control().drainPerSecond()),
              PerformanceGoal.atMost(
                  "p99 lateness vs. no cancellation",
                  105,
                  "%",
                  measured -> 100 * measured.p99() / measured.reference().control().p99()),
              PerformanceGoal.atMost(
                  "extra DynamoDB reads per record", 0.02, "", BenchmarkRepetition::shortReads)));

  /** The table is in memory, because the emulator alone answers fewer cancels than the goal. */
  private static final Benchmark CANCEL_BY_ID =
      new Benchmark(
          "cancel-by-id",
          "5,000 parked records cancelled by id, with AWS latency",
          RelayProfile.INDEXED_IN_MEMORY,
          1,
          3,
          backfill(5_000).withIds(Workload.IdUsage.CANCELLED_AFTERWARDS),
          goals(
              PerformanceGoal.atLeast(
                  "cancels per second", 500, "", BenchmarkRepetition::cancelRate)));

  /** The burst is large, so that the wait for the last offset commit hardly affects the rate. */
  private static final Benchmark WITHOUT_ID =
      new Benchmark(
          "without-id",
          "burst of 60,000 without ids, id index on vs. off",
          RelayProfile.INDEXED,
          1,
          3,
          burst(3 * BURST, "10s").withIds(Workload.IdUsage.NONE),
          goals(
              PerformanceGoal.atMost("id index calls", 0, "", BenchmarkRepetition::indexCalls),
              versusControlIntake(
                  "intake rate vs. no index", 90, BenchmarkRepetition::intakeRate)));

  private static final Benchmark LATENCY =
      new Benchmark(
          "latency",
          "burst of 20,000, with vs. without AWS latency",
          RelayProfile.LATENCY,
          1,
          3,
          ONE_RELAY.workload(),
          goals(
              intakeWithLatency(),
              PerformanceGoal.atLeast(
                  "drain rate vs. no latency",
                  80,
                  "%",
                  measured ->
                      100
                          * measured.drainRate()
                          / measured.reference().control().drainPerSecond())));

  private static final Benchmark SHORT_RECEIVES =
      new Benchmark(
          "short-receives",
          "1,000 bundles per second for 20 s from idle, one to three per receive, with AWS latency",
          RelayProfile.PLAIN_IN_MEMORY,
          1,
          3,
          load(20_000, 0, "20s..40s", KB),
          goals(
              latenessGoal(),
              PerformanceGoal.atMost(
                  "records per SQS message", 1, "", BenchmarkRepetition::recordsPerBundle)));

  private static final Benchmark SCATTERED =
      new Benchmark(
          "scattered",
          "20,000 x 1 KB due over a week, with vs. without AWS latency",
          RelayProfile.LATENCY,
          1,
          3,
          backfill(BURST),
          goals(intakeWithLatency()));

  private static final Benchmark BACKFILL =
      new Benchmark(
          "backfill",
          "5 s delays among 200,000 x 1 KB due over a week, sent at once, with AWS latency",
          RelayProfile.BACKFILL,
          1,
          1,
          backfill(10 * BURST),
          goals(latenessGoal(), memoryGoal()));

  private static final Benchmark INDEXED_BACKFILL =
      new Benchmark(
          "indexed-backfill",
          "6 s delays among 26,000 x 1 KB due over a week, all with ids, with AWS latency",
          RelayProfile.INDEXED_WITH_LATENCY,
          1,
          1,
          indexedBackfill(),
          goals(latenessGoal()));

  private static final Benchmark REPLACING_BACKFILL =
      new Benchmark(
          "replacing-backfill",
          "6 s delays among 26,000 x 1 KB due over a week, all replacing by id, with AWS latency",
          RelayProfile.INDEXED_WITH_LATENCY,
          1,
          1,
          indexedBackfill().withIds(Workload.IdUsage.REPLACING),
          goals(latenessGoal()));

  /** The workload is that of the other records. {@link SuiteOptions} sizes the series. */
  private static final Benchmark SERIES =
      new Benchmark(
          "series",
          "10,000 series at one-minute intervals with spread for 10 minutes, one kill -9, with AWS"
              + " latency",
          RelayProfile.SERIES,
          1,
          1,
          load(1_000, 100, "3s..6s", KB).withIds(Workload.IdUsage.NONE),
          goals(
              figureGoal(
                  "maximum lateness outside the outage", 2_000, "ms", SeriesFigures.LATENESS),
              figureGoal("skipped outside the outage", 0, "", SeriesFigures.SKIPPED),
              figureGoal(
                  "other records: lost, early or altered", 0, "", SeriesFigures.OTHER_VIOLATIONS),
              figureGoal(
                  "other records: maximum lateness", 2_000, "ms", SeriesFigures.OTHER_LATENESS),
              memoryGoal()));

  /** Each form takes a minute until it is committed, so that each includes one tick. */
  private static final Benchmark IDS =
      new Benchmark(
          "ids",
          "200 per second due in 30 minutes: without ids, with ids and half cancelled, with AWS"
              + " latency",
          RelayProfile.ID_LOAD,
          1,
          1,
          halfCancelled(200, 58, "30m"),
          goals(
              cpuVersusPlain(IdLoadRunner.INDEXED, 1.75),
              callsPerMessage(IdLoadRunner.INDEXED, 1.2),
              cpuVersusPlain(IdLoadRunner.CANCELLED, 2.5),
              callsPerMessage(IdLoadRunner.CANCELLED, 2.2),
              cancelsInEffect()));

  /** The delay is short, so that intake, cancels and deliveries compete for most of the run. */
  private static final Benchmark IDS_ON_ONE_CPU =
      new Benchmark(
          "ids-one-cpu",
          "1,000 per second due in 15 s, half cancelled by id, on one CPU, with AWS latency",
          RelayProfile.ID_LOAD_ON_ONE_CPU,
          1,
          1,
          halfCancelled(1_000, 40, "15s"),
          goals(
              cancelsInEffect(),
              figureGoal("intake behind at the end", 2_000, "ms", IdLoadRunner.INTAKE_LAG),
              latenessGoal()));

  /** In reporting order. */
  public static final List<Benchmark> ALL =
      List.of(
          ONE_RELAY,
          LARGE_BURST,
          PARKED,
          SPREAD,
          TRICKLE,
          STEADY,
          LARGE,
          TWO_RELAYS,
          PLAIN,
          CANCELLED,
          CANCEL_BY_ID,
          INDEXED_BACKFILL,
          REPLACING_BACKFILL,
          WITHOUT_ID,
          IDS,
          IDS_ON_ONE_CPU,
          LATENCY,
          SHORT_RECEIVES,
          SCATTERED,
          BACKFILL,
          SERIES);

  private Benchmarks() {}

  private static Workload burst(int records, String delay) {
    return new Workload(
        records, 0, DelayDistribution.parse(delay), true, RecordGenerator.random(KB));
  }

  private static Workload load(int records, int perSecond, String delays, int bytes) {
    return new Workload(
        records, perSecond, DelayDistribution.parse(delays), false, RecordGenerator.random(bytes));
  }

  /** Long delays that rarely share a row, plus one 5-second delay for every 99 of them. */
  private static Workload backfill(int longDelays) {
    return load(longDelays * 100 / 99, 0, "5s:1%,1h..7d:99%", KB).awaiting(Duration.ofSeconds(5));
  }

  /** Each record needs its own index calls, so the short delays must be few to fit two cores. */
  private static Workload indexedBackfill() {
    return load(26_065, 0, "6s:0.25%,1h..7d:99.75%", KB).awaiting(Duration.ofSeconds(6));
  }

  /** Every second record is cancelled by id. Deliveries are awaited for up to a minute. */
  static Workload halfCancelled(int perSecond, int seconds, String delay) {
    return new Workload(
        perSecond * seconds,
        perSecond,
        DelayDistribution.parse(delay),
        false,
        RecordGenerator.random(KB),
        50,
        Duration.ofMinutes(1),
        Workload.IdUsage.CANCELLED_BY_ID);
  }

  private static PerformanceGoal cpuVersusPlain(String form, double times) {
    return PerformanceGoal.atMost(
        form + ": CPU vs. no ids",
        times,
        "times",
        measured ->
            measured.figure(form + IdLoadRunner.CPU)
                / measured.figure(IdLoadRunner.PLAIN + IdLoadRunner.CPU));
  }

  private static PerformanceGoal callsPerMessage(String form, double calls) {
    return figureGoal(form + ": DynamoDB calls per message", calls, "", form + IdLoadRunner.CALLS);
  }

  private static PerformanceGoal cancelsInEffect() {
    return PerformanceGoal.atLeast(
        "cancels in effect", 100, "%", measured -> measured.figure(IdLoadRunner.IN_EFFECT));
  }

  private static PerformanceGoal intakeWithLatency() {
    return versusControlIntake("intake rate vs. no latency", 80, BenchmarkRepetition::intakeRate);
  }

  private static PerformanceGoal versusControlIntake(
      String label, double percent, ToDoubleFunction<BenchmarkRepetition> rate) {
    return PerformanceGoal.atLeast(
        label,
        percent,
        "%",
        measured -> {
          double baseline = measured.reference().control().intakePerSecond();
          return baseline == 0 ? Double.NaN : 100 * rate.applyAsDouble(measured) / baseline;
        });
  }

  /** Adds the delivery guarantees, which apply to every benchmark. */
  private static List<PerformanceGoal> goals(PerformanceGoal... specific) {
    return Stream.concat(
            Stream.of(
                PerformanceGoal.atMost(
                    "lost, early or altered", 0, "", BenchmarkRepetition::violations)),
            Stream.of(specific))
        .toList();
  }

  private static PerformanceGoal figureGoal(
      String label, double limit, String unit, String figure) {
    return PerformanceGoal.atMost(label, limit, unit, measured -> measured.figure(figure));
  }

  private static PerformanceGoal memoryGoal() {
    return PerformanceGoal.atMost(
        "resident memory per replica", MAX_RESIDENT_MIB, "MiB", BenchmarkRepetition::residentMib);
  }

  private static PerformanceGoal latenessGoal() {
    return PerformanceGoal.atMost(
        "maximum lateness", 2_000, "ms", BenchmarkRepetition::maxLateness);
  }
}
