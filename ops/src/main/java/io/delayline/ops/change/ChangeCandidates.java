package io.delayline.ops.change;

import io.delayline.index.IndexEntry;
import io.delayline.index.IndexedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.client.ConcurrentReads;
import io.delayline.ops.client.DelayTopicSelector;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.find.IndexedMessageLookup;
import io.delayline.ops.find.MessageContentReader;
import io.delayline.ops.series.SeriesQuery;
import io.delayline.ops.series.StoredSeries;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * The messages of an id before a request is sent, latest first.
 *
 * @param byId whether the request names no due time
 * @param latestIsCancelled whether the most recent message is among the cancelled ones
 * @param series for a request by id, the latest series unless it has ended
 */
record ChangeCandidates(
    DeploymentClient client,
    String topic,
    String id,
    boolean byId,
    List<IndexedMessage> active,
    List<IndexedMessage> cancelled,
    boolean latestIsCancelled,
    Optional<StoredSeries> series) {

  /** Bounds the reads for the result. The request itself applies to every message. */
  static final int MAX_REPORTED = 200;

  /**
   * @param due selects one message or occurrence, to the second; null for all
   */
  static ChangeCandidates find(
      DeploymentClient client, String topic, String id, @Nullable Instant due) {
    if (!client.config().cancellation().mode().acceptsCancels()) {
      throw new ConfigurationException(
          "Cancellation is off. Set DELAYLINE_CANCEL=on for the replicas and for this command.");
    }
    List<IndexedMessage> all =
        due == null
            ? latestMessages(client, topic, id)
            : dueAt(client, topic, new MessageId(id, due.truncatedTo(ChronoUnit.MILLIS)));
    List<IndexedMessage> active = new ArrayList<>();
    List<IndexedMessage> cancelled = new ArrayList<>();
    Iterator<Boolean> isCancelled =
        ConcurrentReads.map(all, new IndexedMessageLookup(client).cancelled()::test).iterator();
    all.forEach(message -> (isCancelled.next() ? cancelled : active).add(message));
    if (due != null && active.stream().map(IndexedMessage::due).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "Several messages with this id are due in that second. Give the due time to the"
              + " millisecond.");
    }
    boolean latestIsCancelled = !all.isEmpty() && cancelled.contains(all.getFirst());
    Optional<StoredSeries> series =
        due != null
            ? Optional.empty()
            : SeriesQuery.of(client).definitions(topic, id).stream()
                .findFirst()
                .filter(latest -> latest.isStoppable(Instant.now()));
    return new ChangeCandidates(
        client, topic, id, due == null, active, cancelled, latestIsCancelled, series);
  }

  /** Omits definitions, because a series is stopped in its index entry and not by a marker. */
  static List<IndexedMessage> latestMessages(DeploymentClient client, String topic, String id) {
    return new IndexedMessageLookup(client)
        .latest(topic, id, MAX_REPORTED).stream().filter(message -> !message.series()).toList();
  }

  /** Prefers messages that are due at exactly this time to others of the same second. */
  private static List<IndexedMessage> dueAt(DeploymentClient client, String topic, MessageId id) {
    List<IndexedMessage> indexed =
        new IndexedMessageLookup(client).inSecond(topic, id, MAX_REPORTED);
    if (indexed.isEmpty()) {
      return new MessageContentReader(client).identify(topic, id).stream().toList();
    }
    List<IndexedMessage> exact =
        indexed.stream().filter(message -> message.due().equals(id.due())).toList();
    return exact.isEmpty() ? indexed : exact;
  }

  private Stream<RecordPosition> positions() {
    return Stream.concat(
        active().stream().map(IndexedMessage::position),
        series().stream().map(StoredSeries::position));
  }

  /**
   * Addresses the request to the partition of the latest message, if possible. Within one
   * partition, offsets show that the request came later, whatever the clocks say.
   */
  ProducerRecord<byte[], byte[]> inSamePartition(ProducerRecord<byte[], byte[]> request) {
    Integer partition =
        positions()
            .findFirst()
            .filter(latest -> latest.origin().topic().equals(request.topic()))
            .filter(latest -> client.cancels().writeOrder().includes(latest))
            .map(latest -> latest.origin().partition())
            .orElse(null);
    return new ProducerRecord<>(
        request.topic(), partition, request.key(), request.value(), request.headers());
  }

  /**
   * Returns the timestamp for the request. In other partitions, a request covers only the messages
   * with an earlier timestamp.
   */
  Instant requestTimestamp(Instant now) {
    return positions()
        .map(position -> position.timestamp().plusMillis(1))
        .filter(now.plus(IndexEntry.MAX_TIMESTAMP_AHEAD)::isAfter)
        .max(Comparator.naturalOrder())
        .filter(now::isBefore)
        .orElse(now);
  }

  /** Prefers the message's own delay topic, which also selects its dead-letter topic. */
  String delayTopic() {
    var topics = new DelayTopicSelector(client.config());
    return active().stream()
        .map(message -> message.position().origin().topic())
        .filter(origin -> topics.allows(origin, topic))
        .findFirst()
        .orElseGet(() -> topics.select(topic));
  }

  /** The result if no message is active. */
  ChangeResult nothingPending() {
    return cancelled().isEmpty()
        ? ChangeResult.of(
            ChangeOutcome.NOT_FOUND,
            null,
            "No such message was found, so nothing was changed. Check the topic, the id and the due"
                + " time. A message that no replica has read yet is not found either; 'delayline"
                + " backlog' shows the consumer lag.")
        : cancelledEarlier(null);
  }

  ChangeResult cancelledEarlier(@Nullable RecordOrigin request) {
    IndexedMessage latest = cancelled().getFirst();
    return ChangeResult.cancelledEarlier(request, latest.subject().id().delayId(), latest.due());
  }
}
