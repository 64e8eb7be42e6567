package io.delayline.sim.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs a scenario with several seeds and asserts on its violations. */
public final class ScenarioAssertions {
  /** Builds and runs a scenario of a parameterized test, and returns the violations. */
  public interface ScenarioScript {
    List<String> run(long seed, Consumer<Scenario> mutation);
  }

  private static final int MAX_REPORTED_VIOLATIONS = 5;

  /** The number of seeds within which a disabled safeguard must be detected. */
  private static final int MUTATION_SEEDS = 8;

  private ScenarioAssertions() {}

  public static void assertNoViolations(ScenarioScript script) {

    List<String> violations =
        SimulationRunner.withoutLogs(() ->
            Seeds.exploredOrFirst(2).boxed().flatMap(seed -> violations(script, seed)).toList());

    assertThat(violations).isEmpty();
  }

  /** Asserts that, without the safeguard, some seed has a violation containing the given text. */
  public static void assertDetected(
      Safeguard safeguard, Consumer<ScenarioRun> test, String expectedText) {
    boolean detected =
        LongStream.range(0, MUTATION_SEEDS)
            .anyMatch(seed -> violationsWithout(safeguard, test, seed).contains(expectedText));
    assertThat(detected).as("'%s' is noticed without %s", expectedText, safeguard).isTrue();
  }

  private static String violationsWithout(
      Safeguard safeguard, Consumer<ScenarioRun> test, long seed) {
    try (var run = new ScenarioRun(seed, scenario -> scenario.env().disable(safeguard))) {
      test.accept(run);
      return "";
    } catch (ScenarioRun.ViolationsFound e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static Stream<String> violations(ScenarioScript script, long seed) {
    return script.run(seed, _ -> {}).stream()
        .limit(MAX_REPORTED_VIOLATIONS)
        .map(description -> "seed " + seed + ": " + description);
  }
}
