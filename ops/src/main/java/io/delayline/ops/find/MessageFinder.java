package io.delayline.ops.find;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.client.MessageHandle;
import io.delayline.config.Config;
import io.delayline.headers.DecodedRecord;
import io.delayline.index.IndexEntry;
import io.delayline.index.IndexKey;
import io.delayline.index.IndexedMessage;
import io.delayline.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Rejection;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.ConcurrentReads;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.MessageView;
import io.delayline.ops.client.ReplicaRules;
import io.delayline.ops.client.TopicScanner;
import io.delayline.ops.deadletter.DeadLetterMetadata;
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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Finds messages by their id, their handle or their position in a delay topic. */
public record MessageFinder(DeploymentClient client, FindOptions options) {
  static final String ID_INDEX = "the id index";

  /** Bounds the calls of a search, however often an id was reused or replaced. */
  private static final int MAX_MESSAGES = 10;

  private static final Duration MIN_SLICE_TIME = Duration.ofSeconds(10);

  private static final int NEXT_OCCURRENCES = 3;
  private static final Pattern DELAYED_ID = Pattern.compile("(.+)@(\\d{13})", Pattern.DOTALL);

  /** Runs a search with the {@link ReplicaRules}, which say how the replicas decode records. */
  public static FindResult run(
      DeploymentClient client, FindOptions options, Function<MessageFinder, FindResult> search) {
    client.table(); // Fails at once if the table is unavailable, and shares it with the rules.
    try (var rules = ReplicaRules.read(client)) {
      return search.apply(new MessageFinder(rules.client(), options));
    }
  }

  /** Whether a text is meant as a handle. No topic name contains a slash. */
  public static boolean isHandle(String text) {
    return text.matches("(?s)v\\d+/.*");
  }

  /**
   * Searches for the message of a handle.
   *
   * @throws IllegalArgumentException if the text is not a handle
   */
  public FindResult findByHandle(String text) {
    MessageHandle<String> handle = MessageHandle.parse(text);
    return findById(handle.topic(), handle.id(), handle.due());
  }

  /**
   * Searches by target topic and delay ID.
   *
   * @param id may also be a {@code delayed-id}, which includes the due time
   * @param due matched to the second; null for the latest messages with the id
   */
  public FindResult findById(String topic, String id, @Nullable Instant due) {
    Matcher delayed = DELAYED_ID.matcher(id);
    if (due == null && delayed.matches() && !isKnownId(topic, id)) {
      return findById(
          topic, delayed.group(1), Instant.ofEpochMilli(Long.parseLong(delayed.group(2))));
    }
    FindResult result = withSeries(withTargetCheck(searchById(topic, id, due)), topic, id);
    return withRejectedRequests(result, topic, id);
  }

  private FindResult withRejectedRequests(FindResult result, String topic, String id) {
    return new RejectedRequestCheck(client, options.scanTime())
        .apply(result, new IndexKey(topic, id));
  }

  private FindResult withMoves(FindResult result) {
    return new MoveFollower(
            new CancelCauseLookup(client, options.scanTime()), this::findReplacement)
        .apply(result);
  }

