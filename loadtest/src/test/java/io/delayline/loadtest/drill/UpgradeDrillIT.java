package io.delayline.loadtest.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.loadtest.deployment.LocalTestbed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Needs the git history or {@code DELAYLINE_RELEASED_JAR}, unless the jar is in the cache. */
@Tag("drill")
@Tag("upgrade")
@Tag(DrillTestSupport.ESSENTIAL)
@Isolated("Several replicas run at once, and the jar may have to be built")
class UpgradeDrillIT {
  @Test
  void upgradesAndRollsBack() {
    try (LocalTestbed testbed = DrillTestSupport.startTestbed()) {
      DrillTestSupport.assertPasses("upgrade", testbed);
    }
  }
}
