package io.delayline.loadtest.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.delayline.sim.harness.workload.SimulatedIdLoad;
import io.delayline.sim.harness.workload.SimulatedIdLoad.Cancels;
import io.delayline.sim.harness.workload.SimulatedIdLoad.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdCostModelTest {
  @ParameterizedTest
  @CsvSource({"100, 0", "100, 90", "0, 90"})
  void predictsTheUnitsOfASimulatedReplica(int indexed, int cancelled) {
    SimulatedIdLoad counted =
        SimulatedIdLoad.untilDue(
            1, new Messages(200, 5, 20, 20), new Cancels("on", indexed > 0, cancelled));
    String options = "--queued 0 --parked-for 20s --delays 1 --indexed %d --cancelled %d";
    SteadyLoad load = estimate(200, options.formatted(indexed, cancelled)).load();
    List<BillItem> lines = new IdCostModel(load, 1).lines(PriceList.US_EAST_1);

    assertThat(perSecond(lines, UnitPrice.WRITE))
        .isCloseTo(counted.writeUnits(), withinPercentage(2));
    assertThat(perSecond(lines, UnitPrice.READ))
        .isCloseTo(counted.readUnits(), withinPercentage(10));
  }

  /**
   * Nearly a third of the batches are too small for a pack. The others pass the log and a window.
   */
  @Test
  void predictsTheUnitsOfPackedCancelsWithAFixedDelay() {
    var messages = new Messages(20, 300, 1_800, 1_800);
    var counted = SimulatedIdLoad.untilDue(1, messages, new Cancels("on", false, 90));
    SteadyLoad load = estimate(20, "--queued 0 --parked-for 30m --delays 1 --cancelled 90").load();
    List<BillItem> lines = new IdCostModel(load, 1).lines(PriceList.US_EAST_1);
    double idleTicks =
        IdCostModel.TICK_QUERIES_PER_SECOND * (counted.seconds() / messages.seconds() - 1);

    assertThat(perSecond(lines, UnitPrice.WRITE))
        .isCloseTo(counted.writeUnits(), withinPercentage(5));
    assertThat(perSecond(lines, UnitPrice.READ) + idleTicks)
        .isCloseTo(counted.readUnits(), withinPercentage(10));
  }

  /** With a day, most markers wait in windows. With a week, most windows get too few. */
  @ParameterizedTest
  @CsvSource({"1, 150, 24, 0", "2, 40, 168, 100"})
  void predictsTheWritesOfPackedCancelsWithScatteredDelaysUntilTheirFirstMove(
      int replicas, int perSecond, int maxHours, int indexed) {
    var counted =
        SimulatedIdLoad.untilNextTick(
            replicas,
            new Messages(perSecond, 60, 15, maxHours * 3_600),
            new Cancels("on", indexed > 0, 90));
    String options = "--queued 0 --parked-for %dh --indexed %d --cancelled 90";
    SteadyLoad load = estimate(perSecond, options.formatted(maxHours / 2, indexed)).load();
    var model = new IdCostModel(load, replicas);
    double laterMove = model.log().windows().writeUnits() + model.log().fromWindows().writeUnits();

    assertThat(perSecond(model.lines(PriceList.US_EAST_1), UnitPrice.WRITE) - laterMove)
        .isCloseTo(counted.writeUnits(), withinPercentage(8));
  }

  @Test
  void packsNoCancelThatIsDueWithinTwoMinutes() {
    String load = "--queued 0 --parked-for 2m --delays 1 --indexed 50 --cancelled 90";

    assertThat(CancelLogModel.of(estimate(1_000, load).load(), 1)).isEqualTo(CancelLogModel.NONE);
  }

  @ParameterizedTest
  @CsvSource({"--parked-for 30m --delays 1", "--parked-for 84h", "--parked-for 400d --delays 18"})
  void everyMarkerOfTheLogReachesItsSecond(String delays) {
    var log = CancelLogModel.of(estimate(1_000, "--cancelled 90 " + delays).load(), 3);

    assertThat(log.log().markers())
        .as("half the delays are up to 900 s, and those below 130 s are not packed")
        .isCloseTo(900 * (1 - 0.5 * 130 / 900), withinPercentage(0.1));
    assertThat(log.seconds().markers()).isCloseTo(log.log().markers(), withinPercentage(0.1));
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
