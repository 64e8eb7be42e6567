package io.delayline.adapter.aws.sqs;

import io.delayline.feature.journal.QueueSettingsReader;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Reads the attributes of queues that are already open. Thread-safe. */
public final class SqsQueueSettingsReader implements QueueSettingsReader {
  private static final Set<String> SETTABLE =
      Set.of(
          "ContentBasedDeduplication",
          "DeduplicationScope",
          "DelaySeconds",
          "FifoThroughputLimit",
          "KmsDataKeyReusePeriodSeconds",
          "KmsMasterKeyId",
          "MaximumMessageSize",
          "MessageRetentionPeriod",
          "Policy",
          "ReceiveMessageWaitTimeSeconds",
          "RedriveAllowPolicy",
          "RedrivePolicy",
          "SqsManagedSseEnabled",
          "VisibilityTimeout");

  private final SqsClient calls;
  private final Map<String, String> urls;
  private final SqsMetrics metrics;

  /**
   * @param urls by configured name or URL
   */
  public SqsQueueSettingsReader(
      SqsClients clients, Map<String, String> urls, MeterRegistry registry) {
    this.calls = clients.calls();
    this.urls = Map.copyOf(urls);
    this.metrics = new SqsMetrics(registry);
  }

  @Override
  public Map<String, String> read(String queue) {
    String url = Objects.requireNonNull(urls.get(queue));
    Map<String, String> attributes =
        new TreeMap<>(QueueAttributes.readOnce(calls, metrics, url, QueueAttributeName.ALL));
    attributes.keySet().retainAll(SETTABLE);
    attributes.values().removeIf(String::isEmpty);
    return attributes;
  }
}
