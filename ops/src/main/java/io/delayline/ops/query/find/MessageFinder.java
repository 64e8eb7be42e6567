package io.delayline.ops.query.find;

import io.delayline.client.MessageHandle;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DerivedIds;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Rejection;
import io.delayline.model.RetryId;
import io.delayline.model.RetryPolicy;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.fact.settings.ReplicaRules;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.query.find.MessageSearchEvidence.DeadLettered;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Selects messages by their id, their handle or their position in a delay topic. {@link IdFacts}
 * gathers what is known of them, {@link MessageStateRule} decides their states, and {@link
 * MessageStatusText} words the result. Use a new finder to see later changes.
 */
public record MessageFinder(FindSources sources, FindOptions options) {
  /** Runs a search with the {@link ReplicaRules}, which say how the replicas decode records. */
  public static FindResult run(
      DeploymentClient client, FindOptions options, Function<MessageFinder, FindResult> search) {
    client.table(); // Fails at once if the table is unavailable, and shares it with the rules.
    try (var rules = ReplicaRules.read(client)) {
      return search.apply(new MessageFinder(FindSources.of(rules.client()), options));
    }
  }

  /** Whether a text is meant as a handle. No topic name contains a slash. */
  public static boolean isHandle(String text) {
    return text.matches("(?s)v\\d+/.*");
  }

  /** Returns the mistakes in a target and an id that would explain why a request found nothing. */
  public static List<String> likelyMistakes(DeploymentClient client, String topic, String id) {
    boolean isMissing;
    try {
      isMissing = new LiveFindKafka(client).isMissing(topic);
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException _) {
      isMissing = false; // A failed lookup says nothing about the topic.
    }
    return MessageStatusText.likelyMistakes(topic, id, isMissing);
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
    var kafka = new KafkaFacts(sources, options, topic);
    FindResult result = findByMeanings(meanings, kafka);
    if (result.found()) {
      return result;
    }
    // The id index has no message with a very short delay, and none with a generated id.
    return meanings.stream()
        .skip(1)
        .filter(meaning -> meaning.due() != null && meaning.retry().isEmpty())
        .findFirst()
        .map(meaning -> findByMeanings(List.of(meaning), kafka))
        .or(() -> findByGeneratedId(meanings.getFirst()))
        .orElse(result);
  }

  private Optional<FindResult> findByGeneratedId(IdSelector selector) {
    return generatedFrom(selector)
        .filter(_ -> selector.due() == null)
        .map(this::findByOrigin)
        .filter(found ->
            selector.topic().equals(found.messages().getFirst().topic())
                && selector.delayId().equals(found.messages().getFirst().id()));
  }

  private Optional<RecordOrigin> generatedFrom(IdSelector selector) {
    return selector.generatedFrom(sources.config().topics().delayTopics());
  }

  private FindResult findByMeanings(List<IdSelector> meanings, KafkaFacts kafka) {
    var scans = new UnindexedIdScans(sources, meanings, options);
    Set<IndexKey> keys = meanings.stream().map(IdSelector::key).collect(Collectors.toSet());
    Supplier<List<DelayedMessage>> newest =
        new Lazy<>(() -> kafka.written(keys, Optional.ofNullable(options.since())));
    // Only the delay topics have a message whose delay is too short for the index.
    Function<IdSelector, List<IndexedMessage>> written =
        each ->
            newest.get().stream()
                .filter(message ->
                    ApplicationId.of(message.source()).equals(Optional.of(each.application())))
                .map(Withdrawals::identify)
                .toList();
    IdState state =
        reader()
            .read(
                meanings,
                each ->
                    each.due() != null
                            || !sources.isIndexed(each.topic())
                            || generatedFrom(each).isPresent()
                        ? scans.messages(each)
                        : written.apply(each));
    var id = new IdFacts(sources, options, kafka, state, state.selector().key());
    return state
        .selector()
        .messageId()
        .map(given -> findOne(id, selectedByDueTime(id, given), state.series()))
        .orElseGet(() -> findLatest(id, scans.of(state.selector()), unindexed(state, written)));
  }

  /**
   * The search is slow on a busy topic. It runs on request, or if the index says that nothing of
   * the id arrives, because that would mislead.
   */
  private List<IndexedMessage> unindexed(
      IdState state, Function<IdSelector, List<IndexedMessage>> written) {
    if (!state.isFromIndex()
        || !state.selector().isWholeId()
        || state.series().isPresent()
        || (!state.active().isEmpty() && options.since() == null)) {
      return List.of();
    }
    Set<RecordPosition> indexed =
        state.messages().stream().map(IndexedMessage::position).collect(Collectors.toSet());
    return written.apply(state.selector()).stream()
        .filter(message -> !message.canBeCancelled() && !indexed.contains(message.position()))
        .toList();
  }

  private static MessageFacts selectedByDueTime(IdFacts id, MessageId given) {
    return Stream.concat(id.state.active().stream(), id.state.messages().stream())
        .findFirst()
        // A cancelled message may have been sent again, with a delay that is too short for the
        // index.
        .map(each ->
            each.series() || !id.state.isCancelled(each) ? id.of(each) : id.of(each.subject().id()))
        .orElseGet(() -> id.of(given));
  }

