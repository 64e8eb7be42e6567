package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.CapacityNumberFormat.count;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.number;

import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.queue.DelayQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The cost of one burst: requests, and the additional replicas. */
record BurstBill(
    BurstModel model,
    CapacityPlan plan,
    FleetSize fleet,
    DesignAlternative design,
    PriceList prices) {
  /**
   * Additional replicas start this long before the due time: 15 minutes of promotion plus startup.
   */
  static final double SCALE_OUT_LEAD_SECONDS = 20 * 60.0;

  /** The forecast ends 3 minutes after a burst, and scaling.tf then waits for 15 quiet minutes. */
  private static final double SCALE_IN_DELAY_SECONDS = (3 + 15) * 60.0;

  /** The cooldown in scaling.tf, after which the next task is removed. */
  private static final double SCALE_IN_STEP_SECONDS = 300;

  private static final double MILLION = 1e6;

  List<BillItem> lines() {
    if (records() == 0) {
      return List.of();
    }
    List<BillItem> lines = new ArrayList<>();
    // One task can forward more than EventBridge's invocation quota allows, so a burst needs no
    // further tasks.
    if (design == DesignAlternative.SCHEDULER) {
      lines.add(millions(UnitPrice.SCHEDULE, "schedules", records(), "one per record"));
    } else {
      lines.addAll(tasks());
      if (model.burst().isParked()) {
        lines.addAll(model.slices(design).map(this::objects).orElseGet(this::table));
      }
    }
    lines.addAll(model.payload().lines(records(), delay(), design, prices));
    lines.add(prices.recovery(lines));
    lines.add(queue());
    lines.addAll(traffic());
    double fetched =
        design == DesignAlternative.SCHEDULER || model.setup().ownZone() ? 0 : model.size().bytes();
    lines.add(
        NetworkRoute.kafkaTraffic(records() * (fetched + model.size().deliveredBytes()), prices));
    return lines;
  }

  private List<BillItem> tasks() {
    int extraReplicas = plan.burstReplicas() - plan.replicas();
    double drain =
        model.burst().spread()
            + model
                .drain(plan.burstReplicas(), plan.shards(), DesignAlternative.BUNDLES)
                .seconds(1);
    double first = SCALE_OUT_LEAD_SECONDS + drain + SCALE_IN_DELAY_SECONDS;
    double untilNextBurst = SteadyLoad.MONTH_SECONDS / model.burst().perMonth();
    double mean =
        IntStream.range(0, extraReplicas)
            .mapToDouble(task -> Math.min(untilNextBurst, first + task * SCALE_IN_STEP_SECONDS))
            .average()
            .orElse(0);
    return prices.tasks(
        fleet,
        extraReplicas * mean / 3600,
        "%s × %%s × %s on average, until scaled in"
            .formatted(count(extraReplicas, "extra task"), CapacityNumberFormat.time(mean)));
  }

  /** Overflow passes through SQS twice. */
  private double queuePasses() {
    boolean inline = design != DesignAlternative.SCHEDULER && model.slices(design).isEmpty();
    return 1 + (inline ? model.overflow(plan.replicas(), plan.shards(), design) : 0);
  }

  private List<BillItem> traffic() {
    double queue = bundles() * size().base64Bytes(recordsPerBundle());
    double storage = records() * model.payload().traffic();
    if (design == DesignAlternative.SCHEDULER) {
      queue += records() * SchedulerCostModel.creationBytes(size());
    } else {
      queue *= 2 * queuePasses();
      double transfers =
          model.slices(design).isPresent()
              ? 2
              : design.transfersPerRow() * NetworkRoute.BASE64_RATIO;
      storage += model.burst().isParked() ? transfers * storedBytes() : 0;
    }
    return model.setup().route().traffic(queue, storage, prices);
  }

  private List<BillItem> objects(S3TierUsagePerRecord usage) {
    double slices = records() * usage.slices();
    return List.of(
        millions(
            UnitPrice.S3PUT,
            "bucket",
            records() * usage.puts(),
            count(records() * usage.puts(), "object")),
        millions(UnitPrice.S3GET, "bucket", slices, count(slices, "slice")),
        storage(UnitPrice.S3STORAGE, delay().retentionDays()),
        millions(UnitPrice.WRITE, "table", slices, "1 unit per slice"));
  }

  private BillItem storage(UnitPrice price, double days) {
    double gb = storedBytes() / PriceList.GB;
    return prices.line(
        price,
        "storage",
        gb * days * SteadyLoad.DAY_SECONDS / SteadyLoad.MONTH_SECONDS,
        number(gb) + " GB × " + count(days, "day"));
  }

  private BillItem queue() {
    double fullest =
        model.burst().spread() == 0 ? DelayQueue.MAX_BATCH : DrainCallRates.SHORT_RECEIVE;
    double batch = Math.min(fullest, bundles());
    double units = WriteCallRates.billedRequests(batch, size().bundleBytes(recordsPerBundle()));
    double times = queuePasses();
    return millions(
        UnitPrice.SQS,
        "queue",
        bundles() / batch * (2 * units + 1) * times,
        "%s calls × (%s sent + %s received + 1 deleted)%s"
            .formatted(
                number(bundles() / batch),
                count(units, "unit"),
                number(units),
                times == 1 ? "" : " × " + number(times) + " for overflow"));
  }

  private List<BillItem> table() {
    double units = size().writeUnits(recordsPerRow());
    boolean deletes = design != DesignAlternative.TTL;
    double reads =
        rows()
            * (design.readsPerRow()
                    * size().rowBytes(recordsPerRow())
                    / RecordSizeModel.READ_UNIT_BYTES
                + 1.0 / ParkedStore.MAX_BATCH);
    return List.of(
        millions(
            UnitPrice.WRITE,
            "table",
            rows() * units * (deletes ? 2 : 1),
            "%s rows × %s%s"
                .formatted(
                    number(rows()), count(units, "unit"), deletes ? ", written and deleted" : "")),
        millions(UnitPrice.READ, "table", reads, "the same rows, and the frontier"),
        storage(UnitPrice.STORAGE, delay().meanDays() + design.rowRetentionDays()));
  }

  private RecordSizeModel size() {
    return model.payload().bundled();
  }

  private DelayRange delay() {
    return model.burst().delays();
  }

  private double storedBytes() {
    return rows() * size().rowBytes(recordsPerRow());
  }

  private double records() {
    return model.burst().records();
  }

  private double recordsPerBundle() {
    return Math.min(records(), model.recordsPerMessage(design));
  }

  private double recordsPerRow() {
    return Math.min(records(), model.recordsPerRow(design));
  }

  private double rows() {
    return Math.ceil(records() / recordsPerRow());
  }

  private double bundles() {
    return Math.ceil(records() / recordsPerBundle());
  }

  private BillItem millions(UnitPrice price, String purpose, double quantity, String formula) {
    return prices.line(price, purpose, quantity / MILLION, formula);
  }
}
