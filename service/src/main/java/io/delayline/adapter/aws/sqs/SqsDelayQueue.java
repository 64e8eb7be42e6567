package io.delayline.adapter.aws.sqs;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.AwsBatchExecutor;
import io.delayline.adapter.aws.AwsClientLimits;
import io.delayline.codec.BundleBase64;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.CallPurpose;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.ChangeMessageVisibilityBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.ChangeMessageVisibilityBatchResponse;
import software.amazon.awssdk.services.sqs.model.ChangeMessageVisibilityBatchResultEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchResponse;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchResultEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchResponse;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchResultEntry;

/** Implements the delay queue on a standard SQS queue, with base64 bodies. Thread-safe. */
public final class SqsDelayQueue implements DelayQueue {
  private final SqsClient calls;
  private final SqsMetrics metrics;
  private final DelayQueueDescription description;
  private final SqsReceiver receiver;
  private final AwsBatchExecutor batches;
  private final AwsAction send;

  SqsDelayQueue(
      SqsClient polls, SqsClient calls, SqsMetrics metrics, DelayQueueDescription description) {
    this.calls = calls;
    this.metrics = metrics;
    this.description = description;
    this.receiver = new SqsReceiver(polls, metrics, description.url(), CallPurpose.DRAIN);
    this.batches = new AwsBatchExecutor(metrics.calls(), SqsErrorCodes.CLASSIFIER);
    this.send = SqsAction.SEND;
  }

  private SqsDelayQueue(SqsDelayQueue same, CallPurpose purpose) {
    this.calls = same.calls;
    this.metrics = same.metrics;
    this.description = same.description;
    this.receiver = same.receiver;
    this.batches = same.batches;
    this.send = SqsAction.SEND.withPurpose(purpose);
  }

  /**
   * Validates the queue and reads its limits.
   *
   * @param queue a queue name or URL
   * @throws io.delayline.runtime.ConfigurationException if the queue is missing, is FIFO or has a
   *     redrive policy, or if access is denied
   * @throws ServiceUnavailableException if SQS is unavailable
   */
  public static SqsDelayQueue open(SqsClients clients, String queue, MeterRegistry registry) {
    SqsMetrics metrics = new SqsMetrics(registry);
    DelayQueueDescription description =
        DelayQueueDescription.of(QueueAttributes.fetch(clients, metrics, queue));
    return new SqsDelayQueue(clients.polls(), clients.calls(), metrics, description);
  }

  public String url() {
    return description.url();
  }

  /** Messages about queue settings that work but weaken a guarantee. */
  public List<String> warnings() {
    return description.warnings();
  }

  @Override
  public QueueLimits limits() {
    return description.limits();
  }

  @Override
  public void probeClock() {
    QueueAttributes.readOnce(calls, metrics, description.url(), QueueAttributeName.QUEUE_ARN);
  }

  @Override
  public DelayQueue withPurpose(CallPurpose purpose) {
    return new SqsDelayQueue(this, purpose);
  }

  @Override
  public List<SendOutcome> send(List<OutgoingBundle> entries) {
    return batches.call(send, entries, this::sendBatch);
  }

  private List<SendOutcome> sendBatch(List<OutgoingBundle> entries) {
    List<SendMessageBatchRequestEntry> batch =
        IntStream.range(0, entries.size()).mapToObj(i -> entry(i, entries.get(i))).toList();
    metrics.billed(send, SqsReceiver.bytes(batch.stream().map(e -> e.messageBody()).toList()));
    SendMessageBatchResponse response =
        calls.sendMessageBatch(request ->
            request
                .queueUrl(description.url())
                .entries(batch)
                .overrideConfiguration(AwsClientLimits::applySendTimeout));
    return outcomes(
        send,
        entries.size(),
        new SqsBatchResponse(
            response.successful().stream().map(SendMessageBatchResultEntry::id).toList(),
            response.failed()));
  }

  private List<SendOutcome> outcomes(
      AwsAction action, int entries, SqsBatchResponse batchResponse) {
    metrics.calls().throttled(action, batchResponse.throttled());
    return batchResponse.outcomes(action, entries);
  }

  private SendMessageBatchRequestEntry entry(int index, OutgoingBundle outgoing) {
    return SendMessageBatchRequestEntry.builder()
        .id(Integer.toString(index))
        .messageBody(BundleBase64.of(outgoing.bundle()))
        .delaySeconds(outgoing.delaySeconds())
        .build();
  }

  @Override
  public List<ReceivedMessage> receive(int maxMessages, Duration wait, Duration visibility) {
    return receiver.receive(maxMessages, wait, visibility).stream()
        .map(SqsDelayQueue::incoming)
        .toList();
  }

  private static ReceivedMessage incoming(Message message) {
    return new ReceivedMessage(
        message.messageId(),
        message.receiptHandle(),
        message.body(),
        SqsReceiver.receiveCount(message),
        SqsReceiver.sentAt(message));
  }

  @Override
  public List<SendOutcome> delete(List<ReceivedMessage> messages) {
    return batches.call(SqsAction.DELETE, messages, this::deleteBatch);
  }

  private List<SendOutcome> deleteBatch(List<ReceivedMessage> messages) {
    metrics.billed(SqsAction.DELETE, 0);
    List<DeleteMessageBatchRequestEntry> batch =
        IntStream.range(0, messages.size())
            .mapToObj(i ->
                DeleteMessageBatchRequestEntry.builder()
                    .id(Integer.toString(i))
                    .receiptHandle(messages.get(i).receiptHandle())
                    .build())
            .toList();
    DeleteMessageBatchResponse response =
        calls.deleteMessageBatch(request -> request.queueUrl(description.url()).entries(batch));
    return outcomes(
        SqsAction.DELETE,
        messages.size(),
        new SqsBatchResponse(
            response.successful().stream().map(DeleteMessageBatchResultEntry::id).toList(),
            response.failed()));
  }

  @Override
  public List<SendOutcome> changeVisibility(List<ReceivedMessage> messages, Duration visibility) {
    return batches.call(
        SqsAction.CHANGE_VISIBILITY, messages, open -> changeVisibilityBatch(open, visibility));
  }

  private List<SendOutcome> changeVisibilityBatch(
      List<ReceivedMessage> messages, Duration visibility) {
    metrics.billed(SqsAction.CHANGE_VISIBILITY, 0);
    List<ChangeMessageVisibilityBatchRequestEntry> batch =
        IntStream.range(0, messages.size())
            .mapToObj(i ->
                ChangeMessageVisibilityBatchRequestEntry.builder()
                    .id(Integer.toString(i))
                    .receiptHandle(messages.get(i).receiptHandle())
                    .visibilityTimeout(SqsReceiver.seconds(visibility))
                    .build())
            .toList();
    ChangeMessageVisibilityBatchResponse response =
        calls.changeMessageVisibilityBatch(
            request -> request.queueUrl(description.url()).entries(batch));
    return outcomes(
        SqsAction.CHANGE_VISIBILITY,
        messages.size(),
        new SqsBatchResponse(
            response.successful().stream()
                .map(ChangeMessageVisibilityBatchResultEntry::id)
                .toList(),
            response.failed()));
  }
}
