package io.delayline.local.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Delivery to compacted topics, multi-partition topics and topics that gain partitions. */
@ExtendWith(SharedWorldExtension.class)
@Execution(ExecutionMode.CONCURRENT) // they wait for due times
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
@Tag(Timing.TAG)
class TargetTopicsIT {
  /** One delay per path: delivery timer, SQS and DynamoDB. */
  private static final List<String> PATH_DELAYS = List.of("400ms", "4s", "11500ms");

  private static Site site;
  private static KafkaProducer<byte[], byte[]> producer;

  @BeforeAll
  static void start(World world) {
    site = Site.in(world, "targets");
    site.awaitServing(List.of(site.start(ScaledTimes.EIGHT_SECONDS)));
    producer = site.kafka().producer(Map.of());
  }

  @AfterAll
  static void stop() {
    producer.close();
    site.close();
  }

  @Test
  void deliversTombstonesToACompactedTopicOnEveryPath() {
    String target = site.target("compacted", 1, Map.of("cleanup.policy", "compact"));
    for (String delay : PATH_DELAYS) {
      TestRecordBuilder.to(target, "delay-for", delay)
          .key(delay.getBytes(UTF_8))
          .value((byte[]) null)
          .send(producer, site.delayTopic());
    }
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      for (ObservedRecord delivered : mailbox.awaitDistinct(PATH_DELAYS.size())) {
        assertThat(PATH_DELAYS).contains(new String(delivered.record().key(), UTF_8));
        assertThat(delivered.record().value()).as("tombstone value").isNull();
      }
    }
  }

  @Test
  void keepsNullKeysAndSpreadsThemOverPartitions() {
    String target = site.target("spread", 4);
    int records = 1_000;
    for (int i = 0; i < records; i++) {
      var _ =
          producer.send(
              TestRecordBuilder.to(target, "delay-for", i + "ms")
                  .key(null)
                  .value(new byte[2_048]) // the producer picks a partition at random per batch
                  .build(site.delayTopic()));
    }
    producer.flush();
    Set<Integer> partitions = new HashSet<>();
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      for (ObservedRecord delivered : mailbox.awaitDistinct(records)) {
        assertThat(delivered.record().key()).isNull();
        partitions.add(delivered.record().partition());
      }
    }
    assertThat(partitions).as("partitions of %d", 4).hasSizeGreaterThan(1);
  }

  @Test
  void deliversToAPartitionAddedWhileTheRecordIsParked()
      throws ExecutionException, InterruptedException, TimeoutException {
    String target = site.target("growing", 3);
    TestRecordBuilder.to(target, "delay-for", "12s")
        .header("delay-partition", "5")
        .value("explicit")
        .send(producer, site.delayTopic());
    TestRecordBuilder.to(target, "delay-for", "4s")
        .key("k".getBytes(UTF_8))
        .send(producer, site.delayTopic());

    try (Admin admin = site.kafka().admin()) {
      admin
          .createPartitions(Map.of(target, NewPartitions.increaseTo(6)))
          .all()
          .get(20, TimeUnit.SECONDS);
    }
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      ObservedRecord explicit = mailbox.await("explicit", each -> "explicit".equals(each.value()));
      assertThat(explicit.record().partition()).isEqualTo(5);
      mailbox.await("the record without delay-partition", each -> "value".equals(each.value()));
    }
  }
}
