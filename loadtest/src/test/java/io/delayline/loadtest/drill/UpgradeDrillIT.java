package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.LocalTestbed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Needs the git history or {@code DELAYLINE_RELEASED_JAR}, unless the jar is in the cache. */
@Tag("drill")
@Tag("upgrade")
@Tag(DrillTestSupport.ESSENTIAL)
@Isolated("Several replicas run at once, and the jar may have to be built")
@Execution(ExecutionMode.SAME_THREAD)
class UpgradeDrillIT {
  @ParameterizedTest
  @ValueSource(strings = {"upgrade", "upgrade-defaults"})
  void upgradesAndRollsBack(String drill) {
    try (LocalTestbed testbed = DrillTestSupport.startTestbed()) {
      DrillTestSupport.assertPasses(drill, testbed);
    }
  }
}
