package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.CapacityNumberFormat.count;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.number;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.time;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.usd;

import io.delayline.runtime.Tuning;
import java.util.ArrayList;
import java.util.List;

/** Formats the headline figures of an estimate. */
final class CapacitySummary {
  private static final double MILLION = 1e6;
  private static final double MB = 1e6;

  /** The initial write throughput of an on-demand DynamoDB table. */
  private static final double NEW_TABLE_WRITES = 4_000;

  private CapacitySummary() {}

  static String of(CapacityEstimate capacity) {
    CapacityPlan plan = capacity.plan();
    FleetSize fleet = capacity.fleet();
    CapacityEstimate.CostTotals bills = capacity.usd();
    CapacityTextTable table =
        new CapacityTextTable("ll")
            .row(
                "cost",
                "%s USD per month (%s before network), %s with CLEANUP=ttl"
                    .formatted(
                        usd(bills.month()),
                        usd(bills.month() - bills.network()),
                        usd(bills.monthWithTtl())));
    add("", requestPrices(capacity), table);
    table.row(
        "runs on",
        "%s of %s vCPU and %s GB, %s"
            .formatted(
                count(plan.replicas(), "task"),
                number(fleet.vcpu()),
                number(fleet.gb()),
                count(plan.shards(), "shard")));
    if (capacity.load().cancelsPerSecond() > 0) {
      table.row(
          "cancels",
          "%s/s by id, and %s/s by due time for targets outside DELAYLINE_ID_INDEX"
              .formatted(
                  number(capacity.load().cancelsByIdPerSecond()),
                  number(capacity.load().cancelsByDueTimePerSecond())));
    }
    if (capacity.burst().records() > 0) {
      add("the burst", burst(capacity), table);
    }
    add("prepare", preparation(capacity), table);
    add("cheapest", cheapest(capacity.cheapest()), table);
    return title(capacity) + "\n\n" + table;
  }

  /** The model has no price for a delay that the load lacks. */
  private static List<String> requestPrices(CapacityEstimate capacity) {
    List<String> lines = new ArrayList<>();
    String format = "requests: %s USD per million records that are due %s 15 min";
    if (capacity.load().queuedPerSecond() > 0) {
      lines.add(format.formatted(usd(capacity.usd().shortPath()), "within"));
    }
    if (capacity.load().parkedPerSecond() > 0) {
      lines.add(format.formatted(usd(capacity.usd().longPath()), "in over"));
    }
    return lines;
  }

  private static List<String> cheapest(ConfigurationRecommendation cheapest) {
    List<String> lines = new ArrayList<>(cheapest.settings());
    lines.addFirst(
        usd(cheapest.month())
            + " USD per month with the defaults for storage and endpoints"
            + (lines.isEmpty() ? "" : ", except:"));
    return lines;
  }

  private static void add(String label, List<String> texts, CapacityTextTable table) {
    for (int i = 0; i < texts.size(); i++) {
      table.row(i == 0 ? label : "", texts.get(i));
    }
  }

  private static String title(CapacityEstimate capacity) {
    return "%s records per day of %s bytes%s%s"
        .formatted(
            amount(capacity.load().perDay()),
            number(capacity.load().size().bytes()),
            capacity.load().series().perDay() == 0
                ? ""
                : ", " + amount(capacity.load().series().perDay()) + " occurrences per day",
            capacity.burst().records() == 0
                ? ""
                : ", and "
                    + amount(capacity.burst().records())
                    + " that are due "
                    + window(capacity.burst()));
  }

  private static String window(BurstLoad burst) {
    return burst.spread() == 0 ? "in one second" : "over " + time(burst.spread());
  }

  private static String amount(double records) {
    return records < MILLION ? number(records) : number(records / MILLION) + " million";
  }

  private static List<String> burst(CapacityEstimate capacity) {
    double late = capacity.designs().getFirst().burstSeconds();
    int tasks = capacity.plan().burstReplicas();
    String delivered =
        count(tasks, "task") + " deliver it within " + time(late) + " of the due time";
    if (late <= CapacityPlan.ON_TIME_SECONDS) {
      return List.of(delivered);
    }
    double perSecond =
        capacity.burst().records() / (capacity.burst().spread() + CapacityPlan.ON_TIME_SECONDS);
    return List.of(
        delivered + "; the limit is " + capacity.burstLimit(),
        "delivery within 2 s needs %s tasks and %s MB/s of Kafka ingress"
            .formatted(
                number(Math.ceil(perSecond / capacity.limits().rates().out())),
                number(perSecond * capacity.load().size().deliveredBytes() / MB)));
  }

  private static List<String> preparation(CapacityEstimate capacity) {
    CapacityPlan plan = capacity.plan();
    List<String> steps = new ArrayList<>();
    if (plan.shards() > Tuning.INITIAL_SHARDS) {
      steps.add("a day before: delayline shards " + plan.shards());
    }
    if (capacity.setup().provisioned()) {
      steps.add(
          "provisioned capacity for a peak of %s write units/s"
              .formatted(number(Math.ceil(plan.tableWrites()))));
    } else if (plan.tableWrites() > NEW_TABLE_WRITES) {
      boolean quota = plan.tableWrites() > capacity.limits().tableWrites();
      steps.add(
          "a day before: a warm throughput of %s write units/s for the table%s"
              .formatted(
                  number(Math.ceil(plan.tableWrites())),
                  quota ? "; request a quota increase first" : ""));
    }
    if (plan.burstReplicas() > plan.replicas()) {
      steps.add(
          time(BurstBill.SCALE_OUT_LEAD_SECONDS)
              + " before due: "
              + count(plan.burstReplicas(), "task"));
    }
    return steps;
  }
}
