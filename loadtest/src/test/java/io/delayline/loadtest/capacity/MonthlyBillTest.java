package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.SteadyStateModelTest.fleet;
import static io.delayline.loadtest.capacity.SteadyStateModelTest.load;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MonthlyBillTest {
  private static final SteadyLoad REFERENCE_LOAD = load(11, 0);

  @Test
  void elevenParkedRecordsASecondCost222UsdWithTheNatGateway() {
    List<BillItem> lines = bill(REFERENCE_LOAD, DesignAlternative.BUNDLES);
    assertThat(BillItem.usd(lines)).isCloseTo(222, within(0.5));
    assertThat(BillItem.usd(lines, NetworkRoute.PURPOSE, UnitPrice.NATHOUR))
        .as("730 hours at 0.045 USD")
        .isCloseTo(32.85, within(0.01));
    assertThat(quantity(lines, UnitPrice.WRITE, "parking"))
        .as("11 rows of 2 units, 2.628 million seconds")
        .isCloseTo(57.8, within(0.1));
    assertThat(quantity(lines, UnitPrice.WRITE, "promotion"))
        .as("deletes cost as much")
        .isEqualTo(quantity(lines, UnitPrice.WRITE, "parking"));
  }

  @Test
  void ttlCleanupTradesDeletesForAWeekOfStorage() {
    List<BillItem> lines = bill(REFERENCE_LOAD, DesignAlternative.TTL);
    assertThat(quantity(lines, UnitPrice.WRITE, "promotion")).isZero();
    assertThat(quantity(lines, UnitPrice.READ, "promotion"))
        .as("no second query for the deletes")
        .isPositive()
        .isEqualTo(
            quantity(bill(REFERENCE_LOAD, DesignAlternative.BUNDLES), UnitPrice.READ, "promotion")
                / 2);
    assertThat(quantity(lines, UnitPrice.STORAGE, "storage"))
        .as("a day and a week, instead of a day and 4 hours")
        .isCloseTo(
            8
                / (1 + 4 / 24.0)
                * quantity(
                    bill(REFERENCE_LOAD, DesignAlternative.BUNDLES), UnitPrice.STORAGE, "storage"),
            withinPercentage(1));
    assertThat(BillItem.usd(lines))
        .isLessThan(BillItem.usd(bill(REFERENCE_LOAD, DesignAlternative.BUNDLES)));
  }

  @Test
  void billsIdlePollsAndTicksWithoutTraffic() {
    List<BillItem> lines = bill(load(0, 0), DesignAlternative.BUNDLES);
    assertThat(quantity(lines, UnitPrice.READ, "idle"))
        .as("a query a second for each of 4 shards, and the purge rules every 5 s on 2 replicas")
        .isCloseTo((4 + 2 / 5.0) * 2.628, within(0.001));
    assertThat(quantity(lines, UnitPrice.SQS, "idle"))
        .as("8 receivers, 4 s each")
        .isCloseTo(2 * 2.628, within(0.001));
    assertThat(quantity(lines, UnitPrice.FIFO, "ticks"))
        .as("2 posts, 30 polls and 14 calls for a tick and 4 shards, each minute")
        .isCloseTo(46 * 43_800 / 1e6, within(0.001));
    assertThat(BillItem.usd(lines, "intake") + BillItem.usd(lines, "drain")).isZero();
  }

  @Test
  void appliesTheSchedulerFreeTier() {
    assertThat(
            quantity(
                bill(load(5, 1), DesignAlternative.SCHEDULER), UnitPrice.SCHEDULE, "schedules"))
        .isZero();
    assertThat(
            quantity(
                bill(load(100, 1), DesignAlternative.SCHEDULER), UnitPrice.SCHEDULE, "schedules"))
        .isCloseTo(262.8 - 14, within(0.1));
  }

  @Test
  void schedulesAreSentOneByOneButReceivedAndDeletedInBatches() {
    List<BillItem> lines = bill(load(1_000, 1), DesignAlternative.SCHEDULER);

    assertThat(quantity(lines, UnitPrice.SQS, "intake")).isCloseTo(1_000 * 2.628, within(0.1));
    assertThat(quantity(lines, UnitPrice.SQS, "drain"))
        .as("two per receive, and ten per delete")
        .isCloseTo((500 + 100) * 2.628, within(0.1));
  }

  @Test
  void costRisesWithLoadAndNeverWithBundling() {
    double before = 0;
    for (int perSecond = 1; perSecond < 20_000; perSecond *= 2) {
      SteadyLoad load = load(perSecond, 0.5);
      double usd = BillItem.usd(bill(load, DesignAlternative.BUNDLES));
      assertThat(usd).as("%d/s", perSecond).isGreaterThan(before);
      assertThat(usd).isLessThanOrEqualTo(BillItem.usd(bill(load, DesignAlternative.PLAIN)));
      before = usd;
    }
  }

  @Test
  void appliesPriceOverrides() {
    PriceList prices = new PriceList(Map.of(UnitPrice.WRITE, 1.25));
    List<BillItem> lines =
        MonthlyBill.of(
            REFERENCE_LOAD,
            fleet(2, 4),
            DesignAlternative.BUNDLES,
            AwsBillingChoices.DEFAULT,
            prices);
    assertThat(BillItem.usd(lines, "parking", UnitPrice.WRITE))
        .isEqualTo(
            2
                * BillItem.usd(
                    bill(REFERENCE_LOAD, DesignAlternative.BUNDLES), "parking", UnitPrice.WRITE));
  }

  private static List<BillItem> bill(SteadyLoad load, DesignAlternative design) {
    return MonthlyBill.of(
        load, fleet(2, 4), design, AwsBillingChoices.DEFAULT, PriceList.US_EAST_1);
  }

  private static double quantity(List<BillItem> lines, UnitPrice price, String purpose) {
    return lines.stream()
        .filter(line -> line.price() == price && line.purpose().equals(purpose))
        .mapToDouble(BillItem::quantity)
        .sum();
  }
}
