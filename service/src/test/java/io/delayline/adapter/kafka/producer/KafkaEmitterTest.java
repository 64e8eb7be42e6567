package io.delayline.adapter.kafka.producer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.internals.ProducerThrottle;
import io.delayline.adapter.kafka.internals.ProducerWithMetadata;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.PartitionerRule;
import io.delayline.model.PartitionerRule.KeyHash;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.delivery.Emitter;
import io.delayline.relay.delivery.EmitterContract;
import io.delayline.relay.delivery.OutcomeCaptor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.RoundRobinPartitioner;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** client/check compares the partitioners with kcat on a real broker. */
class KafkaEmitterTest {
  private static final int PARTITIONS = 7;
  private static final Cluster CLUSTER = cluster("crc.a", "crc.java", "go", "other");

  private final MockProducer<byte[], byte[]> producer =
      new MockProducer<>(
          CLUSTER,
          false,
          new RoundRobinPartitioner(),
          new ByteArraySerializer(),
          new ByteArraySerializer());
  private final KafkaEmitter emitter =
      new KafkaEmitter(
          new RecordSender(
              _ -> new ProducerWithMetadata(producer, () -> CLUSTER),
              Map.of(),
              "gzip",
              Duration.ofMinutes(1),
              new ProducerThrottle(Duration.ofMinutes(1), () -> 0),
              () -> 0),
          List.of(
              rule("*.java", KeyHash.MURMUR2),
              rule("crc.*", KeyHash.CRC32),
              rule("go", KeyHash.FNV1A)));

  /** The hashes are the published check values: unsigned for CRC-32, signed for Sarama. */
  @ParameterizedTest
  @CsvSource({"crc.a, 123456789, 3421780262", "go, foobar, -1080231576", "go, '', -2128831035"})
  void writesToThePartitionThatItPredicts(String topic, String key, long hash) {
    DelayedMessage message = message(topic, null, key);

    assertThat(emit(message))
        .isEqualTo((int) Math.abs(hash % PARTITIONS))
        .isEqualTo(emitter.partition(message, PARTITIONS));
  }

  @ParameterizedTest
  @CsvSource({"other, key", "crc.java, key", "crc.a,", "go,"})
  void leavesMurmur2AndMissingKeysToTheProducer(String topic, @Nullable String key) {
    assertThat(emit(message(topic, null, key))).isNull();
  }

  @Test
  void anExplicitPartitionOverridesTheKey() {
    assertThat(emit(message("crc.a", 1, "123456789"))).isOne();
  }

  @Test
  void crc32SpreadsEmptyKeysOverWorkingPartitions() {
    emit(message("crc.a", 0, "key"));
    producer.errorNext(new NetworkException("connection lost"));
    DelayedMessage empty = message("crc.a", null, "");

    assertThat(IntStream.range(0, 300).mapToObj(_ -> Objects.requireNonNull(emit(empty))))
        .containsOnly(1, 2, 3, 4, 5, 6);
    assertThat(emitter.partition(empty, PARTITIONS)).isEqualTo(Emitter.ANY_PARTITION);
  }

  @Test
  void missingMetadataIsRetriable() {
    producer.partitionsForException = new TimeoutException("no metadata");
    OutcomeCaptor outcome = new OutcomeCaptor();

    EmitterContract.emit(emitter, message("crc.missing", null, "key"), outcome);

    assertThat(((SendOutcome.Retriable) outcome.await()).unknown()).isFalse();
    assertThat(producer.history()).isEmpty();
  }

  private @Nullable Integer emit(DelayedMessage message) {
    EmitterContract.emit(emitter, message, new OutcomeCaptor());
    return producer.history().getLast().partition();
  }

  private static DelayedMessage message(
      String topic, @Nullable Integer partition, @Nullable String key) {
    byte[] bytes = key == null ? null : key.getBytes(UTF_8);
    var source =
        new SourceRecord(new RecordOrigin("delay", 0, 0), Instant.EPOCH, bytes, null, List.of());
    return new DelayedMessage(
        source, new DeliveryTarget(topic, partition), new MessageId("a", Instant.EPOCH));
  }

  private static PartitionerRule rule(String glob, KeyHash hash) {
    return new PartitionerRule(new TopicPatterns(List.of(glob)), hash);
  }

  private static Cluster cluster(String... topics) {
    Node[] nodes = {new Node(1, "localhost", 9092)};
    var partitions =
        Stream.of(topics)
            .flatMap(topic ->
                IntStream.range(0, PARTITIONS)
                    .mapToObj(i -> new PartitionInfo(topic, i, nodes[0], nodes, nodes)))
            .toList();
    return new Cluster("id", List.of(nodes), partitions, Set.of(), Set.of());
  }
}
