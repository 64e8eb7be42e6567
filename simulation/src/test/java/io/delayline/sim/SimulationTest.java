package io.delayline.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs replicas through seeded random faults. A failing seed is reported with its replay command
 * and the trace of the affected records.
 */
class SimulationTest {
  private static final String SEED_PROPERTY = "simulation.seed";

  @BeforeAll
  static void muteLogs() {
    SimulationRunner.muteLogs();
  }

  @AfterAll
  static void restoreLogs() {
    SimulationRunner.restoreLogs();
  }

  @Test
  void invariantsHoldForEverySeed() {
    int count = Integer.getInteger("simulation.seeds", 100);
    long first = Long.getLong("simulation.first", 0);
    long begun = System.nanoTime();
    List<String> failures = SimulationRunner.runSeeds(first, count);
    System.out.printf(
        "simulation: %d seeds from %d in %.0f s, %d failed%n",
        count, first, (System.nanoTime() - begun) / 1e9, failures.size());
    assertThat(failures).as("seeds that violate an invariant").isEmpty();
  }

  @Test
  void sameSeedReplaysIdentically() {
    for (long seed : new long[] {1, 2, 3}) {
      assertThat(SimulationRunner.run(seed, Set.of()))
          .isEqualTo(SimulationRunner.run(seed, Set.of()));
    }
  }

  @Test
  @EnabledIfSystemProperty(named = SEED_PROPERTY, matches = ".+")
  void replaysOneSeedWithItsTrace() {
    List<String> trace = new ArrayList<>();
    RandomizedRun.SeedResult result = SimulationRunner.trace(Long.getLong(SEED_PROPERTY), trace);
    trace.forEach(System.out::println);
    System.out.println(result);
    assertThat(result.violations()).isEmpty();
  }
}
