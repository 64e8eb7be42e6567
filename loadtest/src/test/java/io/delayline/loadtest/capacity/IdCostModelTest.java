package io.delayline.loadtest.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.delayline.sim.SimulatedIdLoad;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdCostModelTest {
  @ParameterizedTest
  @CsvSource({"100, 0", "100, 90", "0, 90"})
  void predictsTheUnitsOfASimulatedReplica(int indexed, int cancelled) {
    SimulatedIdLoad counted = SimulatedIdLoad.run(200, indexed > 0, cancelled);
    SteadyLoad load =
        estimate(200, "--indexed %d --cancelled %d".formatted(indexed, cancelled)).load();
    List<BillItem> lines = new IdCostModel(load, 1).lines(PriceList.US_EAST_1);

    assertThat(perSecond(lines, UnitPrice.WRITE))
        .isCloseTo(counted.writeUnits(), withinPercentage(2));
    assertThat(perSecond(lines, UnitPrice.READ))
        .isCloseTo(counted.readUnits(), withinPercentage(10));
  }

  @ParameterizedTest
  @CsvSource({
    "--indexed 100 --cancelled 90, 90, 0",
    "--indexed 30 --cancelled 90, 30, 60",
    "--cancelled 90, 0, 90",
    "--cancelled 100 --held 40, 0, 60"
  })
  void cancelsByIdAsFarAsRecordsAreIndexed(String options, double byId, double byDueTime) {
    SteadyLoad load = estimate(100, options).load();

    assertThat(load.cancelsByIdPerSecond()).isEqualTo(byId);
    assertThat(load.cancelsByDueTimePerSecond()).isEqualTo(byDueTime);
  }

  @Test
  void idsNeedTableThroughputButNoShards() {
    CapacityPlan plain = estimate(10_000, "--s3").plan();
    CapacityPlan withIds = estimate(10_000, "--s3 --indexed 100").plan();

    assertThat(withIds.tableWrites() - plain.tableWrites()).isGreaterThan(3 * 10_000);
    assertThat(withIds.shards()).isEqualTo(plain.shards());
  }

  private static CapacityEstimate estimate(int perSecond, String options) {
    return CapacityCommand.estimate(
        "--burst 0 --per-day %d %s".formatted(perSecond * 86_400L, options).split(" "));
  }

  private static double perSecond(List<BillItem> lines, UnitPrice price) {
    return BillItem.quantity(lines, price) * 1e6 / SteadyLoad.MONTH_SECONDS;
  }
}
