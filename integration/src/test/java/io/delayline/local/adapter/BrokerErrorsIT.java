package io.delayline.local.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.KafkaSettings;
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
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the real producer against the error codes and delays of a scripted broker. */
class BrokerErrorsIT {
  /** For sends that must get a final response. */
  private static final Duration LONG_TIMEOUT = Timing.TIMEOUT;

  /** For sends whose response is delayed. */
  private static final Duration MEDIUM_TIMEOUT = Duration.ofSeconds(4);

  /** For sends that must time out. */
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

  private static final Instant DUE = Instant.ofEpochMilli(1_770_000_000_000L);

  private final ScriptedBroker broker = new ScriptedBroker();
  private final List<RecordSender> senders = new ArrayList<>();

  @AfterEach
  void close() {
    senders.forEach(sender -> sender.close(Duration.ZERO));
    broker.close();
  }

  @Test
  void retriesUntilEnoughReplicasAreInSync() {
    broker.respondWith(Errors.NOT_ENOUGH_REPLICAS, Errors.NOT_ENOUGH_REPLICAS, Errors.NONE);
    assertThat(send(sender(LONG_TIMEOUT), "orders").await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(broker.requests()).isEqualTo(3);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.INCLUDE,
      names = {
        "NOT_ENOUGH_REPLICAS",
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
        "REQUEST_TIMED_OUT",
        "NOT_LEADER_OR_FOLLOWER",
        "KAFKA_STORAGE_ERROR",
        "UNKNOWN_SERVER_ERROR",
        "UNKNOWN_TOPIC_OR_PARTITION",
        "OUT_OF_ORDER_SEQUENCE_NUMBER",
        "UNKNOWN_PRODUCER_ID",
        "INVALID_PRODUCER_EPOCH",
        "CLUSTER_AUTHORIZATION_FAILED",
        "INVALID_TIMESTAMP"
      })
  void recoversFromTransientErrorsWithoutARestart(Errors error) {
    RecordSender sender = sender(SHORT_TIMEOUT);
    broker.respondWith(error);
    assertThat(send(sender, "orders").await()).isInstanceOf(SendOutcome.Retriable.class);
    broker.respondWith(Errors.NONE);
    Awaitility.await().until(() -> send(sender, "orders").await().equals(SendOutcome.ACKNOWLEDGED));
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.INCLUDE,
      names = {
        "TOPIC_AUTHORIZATION_FAILED",
        "INVALID_TOPIC_EXCEPTION",
        "INVALID_RECORD",
        "UNSUPPORTED_FOR_MESSAGE_FORMAT"
      })
  void doesNotRetryPermanentErrors(Errors error) {
    RecordSender sender = sender(LONG_TIMEOUT);
    broker.respondWith(error);
    assertThat(send(sender, "orders").await()).isInstanceOf(SendOutcome.PermanentFailure.class);
    assertThat(broker.requests()).isEqualTo(1);
    broker.respondWith(Errors.NONE);
    assertThat(send(sender, "orders").await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  @ParameterizedTest
  @EnumSource(names = {"MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE"})
  void rejectsAnOversizedRecordAfterOneCompressedAttempt(Errors error) {
    RecordSender sender = sender(LONG_TIMEOUT);
    broker.respondWith(error);
    assertThat(send(sender, "orders").await()).isInstanceOf(SendOutcome.PermanentFailure.class);
    assertThat(broker.requests()).isEqualTo(2);
    broker.respondWith(Errors.NONE);
    assertThat(send(sender, "orders").await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  /** An aborted request could time out again and be resent, causing a duplicate. */
  @Test
  @Tag(Timing.TAG)
  void waitsForAResponseThatTakesHalfTheDeliveryTimeout() {
    broker.delayResponses(MEDIUM_TIMEOUT.dividedBy(2));
    assertThat(send(sender(MEDIUM_TIMEOUT), "orders").await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(broker.requests()).isEqualTo(1);
  }

  @Test
  @Tag(Timing.TAG)
  void retriesATimedOutRequestOnce() {
    broker.delayResponses(LONG_TIMEOUT);
    OutcomeCaptor callback = send(sender(MEDIUM_TIMEOUT), "orders");
    Awaitility.await().until(() -> broker.requests() == 1);
    broker.delayResponses(Duration.ZERO);
    assertThat(callback.await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(broker.requests()).isEqualTo(2);
  }

  @Test
  @Tag(Timing.TAG)
  void leaderlessTopicBlocksNoOtherAndRecovers() {
    RecordSender sender = sender(SHORT_TIMEOUT.multipliedBy(5));
    broker.setLeaderless("leaderless");
    OutcomeCaptor leaderless = send(sender, "leaderless");
    for (int i = 0; i < 10; i++) {
      assertThat(send(sender, "healthy").await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    }
    assertThat(leaderless.pendingCount()).as("outcomes so far").isZero();
    assertThat(leaderless.await()).isInstanceOf(SendOutcome.Retriable.class);

    broker.setLeaderless("");
    Awaitility.await()
        .until(() -> send(sender, "leaderless").await().equals(SendOutcome.ACKNOWLEDGED));
  }

  private RecordSender sender(Duration deliveryTimeout) {
    Map<String, String> common = Map.of("bootstrap.servers", broker.bootstrap());
    Map<String, String> producer =
        Map.of("max.block.ms", Long.toString(deliveryTimeout.toMillis()));
    RecordSender sender =
        RecordSender.forTargets(
            new KafkaSettings(common, Map.of(), producer, Map.of()), deliveryTimeout, 0);
    senders.add(sender);
    return sender;
  }

  private static OutcomeCaptor send(RecordSender sender, String topic) {
    SourceRecord source =
        new SourceRecord(
            new RecordOrigin("delay", 0, 0), DUE, "k".getBytes(UTF_8), new byte[] {1}, List.of());
    OutcomeCaptor callback = new OutcomeCaptor();
    EmitterContract.emit(
        new KafkaEmitter(sender),
        new DelayedMessage(source, new DeliveryTarget(topic, null), new MessageId("a", DUE)),
        callback);
    return callback;
  }
}
