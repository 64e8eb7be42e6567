package io.delayline.ops.find;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.client.MessageHandle;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Rejection;
import io.delayline.model.RetryId;
import io.delayline.model.RetryPolicy;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.ConcurrentReads;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.ReplicaRules;
import io.delayline.ops.client.TopicScanner;
import io.delayline.ops.deadletter.DeadLetterMetadata;
import io.delayline.ops.series.SeriesQuery;
import io.delayline.ops.series.StoredSeries;
import io.delayline.ops.terminal.TerminalText;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Selects messages by their id, their handle or their position in a delay topic, and has the {@link
 * MessageLocator} find each of them.
 */
public record MessageFinder(DeploymentClient client, FindOptions options) {
  static final String ID_INDEX = "the id index";

  /** Bounds the calls of a search, however often an id was reused or replaced. */
  private static final int MAX_MESSAGES = 10;

  private static final int NEXT_OCCURRENCES = 3;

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
   * @param id in any form that a command prints
   * @param due matched to the second; null for the latest messages with the id
   */
  public FindResult findById(String topic, String id, @Nullable Instant due) {
    List<IdSelector> meanings = IdSelector.meaningsOf(topic, id, due);
    FindResult result = findByMeanings(meanings);
    if (result.found()) {
      return result;
    }
    // The id index has no message with a very short delay, and none with a generated id.
    return meanings.stream()
        .skip(1)
        .filter(meaning -> meaning.due() != null && meaning.retry().isEmpty())
        .findFirst()
        .map(meaning -> findByMeanings(List.of(meaning)))
        .or(() -> findByGeneratedId(meanings.getFirst()))
        .orElse(result);
  }

  private Optional<FindResult> findByGeneratedId(IdSelector selector) {
    return selector
        .generatedFrom(client.config().topics().delayTopics())
        .filter(_ -> selector.due() == null)
        .map(this::findByOrigin)
        .filter(found ->
            selector.topic().equals(found.messages().getFirst().topic())
                && selector.delayId().equals(found.messages().getFirst().id()));
  }

  private FindResult findByMeanings(List<IdSelector> meanings) {
    var scans = new UnindexedIdScans(client, meanings, options);
    IdState state = IdStateReader.of(client, options.scanTime()).read(meanings, scans::messages);
    IdSelector selector = state.selector();
    FindResult result =
        withTargetCheck(
            selector
                .messageId()
                .map(id -> findByDueTime(state, id))
                .orElseGet(() -> findLatest(state, scans.of(selector))));
    return withRejectedRequests(
        state
            .series()
            .map(series -> result.with(SeriesQuery.of(client).view(series, NEXT_OCCURRENCES)))
            .orElse(result),
        selector.key());
  }

  private IdState stateOf(String topic, String id, @Nullable Instant due) {
    return IdStateReader.of(client, options.scanTime())
        .read(IdSelector.meaningsOf(topic, id, due), _ -> List.of());
  }

  private FindResult withRejectedRequests(FindResult result, IndexKey key) {
    return new RejectedRequestCheck(client, options.scanTime()).apply(result, key);
  }

  private FindResult withMoves(FindResult result, IdState state) {
    return new MoveFollower(state, next -> findReplacement(next, state)).apply(result);
  }

  private FindResult findReplacement(CancelCause.Replacement next, IdState state) {
    var key = new CancelKey(state.selector().topic(), next.id());
    return next.position()
        .map(known -> locator().find(new IndexedMessage(key, known), state))
        .orElseGet(() -> locator().find(key));
  }

  private FindResult withTargetCheck(FindResult result) {
    return new MissingTargetCheck(client, options.scanTime(), this::findRecord).apply(result);
  }

  private FindResult findByDueTime(IdState state, MessageId given) {
    String topic = state.selector().topic();
    Optional<IndexedMessage> message =
        Stream.concat(state.active().stream(), state.messages().stream()).findFirst();
    MessageId id = message.map(each -> each.subject().id()).orElse(given);
    FindResult result =
        message
            .map(each -> locator().findByDueTime(each, state))
            .orElseGet(() -> locator().find(new CancelKey(topic, id)));
    return withHistory(
        withMoves(result, state),
        new EventHistory(topic, id.delayId(), id.due()),
        result.messages().getFirst().written());
  }

  /**
   * @param scan empty if the target has an id index
   */
  private FindResult findLatest(IdState state, Optional<UnindexedIdSearch> scan) {
    String topic = state.selector().topic();
    String id = state.selector().delayId();
    List<IndexedMessage> latest = state.messages().stream().limit(MAX_MESSAGES + 1L).toList();
    List<Supplier<FindResult>> searches = new ArrayList<>();
    new OccurrenceLookup(client, options)
        .withCurrentOccurrences(latest)
        .forEach(message -> searches.add(() -> locator().find(message, state)));
    if (scan.isPresent() && state.selector().isWholeId()) {
      for (Instant due : scan.get().otherDueTimes()) {
        searches.add(() -> locator().find(new CancelKey(topic, new MessageId(id, due))));
      }
    }
    List<FindWarning> warnings = scan.map(UnindexedIdSearch::warnings).orElse(List.of());
    if (searches.isEmpty()
        && warnings.stream().anyMatch(each -> each.kind() == FindWarning.Kind.NO_KAFKA)) {
      return unidentified(new MessageSearchEvidence.Absent(List.of(), false))
          .withWarnings(warnings);
    }
    FindResult result =
        searches.isEmpty()
            ? findRejected(
                topic, id, scan.map(UnindexedIdSearch::checked).orElse(List.of(ID_INDEX)))
            : withMoves(runAll(searches), state);
    return withHistory(
        result.withWarnings(warnings),
        historyOf(state),
        latest.stream()
            .map(message -> message.position().timestamp())
            .min(Comparator.naturalOrder())
            .filter(_ -> scan.isEmpty()));
  }

