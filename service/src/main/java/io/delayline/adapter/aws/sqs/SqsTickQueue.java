package io.delayline.adapter.aws.sqs;

import io.delayline.adapter.aws.AwsBatchExecutor;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.promote.TickQueue;
import io.delayline.runtime.CallPurpose;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SendMessageRequest;

/** Implements the tick queue on an SQS FIFO queue. Thread-safe. */
public final class SqsTickQueue implements TickQueue {
  private final SqsClient calls;
  private final SqsMetrics metrics;
  private final TickQueueDescription description;
  private final SqsReceiver receiver;
  private final AwsBatchExecutor caller;

  SqsTickQueue(
      SqsClient polls, SqsClient calls, SqsMetrics metrics, TickQueueDescription description) {
    this.calls = calls;
    this.metrics = metrics;
    this.description = description;
    this.receiver = new SqsReceiver(polls, metrics, description.url(), CallPurpose.TICKS);
    this.caller = new AwsBatchExecutor(metrics.calls(), SqsErrorCodes.CLASSIFIER);
  }

  /**
   * Looks up and validates the queue.
   *
   * @param queue a queue name or URL
   * @throws io.delayline.runtime.ConfigurationException if the queue is missing or not FIFO, or if
   *     access is denied
   * @throws ServiceUnavailableException if SQS is unavailable
   */
  public static SqsTickQueue open(SqsClients clients, String queue, MeterRegistry registry) {
    SqsMetrics metrics = new SqsMetrics(registry);
    TickQueueDescription description =
        TickQueueDescription.of(QueueAttributes.fetch(clients, metrics, queue));
    return new SqsTickQueue(clients.polls(), clients.calls(), metrics, description);
  }

  public String url() {
    return description.url();
  }

  /** Messages about queue settings that work but weaken a guarantee. */
  public List<String> warnings() {
    return description.warnings();
  }

  @Override
  public SendOutcome send(OutgoingTick posting) {
    return caller.call(SqsAction.POST, () -> sendMessage(posting));
  }

  private void sendMessage(OutgoingTick posting) {
    metrics.billed(SqsAction.POST, SqsReceiver.bytes(List.of(posting.body())));
    calls.sendMessage(request(description.url(), posting));
  }

  static SendMessageRequest request(String url, OutgoingTick posting) {
    return SendMessageRequest.builder()
        .queueUrl(url)
        .messageGroupId(posting.group())
        .messageDeduplicationId(posting.deduplicationId())
        .messageBody(posting.body())
        .build();
  }

  @Override
  public Optional<ReceivedTick> receive(Duration wait, Duration visibility) {
    return receiver.receive(1, wait, visibility).stream().findFirst().map(SqsTickQueue::received);
  }

  private static ReceivedTick received(Message message) {
    return new ReceivedTick(
        message.body(), message.receiptHandle(), SqsReceiver.receiveCount(message));
  }

  @Override
  public SendOutcome delete(ReceivedTick message) {
    return caller.call(SqsAction.DELETE_ONE, () -> deleteOne(message));
  }

  private void deleteOne(ReceivedTick message) {
    metrics.billed(SqsAction.DELETE_ONE, 0);
    calls.deleteMessage(
        request -> request.queueUrl(description.url()).receiptHandle(message.receipt()));
  }

  @Override
  public SendOutcome changeVisibility(ReceivedTick message, Duration visibility) {
    return caller.call(
        SqsAction.CHANGE_VISIBILITY_OF_ONE, () -> setVisibility(message, visibility));
  }

  private void setVisibility(ReceivedTick message, Duration visibility) {
    metrics.billed(SqsAction.CHANGE_VISIBILITY_OF_ONE, 0);
    calls.changeMessageVisibility(request ->
        request
            .queueUrl(description.url())
            .receiptHandle(message.receipt())
            .visibilityTimeout(SqsReceiver.seconds(visibility)));
  }
}
