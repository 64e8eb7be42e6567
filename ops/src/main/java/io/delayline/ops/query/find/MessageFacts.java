package io.delayline.ops.query.find;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.requests.check.CancelVerdict;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.id.CancelCause;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdVerdict;
import io.delayline.ops.fact.id.ParkedMessageLookup;
import io.delayline.ops.fact.id.ParkedMessageLookup.ParkedState;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.fact.topic.OutwardSearch.Place;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the sources say about one message of an id. Each fact is read once, when {@link
 * MessageStateRule} first asks for it. Thread-safe.
 */
final class MessageFacts {
  private static final Duration MIN_SLICE_TIME = Duration.ofSeconds(10);

  /** An accepted message can be rejected while a replica holds it, and clocks differ. */
  private static final Duration REJECTION_MARGIN = Duration.ofMinutes(1);

  final IdFacts shared;

  /** Is matched to the second. */
  final MessageId id;

  /** Empty if only a due time names the message. */
  final Optional<IndexedMessage> message;

  private final Optional<DelayedMessage> record;
  private final Supplier<Boolean> isCancelled = new Lazy<>(this::readIsCancelled);
  private final Supplier<Optional<StoredSeries>> series = new Lazy<>(this::readSeries);
  private final Supplier<ParkedState> parked = new Lazy<>(this::readParked);
  private final Supplier<Long> queuedBefore = new Lazy<>(() -> table().queuedBefore());
  private final Supplier<Optional<DelayedMessage>> reread = new Lazy<>(this::reread);
  private final Supplier<Place> placeInTarget = new Lazy<>(this::readPlaceInTarget);
  private final Supplier<Optional<ReplicaQueryResult>> replicas = new Lazy<>(this::readReplicas);
  private final Supplier<Boolean> wasSentAgain = new Lazy<>(this::readWasSentAgain);
  private final Map<PurgeRule, Optional<Boolean>> isWrittenIn = new ConcurrentHashMap<>();
  private final Map<Instant, Optional<Instant>> writtenSince = new ConcurrentHashMap<>();
  private final Map<List<?>, IdVerdict> moves = new ConcurrentHashMap<>();

  MessageFacts(
      IdFacts shared,
      MessageId id,
      Optional<IndexedMessage> message,
      Optional<DelayedMessage> record) {
    this.shared = shared;
    this.id = id;
    this.message = message;
    this.record = record;
  }

  /** Returns whether a cancel is known to cover this very record. */
  boolean isCancelled() {
    return isCancelled.get();
  }

  private boolean readIsCancelled() {
    return record.stream().allMatch(DelayedMessage::hasProducerId)
        && message.filter(shared.state::isCancelled).isPresent();
  }

  /** Returns whether a request may be older or newer, which makes the message a dead letter. */
  boolean hasUnknownOrder() {
    return message
        .or(this::cancelledCopy)
        .map(each ->
            shared
                .sources
                .ids()
                .withdrawals()
                .markers()
                .verdict(each.subject(), each.position(), each.series()))
        .equals(Optional.of(CancelVerdict.ORDER_UNKNOWN));
  }

  /** Returns a cancelled record with this id and due time that the id's state has. */
  Optional<IndexedMessage> cancelledCopy() {
    return shared.state.messages().stream()
        .filter(each -> message.isEmpty() && each.subject().id().equals(id))
        .filter(shared.state::isCancelled)
        .findFirst();
  }

  /** Returns whether the newest records of the delay topics have a copy that no cancel covers. */
  boolean wasSentAgain() {
    return wasSentAgain.get();
  }

  private boolean readWasSentAgain() {
    return records(Optional.empty())
        .anyMatch(each -> !shared.state.isCancelled(Withdrawals.identify(each)));
  }

  private Stream<DelayedMessage> records(Optional<Instant> since) {
    return shared.kafka.written(Set.of(shared.key), since).stream()
        .filter(each -> IdSelector.isSameSecond(each.id(), id));
  }

  /** Returns whether the id index shows that a replica has stored the message. */
  boolean isInIndex() {
    return message.isPresent() && record.isEmpty() && shared.state.isFromIndex();
  }

  /** Returns whether the id index or its series shows that the relay has stored the message. */
  boolean isAccepted(Instant due) {
    // The first unclaimed occurrence is stored, unless an outage has skipped it for a later one.
    return series()
        .map(each ->
            due.equals(each.state().claimed())
                || each.unclaimed().filter(due::equals).isPresent()
                || each.overdue(shared.now).filter(due::equals).isPresent())
        .orElse(isInIndex());
  }

  /** Like {@link #isAccepted}, also if the record was read from its delay topic. */
  boolean hasPassedIntake() {
    return isAccepted(id.due())
        || (shared.state.isFromIndex()
            && series().isEmpty()
            && message.filter(shared.state.messages()::contains).isPresent());
  }

  /** Returns the series of an occurrence. */
  Optional<StoredSeries> series() {
    return series.get();
  }

  private Optional<StoredSeries> readSeries() {
    return message
        .filter(IndexedMessage::series)
        .flatMap(each ->
            shared
                .sources
                .ids()
                .series()
                .definedAt(IndexKey.ofOccurrence(each.subject()), each.position()));
  }

  /** Returns whether this is an occurrence that its series cannot have stored yet. */
  boolean isAfterUpcomingOccurrence() {
    return series()
        .flatMap(each -> each.upcoming(shared.now))
        .filter(id.due()::isAfter)
        .isPresent();
  }

  /** Returns empty for an occurrence, because all occurrences of a series have the same origin. */
  Optional<RecordPosition> position() {
    return message.filter(_ -> series().isEmpty()).map(IndexedMessage::position);
  }

