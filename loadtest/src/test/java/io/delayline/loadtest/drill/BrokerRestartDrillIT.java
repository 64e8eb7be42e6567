package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.LocalTestbed;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs alone, because it limits lateness while three brokers share the machine. */
@Isolated
@Tag("timing")
class BrokerRestartDrillIT {
  @Test
  void aBrokerRestartCausesNoDuplicates() {
    try (LocalTestbed testbed = BrokerRestartDrill.ROLLING.startTestbed(Path.of("target"))) {
      DrillTestSupport.assertPasses(BrokerRestartDrill.ROLLING, testbed);
    }
  }
}
