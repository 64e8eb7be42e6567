package io.delayline.ops.change;

import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ApplicationId;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.TopicScanner.ScanLimit;
import io.delayline.ops.deadletter.RejectedRecord;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * What the delay topics hold for an id after one of its messages. The table shows such a record
 * only once a replica has processed it. With {@code LogAppendTime}, a reschedule can still cancel a
 * record that is written between this search and its own record.
 *
 * @param mayExist false if the search was complete and found no later record
 * @param unprocessedRequest a request that will cancel the message when a replica reads it
 */
record LaterRecords(boolean mayExist, Optional<RecordOrigin> unprocessedRequest) {
  private static final ScanLimit SCAN = new ScanLimit(10_000, Duration.ofSeconds(3));
  private static final Duration KAFKA_TIMEOUT = Duration.ofSeconds(10);

  static LaterRecords after(IndexedMessage message, IndexKey key, DeploymentClient client) {
    List<RecordOrigin> later = new ArrayList<>();
    List<RecordOrigin> requests = new ArrayList<>();
    WriteOrder order = client.arrivals().writeOrder();
    // The cancel of a retry by its due time has the retry's id in its header.
    var ownKey = new IndexKey(key.topic(), new ApplicationId(message.subject().id().delayId()));
    boolean complete;
    try {
      complete =
          client.scanDelayTopics(
              message.position().timestamp(),
              SCAN,
              record -> {
                if (order.isAfter(RecordPosition.of(record), message.position())
                    && (RejectedRecord.hasKey(record, key)
                        || (!ownKey.equals(key) && RejectedRecord.hasKey(record, ownKey)))) {
                  later.add(record.origin());
                  if (cancels(client.decode(record), message, key)) {
                    requests.add(record.origin());
                  }
                }
              });
    } catch (AuthorizationException e) {
      complete = false;
    }
    return new LaterRecords(!complete || !later.isEmpty(), firstUncommitted(requests, client));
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

  /** A committed request that left the message pending was rejected. */
  private static Optional<RecordOrigin> firstUncommitted(
      List<RecordOrigin> records, DeploymentClient client) {
    if (records.isEmpty()) {
      return Optional.empty();
    }
    var offsets =
        ConsumerGroupLag.of(
            client.kafka(),
            client.groupId(),
            client.config().topics().delayTopics(),
            KAFKA_TIMEOUT);
    return records.stream()
        .filter(record ->
            offsets.stream()
                .anyMatch(lag ->
                    lag.topic().equals(record.topic())
                        && lag.partition() == record.partition()
                        && lag.committed().orElse(0) <= record.offset()))
        .findFirst();
  }
}
