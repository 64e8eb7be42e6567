package io.delayline.ops.action.change;

import io.delayline.config.Config.CancelMode;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DurationFormat;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdState;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.id.IdVerdict;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.fact.settings.DelayTopicSelector;
import io.delayline.ops.source.Cluster;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The messages of an id before a request is sent, latest first.
 *
 * @param series for a request by id, the latest series unless it has ended
 */
record ChangeCandidates(
    ChangeSources sources,
    IdSelector selector,
    IdVerdict verdict,
    List<IndexedMessage> active,
    List<IndexedMessage> cancelled,
    Optional<StoredSeries> series) {

  /**
   * The maximum number of messages whose result is read. The request still applies to all messages.
   */
  static final int MAX_REPORTED = IdStateReader.MAX_MESSAGES;

  /**
   * Sees the cancels up to the last renewal of the withdrawals.
   *
   * @param due selects one message or occurrence, to the second; null for all
   */
  static ChangeCandidates find(
      ChangeSources sources, String topic, String id, @Nullable Instant due) {
    CancelMode mode = sources.config().cancellation().mode();
    if (!mode.acceptsCancels()) {
      throw new ConfigurationException(
          mode == CancelMode.TURNING_ON
              ? "A deployment is turning cancellation on. The replicas reject requests while any of"
                  + " them ignores cancels, so wait until that deployment is complete."
              : "Cancellation is off. Set DELAYLINE_CANCEL=on for the replicas, and wait until that"
                  + " deployment is complete.");
    }
    IdState state = sources.ids().readForRequest(IdSelector.meaningsOf(topic, id, due));
    IdSelector selector = state.selector();
    if (selector.due() == null) {
      sources.ids().requireIndexed(topic);
    }
    List<IndexedMessage> active = state.active();
    if (selector.due() != null && active.stream().map(IndexedMessage::due).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "Several messages with this id are due in that second. Give the due time to the"
              + " millisecond.");
    }
    IdVerdict verdict = state.verdict(sources.now());
    return new ChangeCandidates(
        sources,
        selector,
        verdict,
        active,
        state.cancelled(),
        state.series().filter(_ -> verdict instanceof IdVerdict.SeriesRunning));
  }

  /** Like {@link #find}, and sees all cancels up to now. No other lookup may be under way. */
  static ChangeCandidates findNow(
      ChangeSources sources, String topic, String id, @Nullable Instant due) {
    sources.withdrawals().renew();
    return find(sources, topic, id, due);
  }

  String topic() {
    return selector.topic();
  }

  String id() {
    return selector.delayId();
  }

  /** Returns whether a request at this time comes before the message's cancel window. */
  boolean isInTimeFor(IndexedMessage message, Instant requestedAt) {
    return message.due().isAfter(requestedAt.plus(sources.config().cancellation().window()));
  }

  /** Whether the request names no due time. A single retry is named by its due time. */
  boolean byId() {
    return selector.isWholeId();
  }

  boolean latestIsCancelled() {
    return verdict instanceof IdVerdict.Cancelled || verdict instanceof IdVerdict.SeriesEnded;
  }

  /** Returns the candidates of a request by due time for this message and its copies. */
  ChangeCandidates only(CancelKey subject) {
    return new ChangeCandidates(
        sources,
        selector,
        verdict,
        active.stream().filter(each -> each.subject().equals(subject)).toList(),
        cancelled,
        series);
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
        latestIn(request.topic()).map(each -> each.origin().partition()).orElse(null);
    return new ProducerRecord<>(
        request.topic(), partition, request.key(), request.value(), request.headers());
  }

  /**
   * Returns whether the id's other records are bound to the partition that {@link #inSamePartition}
   * finds. That all known messages are there does not show it, because they may have no key.
   */
  boolean isBoundToOnePartition() {
    return latestIn(delayTopic())
        .filter(latest -> withCancelled().allMatch(latest::sharesPartition))
        .filter(latest -> isChosenByKey(latest.origin()))
        .isPresent();
  }

  private boolean isChosenByKey(RecordOrigin origin) {
    Cluster cluster = sources.cluster();
    try {
      int partitions = cluster.partitionCount(origin.topic()).orElse(0);
      return partitions == 1
          || cluster
              .read(origin)
              .flatMap(record -> Optional.ofNullable(record.key()))
              .filter(
                  key -> Utils.toPositive(Utils.murmur2(key)) % partitions == origin.partition())
              .isPresent();
    } catch (ConfigurationException | ServiceUnavailableException _) {
      return false; // A cancel needs no permission to read the delay topic.
    }
  }

  private Optional<RecordPosition> latestIn(String delayTopic) {
    return withCancelled()
        .findFirst()
        .filter(latest -> latest.origin().topic().equals(delayTopic))
        .filter(latest -> sources.withdrawals().writeOrder().includes(latest));
  }

  private Stream<RecordPosition> withCancelled() {
    return Stream.concat(positions(), cancelled().stream().map(IndexedMessage::position));
  }

  /**
   * Returns the timestamp for the request. In other partitions, a request covers only the messages
   * with an earlier timestamp.
   */
  Instant requestTimestamp(Instant now) {
    return positions()
        .map(position -> position.timestamp().plusMillis(1))
        .filter(now.plus(RecordPosition.MAX_TIMESTAMP_AHEAD)::isAfter)
        .max(Comparator.naturalOrder())
        .filter(now::isBefore)
        .orElse(now);
  }

  /**
   * Returns the delay topic for the request. The message's own topic is preferred, because the
   * delay topic also determines the dead-letter topic.
   */
  String delayTopic() {
    var topics = new DelayTopicSelector(sources.config());
    return active().stream()
        .map(message -> message.position().origin().topic())
        .filter(origin -> topics.allows(origin, topic()))
        .findFirst()
        .orElseGet(() -> topics.select(topic()));
  }

  /** The result if no message can be changed. */
  ChangeResult nothingPending(@Nullable RecordOrigin request) {
    return switch (verdict) {
      case IdVerdict.Cancelled(var message) ->
          ChangeResult.cancelledEarlier(request, message.delayId(), message.due());
      case IdVerdict.CancelledOrMoved(var message, var warning) ->
          ChangeResult.cancelledEarlier(request, message.delayId(), message.due())
              .withNote(warning);
      case IdVerdict.Moved(var from, var to) ->
          ChangeResult.movedEarlier(request, from, to.id(), sources.now());
      case IdVerdict.SeriesEnded(var lastDue) -> ChangeResult.endedEarlier(request, lastDue);
      case IdVerdict.Pending(var message) -> tooLate(message);
      case IdVerdict.PastDue(var message) -> tooLate(message);
      case IdVerdict.Unknown _, IdVerdict.SeriesRunning _ ->
          withGeneratedIdNote(
              ChangeResult.of(
                  ChangeOutcome.NOT_FOUND,
                  request,
                  "No such message was found, so nothing was changed. Check the topic, the id and"
                      + " the due time. A message that no replica has read yet is not found either;"
                      + " 'delayline backlog' shows the consumer lag."));
    };
  }

  private ChangeResult tooLate(MessageId message) {
    return ChangeResult.of(
        ChangeOutcome.TOO_LATE,
        null,
        "The message's due time %s is past or less than %s away. Nothing was changed."
            .formatted(message.due(), DurationFormat.of(sources.config().cancellation().window())));
  }

  ChangeResult withGeneratedIdNote(ChangeResult result) {
    return result.outcome() == ChangeOutcome.NOT_FOUND
            && verdict instanceof IdVerdict.Unknown
            && selector.generatedFrom(sources.config().topics().delayTopics()).isPresent()
        ? result.withNote(
            "A message without a delay-id is listed by its position. It cannot be cancelled or"
                + " moved, but 'delayline purge' can drop it.")
        : result;
  }
}
