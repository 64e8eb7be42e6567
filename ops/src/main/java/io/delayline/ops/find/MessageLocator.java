package io.delayline.ops.find;

import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.ArrivalQuery;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.MessageView;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/** Finds the state of one message whose id and due time are known. */
record MessageLocator(DeploymentClient client, FindOptions options) {
  private static final Duration MIN_SLICE_TIME = Duration.ofSeconds(10);

  /** Finds a message or an occurrence of an id, with its content if the options ask for that. */
  FindResult find(IndexedMessage message, IdState state) {
    CancelKey key = message.subject();
    boolean isIndexed = new IndexedMessageLookup(client).isIndexed(key.topic());
    FindResult result =
        state.isCancelled(message)
            ? cancelled(message)
            : new OccurrenceLookup(client, options)
                .find(message)
                .orElseGet(() -> search(key, Optional.of(message.position()), isIndexed));
    MessageView parked = result.messages().getFirst().message();
    if (!options.content() || (parked != null && parked.content() != null)) {
      return result;
    }
    try {
      return new MessageContentReader(client)
          .fromDelayTopic(message)
          .map(record ->
              withContent(result, new DelayedMessage(record.source(), record.target(), key.id())))
          .orElse(result);
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      return result.withNotes(
          List.of("Could not read the record from its delay topic: " + e.getMessage()));
    }
  }

  /** Reports a cancelled record as cancelled, even if a later record has the same message ID. */
  FindResult find(DelayedMessage record, IdState state) {
    IndexedMessage message = ArrivalQuery.identify(record);
    return withContent(
        record.hasProducerId() && state.isCancelled(message)
            ? cancelled(message)
            : search(message.subject(), Optional.of(message.position()), false),
        record);
  }

  /** Finds the message that a due time names, which has an entry in the id index. */
  FindResult findByDueTime(IndexedMessage message, IdState state) {
    if (message.series() || !state.isCancelled(message)) {
      return find(message, state);
    }
    // The message may have been sent again, with a delay that is too short for the id index.
    FindResult result = find(message.subject());
    MessageStatus status = result.messages().getFirst().withSeenDueTimes(List.of(message.due()));
    return status.isSeen() ? FindResult.of(List.of(status), result.warnings()) : cancelled(message);
  }

  /** Finds a message whose record is unknown. */
  FindResult find(CancelKey key) {
    return search(key, Optional.empty(), false);
  }

  private FindResult cancelled(IndexedMessage message) {
    CancelKey key = message.subject();
    var evidence = MessageSearchEvidence.RecordCancelled.at(message.position());
    return FindResult.of(MessageStatus.of(key.topic(), key.id(), evidence));
  }

  private FindResult search(CancelKey key, Optional<RecordPosition> record, boolean indexed) {
    return new PurgeLookup(client, options.scanTime())
        .apply(
            locate(key, record, indexed),
            key.topic(),
            key.id(),
            record.map(RecordPosition::timestamp));
  }

  /**
   * Looks for a stored or delivered message, whether it is purged or not.
   *
   * @param accepted whether the message is known to have been stored
   */
  FindResult locate(CancelKey key, Optional<RecordPosition> record, boolean accepted) {
    String topic = key.topic();
    Optional<RecordOrigin> origin = record.map(RecordPosition::origin);
    var lookup = new KafkaMessageLookup(client, topic, key.id(), origin, options.scanTime());
    FindResult result =
        new MessageSearch(
                ParkedMessageLookup.of(
                    client, origin, Collections.max(List.of(options.scanTime(), MIN_SLICE_TIME))),
                lookup,
                client.config().shortDelay(),
                Instant.now())
            .run(topic, key.id(), accepted, options.payload());
    if (!client.config().cancellation().mode().honoursMarkers()) {
      return result;
    }
    return new CancelWaitCheck(
            () -> client.cancelWatermark(topic),
            lookup::replicasWaitForCancels,
            client.config().topics().delayTopics(),
            new IndexedMessageLookup(client).isIndexed(topic),
            Instant.now())
        .apply(result, key.id(), record);
  }

  private FindResult withContent(FindResult result, DelayedMessage record) {
    return FindResult.of(
        List.of(result.messages().getFirst().with(MessageView.of(record, options.payload()))),
        result.warnings());
  }
}