  private static FindResult findOne(
      IdFacts id, MessageFacts message, Optional<StoredSeries> series) {
    FindReport report = new FindReport(id).withMessages(List.of(message));
    return report.build(
        series,
        new EventHistory(id.key.topic(), message.id.delayId(), message.id.due()),
        report.written());
  }

  /**
   * @param scan empty if the target has an id index
   */
  private FindResult findLatest(
      IdFacts id, Optional<UnindexedIdSearch> scan, List<IndexedMessage> unindexed) {
    IdSelector selector = id.state.selector();
    scan.ifPresent(found -> found.warnings().forEach(id.kafka::warn));
    List<MessageFacts> messages = new ArrayList<>(id.latest());
    scan.filter(_ -> selector.isWholeId())
        .ifPresent(found ->
            found
                .otherDueTimes()
                .forEach(due -> messages.add(id.of(new MessageId(selector.delayId(), due)))));
    FindReport report =
        new FindReport(id)
            .withMessages(messages)
            .withShortDelays(unindexed.stream().map(id::of).toList());
    return (selector.isWholeId() ? report.withUnindexedRecords() : report)
        .orAbsent(scan.map(UnindexedIdSearch::checked).orElse(List.of(MessageStatusText.ID_INDEX)))
        .build(
            id.state.series(),
            historyOf(id.state),
            id.state.messages().stream()
                .limit(IdFacts.MAX_MESSAGES + 1L)
                .map(message -> message.position().timestamp())
                .min(Comparator.naturalOrder())
                .filter(_ -> scan.isEmpty()));
  }

  /** The id index omits very short retries, so it is asked for an application's id of that form. */
  private EventHistory historyOf(IdState state) {
    String topic = state.selector().topic();
    Map<RetryId, Boolean> known = new HashMap<>();
    Function<RetryId, Boolean> isRetry =
        retry ->
            state.messages().stream()
                    .anyMatch(message -> message.subject().id().delayId().equals(retry.toString()))
                || (sources.isIndexed(topic)
                    && !stateOf(
                            IdSelector.of(new IndexKey(topic, new ApplicationId(retry.toString()))))
                        .isKnown());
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
    SourceRecord record = sources.kafka().read(origin).orElse(null);
    if (record == null) {
      return FindResult.withoutId(
          new MessageSearchEvidence.NoRecord(origin, sources.kafka().hasPartition(origin)),
          List.of());
    }
    return switch (sources.decoder().apply(record)) {
      case DecodedRecord.Rejected(var rejection) -> findRejected(origin, rejection);
      case CancelRecord(var cancel, var replacement) when replacement.isEmpty() ->
          findById(
              cancel.subject().topic(),
              cancel.subject().id().delayId(),
              cancel.subject().id().due());
      case IndexedRecord cancel when cancel.messageToDeliver().isEmpty() -> {
        IndexKey key = cancel.entry().key();
        yield findByMeanings(
            List.of(IdSelector.of(key)), new KafkaFacts(sources, options, key.topic()));
      }
      case IndexedRecord definition when definition.entry().isSeries() ->
          findDefinition(definition.entry());
      case DecodedRecord decoded -> findRecord(decoded.messageToDeliver().orElseThrow());
    };
  }

  private FindResult findRecord(DelayedMessage record) {
    String topic = record.target().topic();
    ApplicationId application =
        ApplicationId.of(record.source()).orElse(new ApplicationId(record.id().delayId()));
    Optional<RetryId> retry =
        DerivedIds.parseRetryId(record.id().delayId())
            .filter(each -> each.application().equals(application));
    IdFacts id = factsOf(new IdSelector(topic, application, retry, record.due()));
    return findOne(id, id.of(record), Optional.empty());
  }

  private FindResult findDefinition(IndexEntry definition) {
    IdFacts id = factsOf(IdSelector.of(definition.key()));
    Optional<StoredSeries> series = sources.series().definedAt(id.key, definition.position());
    FindReport report =
        new FindReport(id)
            .withMessages(
                series.stream()
                    .flatMap(each -> each.currentOccurrences(id.now).stream())
                    .map(id::of)
                    .toList());
    return (series.isEmpty() ? report.withUnindexedRecords() : report)
        .orAbsent(List.of(MessageStatusText.ID_INDEX))
        .build(series, historyOf(id.state), Optional.of(definition.position().timestamp()));
  }

  private FindResult findRejected(RecordOrigin origin, Rejection expected) {
    var kafka = new KafkaFacts(sources, options, origin.topic());
    DeadLettered letter =
        kafka
            .deadLetters(each -> each.origin().equals(origin.toString()))
            .filter(listing -> !listing.all().isEmpty())
            .map(listing -> DeadLettered.of(listing.all().getLast(), listing))
            .orElse(
                new DeadLettered(
                    expected.reason().name(), expected.detail(), null, null, false, false));
    return FindResult.withoutId(letter, kafka.warnings());
  }

  private IdFacts factsOf(IdSelector selector) {
    return new IdFacts(
        sources,
        options,
        new KafkaFacts(sources, options, selector.topic()),
        stateOf(selector),
        selector.key());
  }

  private IdState stateOf(IdSelector selector) {
    return reader().read(List.of(selector), _ -> List.of());
  }

  private IdStateReader reader() {
    return IdStateReader.of(sources, options.scanTime());
  }
}
