package io.delayline.ops.action.change;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag.PartitionLag;
import io.delayline.model.ApplicationId;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.source.TopicScanner;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the ids of the messages that the replicas may have indexed while a list was looked up. One
 * scan of the delay topics thus saves a second read of the index for all other ids.
 */
final class ConcurrentWrites {
  private static final Duration KAFKA_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SCAN_TIME = Duration.ofSeconds(5);
  private static final int MAX_IDS = 100_000;

  private final DeploymentClient client;
  private final List<PartitionLag> start;
  private final Set<ApplicationId> ids = new HashSet<>();
  private volatile boolean isComplete;

  /** Notes the committed offsets, so call it before the first lookup. */
  ConcurrentWrites(DeploymentClient client) {
    this.client = client;
    this.start = offsets(client);
  }

  private static List<PartitionLag> offsets(DeploymentClient client) {
    try {
      return ConsumerGroupLag.of(
          client.kafka(), client.groupId(), client.config().topics().delayTopics(), KAFKA_TIMEOUT);
    } catch (ServiceUnavailableException _) {
      return List.of();
    }
  }

  /** Reads the records since the noted offsets, so call it after the last request is written. */
  void scan() {
    Map<TopicPartition, Long> from = new HashMap<>();
    start.forEach(each ->
        from.put(new TopicPartition(each.topic(), each.partition()), each.end() - each.lag()));
    try (var consumer = OperatorClients.consumer(client.kafka())) {
      isComplete =
          !start.isEmpty()
              && client.config().topics().delayTopics().stream()
                  .allMatch(topic ->
                      new TopicScanner(consumer, topic).readFrom(from, SCAN_TIME, this::note));
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException _) {
      isComplete = false;
    }
  }

  private boolean note(SourceRecord record) {
    if (!HeaderNormalizer.contains(
        HeaderNormalizer.effective(record.headers()), HeaderNames.CANCEL)) {
      ApplicationId.of(record).ifPresent(ids::add);
    }
    return record.skipped() == null && ids.size() < MAX_IDS;
  }

  /** Returns true for every id unless the scan was complete. */
  boolean mayInclude(ApplicationId id) {
    return !isComplete || ids.contains(id);
  }
}
