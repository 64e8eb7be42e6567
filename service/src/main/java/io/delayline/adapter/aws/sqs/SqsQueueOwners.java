package io.delayline.adapter.aws.sqs;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.feature.installation.QueueOwners;
import io.delayline.model.CallRefusedException;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.resilience.CallRetrier;
import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * Reads and writes the tag that names a queue's table. A client error other than throttling does
 * not count as a failed call, because the tag permissions are optional and a former queue may be
 * gone. Thread-safe.
 */
public final class SqsQueueOwners implements QueueOwners {
  private static final int SERVER_ERROR = 500;

  private static final List<QueueAttributeName> COUNTS =
      List.of(
          QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES,
          QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED,
          QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE);

  private final SqsClient sqs;
  private final SqsMetrics metrics;
  private final Map<String, String> urls = new ConcurrentHashMap<>();

  public SqsQueueOwners(SqsClients clients, MeterRegistry registry) {
    this.sqs = clients.calls();
    this.metrics = new SqsMetrics(registry);
  }

  @Override
  public Optional<String> table(String queue) {
    var response = call(SqsAction.LIST_TAGS, queue, url -> sqs.listQueueTags(r -> r.queueUrl(url)));
    if (response.isEmpty() && urls.containsKey(queue)) {
      throw new CallRefusedException(
          "SQS did not find the queue '%s' when it was asked for its tags. If the queue exists, grant %s."
              .formatted(
                  PrintableText.withoutCredentials(queue), SqsAction.LIST_TAGS.permission()));
    }
    return response.map(found -> found.tags().get(TAG));
  }

  @Override
  public void setTable(String queue, String table) {
    var _ =
        call(
            SqsAction.TAG,
            queue,
            url -> sqs.tagQueue(r -> r.queueUrl(url).tags(Map.of(TAG, table))));
  }

  @Override
  public Optional<Long> messages(String queue) {
    return attributes(queue, COUNTS)
        .map(counts ->
            COUNTS.stream()
                .mapToLong(name -> Long.parseLong(counts.getOrDefault(name, "0")))
                .sum());
  }

  @Override
  public Optional<Instant> createdAt(String queue) {
    return attributes(queue, List.of(QueueAttributeName.CREATED_TIMESTAMP))
        .map(attributes -> attributes.get(QueueAttributeName.CREATED_TIMESTAMP))
        .map(SqsQueueOwners::parseTime);
  }

  /** SQS gives whole seconds, but moto adds a fraction. */
  static Instant parseTime(String seconds) {
    return Instant.ofEpochSecond(new BigDecimal(seconds).longValue());
  }

  private Optional<Map<QueueAttributeName, String>> attributes(
      String queue, List<QueueAttributeName> names) {
    return call(
        SqsAction.GET_QUEUE_ATTRIBUTES,
        queue,
        url -> sqs.getQueueAttributes(r -> r.queueUrl(url).attributeNames(names)).attributes());
  }

  /** Returns empty if the queue does not exist. */
  private <T> Optional<T> call(AwsAction action, String queue, Function<String, T> call) {
    Optional<String> url =
        Optional.ofNullable(queue.contains("://") ? queue : urls.get(queue))
            .or(() ->
                retry(
                    SqsAction.GET_QUEUE_URL,
                    queue,
                    () -> sqs.getQueueUrl(r -> r.queueName(queue)).queueUrl()));
    url.ifPresent(found -> urls.put(queue, found));
    return url.flatMap(found -> retry(action, queue, () -> call.apply(found)));
  }

  private <T> Optional<T> retry(AwsAction action, String queue, Supplier<T> call) {
    try {
      return Optional.of(CallRetrier.forCommand(() -> attempt(action, call)));
    } catch (AwsServiceException e) {
      if (AwsErrorClassifier.hasCode(e, SqsErrorCodes.MISSING_QUEUE)) {
        return Optional.empty();
      }
      throw new CallRefusedException(
          "SQS refused %s on the queue '%s'. Grant %s if it is missing. %s"
              .formatted(
                  action.call(),
                  PrintableText.withoutCredentials(queue),
                  action.permission(),
                  AwsErrorClassifier.describe(e)),
          e);
    }
  }

  private <T> T attempt(AwsAction action, Supplier<T> call) {
    metrics.calls().called(action);
    metrics.billed(action, 0);
    try {
      return call.get();
    } catch (SdkException e) {
      if (e instanceof AwsServiceException answer
          && answer.statusCode() < SERVER_ERROR
          && !AwsErrorClassifier.isThrottled(e)) {
        throw e;
      }
      metrics.calls().failed(action, e);
      throw new ServiceUnavailableException(
          action.call() + " failed: " + AwsErrorClassifier.describe(e), e);
    }
  }
}
