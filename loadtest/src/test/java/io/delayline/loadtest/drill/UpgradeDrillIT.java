package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.LocalTestbed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;

/** Needs the git history or {@code DELAYLINE_RELEASED_JAR}, unless the jar is in the cache. */
@Tag("drill")
@Tag("upgrade")
@Isolated("Several replicas run at once, and the jar may have to be built")
@Execution(ExecutionMode.SAME_THREAD)
class UpgradeDrillIT {
  @Test
  void upgradesAndRollsBack() {
    assertPasses("upgrade");
  }

  @Test
  void upgradesWithTheDefaultSettings() {
    assertPasses("upgrade-defaults");
  }

  private static void assertPasses(String drill) {
    try (LocalTestbed testbed = DrillTestSupport.startTestbed()) {
      DrillTestSupport.assertPasses(drill, testbed);
    }
  }
}
