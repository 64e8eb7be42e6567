package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A broker's quota makes a burst late, but does not duplicate it. */
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class KafkaQuotaIT {
  private static final int RECORDS = 315;

  /** Small enough for a relay on a busy machine to exceed the quota at once. */
  private static final int RECORD_BYTES = 10_000;

  private static final double QUOTA = 100 << 10;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String CLIENT_ID = "throttled-relay";

  @Test
  void aThrottledBurstArrivesOnceAndTheRelayNamesTheQuota(World world) throws Exception {
    try (Site site = Site.in(world, "quota");
        Admin admin = site.kafka().admin()) {
      String target = site.target("orders", 8);
      var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, CLIENT_ID));
      var limit = new ClientQuotaAlteration.Op("producer_byte_rate", QUOTA);
      admin
          .alterClientQuotas(List.of(new ClientQuotaAlteration(client, List.of(limit))))
          .all()
          .get();
      Map<String, String> settings = new HashMap<>(ScaledTimes.TWENTY_SECONDS);
      settings.put("DELAYLINE_PRODUCER_CLIENT_ID", CLIENT_ID);
      RelayProcess relay = site.start(settings);
      site.awaitServing(List.of(relay));

      try (var sender = new Sender(site.kafka(), site.delayTopic(), new Ledger())) {
        Instant due = Instant.now().plusSeconds(6);
        var random = new Random(1);
        for (int i = 0; i < RECORDS; i++) {
          sender.sendRandom(target, due, RECORD_BYTES, random);
        }
      }

      Awaitility.await("the relay reports the quota")
          .atMost(TIMEOUT)
          .until(() -> relay.status().path("problems").toString().contains("Kafka quota"));
      try (var consumer = site.kafka().reader(List.of(target))) {
        LongSupplier written =
            () ->
                consumer.endOffsets(consumer.assignment()).values().stream().reduce(0L, Long::sum);
        Awaitility.await("the queue is empty")
            .atMost(TIMEOUT)
            .pollInSameThread()
            .until(() -> written.getAsLong() >= RECORDS && site.queue().messages() == 0);
        String counters = Counters.of(List.of(relay)).report();
        relay.stop();
        assertThat(written.getAsLong())
            .as("records, with at most 3 duplicates:%s", counters)
            .isLessThan(RECORDS + 4);
      }
      try (var delivered = new TestConsumer(site.kafka(), List.of(target))) {
        delivered.awaitDistinct(RECORDS);
      }
      assertThat(relay.log()).contains("producer_byte_rate").doesNotContain("in-sync replicas");
    }
  }
}
