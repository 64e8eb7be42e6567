package io.delayline.loadtest.capacity;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The complete estimate, as printed by {@code --json}. Amounts are USD and times are seconds.
 *
 * @param burstLimit the burst's bottleneck with the maximum number of replicas; empty without a
 *     burst
 * @param month the monthly cost of the steady load
 * @param eachBurst the additional cost of each burst
 * @param drains burst lateness by number of replicas
 * @param designs the same load on alternative designs
 */
record CapacityEstimate(
    SteadyLoad load,
    BurstLoad burst,
    ThroughputLimits limits,
    CapacityPlan plan,
    FleetSize fleet,
    AwsBillingChoices setup,
    CostTotals usd,
    ConfigurationRecommendation cheapest,
    String burstLimit,
    List<BillItem> month,
    List<BillItem> eachBurst,
    List<BurstLateness> drains,
    List<DesignEstimate> designs) {
  private static final double MILLION = 1e6;

  CapacityEstimate {
    month = List.copyOf(month);
    eachBurst = List.copyOf(eachBurst);
    drains = List.copyOf(drains);
    designs = List.copyOf(designs);
  }

  /**
   * Totals in USD.
   *
   * @param month the monthly cost, including bursts and network
   * @param monthWithTtl the monthly cost with {@code CLEANUP=ttl}
   * @param shortPath request cost per million records due within 15 minutes
   * @param longPath request cost per million records due later
   * @param network the part of {@code month} for NAT, endpoints, addresses and cross-zone traffic
   */
  record CostTotals(
      double month, double monthWithTtl, double shortPath, double longPath, double network) {}

  /**
   * The lateness of a burst.
   *
   * @param within2Seconds fraction of the records
   * @param limit the bottleneck for the last record
   */
  record BurstLateness(
      int replicas, double p50, double p99, double max, double within2Seconds, String limit) {
    static BurstLateness of(int replicas, BurstThroughputModel drain) {
      return new BurstLateness(
          replicas,
          drain.seconds(0.5),
          drain.seconds(0.99),
          drain.seconds(1),
          drain.fractionWithin(CapacityPlan.ON_TIME_SECONDS),
          drain.bottleneck().name());
    }
  }

  /**
   * The estimate for one design.
   *
   * @param services USD per month by service, including bursts
   * @param burstSeconds lateness of the burst's last record
   */
  record DesignEstimate(
      DesignAlternative design, Map<String, Double> services, double month, double burstSeconds) {}

  /**
   * Computes the estimate.
   *
   * @param peak the peak-to-average ratio of the steady load
   * @param taskSize the task size; its replica count is the minimum, and its shard count is
   *     replaced
   */
  static CapacityEstimate of(SteadyLoad load, double peak, BurstModel burst, FleetSize taskSize) {
    PriceList prices = burst.prices();
    boolean hasBurst = burst.burst().records() > 0;
    CapacityPlan plan = CapacityPlan.of(load, peak, burst, taskSize);
    FleetSize fleet = taskSize.withCounts(plan.replicas(), plan.shards());
    List<BillItem> month =
        MonthlyBill.of(load, fleet, DesignAlternative.BUNDLES, burst.setup(), prices);
    List<BillItem> each =
        new BurstBill(burst, plan, fleet, DesignAlternative.BUNDLES, prices).lines();
    int forwarders =
        new SchedulerCostModel(load).tasks(peak, burst.limits().rates(), taskSize.replicas());
    FleetSize schedulerFleet = taskSize.withCounts(forwarders, plan.shards());
    List<DesignEstimate> designs =
        Arrays.stream(DesignAlternative.values())
            .map(design ->
                estimateDesign(
                    load,
                    burst,
                    plan,
                    design == DesignAlternative.SCHEDULER ? schedulerFleet : fleet,
                    design))
            .toList();
    return new CapacityEstimate(
        load,
        burst.burst(),
        burst.limits(),
        plan,
        fleet,
        burst.setup(),
        totals(load, month, designs),
        ConfigurationRecommendation.cheapest(load, peak, burst, taskSize),
        hasBurst
            ? burst
                .drain(CapacityPlan.MAX_REPLICAS, plan.shards(), DesignAlternative.BUNDLES)
                .bottleneck()
                .name()
            : "",
        month,
        each,
        hasBurst ? drains(plan, burst) : List.of(),
        designs);
  }

  static DesignEstimate estimateDesign(
      SteadyLoad load,
      BurstModel burst,
      CapacityPlan plan,
      FleetSize fleet,
      DesignAlternative design) {
    PriceList prices = burst.prices();
    Map<String, Double> services = new TreeMap<>();
    List<BillItem> lines = MonthlyBill.of(load, fleet, design, burst.setup(), prices);
    lines.forEach(line -> services.merge(line.price().service(), line.usd(), Double::sum));
    new BurstBill(burst, plan, fleet, design, prices)
        .lines()
        .forEach(line ->
            services.merge(
                line.price().service(), line.usd() * burst.burst().perMonth(), Double::sum));
    double month = services.values().stream().mapToDouble(Double::doubleValue).sum();
    double late = burst.drain(plan.burstReplicas(), plan.shards(), design).seconds(1);
    return new DesignEstimate(design, services, month, late);
  }

  private static List<BurstLateness> drains(CapacityPlan plan, BurstModel burst) {
    return IntStream.of(1, 2, 4, 8, 16, 32, CapacityPlan.MAX_REPLICAS)
        .mapToObj(
            n -> BurstLateness.of(n, burst.drain(n, plan.shards(), DesignAlternative.BUNDLES)))
        .toList();
  }

  /** Splits the drain cost between the paths in proportion to their SQS send cost. */
  private static CostTotals totals(
      SteadyLoad load, List<BillItem> month, List<DesignEstimate> designs) {
    double intake = BillItem.usd(month, "intake");
    double promotion = BillItem.usd(month, "promotion", UnitPrice.SQS);
    double parts = intake + promotion;
    double shortPathShare = parts == 0 ? 0 : intake / parts;
    double drain = BillItem.usd(month, "drain");
    double later = BillItem.usd(month, "parking") + BillItem.usd(month, "promotion");
    double payload =
        perMillion(
            BillItem.usd(month, LargeRecordCostModel.PURPOSE),
            load.queuedPerSecond() + load.parkedPerSecond());
    return new CostTotals(
        month(designs, DesignAlternative.BUNDLES),
        month(designs, DesignAlternative.TTL),
        perMillion(intake + shortPathShare * drain, load.queuedPerSecond())
            + (load.queuedPerSecond() > 0 ? payload : 0),
        perMillion(later + (1 - shortPathShare) * drain, load.parkedPerSecond())
            + (load.parkedPerSecond() > 0 ? payload : 0),
        designs.getFirst().services().getOrDefault(UnitPrice.NAT.service(), 0.0));
  }

  private static double month(List<DesignEstimate> designs, DesignAlternative design) {
    return designs.stream()
        .filter(estimate -> estimate.design() == design)
        .mapToDouble(DesignEstimate::month)
        .sum();
  }

  private static double perMillion(double usd, double perSecond) {
    return perSecond == 0 ? 0 : usd / (perSecond * SteadyLoad.MONTH_SECONDS / MILLION);
  }
}
