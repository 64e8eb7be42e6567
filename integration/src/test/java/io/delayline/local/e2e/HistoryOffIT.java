package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The events topic while {@code DELAYLINE_HISTORY} has its default, off. */
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class HistoryOffIT {
  @Test
  void publishesOnlyTheResultsOfCancels(World world) {
    try (Site site = PromotedSite.in(world, "history-off")) {
      String target = site.target("target", 1);
      String eventsTopic = site.target("events", 1);
      site.start(Map.of("DELAYLINE_EVENTS_TOPIC", eventsTopic));
      try (KafkaProducer<byte[], byte[]> producer = site.kafka().producer(Map.of());
          TestConsumer delivered = new TestConsumer(site.kafka(), List.of(target));
          TestConsumer events = new TestConsumer(site.kafka(), List.of(eventsTopic))) {
        TestRecordBuilder.to(target, "delay-for", "0ms").send(producer, site.delayTopic());
        delivered.await(1);
        // The cancel's event comes after any history event of the delivered record.
        String due = Long.toString(Instant.now().plusSeconds(3_600).toEpochMilli());
        TestRecordBuilder reminder =
            TestRecordBuilder.to(target, "delay-until", due)
                .header("delay-id", "reminder")
                .partition(0);
        reminder.send(producer, site.delayTopic());
        reminder.header("delay-cancel", "true").send(producer, site.delayTopic());
        events.await("the cancelled event", HistoryOffIT::isCancelled);

        assertThat(events.readFor(Duration.ZERO)).allMatch(HistoryOffIT::isCancelled);
      }
    }
  }

  private static boolean isCancelled(ObservedRecord event) {
    return String.valueOf(event.value()).contains("\"cancelled\"");
  }
}
