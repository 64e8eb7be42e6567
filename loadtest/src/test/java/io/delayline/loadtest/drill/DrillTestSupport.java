package io.delayline.loadtest.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.loadtest.deployment.LocalTestbed;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs short drills as tests. */
final class DrillTestSupport {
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

  static void assertPassed(DrillResult result) {
    System.out.println(result);
    assertThat(result.problems()).as(result.toString()).isEmpty();
  }

  /** The oldest and the newest selected release, or all with {@code -Dupgrade.all}. */
  static List<ReleasedJar> releases() {
    List<ReleasedJar> all =
        Stream.of(ReleasedJar.values()).filter(ReleasedJar::isSelected).toList();
    return Boolean.getBoolean("upgrade.all")
        ? all
        : Stream.of(all.getFirst(), all.getLast()).distinct().toList();
  }
}
