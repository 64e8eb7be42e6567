package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.CapacityNumberFormat.count;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.number;

import io.delayline.runtime.Tuning;
import java.util.List;

/**
 * The same load on EventBridge Scheduler. Applications create a schedule for each record, and
 * delete it to cancel, which is free. A due schedule sends its record to a queue, from which tasks
 * forward it to Kafka.
 */
record SchedulerCostModel(SteadyLoad load) {
  private static final double MILLION = 1e6;

  /** The monthly free tier, in millions of invocations. */
  private static final double FREE_INVOCATIONS = 14;

  /**
   * What CreateSchedule carries besides the record: its options, and the ARNs of queue and role.
   */
  private static final double REQUEST_BYTES = 400;

  /** The bytes that create the schedule of one record. */
  static double creationBytes(RecordSizeModel size) {
    return size.base64Bytes(1) + REQUEST_BYTES;
  }

  /**
   * The tasks that forward the peak, at the steady rate of a replica.
   *
   * @param minimum the fewest tasks that run
   */
  int tasks(double peak, ReplicaThroughput rates, int minimum) {
    return Math.max(minimum, (int) Math.ceil(peak * invokedPerSecond() / rates.steady()));
  }

  /** Schedules send their messages one by one. Tasks receive and delete them as replicas do. */
  List<BillItem> lines(int tasks, PriceList prices) {
    double records = invokedPerSecond();
    double millions = records * SteadyLoad.MONTH_SECONDS / MILLION;
    var sends = new WriteCallRates(records, records, records, load.size().bundleBytes(1));
    var drain =
        DrainCallRates.of(sends, new WriteCallRates(0, 0, 0, 0), 1, tasks * Tuning.RECEIVERS);
    return List.of(
        prices.line(
            UnitPrice.SCHEDULE,
            "schedules",
            Math.max(0, millions - FREE_INVOCATIONS),
            "%s million records, 14 million are free".formatted(number(millions))),
        prices.monthly(
            UnitPrice.SQS,
            "intake",
            records * sends.billedRequests(),
            "%s sends/s × %s".formatted(number(records), count(sends.billedRequests(), "unit"))),
        prices.monthly(
            UnitPrice.SQS,
            "drain",
            drain.receives() * drain.billedRequests() + drain.deletes() + drain.idle(),
            "%s receives/s + %s deletes/s"
                .formatted(number(drain.receives() + drain.idle()), number(drain.deletes()))));
  }

  /** The bytes per second that create schedules, and those that the tasks receive. */
  double traffic() {
    return createdPerSecond() * creationBytes(load.size())
        + invokedPerSecond() * load.size().base64Bytes(1);
  }

  private double createdPerSecond() {
    return load.queuedPerSecond() + load.parkedPerSecond();
  }

  /** A series is one schedule, which is invoked for each occurrence. */
  private double invokedPerSecond() {
    return Math.max(0, createdPerSecond() + load.series().perSecond() - load.cancelsPerSecond());
  }
}
