package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.Site;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Long delays behind a backfill that a slow table keeps from being indexed. */
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class BackfillIT {
  /** Even an idle machine needs far longer to index this many than the test waits. */
  private static final int BACKFILL = 8_000;

  /** On a busy machine, the emulator indexes about 40 a second. */
  private static final Duration BACKFILL_TIMEOUT = Duration.ofMinutes(6);

  @Test
  void aQuietTargetOvertakesAndTheNextOwnerDoesNotRepeatIt(World world) {
    try (Site site = Site.in(world, "overtake");
        AwsProxy table = site.dynamoProxy()) {
      String billing = site.target("billing", 1);
      String shop = site.target("shop", 1);
      Map<String, String> settings = new HashMap<>(table.environment());
      settings.putAll(Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on"));
      RelayProcess first = site.start(settings);
      site.awaitServing(List.of(first));
      table.fault(Faults.slow(Duration.ofMillis(1_500)).of("Query"));

      try (var producer = site.kafka().producer(Map.of());
          var reminders = new TestConsumer(site.kafka(), List.of(billing));
          var timeouts = new TestConsumer(site.kafka(), List.of(shop))) {
        for (int i = 0; i < BACKFILL; i++) {
          var reminder = TestRecordBuilder.to(billing, "delay-for", "3d").partition(0);
          var _ = producer.send(reminder.header("delay-id", "r" + i).build(site.delayTopic()));
        }
        almostDue(shop).send(producer, site.delayTopic());
        almostDue(billing).send(producer, site.delayTopic());

        timeouts.await(1);
        assertThat(reminders.readFor(Duration.ofSeconds(3))).isEmpty();

        first.stop();
        table.fault(Fault.NONE);
        site.start(settings);
        reminders.await(1, BACKFILL_TIMEOUT);
        assertThat(timeouts.readFor(Duration.ofSeconds(3))).hasSize(1);
      }
    }
  }

  /** The old timestamp spares the test the first 15 minutes of the backfill. */
  private static TestRecordBuilder almostDue(String target) {
    return TestRecordBuilder.to(target, "delay-for", "901s")
        .timestamp(Instant.now().minusSeconds(895).toEpochMilli())
        .partition(0);
  }
}
