package io.delayline.ops.find;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.headers.DecodedRecord;
import io.delayline.index.IndexEntry;
import io.delayline.index.IndexKey;
import io.delayline.index.IndexedMessage;
import io.delayline.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.ConcurrentReads;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.MessageView;
import io.delayline.ops.client.TopicScanner;
import io.delayline.ops.series.SeriesQuery;
import io.delayline.ops.terminal.TerminalText;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Finds messages by their id or by their position in a delay topic. */
public record MessageFinder(DeploymentClient client, FindOptions options) {
  /** Bounds the calls of a search, however often an id was reused or replaced. */
  private static final int MAX_MESSAGES = 10;

  private static final Duration MIN_SLICE_TIME = Duration.ofSeconds(10);

  private static final int NEXT_OCCURRENCES = 3;
  private static final Pattern DELAYED_ID = Pattern.compile("(.+)@(\\d{13})", Pattern.DOTALL);

  /**
   * Searches by target topic and delay ID.
   *
   * @param id may also be a {@code delayed-id}, which includes the due time
   * @param due matched to the second; null for the latest messages in the id index
   * @throws IllegalArgumentException if {@code due} is null and the target has no index
   */
  public FindResult findById(String topic, String id, @Nullable Instant due) {
    Matcher delayed = DELAYED_ID.matcher(id);
    if (due == null && delayed.matches() && !isKnownId(topic, id)) {
      return findById(
          topic, delayed.group(1), Instant.ofEpochMilli(Long.parseLong(delayed.group(2))));
    }
    return withSeries(withTargetCheck(searchById(topic, id, due)), topic, id);
  }

  private boolean isKnownId(String topic, String id) {
    var index = new IndexedMessageLookup(client);
    return index.isIndexed(topic)
        && id.getBytes(StandardCharsets.UTF_8).length <= MessageId.MAX_BYTES
        && !index.latest(topic, id, 1).isEmpty();
  }

  private FindResult withSeries(FindResult result, String topic, String id) {
    return new IndexedMessageLookup(client).isIndexed(topic)
        ? SeriesQuery.of(client).show(topic, id, NEXT_OCCURRENCES).map(result::with).orElse(result)
        : result;
  }

  private FindResult withTargetCheck(FindResult result) {
    return new MissingTargetCheck(client, options.scanTime(), this::findRecord).apply(result);
  }

  private FindResult searchById(String topic, String id, @Nullable Instant due) {
    if (due != null) {
      MessageId messageId = new MessageId(id, due.truncatedTo(ChronoUnit.MILLIS));
      var index = new IndexedMessageLookup(client);
      Predicate<IndexedMessage> cancelled = index.cancelled();
      FindResult result =
          index.inSecond(topic, messageId, MAX_MESSAGES).stream()
              .filter(cancelled.negate())
              .findFirst()
              .map(message -> findIndexed(message, cancelled))
              .or(() -> occurrences().findInSecond(topic, messageId))
              .orElseGet(() -> search(topic, messageId, Optional.empty(), false));
      return withHistory(
          result, new EventHistory(topic, id, due), result.messages().getFirst().written());
    }
    List<IndexedMessage> latest =
        new IndexedMessageLookup(client).latest(topic, id, MAX_MESSAGES + 1);
    return withHistory(
        latest.isEmpty()
            ? findRejected(topic, id)
            : findAll(occurrences().withCurrentOccurrences(latest)),
        new EventHistory(topic, id, null),
        latest.stream()
            .map(message -> message.position().timestamp())
            .min(Comparator.naturalOrder()));
  }

  /**
   * Decodes the record as the relay does and searches for its message. For a cancel record,
   * searches for the messages that it cancels.
   */
  public FindResult findByOrigin(RecordOrigin origin) {
    SourceRecord record;
    try (Consumer<byte[], byte[]> consumer = OperatorClients.consumer(client.kafka())) {
      var topic = new TopicScanner(consumer, origin.topic());
      record = topic.readAt(origin.partition(), origin.offset()).orElse(null);
      if (record == null) {
        return unidentified(
            new MessageSearchEvidence.NoRecord(origin, topic.hasPartition(origin.partition())));
      }
    }
    return switch (client.decode(record)) {
      case DecodedRecord.Rejected(var rejection) ->
          unidentified(
              new MessageSearchEvidence.DeadLettered(
                  rejection.reason().name(), rejection.detail(), null, null));
      case DecodedRecord.Cancellation(var cancel, var replacement) when replacement.isEmpty() ->
          findById(
              cancel.subject().topic(),
              cancel.subject().id().delayId(),
              cancel.subject().id().due());
      case DecodedRecord.Indexed cancel when cancel.messageToDeliver().isEmpty() ->
          findById(cancel.entry().key().topic(), cancel.entry().key().delayId(), null);
      case DecodedRecord.Indexed definition when definition.entry().isSeries() ->
          findDefinition(definition.entry());
      case DecodedRecord decoded ->
          withTargetCheck(findRecord(decoded.messageToDeliver().orElseThrow()));
    };
  }

  private FindResult findDefinition(IndexEntry definition) {
    IndexKey key = definition.key();
    SeriesQuery query = SeriesQuery.of(client);
    FindResult result =
        query
            .definedAt(key, definition.position())
            .map(series ->
                withTargetCheck(findAll(series.currentOccurrences(Instant.now())))
                    .with(query.view(series, NEXT_OCCURRENCES)))
            .orElseGet(() -> findRejected(key.topic(), key.delayId()));
    return withHistory(
        result,
        new EventHistory(key.topic(), key.delayId(), null),
        Optional.of(definition.position().timestamp()));
  }

