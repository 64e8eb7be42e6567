package io.delayline.local.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.producer.KafkaEmitter;
import io.delayline.adapter.kafka.producer.RecordSender;
import io.delayline.local.Timing;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.relay.delivery.Emitter;
import io.delayline.relay.delivery.EmitterContract;
import io.delayline.relay.delivery.OutcomeCaptor;
import io.delayline.relay.delivery.WrittenRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class KafkaEmitterIT extends EmitterContract {
  @RegisterExtension static final SharedKafkaExtension KAFKA = new SharedKafkaExtension();

  private static final long BUFFER_BYTES = 32 << 20;

  private static @Nullable RecordSender sender;

  private final String target = KAFKA.createTopic("orders", 3, Map.of());
  private final String small =
      KAFKA.createTopic("small", 1, Map.of(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, "10000"));

  @BeforeAll
  static void open() {
    sender = RecordSender.forTargets(KAFKA.settings(), Timing.TIMEOUT, BUFFER_BYTES);
  }

  @AfterAll
  static void close() {
    sender().close(Timing.TIMEOUT);
  }

  @Override
  protected Emitter emitter() {
    return new KafkaEmitter(sender());
  }

  @Override
  protected String target() {
    return target;
  }

  @Override
  protected String smallTarget() {
    return small;
  }

  @Override
  protected List<WrittenRecord> written(String topic) {
    return KAFKA.written(topic);
  }

  @Override
  protected Instant now() {
    return Instant.ofEpochMilli(InstantSource.system().millis());
  }

  @Test
  void deliversRecordsAboveKafkasDefaultLimit() {
    String large = KAFKA.createTopic("large", 1, Map.of("max.message.bytes", "8000000"));

    assertThat(emit(new DeliveryTarget(large, null), new byte[4_000_000]))
        .isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void reportsAMissingPartitionAsNotWritten() {
    RecordSender shortTimeout =
        RecordSender.forTargets(KAFKA.settings(Map.of("max.block.ms", "1000")), Timing.TIMEOUT, 0);
    OutcomeCaptor callback = new OutcomeCaptor();
    EmitterContract.emit(
        new KafkaEmitter(shortTimeout),
        message(new DeliveryTarget(target, 3), new byte[1]),
        callback);
    shortTimeout.close(Timing.TIMEOUT);

    assertThat(callback.await())
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isFalse());
  }

  @Test
  void compactedTopicPermanentlyRejectsAKeylessRecord() {
    String compacted =
        KAFKA.createTopic("compacted", 1, Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, "compact"));

    assertThat(emit(new DeliveryTarget(compacted, null), new byte[1]))
        .isInstanceOfSatisfying(
            SendOutcome.PermanentFailure.class,
            never -> assertThat(never.rejection().reason()).isEqualTo(RejectReason.TARGET_REFUSED));
  }

  @Test
  void closeWaitsForUnfinishedSends() {
    RecordSender closing = RecordSender.forTargets(KAFKA.settings(), Timing.TIMEOUT, BUFFER_BYTES);
    OutcomeCaptor callback = new OutcomeCaptor();
    EmitterContract.emit(
        new KafkaEmitter(closing),
        message(new DeliveryTarget(target, null), new byte[1]),
        callback);

    closing.close(Timing.TIMEOUT);
    assertThat(callback.pendingCount()).isEqualTo(1);
    assertThat(callback.await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void waitsForMetadataOnAnotherThreadAndThenFailsAsRetriable() {
    RecordSender disconnected =
        RecordSender.forTargets(SharedKafkaExtension.unreachable(), Timing.TIMEOUT, BUFFER_BYTES);
    OutcomeCaptor callback = new OutcomeCaptor();
    AtomicReference<Thread> waited = new AtomicReference<>();

    EmitterContract.emit(
        new KafkaEmitter(disconnected),
        message(new DeliveryTarget(target, null), new byte[1]),
        outcome -> {
          waited.set(Thread.currentThread());
          callback.accept(outcome);
        });

    assertThat(callback.await())
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isFalse());
    assertThat(waited).doesNotHaveValue(Thread.currentThread());
    disconnected.close(Duration.ZERO);
  }

  private SendOutcome emit(DeliveryTarget target, byte[] value) {
    OutcomeCaptor callback = new OutcomeCaptor();
    EmitterContract.emit(emitter(), message(target, value), callback);
    return callback.await();
  }

  private static DelayedMessage message(DeliveryTarget target, byte[] value) {
    Instant due = Instant.ofEpochMilli(1_770_000_000_000L);
    SourceRecord source =
        new SourceRecord(new RecordOrigin("delay", 0, 0), due, null, value, List.of());
    return new DelayedMessage(source, target, new MessageId("a", due));
  }

  private static RecordSender sender() {
    return Objects.requireNonNull(sender);
  }
}
