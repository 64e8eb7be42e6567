package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.CapacityNumberFormat.count;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.number;

import io.delayline.feature.purge.PurgeMonitor;
import io.delayline.model.Route;
import io.delayline.relay.promote.TickConsumer;
import io.delayline.runtime.Tuning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The monthly cost of a steady load. Items use the {@code purpose} tags of the relay's counters, so
 * they can be compared with measurements.
 */
final class MonthlyBill {
  /** The key and the headers of a cancel in the delay topic. */
  private static final double CANCEL_RECORD_BYTES = 150;

  private final SteadyLoad load;
  private final FleetSize fleet;
  private final DesignAlternative design;
  private final NetworkRoute route;
  private final boolean ownZone;
  private final PriceList prices;
  private final LargeRecordCostModel payload;

  /** The traffic with inline rows. */
  private final SteadyStateModel flow;

  /** Replaces the inline rows, if the relay would choose the S3 tier. */
  private final Optional<S3TierMonthlyCost> slices;

  private MonthlyBill(
      SteadyLoad load,
      FleetSize fleet,
      DesignAlternative design,
      AwsBillingChoices setup,
      PriceList onDemand) {
    this.payload = new LargeRecordCostModel(load.size(), setup);
    this.load = load.withSize(payload.bundled());
    this.fleet = fleet;
    this.design = design;
    this.route = setup.route();
    this.ownZone = setup.ownZone();
    this.prices = setup.provisioned() ? onDemand.provisioned() : onDemand;
    this.flow = SteadyStateModel.of(this.load, fleet, design);
    this.slices =
        setup.s3() && design.usesBundles() && load.parkedPerSecond() > 0
            ? chooseSlices(onDemand)
            : Optional.empty();
  }

  /** The relay chooses by {@code DELAYLINE_PRICES}, whatever the table's capacity mode. */
  private Optional<S3TierMonthlyCost> chooseSlices(PriceList onDemand) {
    var model =
        new S3TierModel(load.size(), load.parkedDelays(), load.parkedPerSecond(), fleet.replicas());
    return model
        .choose(
            flow.writeUnits() * design.writesPerItem() / load.parkedPerSecond(),
            fleet.shards(),
            onDemand)
        .map(usage -> new S3TierMonthlyCost(model, usage, fleet.shards(), prices));
  }

  /** Returns empty unless the load is parked in the S3 tier. */
  static Optional<S3TierUsagePerRecord> tierUsageOf(
      SteadyLoad load, FleetSize fleet, AwsBillingChoices setup) {
    return new MonthlyBill(load, fleet, DesignAlternative.BUNDLES, setup, PriceList.US_EAST_1)
        .slices.map(S3TierMonthlyCost::usage);
  }

  static List<BillItem> of(
      SteadyLoad load,
      FleetSize fleet,
      DesignAlternative design,
      AwsBillingChoices setup,
      PriceList prices) {
    return new MonthlyBill(load, fleet, design, setup, prices).lines();
  }

  private List<BillItem> lines() {
    List<BillItem> lines = new ArrayList<>();
    if (design == DesignAlternative.SCHEDULER) {
      lines.addAll(new SchedulerCostModel(load).lines(fleet.replicas(), prices));
      lines.addAll(route.furtherEndpoint(prices));
    } else {
      lines.addAll(queue());
      lines.addAll(
          slices
              .map(S3TierMonthlyCost::lines)
              .orElseGet(() -> Stream.concat(rows().stream(), reads().stream()).toList()));
      lines.addAll(backlog());
      lines.addAll(ids().lines(prices));
      lines.addAll(series().lines(design, prices));
      lines.add(purgeRules());
    }
    lines.addAll(payloads(load.queuedPerSecond(), new DelayRange(0, Route.MAX_DELAY_SECONDS, 0)));
    lines.addAll(payloads(load.parkedPerSecond(), load.parkedDelays()));
    lines.add(prices.recovery(lines));
    lines.addAll(tasks());
    lines.addAll(monitoring());
    lines.addAll(traffic());
    lines.add(kafkaTraffic());
    lines.addAll(route.fixed(fleet.replicas(), prices));
    return lines;
  }

