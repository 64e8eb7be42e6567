package io.delayline.health;

import io.delayline.relay.delivery.TopicMetadataLookup;

/** Records the results of calls to a {@link TopicMetadataLookup}. */
public record MonitoredTopicMetadata(
    TopicMetadataLookup delegate, CallFailureMonitor monitor, MonitoredResource cluster)
    implements TopicMetadataLookup {
  @Override
  public int partitions(String topic) {
    return monitor
        .topic(topic)
        .get(
            ExternalCall.DESCRIBE_TARGET,
            () -> delegate.partitions(topic),
            MonitoredTopicMetadata::lookupResult);
  }

  @Override
  public int confirmPartitions(String topic) {
    return monitor
        .topic(topic)
        .get(
            ExternalCall.DESCRIBE_TARGET,
            () -> delegate.confirmPartitions(topic),
            MonitoredTopicMetadata::lookupResult);
  }

  @Override
  public boolean isReachable() {
    return cluster.get(
        ExternalCall.DESCRIBE_CLUSTER,
        delegate::isReachable,
        responded ->
            responded ? CallResult.SUCCESS : CallResult.failure("no broker accepted the request"));
  }

  private static CallResult lookupResult(int partitions) {
    return switch (partitions) {
      case MISSING -> CallResult.failure("the topic does not exist");
      case UNAUTHORIZED -> CallResult.failure("not authorized to access the topic");
      default -> CallResult.SUCCESS;
    };
  }
}
