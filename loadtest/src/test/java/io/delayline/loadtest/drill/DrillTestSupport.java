package io.delayline.loadtest.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.loadtest.deployment.LocalTestbed;
import java.nio.file.Path;

/** Runs short drills as tests. */
final class DrillTestSupport {
  /** The tag of the drills that CI runs for every submission, without their timing checks. */
  static final String ESSENTIAL = "essential";

  private DrillTestSupport() {}

  /** Starts an environment that several drills can share. */
  static LocalTestbed startTestbed() {
    return LocalTestbed.forDrills(Path.of("target"), "drills");
  }

  static void assertPasses(String name, LocalTestbed testbed) {
    assertPasses(Drills.named(name).orElseThrow(), testbed);
  }

  static void assertPasses(Drill drill, LocalTestbed testbed) {
    assertPassed(DrillResult.of(drill, testbed, DrillScale.SHORT, false));
  }

  /** Prints the figures, and the timing problems even if they do not fail the test. */
  static void assertPassed(DrillResult result) {
    System.out.println(result.figures());
    result.timingProblems().forEach(problem -> System.out.println("  timing: " + problem));
    assertPassed(result, Boolean.getBoolean("timing.enforced"));
  }

  static void assertPassed(DrillResult result, boolean isTimingEnforced) {
    assertThat(isTimingEnforced ? result.isPassed() : result.problems().isEmpty())
        .withFailMessage(result::toString)
        .isTrue();
  }
}
