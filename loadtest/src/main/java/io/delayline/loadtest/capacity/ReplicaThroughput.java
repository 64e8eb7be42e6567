package io.delayline.loadtest.capacity;

import io.delayline.loadtest.result.LoadTestResults;
import io.delayline.loadtest.result.RunResult;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The throughput of one replica, in records per second.
 *
 * @param in the intake or promotion rate
 * @param out the delivery rate during a burst
 * @param steady the rate at which it reads and delivers at the same time, within 2 s
 * @param source describes the origin of the numbers
 */
record ReplicaThroughput(double in, double out, double steady, String source) {
  /** At or below the rates that {@code loadtest/task-size} measured for one vCPU. */
  private static final double IN_PER_VCPU = 4_500;

  private static final double STEADY_PER_VCPU = 2_000;

  /**
   * The delivery rate in the first burst of a new replica, by vCPUs, rounded down from the
   * measurements. terraform/relay.tf gives the forecast the same rates.
   */
  private static final NavigableMap<Double, Integer> FIRST_BURST =
      new TreeMap<>(Map.of(0.25, 600, 0.5, 5_000, 1.0, 10_000));

  /**
   * The CPU seconds that an id adds to a record. The resulting rate is just under half of the one
   * that {@code loadtest/task-size} measured with ids.
   */
  private static final double INDEX_CPU = 545e-6;

  /** Estimated from the number of a cancel's calls, at the CPU time of an index call. */
  private static final double CANCEL_BY_DUE_TIME_CPU = 1_400e-6;

  /**
   * Records per second on one vCPU, if 90 % are cancelled by due time with packed markers. A new
   * replica keeps up with 2,000 in the benchmark. The difference is left for promotion and
   * delivery, which the benchmark omits.
   */
  private static final double PACKED_STEADY_PER_VCPU = 1_500;

  private static final double PACKED_CANCEL_CPU =
      (1 / PACKED_STEADY_PER_VCPU - 1 / STEADY_PER_VCPU) / 0.9;

  /**
   * The same, cancelled by id. A warm replica is far faster, but in {@code loadtest/new-replica
   * replacement}, a rate of 500 makes messages nearly 2 s late.
   */
  private static final double PACKED_BY_ID_PER_VCPU = 400;

  private static final double PACKED_CANCEL_BY_ID_CPU =
      (1 / PACKED_BY_ID_PER_VCPU - 1 / STEADY_PER_VCPU - INDEX_CPU) / 0.9;

  /** Estimated: a marker that is not packed needs one more call. */
  private static final double CANCEL_BY_ID_CPU = PACKED_CANCEL_BY_ID_CPU + INDEX_CPU;

  /** For rates that the user has supplied, of which the lower one limits a steady load. */
  ReplicaThroughput(double in, double out, String source) {
    this(in, out, Math.min(in, out), source);
  }

  ReplicaThroughput {
    if (Math.min(in, out) <= 0) {
      throw new IllegalArgumentException(
          "The rates from --in, --out or --measured must be positive.");
    }
  }

  /** The default rates of a task. They never exceed those of the largest size that was measured. */
  static ReplicaThroughput ofTask(double vcpu) {
    double share = Math.min(vcpu, 1);
    return new ReplicaThroughput(
        IN_PER_VCPU * share,
        FIRST_BURST.floorEntry(Math.max(vcpu, FIRST_BURST.firstKey())).getValue(),
        STEADY_PER_VCPU * share,
        "measured on a new replica; use --measured for your own");
  }

  /**
   * The tasks that the average rate of a load keeps busy. A task that is kept busy by cancels
   * receives enough of them to form packs, unless they are near their due time.
   */
  double tasksFor(SteadyLoad load, double vcpu) {
    double byId = load.cancelsByIdPerSecond();
    double singleCpu =
        byId * CANCEL_BY_ID_CPU + load.cancelsByDueTimePerSecond() * CANCEL_BY_DUE_TIME_CPU;
    double packedCpu =
        byId * PACKED_CANCEL_BY_ID_CPU + load.cancelsByDueTimePerSecond() * PACKED_CANCEL_CPU;
    double inLog = CancelLogModel.offeredShare(load);
    double idCpu =
        load.indexedPerSecond() * INDEX_CPU + inLog * packedCpu + (1 - inLog) * singleCpu;
    return (load.perSecond() + load.series().perSecond()) / steady + idCpu / Math.min(vcpu, 1);
  }

  /**
   * Takes the best per-replica rates of all runs. Only bursts count for the delivery rate.
   *
   * @param name the measurement's file name
   * @throws IllegalArgumentException if there is no burst with a known replica count
   */
  static ReplicaThroughput of(LoadTestResults measurement, String name) {
    List<RunResult> runs = measurement.runs().stream().filter(run -> run.replicas() > 0).toList();
    return new ReplicaThroughput(
        best(runs.stream(), RunResult.DeliveryTotals::intakePerSecond),
        best(
            runs.stream().filter(ReplicaThroughput::isBurst),
            RunResult.DeliveryTotals::drainPerSecond),
        "the highest rates in %s; a heavier load may reach higher rates".formatted(name));
  }

  /** Whether most of the records were due in one second. */
  private static boolean isBurst(RunResult run) {
    long most = run.seconds().stream().mapToLong(RunResult.TimelineSecond::due).max().orElse(0);
    return 2 * most > run.outcome().delivered();
  }

  private static double best(
      Stream<RunResult> runs, ToDoubleFunction<RunResult.DeliveryTotals> rate) {
    return runs.mapToDouble(run -> rate.applyAsDouble(run.outcome()) / run.replicas())
        .max()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "The --measured file contains no burst with a known replica count. Measure one"
                    + " with: loadtest/run --local --records 20000 --rate 0 --delay 10s"
                    + " --due-at-once"));
  }
}