  private List<BillItem> payloads(double perSecond, DelayRange delays) {
    return payload.lines(perSecond * SteadyLoad.MONTH_SECONDS, delays, design, prices);
  }

  private List<BillItem> backlog() {
    BacklogCountCostModel backlog = new BacklogCountCostModel(load, fleet.replicas());
    return List.of(
        prices.monthly(
            UnitPrice.WRITE,
            "ticks",
            backlog.writeUnits(),
            number(backlog.writeUnits()) + " backlog updates/s"),
        prices.monthly(
            UnitPrice.READ,
            "ticks",
            backlog.readUnits(),
            "the backlog counts, once per task and minute"));
  }

  private SeriesCostModel series() {
    return new SeriesCostModel(load.series(), load.size(), fleet);
  }

  private IdCostModel ids() {
    return new IdCostModel(load, fleet.replicas());
  }

  private BillItem purgeRules() {
    long seconds = PurgeMonitor.REFRESH_INTERVAL.toSeconds();
    return prices.monthly(
        UnitPrice.READ,
        "idle",
        (double) fleet.replicas() / seconds,
        "the purge rules, once per task every %d s".formatted(seconds));
  }

  /** Tasks write and read everything once. EventBridge's API takes the same route as SQS. */
  private List<BillItem> traffic() {
    double records = load.queuedPerSecond() + load.parkedPerSecond();
    double queue = new SchedulerCostModel(load).traffic();
    double storage = records * payload.traffic();
    if (design != DesignAlternative.SCHEDULER) {
      double roundTrip = 2 * NetworkRoute.BASE64_RATIO;
      queue = roundTrip * drain().bundles() * drain().bytes() + series().queueTraffic();
      double rows = design.transfersPerRow() * NetworkRoute.BASE64_RATIO * rowBytes();
      storage +=
          slices.map(S3TierMonthlyCost::traffic).orElse(rows)
              + ids().traffic()
              + series().tableTraffic(design);
    }
    return route.traffic(
        queue * SteadyLoad.MONTH_SECONDS, storage * SteadyLoad.MONTH_SECONDS, prices);
  }

  /** With EventBridge, the tasks only produce. A fetch from the task's own zone is free. */
  private BillItem kafkaTraffic() {
    RecordSizeModel size = payload.size();
    double cancels = load.cancelsPerSecond();
    double fetched = load.perSecond() * size.bytes() + cancels * CANCEL_RECORD_BYTES;
    double produced =
        (load.perSecond() + load.series().perSecond() - cancels) * size.deliveredBytes();
    double bytes = produced + (design == DesignAlternative.SCHEDULER || ownZone ? 0 : fetched);
    return NetworkRoute.kafkaTraffic(bytes * SteadyLoad.MONTH_SECONDS, prices);
  }

  private DrainCallRates drain() {
    return slices
        .map(S3TierMonthlyCost::promotion)
        .map(promotion ->
            DrainCallRates.of(
                flow.queued(),
                promotion.sends(),
                promotion.visibleTogether(),
                fleet.replicas() * Tuning.RECEIVERS))
        .orElse(flow.drain());
  }

  private List<BillItem> queue() {
    DrainCallRates drain = drain();
    double units = drain.billedRequests();
    double requests = drain.receives() * units + drain.deletes();
    int receivers = fleet.replicas() * Tuning.RECEIVERS;
    double idle = drain.idle() + (fleet.burstQueue() ? DrainCallRates.idlePolls(receivers) : 0);
    return List.of(
        sends("intake", flow.queued()),
        sends("promotion", slices.map(bill -> bill.promotion().sends()).orElse(flow.promoted())),
        prices.monthly(
            UnitPrice.SQS,
            "drain",
            requests,
            "%s receives/s × %s + %s deletes/s"
                .formatted(
                    number(drain.receives()), count(units, "unit"), number(drain.deletes()))),
        prices.monthly(
            UnitPrice.SQS,
            "idle",
            idle,
            "%s empty polls/s from %d receivers per queue".formatted(number(idle), receivers)),
        ticks());
  }

