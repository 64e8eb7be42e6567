package io.delayline.loadtest.capacity;

import io.delayline.relay.checkpoint.ShardExpander;
import io.delayline.runtime.Tuning;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The resources that a load needs.
 *
 * @param replicas for the steady load
 * @param burstReplicas the fewest that deliver the burst on time, or nearly as fast as the maximum
 * @param tableWrites the warm throughput that the table needs, in write units per second
 */
record CapacityPlan(int replicas, int burstReplicas, int shards, double tableWrites) {
  static final int MAX_REPLICAS = 64;

  /** Tolerates the loss or replacement of one replica. */
  static final int MIN_REPLICAS = 2;

  private static final double DRAIN_TIME_TOLERANCE = 1.05;

  /** The maximum lateness that counts as on time. */
  static final double ON_TIME_SECONDS = 2;

  /**
   * Sizes replicas and shards.
   *
   * @param peak the peak-to-average ratio of the steady load
   * @param taskSize its replica count is the minimum
   */
  static CapacityPlan of(SteadyLoad load, double peak, BurstModel burst, FleetSize taskSize) {
    ThroughputLimits limits = burst.limits();
    double busyTasks = limits.rates().tasksFor(load, taskSize.vcpu());
    int replicas = Math.max(taskSize.replicas(), ceil(peak * busyTasks));
    List<BillItem> month =
        MonthlyBill.of(
            load,
            taskSize.withCounts(replicas, Tuning.INITIAL_SHARDS),
            DesignAlternative.BUNDLES,
            burst.setup(),
            burst.prices());
    double steadyWrites = peak * writesPerSecond(month);
    double idWrites = peak * writesPerSecond(new IdCostModel(load, replicas).lines(burst.prices()));
    RecordSizeModel size = burst.payload().bundled();
    double full = size.maxRecordsPerBundle();
    double inOneSecond = load.parkedPerSecond() * peak / full * size.writeUnits(full);
    double writes =
        Math.max(Math.min(steadyWrites - idWrites, inOneSecond), burst.writesPerSecond());
    int shards =
        Math.clamp(
            ceil(writes / limits.keyWrites()), Tuning.INITIAL_SHARDS, ShardExpander.MAX_SHARDS);
    double best = burst.drain(MAX_REPLICAS, shards, DesignAlternative.BUNDLES).seconds(1);
    double acceptable = Math.max(ON_TIME_SECONDS, best * DRAIN_TIME_TOLERANCE);
    int enough =
        IntStream.range(1, MAX_REPLICAS)
            .filter(n -> burst.drain(n, shards, DesignAlternative.BUNDLES).seconds(1) <= acceptable)
            .findFirst()
            .orElse(MAX_REPLICAS);
    return new CapacityPlan(
        replicas, Math.max(replicas, enough), shards, steadyWrites + burst.tableWrites());
  }

  private static double writesPerSecond(List<BillItem> month) {
    return BillItem.quantity(month, UnitPrice.WRITE) * 1e6 / SteadyLoad.MONTH_SECONDS;
  }

  private static int ceil(double number) {
    return (int) Math.ceil(number);
  }
}
