package io.delayline.adapter.aws.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCounts;
import io.delayline.codec.SampleMessages;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.DelayQueue.QueueLimits;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.relay.queue.SqsRules;
import io.delayline.resilience.ResilientDelayQueue;
import io.delayline.resilience.ResourceCaller;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.ReceiveMessageResponse;

class SqsDelayQueueTest {
  static final QueueLimits LIMITS = new QueueLimits(1_048_576, 1_048_576);
  private static final Duration VISIBILITY = Duration.ofSeconds(20);

  private final StubSqs sqs = new StubSqs();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final SqsDelayQueue queue =
      new SqsDelayQueue(
          sqs,
          sqs,
          new SqsMetrics(registry),
          new DelayQueueDescription("https://queue", LIMITS, List.of()));

  @Test
  void sendsBundlesAsTextThatSqsAllows() {
    List<OutgoingBundle> entries = outgoing(10);
    assertThat(queue.send(entries)).containsOnly(SendOutcome.ACKNOWLEDGED).hasSize(10);
    SqsRules.checkBodies(sqs.contents.getFirst(), LIMITS);
    assertThat(sqs.contents.getFirst())
        .isEqualTo(entries.stream().map(entry -> BundleBase64.of(entry.bundle())).toList());
  }

  /** Each message is within the limit, but ten together exceed it. */
  @Test
  void splitsBatchThatExceedsQueueSizeLimit() {
    QueueLimits small = new QueueLimits(262_144, 262_144);
    SqsDelayQueue narrow =
        new SqsDelayQueue(
            sqs,
            sqs,
            new SqsMetrics(registry),
            new DelayQueueDescription("https://queue", small, List.of()));
    QueueWriter writer =
        new QueueWriter(
            narrow,
            Optional.empty(),
            InstantSource.fixed(SampleMessages.NOON),
            new ClockSkewMonitor(Clock.systemUTC(), System::nanoTime, Duration.ofSeconds(2)),
            new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15)),
            new Random(1));
    List<QueueWriter.QueueEntry> entries =
        IntStream.range(0, 10)
            .mapToObj(
                i -> SampleMessages.bundle(SampleMessages.message(i, SampleMessages.NOON, 30_000)))
            .map(bundle ->
                new QueueWriter.QueueEntry(bundle, SampleMessages.NOON, BundleCounts.NONE))
            .toList();
    assertThat(writer.sendAll(entries)).hasSize(10).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(sqs.contents).hasSize(2).allSatisfy(bodies -> SqsRules.checkBodies(bodies, small));
  }

  @Test
  void sendsDuplicateBundlesInOneBatch() {
    assertThat(queue.send(Collections.nCopies(2, outgoing(1).getFirst())))
        .containsExactly(SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void makesNoCallForEmptyBatch() {
    assertThat(queue.send(List.of())).isEmpty();
    assertThat(queue.delete(List.of())).isEmpty();
    assertThat(queue.changeVisibility(List.of(), VISIBILITY)).isEmpty();
    assertThat(sqs.calls).isEmpty();
    assertThat(registry.find(MeterNames.SQS_CALLS).counters()).isEmpty();
  }

  @Test
  void returnsOneOutcomePerEntry() {
    sqs.then(ids ->
        new SqsBatchResponse(
            ids.subList(0, 7),
            List.of(
                StubSqs.failed("7", "InternalError", false),
                StubSqs.failed("8", "KmsThrottled", true),
                StubSqs.failed("9", "InvalidMessageContents", true))));
    List<SendOutcome> outcomes = queue.send(outgoing(10));
    assertThat(outcomes.subList(0, 7)).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.subList(7, 9))
        .allSatisfy(each -> assertThat(each).isInstanceOf(SendOutcome.Retriable.class));
    assertThat(outcomes.get(9))
        .isInstanceOfSatisfying(
            SendOutcome.PermanentFailure.class,
            never -> assertThat(never.rejection().detail()).contains("InvalidMessageContents"));
    assertThat(sqs.calls).hasSize(1);
    assertThat(count(MeterNames.SQS_FAILURES, "SendMessageBatch")).isEqualTo(3);
    assertThat(count(MeterNames.SQS_THROTTLES, "SendMessageBatch")).isEqualTo(1);
  }

  @Test
  void retriesOnlyRetriableDeleteEntries() {
    sqs.then(ids ->
            new SqsBatchResponse(
                List.of("0"),
                List.of(
                    StubSqs.failed("1", "InternalError", false),
                    StubSqs.failed("2", "ReceiptHandleIsInvalid", true))))
        .then(StubSqs.failing(StubSqs.error(500, "InternalFailure")));
    List<SendOutcome> outcomes = retrying().delete(incoming(4));
    assertThat(outcomes.get(0)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.get(1)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.get(2))
        .isInstanceOfSatisfying(
            SendOutcome.PermanentFailure.class,
            never -> assertThat(never.rejection().detail()).contains("ReceiptHandleIsInvalid"));
    assertThat(outcomes.get(3)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(sqs.contents)
        .containsExactly(List.of("r0", "r1", "r2", "r3"), List.of("r1", "r3"), List.of("r1", "r3"));
  }

  @Test
  void stopsRetryingAtAttemptLimit() {
    for (int i = 0; i < 20; i++) {
      sqs.then(StubSqs.failing(StubSqs.error(400, "RequestThrottled")));
    }
    assertThat(retrying().changeVisibility(incoming(2), VISIBILITY))
        .hasSize(2)
        .hasOnlyElementsOfType(SendOutcome.Retriable.class);
    assertThat(sqs.calls).hasSize(12);
    assertThat(count(MeterNames.SQS_CALLS, "ChangeMessageVisibilityBatch")).isEqualTo(12);
  }

  @Test
  void mapsReceivedMessages() {
    Message message =
        Message.builder()
            .messageId("m")
            .receiptHandle("r")
            .body("b".repeat(70_000))
            .attributes(
                Map.of(
                    MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT,
                    "3",
                    MessageSystemAttributeName.SENT_TIMESTAMP,
                    "1767225600123"))
            .build();
    sqs.received = ReceiveMessageResponse.builder().messages(message).build();
    assertThat(queue.receive(10, Duration.ofSeconds(5), Duration.ofMillis(19_001)))
        .containsExactly(
            new ReceivedMessage(
                "m", "r", message.body(), 3, Instant.ofEpochMilli(1_767_225_600_123L)));
    assertThat(sqs.receives.getFirst().waitTimeSeconds()).isEqualTo(5);
    assertThat(sqs.receives.getFirst().visibilityTimeout()).isEqualTo(20);
    assertThat(sqs.receives.getFirst().messageSystemAttributeNames())
        .containsExactlyInAnyOrder(
            MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT,
            MessageSystemAttributeName.SENT_TIMESTAMP);
    assertThat(count(MeterNames.SQS_UNITS, "ReceiveMessage")).isEqualTo(2);
  }

  @Test
  void defaultsMissingSystemAttributes() {
    Message message = Message.builder().messageId("m").receiptHandle("r").body("b").build();
    sqs.received = ReceiveMessageResponse.builder().messages(message).build();
    assertThat(queue.receive(10, Duration.ZERO, VISIBILITY))
        .containsExactly(new ReceivedMessage("m", "r", "b", 1, Instant.EPOCH));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "OverLimit",
        "RequestThrottled",
        "KmsThrottled",
        "AccessDenied",
        "QueueDoesNotExist"
      })
  void reportsEveryReceiveErrorAsUnavailable(String code) {
    sqs.receiveFailure = StubSqs.error(403, code);
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> queue.receive(10, Duration.ofSeconds(5), VISIBILITY))
        .withMessageContaining(code);
    assertThat(sqs.receives).as("the adapter does not retry").hasSize(1);
    assertThat(registry.find(MeterNames.SQS_THROTTLES).counters())
        .hasSize(code.contains("Throttl") ? 1 : 0);
  }

  @Test
  void countsAndBillsFailedReceive() {
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> queue.receive(10, Duration.ofSeconds(5), VISIBILITY));
    assertThat(count(MeterNames.SQS_FAILURES, "ReceiveMessage")).isEqualTo(1);
    assertThat(count(MeterNames.SQS_UNITS, "ReceiveMessage")).isEqualTo(1);
  }

  private double count(String meter, String action) {
    return registry.get(meter).tag("action", action).counter().count();
  }

  static List<OutgoingBundle> outgoing(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> SampleMessages.bundle(SampleMessages.message(i, SampleMessages.NOON, 20)))
        .map(bundle -> new OutgoingBundle(bundle, 5))
        .toList();
  }

  static List<ReceivedMessage> incoming(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> new ReceivedMessage("m" + i, "r" + i, "", 1, Instant.EPOCH))
        .toList();
  }

  private ResilientDelayQueue retrying() {
    return new ResilientDelayQueue(
        queue, ResourceCaller.unmonitored(new FakeHost(new ManualClock(Instant.EPOCH))));
  }
}
