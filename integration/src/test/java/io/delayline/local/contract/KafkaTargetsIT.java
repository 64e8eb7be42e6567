package io.delayline.local.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.producer.KafkaEmitter;
import io.delayline.adapter.kafka.producer.RecordSender;
import io.delayline.local.Timing;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.relay.delivery.EmitterContract;
import io.delayline.relay.delivery.OutcomeCaptor;
import io.delayline.relay.delivery.WrittenRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sends unusual records and mixed batches to a real broker. */
class KafkaTargetsIT {
  @RegisterExtension static final SharedKafkaExtension KAFKA = new SharedKafkaExtension();

  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(3);
  private static final Instant DUE = Instant.ofEpochMilli(1_770_000_000_000L);

  private final RecordSender sender = RecordSender.forTargets(KAFKA.settings(), Timing.TIMEOUT, 0);
  private final RecordSender shortTimeoutSender =
      RecordSender.forTargets(KAFKA.settings(Map.of("max.block.ms", "1000")), DELIVERY_TIMEOUT, 0);

  @AfterEach
  void close() {
    sender.close(Duration.ZERO);
    shortTimeoutSender.close(Duration.ZERO);
  }

  /** The broker rejects the whole batch, but only the oversized record may fail. */
  @Test
  void rejectsOnlyTheOversizedRecordOfABatch() {
    String target =
        KAFKA.createTopic("small", 1, Map.of(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, "10000"));
    Map<String, String> oneBatch = Map.of("linger.ms", "200", "batch.size", "200000");
    RecordSender batching = RecordSender.forTargets(KAFKA.settings(oneBatch), Timing.TIMEOUT, 0);
    List<OutcomeCaptor> callbacks =
        IntStream.range(0, 10)
            .mapToObj(i -> send(batching, target, bytes("k" + i), random(i == 4 ? 50_000 : 100)))
            .toList();

    for (int i = 0; i < 10; i++) {
      assertThat(callbacks.get(i).await())
          .as("record %d", i)
          .isInstanceOf(
              i == 4 ? SendOutcome.PermanentFailure.class : SendOutcome.Acknowledged.class);
    }
    assertThat(KAFKA.written(target))
        .extracting(record -> key(record))
        .containsExactlyElementsOf(
            IntStream.range(0, 10).filter(i -> i != 4).mapToObj(i -> hex(bytes("k" + i))).toList());
    batching.close(Duration.ZERO);
  }

  /** If the broker accepted the second batch first, it would refuse the halves of the first. */
  @Test
  void deliversAnOversizedFirstBatchThatHasAValidOneBehindIt() {
    String topic = KAFKA.createTopic("overtaken", 2, Map.of("max.message.bytes", "2000"));
    Map<String, String> twoPerBatch = Map.of("linger.ms", "0", "batch.size", "4000");
    RecordSender batching = RecordSender.forTargets(KAFKA.settings(twoPerBatch), Timing.TIMEOUT, 0);
    var emitter = new KafkaEmitter(batching);
    List<OutcomeCaptor> callbacks = Stream.generate(OutcomeCaptor::new).limit(3).toList();
    DelayedMessage opener = message(new DeliveryTarget(topic, 0), null, new byte[1]);
    DelayedMessage large = message(new DeliveryTarget(topic, 1), null, random(1_500));

    // A callback occupies the producer's I/O thread, which then finds both batches ready.
    EmitterContract.emit(
        emitter,
        opener,
        _ -> callbacks.forEach(each -> EmitterContract.emit(emitter, large, each)));

    assertThat(callbacks).extracting(OutcomeCaptor::await).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(KAFKA.written(topic)).hasSize(4);
    batching.close(Duration.ZERO);
  }

  /** The keys are not text. Decoding them would change their bytes and their partition. */
  @Test
  void partitionsBinaryKeysLikeADirectSend() {
    Map<String, String> compacted = Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, "compact");
    String relayed = KAFKA.createTopic("relayed", 12, compacted);
    String direct = KAFKA.createTopic("direct", 12, compacted);
    List<byte[]> keys =
        Stream.of("000000002afffec328", "00", "0000", "", "ff", "c328", "efbfbd", "0000000002")
            .map(HexFormat.of()::parseHex)
            .toList();

