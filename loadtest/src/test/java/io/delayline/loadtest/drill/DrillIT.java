package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.LocalTestbed;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Drills whose faults affect only their own deployment, so they run concurrently in one
 * environment. The longest start first.
 */
@Order(2)
@Tag("drill")
@Execution(ExecutionMode.CONCURRENT)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DrillIT {
  private static LocalTestbed testbed;

  @BeforeAll
  static void open() {
    testbed = DrillTestSupport.startTestbed();
  }

  @AfterAll
  static void close() {
    testbed.close();
  }

  @Test
  @Order(2)
  @Tag(DrillTestSupport.ESSENTIAL)
  void aReplicaKilledAtAnyPointLosesNothing() {
    DrillTestSupport.assertPasses(
        new SequentialKillsDrill("kill-after-park", "kill-after-accept", "kill-before-delete"),
        testbed);
  }

  @Test
  @Order(1)
  @Tag(DrillTestSupport.ESSENTIAL)
  void theManualRecoversFromADeletedTableAndAPurgedQueue() {
    if (Boolean.getBoolean("timing.enforced")) {
      DrillTestSupport.assertPasses("recover", testbed);
    } else {
      // With the default, the queue's recovery must start within three minutes of real time.
      DrillTestSupport.assertPasses(new RecoverDrill(Map.of("DELAYLINE_CLEANUP", "ttl")), testbed);
    }
  }

  @Test
  @Order(3)
  void timelyCancelsTakeEffectAfterAFreeze() {
    DrillTestSupport.assertPasses("cancel-sigstop", testbed);
  }

  @Test
  @Order(4)
  void timelyCancelsTakeEffectAfterADynamoDbOutage() {
    DrillTestSupport.assertPasses("cancel-table-down", testbed);
  }

  @Test
  void freezeBeyondLeaseExpiryCausesFewDuplicates() {
    DrillTestSupport.assertPasses("sigstop", testbed);
  }

  @Test
  @Tag(DrillTestSupport.ESSENTIAL)
  void survivesSqsOutageLongerThanMaxPollInterval() {
    DrillTestSupport.assertPasses("queue-down", testbed);
  }

  @Test
  void rebalancesUnderBackPressureLoseNothing() {
    DrillTestSupport.assertPasses("rebalances", testbed);
  }
}
