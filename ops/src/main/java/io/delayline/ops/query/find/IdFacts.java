package io.delayline.ops.query.find;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.fact.id.IdState;
import io.delayline.ops.fact.id.TypingMistakes;
import io.delayline.ops.fact.withdrawal.KnownPurges;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.order.RecordPosition;
import java.time.Instant;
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
  final DeliverySearch deliveries;

  /** The target and the application's id, which a retry shares with its original. */
  final IndexKey key;

  private final Map<Identity, MessageFacts> messages = new ConcurrentHashMap<>();
  private final Supplier<List<MessageFacts>> latest = new Lazy<>(this::readLatest);
  private final Supplier<DeadLetterSearch> deadLetters = new Lazy<>(this::newDeadLetterSearch);
  private final Supplier<Optional<Long>> watermark = new Lazy<>(this::readWatermark);

  IdFacts(FindSources sources, FindOptions options, KafkaFacts kafka, IdState state, IndexKey key) {
    this.sources = sources;
    this.options = options;
    this.kafka = kafka;
    this.state = state;
    this.key = key;
    this.deliveries = new DeliverySearch(kafka, key);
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

  /** Returns the search for the dead letters with this id, whatever their target is. */
  DeadLetterSearch deadLetters() {
    return deadLetters.get();
  }

  private DeadLetterSearch newDeadLetterSearch() {
    List<String> ids =
        Stream.of(key.delayId(), state.selector().delayId()).map(TerminalText::line).toList();
    Set<String> origins = origins();
    return new DeadLetterSearch(
        kafka, letter -> ids.contains(letter.id()) || origins.contains(letter.origin()));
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
