package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.Emulators;
import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A relay that is started before its services waits for them. */
@Tag("slow")
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class StartupDependenciesIT {
  @Test
  void waitsForKafkaAndSqsAndLogsEachOnce() {
    try (World world = Emulators.world(SharedWorldExtension.directory());
        Site site = Site.in(world, "late")) {
      world.sqs().stop();
      world.kafka().stop();
      RelayProcess relay = site.start(Map.of());
      assertLogsAndWaits(relay, "waiting for SQS");
      world.sqs().start();
      assertLogsAndWaits(relay, "waiting for Kafka");
      world.kafka().start();
      relay.awaitReady(Site.START_LIMIT);
      assertThat(relay.log().lines()).as("one line per change of state").hasSizeLessThan(12);
      assertThat(relay.log())
          .containsOnlyOnce("waiting for SQS")
          .containsOnlyOnce("waiting for Kafka");
      SharedWorldExtension.assertNoLimitViolations(world);
    }
  }

  private static void assertLogsAndWaits(RelayProcess relay, String what) {
    Awaitility.await(what)
        .atMost(Timing.TIMEOUT)
        .until(() -> !relay.isAlive() || relay.log().contains(what));
    Sleep.forDuration(Duration.ofSeconds(2)); // retries during this time must not be logged
    assertThat(relay.isAlive()).as("still runs: %s", relay.log()).isTrue();
    assertThat(relay.isReady()).as("ready").isFalse();
  }
}
