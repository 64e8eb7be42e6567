package io.delayline.ops.action.change;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag.PartitionLag;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ApplicationId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import io.delayline.ops.source.TopicScanner;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * What the delay topics hold for an id after one of its messages. The table shows such a record
 * only once a replica has processed it. A record that is written between this search and the copy
 * of a reschedule is not found.
 */
final class LaterRecords {
  private static final ScanLimit RECENT = new ScanLimit(10_000, Duration.ofSeconds(3));
  private static final Duration LAG_SCAN_TIME = Duration.ofSeconds(30);
  private static final Duration KAFKA_TIMEOUT = Duration.ofSeconds(10);

  private final DeploymentClient client;
  private final IndexKey key;
  private final IndexedMessage latest;
  private final IndexedMessage moved;
  private final WriteOrder order;
  private boolean mayExist;
  private boolean isLagTooLong;
  private Optional<RecordOrigin> unprocessedRequest = Optional.empty();

  private LaterRecords(
      DeploymentClient client, IndexKey key, IndexedMessage latest, IndexedMessage moved) {
    this.client = client;
    this.key = key;
    this.latest = latest;
    this.moved = moved;
    this.order = client.arrivals().writeOrder();
  }

  /**
   * Searches the recent records, and then all that the replicas have not committed.
   *
   * @param latest the id's latest message
   * @param moved the message that is copied
   */
  static LaterRecords after(
      IndexedMessage latest, IndexedMessage moved, IndexKey key, DeploymentClient client) {
    var later = new LaterRecords(client, key, latest, moved);
    try {
      if (!client.scanDelayTopics(latest.position().timestamp(), RECENT, later::note)) {
        later.mayExist = true;
      }
      later.searchLag();
    } catch (AuthorizationException e) {
      later.mayExist = true;
    }
    return later;
  }

  /** Returns false if the search was complete and found no record after the latest message. */
  boolean mayExist() {
    return mayExist;
  }

  /**
   * Returns a request that will cancel the moved message when a replica reads it. A committed one
   * shows in the markers that are read after this search.
   */
  Optional<RecordOrigin> unprocessedRequest() {
    return unprocessedRequest;
  }

  /** Whether the search has ended before it could rule out an unprocessed request. */
  boolean isLagTooLong() {
    return isLagTooLong;
  }

  /** Also reads open transactions, which can hold a request or hide one. */
  private void searchLag() {
    List<PartitionLag> offsets =
        ConsumerGroupLag.of(
            client.kafka(),
            client.groupId(),
            client.config().topics().delayTopics(),
            KAFKA_TIMEOUT);
    Map<TopicPartition, Long> from = new HashMap<>();
    offsets.forEach(each ->
        from.put(new TopicPartition(each.topic(), each.partition()), each.end() - each.lag()));
    List<String> lagging =
        offsets.stream()
            .filter(each -> each.lag() > 0)
            .map(PartitionLag::topic)
            .distinct()
            .toList();
    for (String topic : lagging) {
      try (var consumer = OperatorClients.uncommittedConsumer(client.kafka())) {
        if (!new TopicScanner(consumer, topic).readFrom(from, LAG_SCAN_TIME, this::noteUnread)) {
          isLagTooLong = unprocessedRequest.isEmpty();
          return;
        }
      }
    }
  }

  private void note(SourceRecord record) {
    mayExist |= follows(record, latest);
  }

  private boolean noteUnread(SourceRecord record) {
    note(record);
    if (follows(record, moved) && cancels(client.decode(record), moved, key)) {
      unprocessedRequest = Optional.of(record.origin());
    }
    return unprocessedRequest.isEmpty();
  }

  private boolean follows(SourceRecord record, IndexedMessage message) {
    // The cancel of a retry by its due time has the retry's id in its header.
    var ownKey = new IndexKey(key.topic(), new ApplicationId(message.subject().id().delayId()));
    return order.isAfter(RecordPosition.of(record), message.position())
        && (RejectedRecord.hasKey(record, key)
            || (!ownKey.equals(key) && RejectedRecord.hasKey(record, ownKey)));
  }

  private static boolean cancels(DecodedRecord record, IndexedMessage message, IndexKey key) {
    return switch (record) {
      case IndexedRecord(var entry, var next) ->
          (entry.kind() == IndexEntry.EntryKind.REQUEST && entry.key().equals(key))
              || next.filter(rest -> cancels(rest, message, key)).isPresent();
      case CancelRecord(var cancel, _) -> cancel.subject().equals(message.subject());
      default -> false;
    };
  }
}
