package io.delayline.ops.action.resend;

import io.delayline.adapter.aws.AwsClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.consumer.ConsumerRecordMapper;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.index.IdIndexStore;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.source.TopicFacts;
import io.delayline.ops.source.TopicScanner;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests and the purges of a deployment, for one resend. Only its scans are not
 * thread-safe.
 */
final class DeploymentSources implements WithdrawalSources, AutoCloseable {
  private static final int LATEST_REQUESTS = 100;

  /** Kafka's default, for a topic whose config the command may not describe. */
  private static final String DEFAULT_RETENTION_MS = "604800000";

  private final DeploymentClient client;
  private final Function<String, TopicFacts> topics;
  private final Duration limit;
  private final Deadline deadline;
  private final Set<String> warnings = Collections.synchronizedSet(new LinkedHashSet<>());
  private final Map<TopicPartition, Long> scannedUpTo = new HashMap<>();
  private org.apache.kafka.clients.consumer.@Nullable Consumer<byte[], byte[]> uncommitted;
  private @Nullable Table table;

  /**
   * @param limit the time after which a preview stops reading
   */
  DeploymentSources(DeploymentClient client, Function<String, TopicFacts> topics, Duration limit) {
    this.client = client;
    this.topics = topics;
    this.limit = limit;
    this.deadline = Deadline.after(limit);
  }

  /** Says what could not be read. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  @Override
  public synchronized Table table() {
    if (table == null) {
      try {
        if (!AwsClientFactory.hasConfiguredRegion()) {
          throw new ConfigurationException("No AWS region is set. Set AWS_REGION.");
        }
        CancelStatusQuery markers = client.arrivals().markers();
        table = new StoredRequests(client.table().purges().read(), markers.writeOrder(), markers);
      } catch (ConfigurationException e) {
        throw new ConfigurationException(
            "A resend needs the table, to leave out the purged messages. " + e.getMessage(), e);
      }
    }
    return table;
  }

  @Override
  public synchronized Instant keptSince(String delayTopic) {
    long retention =
        Long.parseLong(
            topics
                .apply(delayTopic)
                .configs()
                .getOrDefault(TopicConfig.RETENTION_MS_CONFIG, DEFAULT_RETENTION_MS));
    long inTable = client.config().parking().ttlGrace().toMillis();
    return retention < 0 ? Instant.MIN : Instant.now().minusMillis(Math.max(retention, inTable));
  }

  @Override
  public void scan(Instant since, Consumer<SourceRecord> visitor) {
    try (var consumer = OperatorClients.consumer(client.kafka())) {
      for (String topic : client.config().topics().delayTopics()) {
        var scanner = new TopicScanner(consumer, topic);
        scannedUpTo.putAll(consumer.endOffsets(scanner.partitions()));
        boolean isComplete =
            scanner.read(
                Optional.of(since),
                TopicScanner.ScanLimit.of(limit),
                record -> {
                  visitor.accept(ConsumerRecordMapper.of(record));
                  return true;
                });
        if (!isComplete) {
          warnOfLimit();
        }
      }
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(client.kafka(), "Reading the delay topics", e);
    }
  }

  @Override
  public void scanNew(Consumer<SourceRecord> visitor) {
    if (uncommitted == null) {
      uncommitted = OperatorClients.uncommittedConsumer(client.kafka());
    }
    for (String topic : client.config().topics().delayTopics()) {
      uncommitted.unsubscribe(); // The previous read left its partitions paused.
      var _ =
          new TopicScanner(uncommitted, topic)
              .readFrom(
                  Map.copyOf(scannedUpTo),
                  Deadline.UNLIMITED,
                  record -> {
                    RecordOrigin at = record.origin();
                    scannedUpTo.put(new TopicPartition(topic, at.partition()), at.offset() + 1);
                    visitor.accept(record);
                    return true;
                  });
    }
  }

  private void warnOfLimit() {
    warnings.add(
        "This preview has not read all cancels and replacements. The resend does, and may find"
            + " more messages withdrawn.");
  }

  private boolean hasTime() {
    if (deadline.hasPassed()) {
      warnOfLimit();
      return false;
    }
    return true;
  }

  @Override
  public void close() {
    if (uncommitted != null) {
      uncommitted.close();
    }
  }

  /** Thread-safe. */
  private final class StoredRequests implements Table {
    private final PurgeRules purges;
    private final WriteOrder order;
    private final CancelStatusQuery markers;

    StoredRequests(PurgeRules purges, WriteOrder order, CancelStatusQuery markers) {
      this.purges = purges;
      this.order = order;
      this.markers = markers;
    }

    @Override
    public PurgeRules purges() {
      return purges;
    }

    @Override
    public WriteOrder order() {
      return order;
    }

    @Override
    public List<IndexEntry> requests(IndexKey id, Instant written) {
      if (!client.config().cancellation().idIndex().matches(id.topic()) || !hasTime()) {
        return List.of();
      }
      IdIndexStore index = client.table().idIndex();
      IndexRange all = IndexRange.all(id, IndexEntry.EntryKind.REQUEST);
      List<IndexEntry> found = new ArrayList<>(index.latest(all, LATEST_REQUESTS));
      if (found.size() == LATEST_REQUESTS) {
        String end = IndexRange.at(id, all.kind(), written).upper();
        found.addAll(index.latest(new IndexRange(id, all.kind(), all.lower(), end), 1));
      }
      return found;
    }

    @Override
    public CancelledMessages markers(CancelKey subject) {
      return hasTime()
          ? markers.cancelsOf(subject)
          : new CancelledMessages(subject, List.of(), order);
    }
  }
}