  /** The id index omits very short retries, so it is asked for an application's id of that form. */
  private EventHistory historyOf(IdState state) {
    String topic = state.selector().topic();
    var index = new IndexedMessageLookup(client);
    Map<RetryId, Boolean> known = new HashMap<>();
    Function<RetryId, Boolean> isRetry =
        retry ->
            state.messages().stream()
                    .anyMatch(message -> message.subject().id().delayId().equals(retry.toString()))
                || (index.isIndexed(topic) && index.latest(topic, retry.toString(), 1).isEmpty());
    return new EventHistory(
        topic,
        state.selector().delayId(),
        null,
        retry -> retry.attempt() <= RetryPolicy.MAX_STEPS && known.computeIfAbsent(retry, isRetry));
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
      case CancelRecord(var cancel, var replacement) when replacement.isEmpty() ->
          findById(
              cancel.subject().topic(),
              cancel.subject().id().delayId(),
              cancel.subject().id().due());
      case IndexedRecord cancel when cancel.messageToDeliver().isEmpty() ->
          findByMeanings(List.of(IdSelector.of(cancel.entry().key())));
      case IndexedRecord definition when definition.entry().isSeries() ->
          findDefinition(definition.entry());
      case DecodedRecord decoded -> {
        DelayedMessage message = decoded.messageToDeliver().orElseThrow();
        FindResult result = withTargetCheck(findRecord(message));
        yield ApplicationId.of(record)
            .map(id -> withRejectedRequests(result, new IndexKey(message.target().topic(), id)))
            .orElse(result);
      }
    };
  }

  private FindResult findDefinition(IndexEntry definition) {
    IndexKey key = definition.key();
    SeriesQuery query = SeriesQuery.of(client);
    IdState state = stateOf(key.topic(), key.delayId(), null);
    FindResult result =
        query
            .definedAt(key, definition.position())
            .map(series ->
                withTargetCheck(findOccurrences(series, state))
                    .with(query.view(series, NEXT_OCCURRENCES)))
            .orElseGet(() -> findRejected(key.topic(), key.delayId(), List.of(ID_INDEX)));
    return withHistory(result, historyOf(state), Optional.of(definition.position().timestamp()));
  }

  private MessageLocator locator() {
    return new MessageLocator(client, options);
  }

  private static FindResult unidentified(MessageSearchEvidence evidence) {
    return FindResult.of(MessageStatus.withoutDue(null, null, evidence));
  }

  private FindResult findRecord(DelayedMessage record) {
    String topic = record.target().topic();
    IdState state = stateOf(topic, record.id().delayId(), record.due());
    return withHistory(
        withMoves(locator().find(record, state), state),
        new EventHistory(topic, record.id().delayId(), record.due()),
        Optional.of(record.source().timestamp()));
  }

  private FindResult findOccurrences(StoredSeries series, IdState state) {

    return runAll(
        series.currentOccurrences(Instant.now()).stream()
            .<Supplier<FindResult>>map(each -> () -> locator().find(each, state))
            .toList());
  }

  private static FindResult runAll(List<Supplier<FindResult>> searches) {
    List<MessageStatus> messages = new ArrayList<>();
    Set<FindWarning> warnings = new LinkedHashSet<>();
    for (FindResult result :
        ConcurrentReads.map(searches.stream().limit(MAX_MESSAGES).toList(), Supplier::get)) {
      messages.addAll(result.messages());
      warnings.addAll(result.warnings());
    }
    if (searches.size() > MAX_MESSAGES) {
      warnings.add(
          FindWarning.of(
              "Only the last %d messages with this id are shown. Find an earlier one by its due time."
                  .formatted(MAX_MESSAGES)));
    }
    return FindResult.of(messages, warnings);
  }

  /** A record that intake rejects is not indexed. */
  private FindResult findRejected(String topic, String id, List<String> checkedBefore) {
    List<String> checked = new ArrayList<>(checkedBefore);
    List<FindWarning> warnings = new ArrayList<>();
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
    List<FindWarning> warnings = new ArrayList<>();
    var inferred =
        new MessageSearchEvidence.DeadLettered(
            expected.reason().name(), expected.detail(), null, null);
    return unidentified(
            deadLetter(each -> each.origin().equals(origin.toString()), warnings).orElse(inferred))
        .withWarnings(warnings);
  }

  private Optional<MessageSearchEvidence> deadLetter(
      Predicate<DeadLetterMetadata> filter, List<FindWarning> warnings) {
    try {
      OperatorClients.requireReachable(client.kafka(), KafkaMessageLookup.TIMEOUT);
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      warnings.add(FindWarning.noKafka(e));
      return Optional.empty();
    }
    try {
      return KafkaMessageLookup.latestRejection(client, options.scanTime(), filter);
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      warnings.add(FindWarning.unchecked("the dead-letter topics", e));
      return Optional.empty();
    }
  }

  private FindResult withHistory(
      FindResult result, EventHistory history, Optional<Instant> written) {
    if (!options.history()) {
      return result;
    }
    List<String> notes =
        history.read(
            client, Optional.ofNullable(options.since()).or(() -> written), options.scanTime());
    return result.withHistory(history.events()).withNotes(notes);
  }
}
