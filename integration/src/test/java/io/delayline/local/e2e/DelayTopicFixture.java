package io.delayline.local.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** A site with one target topic, and the clients that write to and administer its delay topic. */
final class DelayTopicFixture implements AutoCloseable {
  final Site site;
  final String topic;
  final String target;
  final Admin admin;
  final TestConsumer delivered;
  final TestConsumer deadLetters;

  /** For replicas with the default times. */
  DelayTopicFixture(World world, String name) {
    this(PromotedSite.in(world, name));
  }

  DelayTopicFixture(Site site) {
    this.site = site;
    topic = site.delayTopic();
    target = site.target("out", 1, Map.of("max.message.bytes", "17000000"));
    admin = site.kafka().admin();
    delivered = new TestConsumer(site.kafka(), List.of(target));
    deadLetters = new TestConsumer(site.kafka(), List.of(site.deadLetterTopic()));
  }

  RelayProcess start(Map<String, String> settings) {
    RelayProcess relay = site.start(settings);
    relay.awaitReady(Site.START_LIMIT);
    return relay;
  }

  /** A record that is due immediately. */
  ProducerRecord<byte[], byte[]> record(int partition, byte[] value) {
    var headers = TestRecordBuilder.to(target, "delay-for", "0s").build(topic).headers();
    return new ProducerRecord<>(topic, partition, Arrays.copyOf(value, 16), value, headers);
  }

  void send(int partition, String... values) {
    send(Map.of(), partition, Stream.of(values).map(value -> value.getBytes(UTF_8)).toList());
  }

  /** Sends the values in as few batches as {@code batch.size} allows. */
  void send(Map<String, String> settings, int partition, List<byte[]> values) {
    Map<String, String> lingering = new HashMap<>(settings);
    lingering.put("linger.ms", "10000");
    try (var producer = site.kafka().producer(lingering)) {
      var results = values.stream().map(value -> producer.send(record(partition, value))).toList();
      producer.flush();
      results.forEach(result -> assertThat(result).succeedsWithin(Duration.ZERO));
    }
  }

  void awaitDelivered(String... values) {
    for (String value : values) {
      delivered.await(value, record -> value.equals(record.value()));
    }
  }

  void awaitCommitted(int partition, long offset) {
    eventually(() -> {
      var offsets = admin.listConsumerGroupOffsets(site.group()).partitionsToOffsetAndMetadata();
      assertThat(offsets.get().get(new TopicPartition(topic, partition)))
          .isNotNull()
          .extracting(OffsetAndMetadata::offset)
          .isEqualTo(offset);
    });
  }

  void configure(String name, String value) throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    eventually(() ->
        assertThat(admin.describeConfigs(List.of(resource)).all().get().values())
            .extracting(config -> config.get(name).value())
            .containsExactly(value));
  }

  static void awaitMetric(RelayProcess relay, String name, double value) {
    eventually(() ->
        assertThat(relay.metrics().lines().filter(line -> line.startsWith(name)))
            .singleElement()
            .asString()
            .endsWith(" " + value));
  }

  static void eventually(ThrowingRunnable assertion) {
    Awaitility.await()
        .atMost(Timing.TIMEOUT)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(assertion);
  }

  @Override
  public void close() {
    delivered.close();
    deadLetters.close();
    admin.close();
    site.close();
  }
}