  /**
   * @throws ServiceUnavailableException if DynamoDB is unavailable, or the message may be parked in
   *     a slice that cannot be read
   */
  ParkedState parked() {
    return parked.get();
  }

  private ParkedState readParked() {
    ParkedState state = withoutRows().orElseGet(() -> table().find(shared.key.topic(), id));
    if (state.unread().isPresent()) {
      String problem = MessageStatusText.unchecked("the S3 tier", state.unread().get());
      if (!mayBeQueued()) {
        throw new ServiceUnavailableException(problem);
      }
      shared.kafka.warn(problem);
    }
    return state;
  }

  /** Avoids the rows of a burst if the id index and the promotion say what they would show. */
  private Optional<ParkedState> withoutRows() {
    ParkedMessageLookup table = table();
    String target = shared.key.topic();
    // The id index has every copy that can be parked.
    if (shared.state.isFromIndex()
        && cancelledCopy().isPresent()
        && shared.state.active().isEmpty()) {
      return Optional.of(table.withoutRow(target, id)).filter(_ -> table.isCrowded(target, id));
    }
    if (!hasPassedIntake()) {
      return Optional.empty();
    }
    Instant queueEnd = shared.now.plus(shared.sources.config().shortDelay().shortDelayMax());
    if (id.due().isAfter(queueEnd) && !mayBeQueued()) {
      return table.isCrowded(target, id)
          ? shownRecord().map(table::assumeParked)
          : Optional.empty();
    }
    boolean isSkipped =
        table.hasPromoted(id.due())
            && (id.due().isBefore(shared.now) || table.isCrowded(target, id));
    return isSkipped ? shownRecord().map(_ -> table.withoutRow(target, id)) : Optional.empty();
  }

  /** Returns the record as far as the result shows it; empty if only the table can have that. */
  private Optional<DelayedMessage> shownRecord() {
    if (record.isPresent() || shared.options.content()) {
      return record.or(reread);
    }
    RecordPosition at = message.orElseThrow().position();
    var source = new SourceRecord(at.origin(), at.timestamp(), null, null, List.of());
    return Optional.of(
        new DelayedMessage(source, new DeliveryTarget(shared.key.topic(), null), id));
  }

  private Optional<DelayedMessage> reread() {
    return message
        .or(this::cancelledCopy)
        .flatMap(each -> shared.kafka.reread(each.position()))
        .map(read -> new DelayedMessage(read.source(), read.target(), id));
  }

  /** Returns whether promotion has reached the due time. */
  boolean mayBeQueued() {
    return id.due().getEpochSecond() < queuedBefore.get();
  }

  private ParkedMessageLookup table() {
    return ParkedMessageLookup.of(
        shared.sources.ids(),
        position().map(RecordPosition::origin),
        Collections.max(List.of(shared.options.scanTime(), MIN_SLICE_TIME)));
  }

  Place placeInTarget() {
    return placeInTarget.get();
  }

  private Place readPlaceInTarget() {
    return shared.deliveries.placeOf(id, leaves(), () -> record.or(reread));
  }

  /** Returns when the message leaves if nothing delays it. A record can be due before it exists. */
  Instant leaves() {
    return written()
        .filter(time -> time.isAfter(id.due()) && time.isBefore(shared.now))
        .orElse(id.due());
  }

  private Optional<Instant> written() {
    return position().map(RecordPosition::timestamp);
  }

  /** Returns where its dead letter would be. Intake rejects a record when it reads it. */
  List<Place> placesAmongDeadLetters() {
    Optional<Instant> read = hasPassedIntake() ? Optional.of(leaves()) : written();
    Instant earliest =
        read.map(time -> Collections.min(List.of(time, id.due())).minus(REJECTION_MARGIN))
            .orElse(Instant.MIN);
    return Stream.of(leaves(), read.orElse(Instant.MAX))
        .distinct()
        .map(time -> Place.near(time, earliest))
        .toList();
  }

  Optional<ReplicaQueryResult> replicas() {
    return replicas.get();
  }

  private Optional<ReplicaQueryResult> readReplicas() {
    return shared.kafka.replicas(id);
  }

  /** See {@link KafkaFacts#isWrittenIn}. */
  Optional<Boolean> isWrittenIn(PurgeRule purge) {
    return isWrittenIn.computeIfAbsent(purge, _ -> shared.kafka.isWrittenIn(purge, id));
  }

  /** Searches the delay topics from a time on, and returns the latest timestamp of the message. */
  Optional<Instant> writtenSince(Instant since) {
    return writtenSince.computeIfAbsent(
        since, _ -> records(Optional.of(since)).map(each -> each.source().timestamp()).findFirst());
  }

  /** Says whether the cancelled record with this exact due time was moved. */
  IdVerdict afterCancel(Instant due, Optional<RecordPosition> position) {
    return moves.computeIfAbsent(
        List.of(due, position),
        _ -> shared.state.afterCancel(new MessageId(id.delayId(), due), position));
  }

  MessageFacts replacedBy(CancelCause.Replacement next) {
    return next.position()
        .map(at -> shared.of(new IndexedMessage(new CancelKey(shared.key.topic(), next.id()), at)))
        .orElseGet(() -> shared.of(next.id()));
  }

  /**
   * Returns the record to show. It is read from its delay topic only if the options ask for that.
   *
   * @param stored the message as the table has it
   */
  Optional<DelayedMessage> content(Optional<DelayedMessage> stored) {
    Optional<DelayedMessage> known = record.or(() -> stored);
    return !shared.options.content() || known.filter(each -> each.chunks().isEmpty()).isPresent()
        ? known
        : message.flatMap(_ -> reread.get()).or(() -> known);
  }
}
