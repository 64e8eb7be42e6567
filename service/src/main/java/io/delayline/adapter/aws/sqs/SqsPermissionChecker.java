package io.delayline.adapter.aws.sqs;

import io.delayline.adapter.aws.AwsResourceProbe;
import io.delayline.adapter.aws.AwsResourceProbe.TrialCall;
import io.delayline.relay.promote.TickQueue.OutgoingTick;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Detects missing IAM permissions on a queue, with harmless trial calls. */
public record SqsPermissionChecker(SqsClients clients, MeterRegistry registry) {
  /** A receipt handle that matches no message. */
  private static final String RECEIPT = "none";

  /** The answers to {@link #RECEIPT}, which differ by call and by protocol. */
  private static final Set<String> UNKNOWN_RECEIPT =
      Set.of(
          "InvalidIdFormat",
          "InvalidParameterValue",
          "InvalidParameterValueException",
          "MessageNotInflight",
          "ReceiptHandleIsInvalid");

  /**
   * Checks the receive, delete and visibility permissions. Sending is not checked, because replicas
   * would treat a trial message in the delay queue as a bundle.
   *
   * @param name the queue name, for messages
   * @return one message per missing permission
   */
  public List<String> missing(String name, String url) {
    return probe(name).missingPermissions(trials(clients.calls(), url).toList());
  }

  /**
   * Also checks the send permission, for the tick queue.
   *
   * @param tick the current tick, which replicas send anyway
   */
  public List<String> missing(String name, String url, OutgoingTick tick) {
    SqsClient sqs = clients.calls();
    return probe(name)
        .missingPermissions(Stream.concat(trials(sqs, url), trial(sqs, url, tick)).toList());
  }

  private AwsResourceProbe probe(String name) {
    return new AwsResourceProbe(
        new SqsMetrics(registry).calls(),
        "queue '" + name + "'",
        clients.region(),
        SqsErrorCodes.MISSING_QUEUE);
  }

  static Stream<TrialCall> trials(SqsClient sqs, String url) {
    return Stream.of(
        new TrialCall(
            SqsAction.RECEIVE,
            () ->
                sqs.receiveMessage(request ->
                    request
                        .queueUrl(url)
                        .maxNumberOfMessages(1)
                        .waitTimeSeconds(0)
                        .visibilityTimeout(0))),
        new TrialCall(
            SqsAction.DELETE_ONE,
            UNKNOWN_RECEIPT,
            () -> sqs.deleteMessage(request -> request.queueUrl(url).receiptHandle(RECEIPT))),
        new TrialCall(
            SqsAction.CHANGE_VISIBILITY_OF_ONE,
            UNKNOWN_RECEIPT,
            () ->
                sqs.changeMessageVisibility(
                    request -> request.queueUrl(url).receiptHandle(RECEIPT).visibilityTimeout(0))));
  }

  static Stream<TrialCall> trial(SqsClient sqs, String url, OutgoingTick tick) {
    return Stream.of(
        new TrialCall(SqsAction.POST, () -> sqs.sendMessage(SqsTickQueue.request(url, tick))));
  }
}