  private BillItem sends(String purpose, WriteCallRates traffic) {
    return prices.monthly(
        UnitPrice.SQS,
        purpose,
        traffic.calls() * traffic.billedRequests(),
        "%s records/s ÷ %s per bundle ÷ %s per call × %s"
            .formatted(
                number(traffic.records()),
                number(traffic.recordsPerBundle()),
                number(traffic.bundlesPerCall()),
                count(traffic.billedRequests(), "unit")));
  }

  /**
   * Each replica sends a tick and polls. The tick and each assignment are sent, received and
   * deleted.
   */
  private BillItem ticks() {
    int replicas = fleet.replicas();
    int shards = fleet.shards();
    double polls = replicas * DefaultSettings.TICK_SECONDS / TickConsumer.WAIT.toSeconds();
    double minute = replicas + polls + 3.0 * shards + 2;
    return prices.monthly(
        UnitPrice.FIFO,
        "ticks",
        minute / DefaultSettings.TICK_SECONDS,
        "%s calls/min from %d replicas for %d shards".formatted(number(minute), replicas, shards));
  }

  private List<BillItem> rows() {
    WriteCallRates parked = flow.parked();
    double written = flow.writeUnits();
    double units = parked.bundles() == 0 ? 1 : written / parked.bundles();
    String rows = "%s rows/s × %s".formatted(number(parked.bundles()), count(units, "unit"));
    double moves = SteadyStateModel.pages(parked, fleet.shards());
    boolean deletes = design != DesignAlternative.TTL;
    return List.of(
        prices.monthly(UnitPrice.WRITE, "parking", written, rows),
        prices.monthly(
            UnitPrice.WRITE,
            "promotion",
            deletes ? written : 0,
            deletes ? "the same rows, deleted" : "TTL deletions are free"),
        prices.monthly(
            UnitPrice.WRITE, "ticks", moves, "%s cursor updates/s".formatted(number(moves))),
        prices.stored(
            UnitPrice.STORAGE,
            "storage",
            rowBytes(),
            load.parkedDelays().meanDays() + design.rowRetentionDays(),
            "rows"));
  }

  /** Bytes of inline rows per second. */
  private double rowBytes() {
    return flow.parked().bundles() * load.size().rowBytes(flow.parked().recordsPerBundle());
  }

  private List<BillItem> reads() {
    WriteCallRates parked = flow.parked();
    double checks = parked.calls();
    double hit = new PoissonBuckets(parked.bundles(), fleet.shards(), 1).nonEmptyBuckets();
    double bytes = hit == 0 ? 0 : rowBytes() / hit;
    double units = Math.max(1, Math.ceil(bytes / RecordSizeModel.READ_UNIT_BYTES));
    double queries = hit * design.readsPerRow();
    double idle = fleet.shards() - hit;
    return List.of(
        prices.monthly(
            UnitPrice.READ,
            "promotion",
            queries * units,
            "%s queries/s × %s".formatted(number(queries), count(units, "unit"))),
        prices.monthly(
            UnitPrice.READ,
            "idle",
            idle,
            "%s empty queries/s across %d shards".formatted(number(idle), fleet.shards())),
        prices.monthly(
            UnitPrice.READ,
            "ticks",
            checks,
            "%s row batches/s × 1 frontier read".formatted(number(checks))));
  }

  private List<BillItem> tasks() {
    return prices.tasks(
        fleet,
        fleet.replicas() * SteadyLoad.MONTH_HOURS,
        count(fleet.replicas(), "task") + " × %s × 730 h");
  }

  private List<BillItem> monitoring() {
    return List.of(
        prices.line(UnitPrice.METRIC, "watching", fleet.metrics(), "total for all replicas"),
        prices.line(UnitPrice.ALARM, "watching", fleet.alarms(), ""),
        prices.line(UnitPrice.DASHBOARD, "watching", fleet.dashboards(), ""),
        prices.monthly(
            UnitPrice.PUBLISH, "watching", fleet.replicas() / 60.0, "one per task and minute"));
  }
}
