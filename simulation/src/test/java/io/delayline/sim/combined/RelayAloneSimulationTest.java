package io.delayline.sim.combined;

import io.delayline.sim.harness.engine.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replicas that are built without features keep the guarantees for held, queued, parked, large and
 * bad records, under random faults and crashes. A call to the port of a feature fails the run.
 */
class RelayAloneSimulationTest {
  static LongStream seeds() {
    return Seeds.exploredOrSample(30);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void keepsTheGuaranteesWithoutCallingAFeature(long seed) {
    CombinedRun.withoutFeatures(seed).assertKeepsTheGuarantees();
  }
}
