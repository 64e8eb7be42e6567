package io.delayline.ops.fact.id;

import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.config.Config;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/** Recovers the record of a pending message from the table, the S3 tier or its delay topic. */
public record MessageContentReader(IdStateReader ids) {
  private static final Duration SEARCH_TIME = Duration.ofSeconds(5);
  private static final Duration SLICE_TIME = Duration.ofMinutes(1);

  /**
   * Returns the message with its key, value and headers; empty if only SQS still has them. It asks
   * the delay topic first, because the table must be searched among all rows of the due second.
   */
  public Optional<DelayedMessage> read(IndexedMessage message) {
    try {
      Optional<DelayedMessage> record = ids.records().reread(message.position());
      if (record.isPresent()) {
        // The settings that gave the record its due time may have changed.
        return record.map(
            each -> new DelayedMessage(each.source(), each.target(), message.subject().id()));
      }
    } catch (ConfigurationException | ServiceUnavailableException e) {
      return Optional.of(stored(message).orElseThrow(() -> e));
    }
    return stored(message);
  }

  private Optional<DelayedMessage> stored(IndexedMessage message) {
    RecordPosition position = message.position();
    return fromTable(
            message.subject().topic(), message.subject().id(), Optional.of(position.origin()))
        .filter(found -> RecordPosition.of(found.source()).equals(position))
        .flatMap(this::loadChunks);
  }

  /**
   * Identifies a message without the id index: in the table, or among the records that are recent
   * enough to have gone directly to SQS.
   *
   * @param id matched by delay ID and due second
   */
  public Optional<IndexedMessage> identify(String topic, MessageId id) {
    return fromTable(topic, id, Optional.empty())
        .or(() -> amongRecentRecords(topic, id))
        .map(found ->
            new IndexedMessage(
                new CancelKey(topic, found.id()), RecordPosition.of(found.source())));
  }

  private Optional<DelayedMessage> fromTable(
      String topic, MessageId id, Optional<RecordOrigin> origin) {
    var state = ParkedMessageLookup.of(ids, origin, SLICE_TIME).find(topic, id);
    if (state.unread().isPresent()) {
      throw new ServiceUnavailableException(state.unread().get());
    }
    return state.active().map(ParkedMessageLookup.MatchingRow::message);
  }

  private Optional<DelayedMessage> amongRecentRecords(String topic, MessageId id) {
    Config config = ids.config();
    long window =
        config.tier().bucket().isPresent()
            ? new SliceSchedule(config.shortDelay().limits(), ids.wall()).windowSeconds()
            : 0;
    Instant since =
        ids.wall().instant().minus(config.shortDelay().shortDelayMax()).minusSeconds(window);
    IdRecords records = ids.records();
    Predicate<DelayedMessage> isWanted =
        found -> found.target().topic().equals(topic) && IdSelector.isSameSecond(found.id(), id);
    // A generated id is in no header, but names its record.
    Optional<RecordOrigin> generated =
        RecordOrigin.parse(id.delayId())
            .filter(origin -> config.topics().delayTopics().contains(origin.topic()));
    return records
        .messages(
            IdSelector.keysOf(IdSelector.meaningsOf(topic, id.delayId(), id.due())),
            records.all().since(since).within(SEARCH_TIME),
            ids.withdrawals()::writeOrder)
        .latestFirst()
        .stream()
        .filter(isWanted)
        .findFirst()
        .or(() ->
            generated
                .flatMap(records.cluster()::read)
                .filter(record -> !record.timestamp().isBefore(since))
                .flatMap(record -> records.decode(record).messageToDeliver())
                .filter(isWanted));
  }

  private Optional<DelayedMessage> loadChunks(DelayedMessage message) {
    try {
      return Optional.of(
          StoredMessages.of(ids.table())
              .bundles()
              .withPayload(message, ids.table().stores().chunkStore()::read));
    } catch (NewerBundleVersionException | UnreadableBundleException e) {
      return Optional.empty(); // The delay topic may still have the original.
    }
  }
}
