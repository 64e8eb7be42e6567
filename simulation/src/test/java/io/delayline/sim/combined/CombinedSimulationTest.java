package io.delayline.sim.combined;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the features and faults in combination, as each seed draws them in a {@link CombinedRun}.
 */
class CombinedSimulationTest {
  static LongStream seeds() {
    return Seeds.exploredOrFirst(100);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void keepsTheGuarantees(long seed) {
    var run = new CombinedRun(seed);
    List<String> summary = summary(SimulationRunner.withoutLogs(run::run));
    assertThat(summary)
        .withFailMessage("%s%nseed: %d%n%s", String.join("\n", summary), seed, run)
        .isEmpty();
  }

  /** The number of violations of each kind, with the first as an example. */
  private static List<String> summary(List<String> violations) {
    Map<String, List<String>> byKind =
        violations.stream()
            .collect(
                Collectors.groupingBy(
                    text -> text.split("[:\\d]", 2)[0], TreeMap::new, Collectors.toList()));
    return byKind.values().stream().map(kind -> kind.size() + " x " + kind.getFirst()).toList();
  }
}
