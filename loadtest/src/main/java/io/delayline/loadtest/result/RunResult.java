package io.delayline.loadtest.result;

import java.util.List;

/**
 * The result of running one workload once.
 *
 * @param workload a description of the workload
 * @param replicas the number of monitored replicas; 0 if unknown
 * @param tiers lateness by requested delay, shortest first; the last tier covers all records
 * @param seconds from the first due second to the last delivery
 * @param samples backlog and resource usage, about one per second
 */
public record RunResult(
    String name,
    String workload,
    int replicas,
    DeliveryTotals outcome,
    List<TierLateness> tiers,
    List<TimelineSecond> seconds,
    List<ResourceSample> samples,
    CostByPath cost) {
  public RunResult {
    tiers = List.copyOf(tiers);
    seconds = List.copyOf(seconds);
    samples = List.copyOf(samples);
  }

  /**
   * Record counts and rates.
   *
   * @param duplicates deliveries after the first of each record
   * @param early deliveries before the due time, by the broker's clock
   * @param altered deliveries whose key or value differs from the one sent
   * @param intakePerSecond the rate from the first send until all offsets are committed
   * @param peakPerSecond the highest number of deliveries in one second
   * @param drainPerSecond the delivery rate of the records in the busiest due second
   */
  public record DeliveryTotals(
      long sent,
      long delivered,
      long lost,
      long duplicates,
      long early,
      long altered,
      double intakePerSecond,
      double peakPerSecond,
      double drainPerSecond) {}

  /**
   * The lateness of one delay tier, in milliseconds by the broker's clock.
   *
   * @param within100Millis fraction of the records
   * @param within2Seconds fraction of the records
   * @param histogram bucket n counts values from the previous bound up to, but excluding, {@link
   *     #upperMillis}(n)
   */
  public record TierLateness(
      String name,
      long records,
      double p50,
      double p95,
      double p99,
      double p999,
      double max,
      double within100Millis,
      double within2Seconds,
      List<Long> histogram) {
    public TierLateness {
      histogram = List.copyOf(histogram);
    }

    /** The exclusive upper bound of a bucket: 1, 2, 5, 10, 20, 50, … ms. */
    public static long upperMillis(int index) {
      long[] steps = {1, 2, 5};
      long upper = steps[index % steps.length];
      for (int decade = 0; decade < index / steps.length; decade++) {
        upper *= 10;
      }
      return upper;
    }
  }

  /**
   * One second of the run.
   *
   * @param due records due in this second
   * @param delivered records appended to their target topics in this second
   * @param p50Millis median lateness of those deliveries; 0 if there were none
   */
  public record TimelineSecond(
      long epochSecond,
      long due,
      long delivered,
      double p50Millis,
      double p99Millis,
      double maxMillis) {}

  /**
   * The backlog and resource usage at one instant.
   *
   * @param uncommitted polled records that are not known to be committed
   * @param queued bundles in the delay queue, whether visible or not
   * @param parked records in the table
   * @param held records in the delivery timer
   */
  public record ResourceSample(
      long epochMillis,
      long uncommitted,
      long queued,
      long parked,
      long held,
      List<ReplicaUsage> processes) {
    public ResourceSample {
      processes = List.copyOf(processes);
    }
  }

  /**
   * The resource usage of one replica.
   *
   * @param processorShare CPU cores used since the previous sample
   */
  public record ReplicaUsage(String name, double residentMib, double processorShare) {}

  /**
   * AWS usage according to the replicas' counters.
   *
   * @param shortPath for records that were never parked
   * @param longPath for parked records
   */
  public record CostByPath(CostPerRecord shortPath, CostPerRecord longPath) {}

  /** AWS usage per delivered record on one path. */
  public record CostPerRecord(
      long records,
      double sqsCalls,
      double sqsUnits,
      double tableCalls,
      double writeUnits,
      double readUnits,
      double usdPerMillion) {}
}
