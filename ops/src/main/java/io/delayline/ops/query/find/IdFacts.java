package io.delayline.ops.query.find;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DerivedIds;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdState;
import io.delayline.ops.fact.id.TypingMistakes;
import io.delayline.ops.fact.withdrawal.KnownPurges;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.query.find.KafkaFacts.Deliveries;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that one search knows about an id. Each fact is read when it is first needed, and the
 * id's messages share it. Thread-safe.
 */
final class IdFacts {
  /** Bounds the calls of a search, however often an id was reused or replaced. */
  static final int MAX_MESSAGES = 10;

  private record Identity(MessageId id, Optional<RecordPosition> position) {}

  final FindSources sources;
  final FindOptions options;
  final KafkaFacts kafka;
  final IdState state;
  final Instant now;

  /** The target and the application's id, which a retry shares with its original. */
  final IndexKey key;

  private final Map<Identity, MessageFacts> messages = new ConcurrentHashMap<>();
  private final Supplier<List<MessageFacts>> latest = new Lazy<>(this::readLatest);
  private final Supplier<Optional<Instant>> firstDue = new Lazy<>(this::readFirstDue);
  private final Supplier<Optional<Deliveries>> deliveries = new Lazy<>(this::readDeliveries);
  private final Supplier<Optional<DeadLetterListing>> deadLetters =
      new Lazy<>(this::readDeadLetters);
  private final Supplier<Optional<Long>> watermark = new Lazy<>(this::readWatermark);

  IdFacts(FindSources sources, FindOptions options, KafkaFacts kafka, IdState state, IndexKey key) {
    this.sources = sources;
    this.options = options;
    this.kafka = kafka;
    this.state = state;
    this.key = key;
    this.now = sources.ids().wall().instant();
  }

  boolean isIndexed() {
    return sources.ids().isIndexed(key.topic());
  }

  /** Returns the facts of a message that the id's state has, or that has replaced one. */
  MessageFacts of(IndexedMessage message) {
    return messages.computeIfAbsent(
        new Identity(message.subject().id(), Optional.of(message.position())),
        own -> new MessageFacts(this, own.id(), Optional.of(message), Optional.empty()));
  }

  /** Returns the facts of a record that was read from its delay topic. */
  MessageFacts of(DelayedMessage record) {
    IndexedMessage message = Withdrawals.identify(record);
    return messages.computeIfAbsent(
        new Identity(record.id(), Optional.of(message.position())),
        own -> new MessageFacts(this, own.id(), Optional.of(message), Optional.of(record)));
  }

  /** Returns the facts of a message whose record is unknown. */
  MessageFacts of(MessageId id) {
    return messages.computeIfAbsent(
        new Identity(id, Optional.empty()),
        _ -> new MessageFacts(this, id, Optional.empty(), Optional.empty()));
  }

  /** Returns the latest messages, and one more if there are too many to show. */
  List<MessageFacts> latest() {
    return latest.get();
  }

  /** Replaces a definition with its current occurrences. */
  private List<MessageFacts> readLatest() {
    return state.messages().stream()
        .limit(MAX_MESSAGES + 1L)
        .flatMap(message ->
            of(message)
                .series()
                .map(series -> series.currentOccurrences(now))
                .orElse(List.of(message))
                .stream())
        .map(this::of)
        .toList();
  }

  /** Returns where one scan of the target can start for all messages that are shown. */
  private Optional<Instant> readFirstDue() {
    return state.selector().due() != null
        ? Optional.empty()
        : latest().stream()
            .limit(MAX_MESSAGES)
            .filter(message -> !message.isCancelled())
            .map(message -> message.id.due())
            .min(Comparator.naturalOrder());
  }

  /** Returns the deliveries of the id and of its retries since the first message that is shown. */
  Optional<Deliveries> deliveries() {
    return deliveries.get();
  }

  private Optional<Deliveries> readDeliveries() {
    return firstDue.get().flatMap(due -> kafka.deliveries(due, this::isOwn));
  }

  /**
   * Only a retry has an attempt number, so an id that looks like that of a retry does not count.
   */
  private boolean isOwn(MessageId id, SourceRecord delivered) {
    return id.delayId().equals(key.delayId())
        || (DerivedIds.parseRetryId(id.delayId())
                .filter(retry -> retry.application().equals(key.id()))
                .isPresent()
            && Header.lastText(delivered.headers(), HeaderNames.DELAYED_ATTEMPT).isPresent());
  }

  /** Scans the target for this message alone if the id's scan cannot have reached it. */
  Optional<Deliveries> deliveriesOf(MessageId id) {
    Optional<Deliveries> shared =
        firstDue.get().filter(first -> !first.isAfter(id.due())).flatMap(_ -> deliveries());
    boolean isFirst = firstDue.get().equals(Optional.of(id.due()));
    return isFirst
            || shared.filter(found -> found.isComplete() || !found.of(id).isEmpty()).isPresent()
        ? shared
        : kafka.deliveries(id.due(), (found, _) -> IdSelector.isSameSecond(found, id));
  }

  /** Returns the dead letters with this id, whatever their target is. */
  Optional<DeadLetterListing> deadLetters() {
    return deadLetters.get();
  }

  private Optional<DeadLetterListing> readDeadLetters() {
    List<String> ids =
        Stream.of(key.delayId(), state.selector().delayId()).map(TerminalText::line).toList();
    Set<String> origins = origins();
    return kafka.deadLetters(
        letter -> ids.contains(letter.id()) || origins.contains(letter.origin()));
  }

  /** Returns the positions of the records that are known so far. */
  Set<String> origins() {
    return Stream.concat(
            state.messages().stream().map(IndexedMessage::position),
            messages.keySet().stream().flatMap(each -> each.position().stream()))
        .map(position -> position.origin().toString())
        .collect(Collectors.toSet());
  }

  /** Returns whether no message of the target that can be cancelled has left in this second. */
  boolean isOpen(Instant due) {
    return watermark.get().filter(first -> due.getEpochSecond() >= first).isPresent();
  }

  private Optional<Long> readWatermark() {
    try {
      return Optional.of(
          sources.ids().table().stores().markerStore().readWatermarks().of(key.topic()));
    } catch (ServiceUnavailableException e) {
      kafka.warn(
          MessageStatusText.unchecked("the cancel watermark", String.valueOf(e.getMessage())));
      return Optional.empty();
    }
  }

  KnownPurges purges() {
    return sources.ids().withdrawals().purges();
  }

  /** Returns the mistakes in the user's input that would explain why nothing was found. */
  List<String> likelyMistakes() {
    return TypingMistakes.in(key.topic(), key.delayId(), kafka.isTargetMissing());
  }
}
