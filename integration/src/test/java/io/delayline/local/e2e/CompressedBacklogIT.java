package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.TopicConfig;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A small compressed fetch can expand beyond a replica's heap: here to 400 MB with a 256 MiB heap,
 * on a topic that keeps the producer's compression.
 */
@Order(3)
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class CompressedBacklogIT {
  private static final int RECORDS = 400;
  private static final int VALUE_BYTES = 1_000_000;

  @Test
  void deliversABacklogLargerThanTheHeap(World world) {
    try (Site site = Site.in(world, "compressed")) {
      String target =
          site.target("large", 1, Map.of(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, "1200000"));
      send(site, target);
      RelayProcess relay = site.start(ScaledTimes.EIGHT_SECONDS);
      relay.awaitReady(Site.START_LIMIT);
      Awaitility.await()
          .atMost(Timing.TIMEOUT)
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(
              () -> assertThat(Counters.of(List.of(relay)).delivered()).isEqualTo(RECORDS));
    }
  }

  /** Each record is a few hundred bytes in the table and in SQS. */
  @Test
  void deliversLargeRecordsThatAreDueTogether(World world) {
    int records = 30;
    try (Site site = Site.in(world, "together")) {
      String target =
          site.target("large", 1, Map.of(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, "16000000"));
      RelayProcess relay = site.start(ScaledTimes.EIGHT_SECONDS);
      relay.awaitReady(Site.START_LIMIT);
      Map<String, String> settings =
          Map.of(
              ProducerConfig.COMPRESSION_TYPE_CONFIG, "zstd",
              ProducerConfig.MAX_REQUEST_SIZE_CONFIG, "16000000");
      Instant due = Instant.now().plusSeconds(25);
      try (KafkaProducer<byte[], byte[]> producer = site.kafka().producer(settings)) {
        TestRecordBuilder draft =
            TestRecordBuilder.to(target, "delay-until", due.toString()).value(new byte[15_000_000]);
        for (int i = 0; i < records; i++) {
          var _ = producer.send(draft.build(site.delayTopic()));
        }
      }
      Awaitility.await()
          .atMost(Timing.TIMEOUT)
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(
              () -> assertThat(Counters.of(List.of(relay)).delivered()).isEqualTo(records));
    }
  }

  private static void send(Site site, String target) {
    Map<String, String> gzip = Map.of(ProducerConfig.COMPRESSION_TYPE_CONFIG, "gzip");
    try (KafkaProducer<byte[], byte[]> producer = site.kafka().producer(gzip)) {
      TestRecordBuilder draft =
          TestRecordBuilder.to(target, "delay-for", "1s").value(new byte[VALUE_BYTES]);
      for (int i = 0; i < RECORDS; i++) {
        var _ = producer.send(draft.build(site.delayTopic()));
      }
      producer.flush();
    }
  }
}
