package io.delayline.adapter.aws.sqs;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.adapter.aws.AwsResourceProbe;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ConfigurationException;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * The URL and attributes that SQS reports for a queue.
 *
 * @param name the configured queue name or URL
 */
public record QueueAttributes(String name, String url, Map<QueueAttributeName, String> attributes) {
  public QueueAttributes {
    attributes = Map.copyOf(attributes);
  }

  /**
   * Fetches the attributes.
   *
   * @param queue a queue name or URL
   * @throws ConfigurationException if the queue is missing or access is denied
   * @throws ServiceUnavailableException if SQS is unavailable
   */
  public static QueueAttributes fetch(SqsClients clients, MeterRegistry registry, String queue) {
    return fetch(clients, new SqsMetrics(registry), queue);
  }

  static QueueAttributes fetch(SqsClients clients, SqsMetrics metrics, String queue) {
    SqsClient sqs = clients.calls();
    AwsResourceProbe probe =
        new AwsResourceProbe(
            metrics.calls(),
            "queue '" + queue + "'",
            clients.region(),
            SqsErrorCodes.MISSING_QUEUE);
    String url =
        queue.contains("://")
            ? queue
            : billedCall(
                probe,
                metrics,
                SqsAction.GET_QUEUE_URL,
                () -> sqs.getQueueUrl(r -> r.queueName(queue)).queueUrl());
    return new QueueAttributes(
        queue,
        url,
        billedCall(
            probe,
            metrics,
            SqsAction.GET_QUEUE_ATTRIBUTES,
            () ->
                sqs.getQueueAttributes(r -> r.queueUrl(url).attributeNames(QueueAttributeName.ALL))
                    .attributes()));
  }

  /**
   * Makes one call for a running replica.
   *
   * @throws ServiceUnavailableException if it fails for any reason
   */
  static Map<String, String> readOnce(
      SqsClient sqs, SqsMetrics metrics, String url, QueueAttributeName wanted) {
    metrics.calls().called(SqsAction.GET_QUEUE_ATTRIBUTES);
    metrics.billed(SqsAction.GET_QUEUE_ATTRIBUTES, 0);
    try {
      return sqs.getQueueAttributes(r -> r.queueUrl(url).attributeNames(wanted))
          .attributesAsStrings();
    } catch (SdkException e) {
      metrics.calls().failed(SqsAction.GET_QUEUE_ATTRIBUTES, e);
      throw new ServiceUnavailableException(
          "GetQueueAttributes on " + url + " failed: " + AwsErrorClassifier.describe(e), e);
    }
  }

  private static <T> T billedCall(
      AwsResourceProbe probe, SqsMetrics metrics, AwsAction action, Supplier<T> call) {
    return probe.call(
        action,
        () -> {
          metrics.billed(action, 0);
          return call.get();
        });
  }

  boolean isFifo() {
    return url.endsWith(".fifo") || "true".equals(attributes.get(QueueAttributeName.FIFO_QUEUE));
  }

  boolean hasRedrivePolicy() {
    return !attributes.getOrDefault(QueueAttributeName.REDRIVE_POLICY, "").isEmpty();
  }

  /** A numeric attribute, or empty if the queue does not report it. */
  public OptionalInt number(QueueAttributeName attribute) {
    String value = attributes.get(attribute);
    return value == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(value));
  }

  /** Creates a startup error that names the queue. */
  ConfigurationException misconfigured(String why) {
    return new ConfigurationException("The queue '" + name + "' " + why);
  }
}
