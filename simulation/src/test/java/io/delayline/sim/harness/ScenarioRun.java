package io.delayline.sim.harness;

import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One run of a {@link ScenarioTest}. Replicas do not log until the run is closed.
 *
 * @param mutation disables a safeguard in {@link SafeguardMutationTest}, and otherwise does nothing
 */
public record ScenarioRun(long seed, Consumer<Scenario> mutation) implements AutoCloseable {
  private static final int MAX_REPORTED_VIOLATIONS = 5;

  /** The scenario ran to its end, and violated a guarantee. */
  static final class ViolationsFound extends AssertionError {
    private ViolationsFound(long seed, List<String> violations) {
      super("seed " + seed + ": " + String.join("\n", violations));
    }
  }

  public ScenarioRun {
    SimulationRunner.muteLogs();
  }

  public static Stream<ScenarioRun> forEachSeed() {
    return Seeds.exploredOrFirst(2).mapToObj(seed -> new ScenarioRun(seed, _ -> {}));
  }

  public Scenario scenario(ScenarioConfig config) {
    Scenario scenario = new Scenario(seed, config);
    mutation.accept(scenario);
    return scenario;
  }

  public void assertNoViolations(List<String> violations) {
    if (!violations.isEmpty()) {
      throw new ViolationsFound(seed, violations.stream().limit(MAX_REPORTED_VIOLATIONS).toList());
    }
  }

  @Override
  public void close() {
    SimulationRunner.restoreLogs();
  }

  @Override
  public String toString() {
    return "seed " + seed;
  }
}
