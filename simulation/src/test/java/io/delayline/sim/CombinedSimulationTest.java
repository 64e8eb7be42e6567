package io.delayline.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the features in combination, as each seed draws them in a {@link CombinedRun}. To replay a
 * seed, set {@code simulation.first} to it and {@code simulation.combined.seeds} to 1.
 */
class CombinedSimulationTest {
  static LongStream seeds() {
    return Seeds.exploredOrFirst(4);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void keepsTheGuarantees(long seed) {
    assertGuarantees(seed, new CombinedRun(seed));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void keepsTheGuaranteesWithAPrefetchedBurst(long seed) {
    assertGuarantees(seed, new CombinedRun(seed, true));
  }

  private static void assertGuarantees(long seed, CombinedRun run) {
    List<String> violations = SimulationRunner.withoutLogs(run::run);

    assertThat(summary(violations)).as("seed %d: %s", seed, run).isEmpty();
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
