package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.LocalTestbed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("drill")
@Isolated("The bulk would delay the replicas of other drills")
class CancelIsolationDrillIT {
  @Test
  void aTransactionAndABulkDelayOnlyTheirOwnTarget() {
    try (LocalTestbed testbed = DrillTestSupport.startTestbed()) {
      DrillTestSupport.assertPasses("cancel-isolation", testbed);
    }
  }
}