  private FindResult findReplacement(CancelKey key, Optional<RecordPosition> position) {
    return position
        .map(known ->
            findIndexed(
                new IndexedMessage(key, known), new IndexedMessageLookup(client).cancelled()))
        .orElseGet(() -> search(key.topic(), key.id(), Optional.empty(), false));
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
      List<IndexedMessage> indexed = index.inSecond(topic, messageId, MAX_MESSAGES);
      FindResult result =
          indexed.stream()
              .filter(cancelled.negate())
              .findFirst()
              .map(message -> findIndexed(message, cancelled))
              .or(() -> occurrences().findInSecond(topic, messageId))
              .orElseGet(
                  () -> confirmedBy(indexed, search(topic, messageId, Optional.empty(), false)));
      return withHistory(
          withMoves(result),
          new EventHistory(topic, id, due),
          result.messages().getFirst().written());
    }
    if (!new IndexedMessageLookup(client).isIndexed(topic)) {
      return withHistory(
          findUnindexed(topic, id), new EventHistory(topic, id, null), Optional.empty());
    }
    List<IndexedMessage> latest =
        new IndexedMessageLookup(client).latest(topic, id, MAX_MESSAGES + 1);
    return withHistory(
        latest.isEmpty()
            ? findRejected(topic, id, List.of(ID_INDEX))
            : withMoves(findAll(occurrences().withCurrentOccurrences(latest))),
        new EventHistory(topic, id, null),
        latest.stream()
            .map(message -> message.position().timestamp())
            .min(Comparator.naturalOrder()));
  }

  private static FindResult confirmedBy(List<IndexedMessage> indexed, FindResult result) {
    List<Instant> seen = indexed.stream().map(IndexedMessage::due).toList();
    return FindResult.of(
        List.of(result.messages().getFirst().withSeenDueTimes(seen)), result.warnings());
  }

  private FindResult findUnindexed(String topic, String id) {
    IndexedMessageLookup.requireValid(id);
    var found = UnindexedIdSearch.run(client, new IndexKey(topic, id), options);
    Predicate<IndexedMessage> cancelled = new IndexedMessageLookup(client).cancelled();
    List<Supplier<FindResult>> searches = new ArrayList<>();
    found.records().forEach(record -> searches.add(() -> findIndexed(record, cancelled)));
    for (Instant due : found.otherDueTimes()) {
      searches.add(() -> search(topic, new MessageId(id, due), Optional.empty(), false));
    }
    FindResult result =
        searches.isEmpty() ? findRejected(topic, id, found.checked()) : withMoves(runAll(searches));
    return result.with(List.of(), found.warnings());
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
      case DecodedRecord.Rejected(var rejection) -> findRejected(origin, rejection);
      case DecodedRecord.Cancellation(var cancel, var replacement) when replacement.isEmpty() ->
          findById(
              cancel.subject().topic(),
              cancel.subject().id().delayId(),
              cancel.subject().id().due());
      case DecodedRecord.Indexed cancel when cancel.messageToDeliver().isEmpty() ->
          findById(cancel.entry().key().topic(), cancel.entry().key().delayId(), null);
      case DecodedRecord.Indexed definition when definition.entry().isSeries() ->
          findDefinition(definition.entry());
      case DecodedRecord decoded -> {
        DelayedMessage message = decoded.messageToDeliver().orElseThrow();
        FindResult result = withTargetCheck(findRecord(message));
        yield message.hasProducerId()
            ? withRejectedRequests(result, message.target().topic(), message.id().delayId())
            : result;
      }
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
            .orElseGet(() -> findRejected(key.topic(), key.delayId(), List.of(ID_INDEX)));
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
    RecordPosition position = RecordPosition.of(record.source());
    FindResult result =
        client.cancels().isCancelled(record)
            ? cancelled(topic, record.id(), position)
            : search(topic, record.id(), Optional.of(position), false);
    return withHistory(
        withMoves(withContent(result, record)),
        new EventHistory(topic, record.id().delayId(), record.due()),
        Optional.of(record.source().timestamp()));
  }

  private FindResult findAll(List<IndexedMessage> latest) {
    Predicate<IndexedMessage> cancelled = new IndexedMessageLookup(client).cancelled();
    return runAll(
        latest.stream()
            .<Supplier<FindResult>>map(each -> () -> findIndexed(each, cancelled))
            .toList());
  }

  private static FindResult runAll(List<Supplier<FindResult>> searches) {
    List<MessageStatus> messages = new ArrayList<>();
    Set<String> warnings = new LinkedHashSet<>();
    for (FindResult result :
        ConcurrentReads.map(searches.stream().limit(MAX_MESSAGES).toList(), Supplier::get)) {
      messages.addAll(result.messages());
      warnings.addAll(result.warnings());
    }
    if (searches.size() > MAX_MESSAGES) {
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
        ? cancelled(subject.topic(), subject.id(), message.position())
        : search(
            subject.topic(),
            subject.id(),
            Optional.of(message.position()),
            new IndexedMessageLookup(client).isIndexed(subject.topic()));
  }

  /** A record that intake rejects is not indexed. */
  private FindResult findRejected(String topic, String id, List<String> checkedBefore) {
    List<String> checked = new ArrayList<>(checkedBefore);
    List<String> warnings = new ArrayList<>();
    Optional<MessageSearchEvidence> letter =
        deadLetter(
            each ->
                !each.record().isCancel()
                    && each.target().equals(topic)
                    && each.id().equals(TerminalText.line(id)),
            warnings);
    if (warnings.isEmpty()) {
      checked.add("the dead-letter topics");
    }
    var evidence = letter.orElse(new MessageSearchEvidence.Absent(checked, false));
    return FindResult.of(List.of(MessageStatus.withoutDue(topic, id, evidence)), warnings);
  }

  private FindResult findRejected(RecordOrigin origin, Rejection expected) {
    List<String> warnings = new ArrayList<>();
    var inferred =
        new MessageSearchEvidence.DeadLettered(
            expected.reason().name(), expected.detail(), null, null);
    return unidentified(
            deadLetter(each -> each.origin().equals(origin.toString()), warnings).orElse(inferred))
        .with(List.of(), warnings);
  }

  private Optional<MessageSearchEvidence> deadLetter(
      Predicate<DeadLetterMetadata> filter, List<String> warnings) {
    try {
      return KafkaMessageLookup.latestRejection(client, options.scanTime(), filter);
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      warnings.add("Could not check the dead-letter topics: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static FindResult cancelled(String topic, MessageId id, RecordPosition position) {
    var evidence = MessageSearchEvidence.RecordCancelled.at(position);
    return FindResult.of(List.of(MessageStatus.of(topic, id, evidence)), List.of());
  }

  private FindResult search(
      String topic, MessageId id, Optional<RecordPosition> record, boolean indexed) {
    FindResult result = locate(topic, id, record, indexed);
    return new PurgeLookup(client, options.scanTime())
        .apply(result, topic, id, record.map(RecordPosition::timestamp));
  }

  private FindResult locate(
      String topic, MessageId id, Optional<RecordPosition> record, boolean indexed) {
    Optional<RecordOrigin> origin = record.map(RecordPosition::origin);
    var lookup = new KafkaMessageLookup(client, topic, id, origin, options.scanTime());
    FindResult result =
        new MessageSearch(
                ParkedMessageLookup.of(
                    client, origin, Collections.max(List.of(options.scanTime(), MIN_SLICE_TIME))),
                lookup,
                client.config().shortDelay(),
                Instant.now())
            .run(topic, id, indexed, options.payload());
    if (client.config().cancellation().mode() == Config.CancelMode.OFF) {
      return result;
    }
    return new CancelWaitCheck(
            client.table().markerStore()::readWatermark,
            lookup::replicasWaitForCancels,
            client.config().topics().delayTopics(),
            new IndexedMessageLookup(client).isIndexed(topic),
            Instant.now())
        .apply(result, id, record);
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
