package io.delayline.adapter.aws.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.adapter.aws.AwsErrors;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.promote.FifoLimitAssertions;
import io.delayline.relay.promote.TickQueue.OutgoingTick;
import io.delayline.relay.promote.TickQueue.ReceivedTick;
import io.delayline.resilience.ResilientTickQueue;
import io.delayline.resilience.ResourceCaller;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.ReceiveMessageResponse;

class SqsTickQueueTest {
  private static final String URL = "https://queue/ticks.fifo";
  private static final Duration VISIBILITY = Duration.ofMinutes(5);
  private static final OutgoingTick TICK = new OutgoingTick("tick", "1767225600000", "tick");
  private static final ReceivedTick RECEIVED = new ReceivedTick("tick", "r0", 1);

  private final StubSqs sqs = new StubSqs();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final SqsTickQueue queue =
      new SqsTickQueue(
          sqs, sqs, new SqsMetrics(registry), new TickQueueDescription(URL, List.of()));

  @Test
  void sendsWithGroupAndDeduplicationId() {
    FifoLimitAssertions.checkPosting(TICK);
    assertThat(queue.send(TICK)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(sqs.posts)
        .singleElement()
        .satisfies(post -> {
          assertThat(post.queueUrl()).isEqualTo(URL);
          assertThat(post.messageGroupId()).isEqualTo("tick");
          assertThat(post.messageDeduplicationId()).isEqualTo("1767225600000");
          assertThat(post.messageBody()).isEqualTo("tick");
          assertThat(post.delaySeconds()).isNull();
        });
    assertThat(count(MeterNames.SQS_CALLS, "SendMessage")).isEqualTo(1);
    assertThat(count(MeterNames.SQS_UNITS, "SendMessage")).isEqualTo(1);
  }

  @Test
  void retriesSendWithUnknownOutcome() {
    sqs.then(StubSqs.failing(AwsErrors.timedOut()))
        .then(StubSqs.failing(StubSqs.error(400, "RequestThrottled")));
    assertThat(retrying().send(TICK)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(sqs.posts).hasSize(3);
    assertThat(count(MeterNames.SQS_FAILURES, "SendMessage")).isEqualTo(2);
    assertThat(count(MeterNames.SQS_THROTTLES, "SendMessage")).isEqualTo(1);
  }

  @Test
  void stopsRetryingAtAttemptLimit() {
    for (int i = 0; i < 12; i++) {
      sqs.then(StubSqs.failing(AwsErrors.timedOut()));
    }
    assertThat(retrying().send(TICK))
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isTrue());
    assertThat(sqs.posts).hasSize(12);
  }

  @Test
  void doesNotRetryPermanentFailure() {
    sqs.then(StubSqs.failing(StubSqs.error(400, "InvalidParameterValue")));
    assertThat(retrying().delete(RECEIVED)).isInstanceOf(SendOutcome.PermanentFailure.class);
    assertThat(sqs.contents).containsExactly(List.of("r0"));
  }

  @Test
  void deletesAndChangesVisibilityByReceiptHandle() {
    assertThat(queue.delete(RECEIVED)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(queue.changeVisibility(RECEIVED, Duration.ofMillis(4_001)))
        .isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(queue.changeVisibility(RECEIVED, Duration.ZERO)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(sqs.contents).containsExactly(List.of("r0"), List.of("r0"), List.of("r0"));
    assertThat(sqs.visibilities).containsExactly(5, 0);
    assertThat(count(MeterNames.SQS_CALLS, "DeleteMessage")).isEqualTo(1);
    assertThat(count(MeterNames.SQS_CALLS, "ChangeMessageVisibility")).isEqualTo(2);
  }

  @Test
  void receivesOneAtATime() {
    Message message =
        Message.builder()
            .messageId("m")
            .receiptHandle("r")
            .body("anything")
            .attributes(Map.of(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT, "7"))
            .build();
    sqs.received = ReceiveMessageResponse.builder().messages(message).build();
    assertThat(queue.receive(Duration.ofSeconds(20), VISIBILITY))
        .contains(new ReceivedTick("anything", "r", 7));
    assertThat(sqs.receives.getFirst().maxNumberOfMessages()).isEqualTo(1);
    assertThat(sqs.receives.getFirst().waitTimeSeconds()).isEqualTo(20);
    assertThat(sqs.receives.getFirst().visibilityTimeout()).isEqualTo(300);
    sqs.received = ReceiveMessageResponse.builder().build();
    assertThat(queue.receive(Duration.ZERO, VISIBILITY)).isEmpty();
    assertThat(registry.get(MeterNames.SQS_UNITS).tag("purpose", "ticks").counter().count())
        .as("empty FIFO receives are also attributed to ticks")
        .isEqualTo(2);
  }

  @Test
  void reportsFailedReceiveAsUnavailable() {
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> queue.receive(Duration.ZERO, VISIBILITY))
        .withMessageContaining(URL);
  }

  @Test
  void rejectsStandardQueue() {
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() ->
            TickQueueDescription.of(new QueueAttributes("ticks", "https://queue/t", Map.of())))
        .withMessageContaining("'ticks'")
        .withMessageContaining("FIFO");
  }

  @Test
  void warnsUnlessRetentionIsOneHour() {
    assertThat(retained("345600"))
        .singleElement()
        .asString()
        .contains("'ticks.fifo'", "345600 s", "MessageRetentionPeriod", "3600 s");
    assertThat(retained("3600")).isEmpty();
    assertThat(TickQueueDescription.of(new QueueAttributes("ticks.fifo", URL, Map.of())).warnings())
        .isEmpty();
  }

  private static List<String> retained(String seconds) {
    return TickQueueDescription.of(
            new QueueAttributes(
                "ticks.fifo", URL, Map.of(QueueAttributeName.MESSAGE_RETENTION_PERIOD, seconds)))
        .warnings();
  }

  private double count(String meter, String action) {
    return registry.get(meter).tag("action", action).counter().count();
  }

  private ResilientTickQueue retrying() {
    return new ResilientTickQueue(
        queue, ResourceCaller.unmonitored(new FakeHost(new ManualClock(Instant.EPOCH))));
  }
}
