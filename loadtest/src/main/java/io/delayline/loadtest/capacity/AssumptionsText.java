package io.delayline.loadtest.capacity;

import java.util.Locale;

/** Describes the assumptions of the capacity model. */
final class AssumptionsText {
  private AssumptionsText() {}

  static String of(ThroughputLimits limits) {
    return String.format(
        Locale.ROOT,
        """
          - A task stores %,.0f records/s and delivers %,.0f/s, or does both for %,.0f/s:
            %s.
            Ids and cancels add their measured CPU time. Occurrences need more CPU too, which is not included.
          - Each cancel finds one record and is in time. A cancelled record is still stored until it is due.
          - Ids are UUIDs. Cancels arrive at random, each soon after its record. A cancel in the last two minutes,
            or with fewer than three others within 200 ms on its task, is not packed.
          - Kafka accepts %,.0f MB/s (--ingress), a task's network %,.0f MB/s in each direction (--network),
            and a queue %,.0f calls/s per action (--sqs-calls). AWS does not guarantee the last two.
          - DynamoDB allows %,.0f write and %,.0f read units/s per key, and %,.0f and %,.0f per warm table
            (a new table: 4,000 and 12,000). A queue has at most %,.0f bundles in flight.
          - A non-empty receive takes 20 ms, and a bundle is leased for at least 0.5 s.
          - A receive returns at most two bundles on average. Only the calls of a burst without spread are counted as full batches.
          - No call fails or is throttled. Records spread evenly over tasks, shards, delays and brokers, and no
            other traffic competes with the burst. Only writes beyond the table's capacity overflow to the delay queue.
          - Delays are spread evenly up to twice --parked-for. Point-in-time recovery is on, as in the Terraform module.
          - Series are spread evenly over the day. Their successors are parked in rows, also with --s3.
          - With --s3, a task has 64 MiB for slices.
          - With --provisioned, auto scaling holds 70 %% utilization. Bursts are priced on demand.
          - EventBridge invokes a schedule within a minute of its time, with at most 256 KB. Its default quotas are
            10 million schedules, and 5,000 creations, 1,000 deletions and 1,000 invocations per second. Its bill
            assumes higher ones where needed. It has its own queue and tasks, which forward the records to Kafka.
          - Private subnets have one NAT gateway. Tasks and brokers are spread over three zones.
          - Prices are for us-east-1 unless set with --prices (--help lists the sources). Excluded: the brokers, your own
            Kafka clients, events, logs, HTTP and TLS overhead, Spot discounts, KMS, the one-time cost of warming a table,
            and free tiers except EventBridge's.
        """,
        limits.rates().in(),
        limits.rates().out(),
        limits.rates().steady(),
        limits.rates().source(),
        limits.ingressMb(),
        limits.networkMb(),
        limits.sqsCalls(),
        limits.keyWrites(),
        limits.keyReads(),
        limits.tableWrites(),
        limits.tableReads(),
        limits.sqsInFlight());
  }
}