    keys.forEach(key ->
        assertThat(send(sender, relayed, key, new byte[1]).await())
            .isEqualTo(SendOutcome.ACKNOWLEDGED));
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", KAFKA.bootstrap()),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      keys.forEach(key ->
          SharedKafkaExtension.await(
              producer.send(new ProducerRecord<>(direct, key, new byte[1]))::get));
    }

    assertThat(partitions(relayed)).hasSize(keys.size()).isEqualTo(partitions(direct));
  }

  private static Map<String, Integer> partitions(String topic) {
    Map<String, Integer> partitions = new TreeMap<>();
    KAFKA.written(topic).forEach(record -> partitions.put(key(record), record.partition()));
    return partitions;
  }

  /**
   * The broker auto-creates requested topics, and a producer keeps requesting topics it has used.
   */
  @Test
  void doesNotRecreateATopicDeletedWhileInUse() {
    String target = KAFKA.createTopic("deleted", 1, Map.of());
    Awaitility.await()
        .until(() ->
            send(shortTimeoutSender, target, bytes("k"), new byte[1])
                .await()
                .equals(SendOutcome.ACKNOWLEDGED));

    SharedKafkaExtension.await(KAFKA.admin().deleteTopics(List.of(target)).all()::get);
    Awaitility.await().until(() -> !KAFKA.exists(target));

    assertThat(send(shortTimeoutSender, target, bytes("k"), new byte[1]).await())
        .isInstanceOf(SendOutcome.Retriable.class);
    assertThat(KAFKA.exists(target)).isFalse();
  }

  @Test
  void doesNotAutoCreateATopic() {
    String target = SharedKafkaExtension.uniqueName("never");
    assertThat(send(shortTimeoutSender, target, bytes("k"), new byte[1]).await())
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isFalse());
    assertThat(KAFKA.exists(target)).isFalse();
  }

  @Test
  void resendsKeyedRecordsThatWereRejectedWithAKeylessOne() {
    String target = KAFKA.createTopic("compacted", 1, Map.of("cleanup.policy", "compact"));

    List<SendOutcome> outcomes = sendOneBatch(target, i -> i == 4 ? null : bytes("k" + i));

    assertThat(outcomes.get(4)).isInstanceOf(SendOutcome.PermanentFailure.class);
    assertThat(outcomes).filteredOn(SendOutcome.ACKNOWLEDGED::equals).hasSize(9);
    assertThat(KAFKA.written(target)).hasSize(9);
  }

  @Test
  void treatsABatchOfInvalidTimestampsAsRetriable() {
    String target = KAFKA.createTopic("strict", 1, Map.of("message.timestamp.before.max.ms", "0"));

    assertThat(sendOneBatch(target, i -> bytes("k" + i)))
        .doesNotHaveAnyElementsOfTypes(SendOutcome.PermanentFailure.class)
        .anyMatch(outcome ->
            outcome instanceof SendOutcome.Retriable later && later.cause().contains("Timestamp"));
  }

  @Test
  void compressesARecordThatIsTooLargeUncompressed() {
    String target = KAFKA.createTopic("json", 1, Map.of("max.message.bytes", "262144"));
    byte[] json = bytes("{\"order\": 42},".repeat(25_000));

    assertThat(send(sender, target, null, json).await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(KAFKA.written(target))
        .singleElement()
        .matches(each -> each.hasKeyAndValue(null, json));
  }

  @Test
  void triesZstdForADeadLetterThatIsTooLargeWithGzip() {
    String topic = KAFKA.createTopic("dead", 1, Map.of("max.message.bytes", "262144"));
    byte[] block = random(100_000); // larger than gzip's window
    byte[] value = ByteBuffer.allocate(300_000).put(block).put(block).put(block).array();
    RecordSender deadLetters = RecordSender.forDeadLetters(KAFKA.settings(), Timing.TIMEOUT, 0);

    assertThat(send(deadLetters, topic, null, value).await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    deadLetters.close(Duration.ZERO);
  }

  private static List<SendOutcome> sendOneBatch(String topic, IntFunction<byte @Nullable []> key) {
    RecordSender batching =
        RecordSender.forTargets(KAFKA.settings(Map.of("linger.ms", "200")), Timing.TIMEOUT, 0);
    List<OutcomeCaptor> callbacks =
        IntStream.range(0, 10)
            .mapToObj(i -> send(batching, topic, key.apply(i), new byte[1]))
            .toList();
    List<SendOutcome> outcomes = callbacks.stream().map(OutcomeCaptor::await).toList();
    batching.close(Duration.ZERO);
    return outcomes;
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private static OutcomeCaptor send(
      RecordSender sender, String topic, byte @Nullable [] key, byte[] value) {
    OutcomeCaptor callback = new OutcomeCaptor();
    EmitterContract.emit(
        new KafkaEmitter(sender), message(new DeliveryTarget(topic, null), key, value), callback);
    return callback;
  }

  private static DelayedMessage message(
      DeliveryTarget target, byte @Nullable [] key, byte[] value) {
    SourceRecord source =
        new SourceRecord(new RecordOrigin("delay", 0, 0), DUE, key, value, List.of());
    return new DelayedMessage(source, target, new MessageId("a", DUE));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  private static String key(WrittenRecord record) {
    return hex(Objects.requireNonNull(record.key()));
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
