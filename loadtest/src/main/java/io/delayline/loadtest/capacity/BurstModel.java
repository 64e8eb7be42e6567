package io.delayline.loadtest.capacity;

import io.delayline.codec.BatchSplitter;
import io.delayline.model.Route;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.Tuning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Models a burst as a flow through the services' throughput limits. */
record BurstModel(
    BurstLoad burst,
    RecordSizeModel size,
    ThroughputLimits limits,
    AwsBillingChoices setup,
    PriceList prices) {
  private static final int BACKLOG_RECEIVERS = Tuning.RECEIVERS + Tuning.STANDBY_RECEIVERS;

  /** Promotion begins at the tick after the due second has come within 15 minutes. */
  static final double PROMOTION_SECONDS = Route.MAX_DELAY_SECONDS - DefaultSettings.TICK_SECONDS;

  /** The assumed minimum time between a bundle's receive and delete. */
  static final double LEASED_SECONDS = 0.5;

  /** The default per-second quotas of EventBridge Scheduler in us-east-1. */
  static final double SCHEDULES_CREATED = 5_000;

  static final double SCHEDULES_INVOKED = 1_000;

  /** A replica's memory budget for each of intake and drain: a fifth of a 256 MiB heap. */
  static final double IN_FLIGHT_BYTES = 256 * 1024 * 1024 / 5.0;

  /** Slices are read two windows before their own begins. */
  private static final double SLICE_PROMOTION_SECONDS = 2 * S3TierModel.WINDOW_SECONDS;

  /** Overflow returns from the delay queue over this time, and the table should then accept it. */
  private static final double PARKING_SECONDS = Route.MAX_DELAY_SECONDS / 2.0;

  private static final double MB = 1e6;

  BurstThroughputModel drain(int replicas, int shards, DesignAlternative design) {
    List<BurstBottleneck> stages = new ArrayList<>(delivery(replicas));
    if (design == DesignAlternative.SCHEDULER) {
      stages.add(BurstBottleneck.from("schedules made", SCHEDULES_CREATED, burst.delay()));
      stages.add(new BurstBottleneck("schedules invoked", SCHEDULES_INVOKED, 0));
      return new BurstThroughputModel(burst.records(), burst.spread(), stages);
    }

    stages.add(BurstBottleneck.from("reading by the tasks", intakeRate(replicas), burst.delay()));
    stages.addAll(queue(replicas, recordsPerMessage(design), prefetched(replicas, design)));
    if (payload().isLarge()) {
      stages.add(
          new BurstBottleneck("the table's reads", limits.tableReads() / payload().readUnits(), 0));
    }
    if (slices(design).isPresent()) {
      stages.add(
          BurstBottleneck.from(
              "promotion by the tasks", replicas * limits.rates().in(), SLICE_PROMOTION_SECONDS));
    } else if (burst.isParked()) {
      stages.addAll(promotion(replicas, shards, recordsPerRow(design)));
    }
    return new BurstThroughputModel(burst.records(), burst.spread(), stages);
  }

  /**
   * Each replica that sends a burst to SQS lets the fleet prefetch what one replica holds. Rows are
   * promoted by a single replica.
   */
  private double prefetched(int replicas, DesignAlternative design) {
    if (!design.usesBundles() || burst.spread() > 0 || payload().isLarge()) {
      return 0;
    }
    double records = design.maxRecordsPerBundle(size);
    double fit =
        limits.prefetchBytes()
            / Tuning.prefetchFootprint(Math.round(size.bundleBytes(records)))
            * records;
    int senders = burst.isParked() && slices(design).isEmpty() ? 1 : replicas;
    return senders
        * Math.min(fit, Tuning.MAX_PREFETCH_SECONDS * Tuning.PREFETCH_RECORDS_PER_SECOND);
  }

  /** The stages that start at the due time. */
  private List<BurstBottleneck> delivery(int replicas) {
    double bytes = size.deliveredBytes();
    return List.of(
        new BurstBottleneck("delivery by the tasks", replicas * limits.rates().out(), 0),
        new BurstBottleneck("Kafka's ingress", limits.ingressMb() * MB / bytes, 0),
        new BurstBottleneck("the tasks' network", replicas * limits.networkMb() * MB / bytes, 0));
  }

  /** The SQS stages, which get a head start of as many records as the replicas can hold. */
  private List<BurstBottleneck> queue(int replicas, double recordsPerBundle, double prefetched) {
    double messageBytes = payload().bundled().base64Bytes(recordsPerBundle);
    double bytesPerRecord = messageBytes / recordsPerBundle;
    double batch =
        Math.clamp(BatchSplitter.MAX_BATCH_BYTES / messageBytes, 1, DelayQueue.MAX_BATCH)
            * recordsPerBundle;
    double capacity = IN_FLIGHT_BYTES / (size.footprint() + bytesPerRecord);
    double inFlight = limits.sqsInFlight() * recordsPerBundle;
    double held =
        Math.min(
            inFlight,
            prefetched + replicas * Math.min(DefaultSettings.IN_FLIGHT_RECORDS, capacity));
    double receives = replicas * BACKLOG_RECEIVERS / DrainCallRates.RECEIVE_SECONDS;
    return List.of(
        new BurstBottleneck(
            "the tasks' network", replicas * limits.networkMb() * MB / bytesPerRecord, held),
        new BurstBottleneck(
            "receivers", receives * DrainCallRates.SHORT_RECEIVE * recordsPerBundle, held),
        new BurstBottleneck("SQS calls", limits.sqsCalls() * batch, held),
        new BurstBottleneck("SQS in flight", inFlight / LEASED_SECONDS, held));
  }

  private List<BurstBottleneck> promotion(int replicas, int shards, double recordsPerBundle) {
    double units =
        payload().bundled().rowBytes(recordsPerBundle)
            / recordsPerBundle
            / RecordSizeModel.READ_UNIT_BYTES;
    return List.of(
        BurstBottleneck.from(
            "promotion by the tasks", replicas * limits.rates().in(), PROMOTION_SECONDS),
        BurstBottleneck.from("shards", shards * limits.keyReads() / units, PROMOTION_SECONDS),
        BurstBottleneck.from("the table's reads", limits.tableReads() / units, PROMOTION_SECONDS));
  }

  LargeRecordCostModel payload() {
    return new LargeRecordCostModel(size, setup);
  }

  /** Returns empty unless the burst is parked in the S3 tier. */
  Optional<S3TierUsagePerRecord> slices(DesignAlternative design) {
    if (!setup.s3() || !burst.isParked() || !design.usesBundles()) {
      return Optional.empty();
    }
    double perSecond = burst.records() / Math.max(1, burst.createdWithin());
    return new S3TierModel(
            payload().bundled(), burst.delays(), perSecond, CapacityPlan.MIN_REPLICAS)
        .choose(inlineUnits(design) * design.writesPerItem(), Tuning.INITIAL_SHARDS, prices);
  }

  /** The write units that parking takes per record. */
  double writeUnits(DesignAlternative design) {
    return burst.isParked()
        ? slices(design).map(S3TierUsagePerRecord::slices).orElse(inlineUnits(design))
        : 0;
  }

  private double inlineUnits(DesignAlternative design) {
    RecordSizeModel bundled = payload().bundled();
    double records = recordsPerRow(design);
    return bundled.writeUnits(records) / records;
  }

  /** With spread, only the records of one flush that get the same second and shard share a row. */
  double recordsPerRow(DesignAlternative design) {
    double full = design.maxRecordsPerBundle(payload().bundled());
    return burst.spread() == 0
        ? full
        : batching(full)
            .forParking()
            .of(intakeRate(CapacityPlan.MIN_REPLICAS), burst.spread() * Tuning.INITIAL_SHARDS, 1)
            .recordsPerBundle();
  }

  /** Promotion joins the rows of a second and shard. */
  double recordsPerMessage(DesignAlternative design) {
    double full = design.maxRecordsPerBundle(payload().bundled());
    if (burst.spread() == 0 || burst.records() == 0) {
      return full;
    }
    if (!burst.isParked()) {
      return batching(full)
          .of(intakeRate(CapacityPlan.MIN_REPLICAS), burst.spread(), 1)
          .recordsPerBundle();
    }
    double buckets = burst.spread() * Tuning.INITIAL_SHARDS;
    return burst.records() / new PoissonBuckets(burst.records(), buckets, full).bundles();
  }

  private SteadyStateModel.BatchingModel batching(double maxPerBundle) {
    return new SteadyStateModel.BatchingModel(
        payload().bundled(), CapacityPlan.MIN_REPLICAS, maxPerBundle);
  }

  /** The write units per second that the shards need to park the burst in time. */
  double writesPerSecond() {
    return burst.records() * writeUnits(DesignAlternative.BUNDLES) / PARKING_SECONDS;
  }

  /** Adds the chunks of large records, which have their own partition keys. */
  double tableWrites() {
    return writesPerSecond() + burst.records() * payload().writeUnits() / PARKING_SECONDS;
  }

  /**
   * The share of rows that overflows. Intake waits for a busy table, but not for one that
   * throttles.
   */
  double overflow(int replicas, int shards, DesignAlternative design) {
    double offered = intakeRate(replicas) * writeUnits(design);
    double accepted = Math.min(shards * limits.keyWrites(), limits.tableWrites());
    return offered > accepted ? 1 - accepted / offered : 0;
  }

  private double intakeRate(int replicas) {
    return Math.min(replicas * limits.rates().in(), burst.records() / burst.createdWithin());
  }
}
