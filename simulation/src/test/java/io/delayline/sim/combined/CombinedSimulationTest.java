package io.delayline.sim.combined;

import io.delayline.sim.harness.engine.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the features and faults in combination, as each seed draws them in a {@link CombinedRun}.
 */
class CombinedSimulationTest {
  static LongStream seeds() {
    return Seeds.exploredOrSample(100);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void keepsTheGuarantees(long seed, TestReporter reporter) {
    var run = new CombinedRun(seed);

    run.assertKeepsTheGuarantees();

    reporter.publishEntry(
        "one target waited while another was delivered",
        Boolean.toString(run.hasIsolatedATarget()));
  }

  /** The read of a large group of markers is throttled three times in a row. */
  @Test
  void lightThrottlingDoesNotDelayATargetWithManyCancels() {
    new CombinedRun(134_437_780).assertKeepsTheGuarantees();
  }
}
