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
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.id.EventHistory;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdState;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.fact.topic.OutwardSearch.Place;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.query.find.KafkaFacts.Unindexed;
import io.delayline.ops.query.find.MessageSearchEvidence.DeadLettered;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects messages by their id, their handle or their position in a delay topic. {@link IdFacts}
 * gathers what is known of them, {@link MessageStateRule} decides their states, and {@link
 * MessageStatusText} words the result. Use a new finder to see later changes.
 */
public record MessageFinder(FindSources sources, FindOptions options) {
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
    boolean isIndexed = sources.ids().isIndexed(meanings.getFirst().topic());
    boolean mayBeDelayedId = meanings.stream().anyMatch(meaning -> meaning.due() != null);
    Duration time = mayBeDelayedId ? IdStateReader.BEFORE_DELAYED_ID : sources.ids().scanTime();
    Map<IndexKey, Unindexed> scans = new HashMap<>();
    Function<IdSelector, Unindexed> scan =
        each ->
            scans.computeIfAbsent(each.key(), key -> kafka.unindexed(key, time, !mayBeDelayedId));
    Set<IndexKey> keys = IdSelector.keysOf(meanings);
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
        sources
            .ids()
            .read(
                meanings,
                each -> {
                  if (each.due() != null || (isIndexed && generatedFrom(each).isPresent())) {
                    return List.of();
                  }
                  return isIndexed ? written.apply(each) : scan.apply(each).messages();
                });
    IdSelector selector = state.selector();
    var id = new IdFacts(sources, options, kafka, state, selector.key());
    if (selector.messageId().isPresent()) {
      return findByDueTime(id, selector.messageId().get());
    }
    return isIndexed
        ? findIndexed(id, shortDelays(state, written))
        : findUnindexed(id, scan.apply(selector), time);
  }

  /**
   * The search is slow on a busy topic. It runs on request, or if the index says that nothing of
   * the id arrives, because that would mislead.
   */
  private List<IndexedMessage> shortDelays(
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

  private static FindResult findByDueTime(IdFacts id, MessageId given) {
    MessageFacts message = selectedByDueTime(id, given);
    FindReport report = new FindReport(id).withMessages(List.of(message));
    Optional<Instant> written = report.written();
    return report.withoutRepeatedMoves().build(id.state.series(), historyOf(message), written);
  }

  private FindResult findIndexed(IdFacts id, List<IndexedMessage> shortDelays) {
    FindReport report =
        new FindReport(id)
            .withMessages(id.latest())
            .withShortDelays(shortDelays.stream().map(id::of).toList());
    Optional<Instant> firstWritten =
        id.state.messages().stream()
            .limit(IdFacts.MAX_MESSAGES + 1L)
            .map(message -> message.position().timestamp())
            .min(Comparator.naturalOrder());
    return complete(id, report, List.of(MessageStatusText.ID_INDEX), firstWritten);
  }

  /** The events can name further messages, whose records the delay topics have deleted. */
  private FindResult findUnindexed(IdFacts id, Unindexed scan, Duration time) {
    List<String> checked = new ArrayList<>();
    scan.problem()
        .ifPresentOrElse(id.kafka::warn, () -> checked.add(MessageStatusText.DELAY_TOPICS));
    var events = new EventHistory(id.key.topic(), id.key.delayId(), null);
    if (sources.config().cancellation().eventsTopic().isPresent() && id.kafka.isReachable()) {
      Optional<Instant> since = Optional.ofNullable(options.since());
      List<String> notes = events.read(sources.cluster(), sources.config(), since, time);
      if (events.isComplete()) {
        checked.add("the events");
      } else {
        notes.forEach(id.kafka::warn);
      }
    }
    Set<Long> seconds = new HashSet<>();
    scan.messages().forEach(each -> seconds.add(each.due().getEpochSecond()));
    IdSelector selector = id.state.selector();
    List<MessageFacts> messages = new ArrayList<>(id.latest());
    for (Instant due : events.dueTimes().reversed()) {
      if (selector.isWholeId() && seconds.add(due.getEpochSecond())) {
        messages.add(id.of(new MessageId(selector.delayId(), due)));
      }
    }
    return complete(id, new FindReport(id).withMessages(messages), checked, Optional.empty());
  }

  private FindResult complete(
      IdFacts id, FindReport report, List<String> checked, Optional<Instant> historySince) {
    return (id.state.selector().isWholeId() ? report.withUnindexedRecords() : report)
        .withoutRepeatedMoves()
        .orAbsent(checked)
        .build(id.state.series(), historyOf(id.state), historySince);
  }

  private static EventHistory historyOf(MessageFacts message) {
    return new EventHistory(message.shared.key.topic(), message.id.delayId(), message.id.due());
  }

  /** The id index omits very short retries, so it is asked for an application's id of that form. */
  private EventHistory historyOf(IdState state) {
    String topic = state.selector().topic();
    Map<RetryId, Boolean> known = new HashMap<>();
    Function<RetryId, Boolean> isRetry =
        retry ->
            state.messages().stream()
                    .anyMatch(message -> message.subject().id().delayId().equals(retry.toString()))
                || (sources.ids().isIndexed(topic)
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
    SourceRecord record = sources.cluster().read(origin).orElse(null);
    if (record == null) {
      boolean exists =
          origin.partition() < sources.cluster().partitionCount(origin.topic()).orElse(0);
      return FindResult.withoutId(new MessageSearchEvidence.NoRecord(origin, exists), List.of());
    }
    return switch (sources.ids().records().decode(record)) {
      case DecodedRecord.Rejected(var rejection) -> findRejected(record, rejection);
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
    MessageFacts message = id.of(record);
    FindReport report = new FindReport(id).withMessages(List.of(message));
    return report.build(Optional.empty(), historyOf(message), report.written());
  }

  private FindResult findDefinition(IndexEntry definition) {
    IdFacts id = factsOf(IdSelector.of(definition.key()));
    Optional<StoredSeries> series = sources.ids().series().definedAt(id.key, definition.position());
    FindReport report =
        new FindReport(id)
            .withMessages(
                series.stream()
                    .flatMap(each -> each.currentOccurrences(id.now).stream())
                    .map(id::of)
                    .toList());
    return (series.isEmpty() ? report.withUnindexedRecords() : report)
        .withoutRepeatedMoves()
        .orAbsent(List.of(MessageStatusText.ID_INDEX))
        .build(series, historyOf(id.state), Optional.of(definition.position().timestamp()));
  }

  private FindResult findRejected(SourceRecord record, Rejection expected) {
    RecordOrigin origin = record.origin();
    var kafka = new KafkaFacts(sources, options, origin.topic());
    var search = new DeadLetterSearch(kafka, each -> each.origin().equals(origin.toString()));
    search.seek(List.of(Place.near(record.timestamp(), Instant.MIN)), _ -> true);
    DeadLetterListing listing = search.listing();
    DeadLettered letter =
        listing.all().isEmpty()
            ? new DeadLettered(
                expected.reason().name(), expected.detail(), null, null, false, false)
            : DeadLettered.of(listing.all().getLast(), listing);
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
    return sources.ids().read(List.of(selector));
  }
}
