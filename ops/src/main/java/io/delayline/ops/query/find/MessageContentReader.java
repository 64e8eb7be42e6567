package io.delayline.ops.query.find;

import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.source.TopicScanner;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Recovers the record of a pending message from the table, the S3 tier or its delay topic. */
public record MessageContentReader(DeploymentClient client) {
  private static final TopicScanner.ScanLimit SEARCH_LIMIT =
      TopicScanner.ScanLimit.of(Duration.ofSeconds(5));
  private static final Duration SLICE_TIME = Duration.ofMinutes(1);

  /** Returns the message with its key, value and headers; empty if only SQS still has them. */
  public Optional<DelayedMessage> read(IndexedMessage message) {
    try {
      return fromTable(
              message.subject().topic(),
              message.subject().id(),
              Optional.of(message.position().origin()))
          .filter(found -> isRecordOf(message, found.source()))
          .flatMap(this::loadChunks)
          .or(() -> fromDelayTopic(message));
    } catch (ServiceUnavailableException e) {
      return Optional.of(fromDelayTopic(message).orElseThrow(() -> e));
    }
  }

  private Optional<DelayedMessage> fromDelayTopic(IndexedMessage message) {
    return FindSources.of(client).reread(message.position());
  }

  /**
   * Identifies a message without the id index: in the table, or among the records that are recent
   * enough to have gone directly to SQS.
   *
   * @param id matched by delay ID and due second
   */
  public Optional<IndexedMessage> identify(String topic, MessageId id) {
    return fromTable(topic, id, Optional.empty())
        .or(() -> searchRecentRecords(topic, id))
        .map(found ->
            new IndexedMessage(
                new CancelKey(topic, found.id()), RecordPosition.of(found.source())));
  }

  private static boolean isRecordOf(IndexedMessage message, SourceRecord record) {
    return RecordPosition.of(record).equals(message.position());
  }

  private Optional<DelayedMessage> fromTable(
      String topic, MessageId id, Optional<RecordOrigin> origin) {
    var state = ParkedMessageLookup.of(FindSources.of(client), origin, SLICE_TIME).find(topic, id);
    if (state.unread().isPresent()) {
      throw new ServiceUnavailableException(state.unread().get());
    }
    return state.active().map(ParkedMessageLookup.MatchingRow::message);
  }

  private Optional<DelayedMessage> searchRecentRecords(String topic, MessageId id) {
    long window = client.slices().map(slices -> slices.schedule().windowSeconds()).orElse(0L);
    Instant since =
        Instant.now().minus(client.config().shortDelay().shortDelayMax()).minusSeconds(window);
    MessageId wanted = IndexedMessageLookup.toSecond(id);
    AtomicReference<DelayedMessage> last = new AtomicReference<>();
    client.scanDelayTopics(
        since,
        SEARCH_LIMIT,
        record ->
            client
                .decode(record)
                .messageToDeliver()
                .filter(found -> found.target().topic().equals(topic))
                .filter(found -> IndexedMessageLookup.toSecond(found.id()).equals(wanted))
                .ifPresent(last::set));
    return Optional.ofNullable(last.get());
  }

  private Optional<DelayedMessage> loadChunks(DelayedMessage message) {
    try {
      return Optional.of(
          client.rows().bundles().withPayload(message, client.table().chunkStore()::read));
    } catch (NewerBundleVersionException | UnreadableBundleException e) {
      return Optional.empty(); // The delay topic may still have the original.
    }
  }
}
