package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.EmulatorCapability;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Incompressible records of the maximum supported size. */
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
@Tag(Timing.TAG)
class LargeRecordsIT {
  private static final int VALUE_BYTES = 1 << 20;
  private static final int HEADER_BYTES = 16 << 10;

  /** One delay per path: delivery timer, SQS and DynamoDB. */
  private static final List<String> PATH_DELAYS = List.of("400ms", "4s", "11500ms");

  private static final Random RANDOM = new Random(8);

  private static Site site;
  private static KafkaProducer<byte[], byte[]> producer;

  @BeforeAll
  static void start(World world) {
    site = Site.in(world, "large");
    site.start(ScaledTimes.EIGHT_SECONDS).awaitReady(Site.START_LIMIT);
    producer = site.kafka().producer(Map.of());
  }

  @AfterAll
  static void stop() {
    producer.close();
    site.close();
  }

  private static byte[] random(int size) {
    byte[] bytes = new byte[size];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  @Test
  void deliversOneMebibyteUnchangedOnEveryPath() {
    EmulatorCapability.FULL_ITEMS.assume();
    String target = site.target("target", 1, Map.of("max.message.bytes", "1200000"));
    Map<String, byte[]> values = new HashMap<>();
    byte[] header = random(HEADER_BYTES);
    for (String delay : PATH_DELAYS) {
      values.put(delay, random(VALUE_BYTES));
      TestRecordBuilder.to(target, "delay-for", delay)
          .header("delay-id", delay)
          .header("own", header)
          .key(header)
          .value(values.get(delay))
          .send(producer, site.delayTopic());
    }
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      for (ObservedRecord delivered : mailbox.awaitDistinct(PATH_DELAYS.size())) {
        String delay = delivered.header("delayed-id").split("@", 2)[0];
        assertSame(delay, delivered.record().value(), Objects.requireNonNull(values.remove(delay)));
        assertSame(delay, delivered.record().key(), header);
        assertSame(delay, delivered.record().headers().lastHeader("own").value(), header);
      }
    }
    // After a timeout the relay leaves chunks to the TTL, because a duplicate may need them.
    Timing.assertInDrills(() ->
        Awaitility.await("the chunks are deleted")
            .atMost(Duration.ofSeconds(20))
            .until(() -> site.rows().chunks().isEmpty()));
  }

  /** Compares without printing megabytes on failure. */
  private static void assertSame(String delay, byte[] found, byte[] sent) {
    assertThat(Arrays.equals(found, sent)).as("bytes unchanged after %s", delay).isTrue();
  }

  @Test
  void deadLettersTheWholeRecordWhenTheTargetRejectsIt() {
    EmulatorCapability.FULL_ITEMS.assume();
    String small = site.target("small", 1, Map.of("max.message.bytes", "100000"));
    byte[] value = random(VALUE_BYTES);
    RecordMetadata sent =
        TestRecordBuilder.to(small, "delay-for", "3500ms")
            .value(value)
            .send(producer, site.delayTopic());
    String origin = sent.topic() + "-" + sent.partition() + "-" + sent.offset();
    try (TestConsumer letters = new TestConsumer(site.kafka(), List.of(site.deadLetterTopic()))) {
      ObservedRecord letter =
          letters.await("the dead letter", each -> each.header("delayed-origin").equals(origin));
      assertThat(letter.error()).isEqualTo("TARGET_REFUSED");
      assertSame("rejection", letter.record().value(), value);
    }
  }
}