  private OccurrenceLookup occurrences() {
    return new OccurrenceLookup(
        client, options, (topic, id, accepted) -> locate(topic, id, Optional.empty(), accepted));
  }

  private static FindResult unidentified(MessageSearchEvidence evidence) {
    return FindResult.of(List.of(MessageStatus.withoutDue(null, null, evidence)), List.of());
  }

  /** Reports a cancelled record as cancelled, even if a later record has the same message ID. */
  private FindResult findRecord(DelayedMessage record) {
    String topic = record.target().topic();
    RecordOrigin origin = record.source().origin();
    FindResult result =
        client.cancels().isCancelled(record)
            ? cancelled(topic, record.id(), origin)
            : search(topic, record.id(), Optional.of(RecordPosition.of(record.source())), false);
    return withHistory(
        withContent(result, record),
        new EventHistory(topic, record.id().delayId(), record.due()),
        Optional.of(record.source().timestamp()));
  }

  private FindResult findAll(List<IndexedMessage> latest) {
    List<MessageStatus> messages = new ArrayList<>();
    Set<String> warnings = new LinkedHashSet<>();
    Predicate<IndexedMessage> cancelled = new IndexedMessageLookup(client).cancelled();
    List<IndexedMessage> shown = latest.stream().limit(MAX_MESSAGES).toList();
    for (FindResult result : ConcurrentReads.map(shown, each -> findIndexed(each, cancelled))) {
      messages.addAll(result.messages());
      warnings.addAll(result.warnings());
    }
    if (latest.size() > MAX_MESSAGES) {
      warnings.add(
          "Only the last %d messages with this id are shown. Find an earlier one by its due time."
              .formatted(MAX_MESSAGES));
    }
    return FindResult.of(messages, warnings);
  }

  private FindResult findIndexed(IndexedMessage message, Predicate<IndexedMessage> cancelled) {
    FindResult result = occurrences().find(message).orElseGet(() -> findSingle(message, cancelled));
    MessageView parked = result.messages().getFirst().message();
    if (!options.content() || (parked != null && parked.content() != null)) {
      return result;
    }
    try {
      return new MessageContentReader(client)
          .fromDelayTopic(message)
          .map(record ->
              new DelayedMessage(record.source(), record.target(), message.subject().id()))
          .map(record -> withContent(result, record))
          .orElse(result);
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      return result.with(
          List.of(), List.of("Could not read the record from its delay topic: " + e.getMessage()));
    }
  }

  private FindResult findSingle(IndexedMessage message, Predicate<IndexedMessage> isCancelled) {
    CancelKey subject = message.subject();
    return isCancelled.test(message)
        ? cancelled(subject.topic(), subject.id(), message.position().origin())
        : search(subject.topic(), subject.id(), Optional.of(message.position()), true);
  }

  /** A record that intake rejects is not indexed. */
  private FindResult findRejected(String topic, String id) {
    MessageSearchEvidence evidence =
        new MessageSearchEvidence.Absent(List.of("the id index"), false);
    List<String> warnings = new ArrayList<>();
    try {
      evidence =
          KafkaMessageLookup.latestRejection(
                  client,
                  options.scanTime(),
                  letter ->
                      letter.target().equals(topic) && letter.id().equals(TerminalText.line(id)))
              .orElse(
                  new MessageSearchEvidence.Absent(
                      List.of("the id index", "the dead-letter topics"), false));
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      warnings.add("Could not check the dead-letter topics: " + e.getMessage());
    }
    return FindResult.of(List.of(MessageStatus.withoutDue(topic, id, evidence)), warnings);
  }

  private static FindResult cancelled(String topic, MessageId id, RecordOrigin origin) {
    return FindResult.of(
        List.of(MessageStatus.of(topic, id, new MessageSearchEvidence.RecordCancelled(origin))),
        List.of());
  }

  private FindResult search(
      String topic, MessageId id, Optional<RecordPosition> record, boolean indexed) {
    FindResult result = locate(topic, id, record.map(RecordPosition::origin), indexed);
    return new PurgeLookup(client, options.scanTime())
        .apply(result, topic, id, record.map(RecordPosition::timestamp));
  }

  private FindResult locate(
      String topic, MessageId id, Optional<RecordOrigin> origin, boolean indexed) {
    return new MessageSearch(
            ParkedMessageLookup.of(
                client, origin, Collections.max(List.of(options.scanTime(), MIN_SLICE_TIME))),
            new KafkaMessageLookup(client, topic, id, origin, options.scanTime()),
            client.config().shortDelay(),
            Instant.now())
        .run(topic, id, indexed, options.payload());
  }

  private FindResult withContent(FindResult result, DelayedMessage record) {
    return FindResult.of(
        List.of(result.messages().getFirst().with(MessageView.of(record, options.payload()))),
        result.warnings());
  }

  private FindResult withHistory(
      FindResult result, EventHistory history, Optional<Instant> written) {
    if (!options.history()) {
      return result;
    }
    List<String> notes =
        history.read(
            client, Optional.ofNullable(options.since()).or(() -> written), options.scanTime());
    return result.with(history.events(), notes);
  }
}
