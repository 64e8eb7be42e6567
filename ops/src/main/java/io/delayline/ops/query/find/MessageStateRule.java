package io.delayline.ops.query.find;

import io.delayline.config.Config;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.withdrawal.KnownPurges;
import io.delayline.ops.query.find.MessageSearchEvidence.Absent;
import io.delayline.ops.query.find.MessageSearchEvidence.CancelledUpTo;
import io.delayline.ops.query.find.MessageSearchEvidence.DeadLettered;
import io.delayline.ops.query.find.MessageSearchEvidence.InQueue;
import io.delayline.ops.query.find.MessageSearchEvidence.InTable;
import io.delayline.ops.query.find.MessageSearchEvidence.InTarget;
import io.delayline.ops.query.find.MessageSearchEvidence.LaterOccurrence;
import io.delayline.ops.query.find.MessageSearchEvidence.Moved;
import io.delayline.ops.query.find.MessageSearchEvidence.OnReplica;
import io.delayline.ops.query.find.MessageSearchEvidence.Purged;
import io.delayline.ops.query.find.MessageSearchEvidence.QueueInference;
import io.delayline.ops.query.find.MessageSearchEvidence.RecordCancelled;
import io.delayline.ops.query.find.MessageSearchEvidence.TargetMissing;
import io.delayline.ops.query.find.MessageSearchEvidence.TargetRecord;
import io.delayline.ops.query.find.ParkedMessageLookup.MatchingRow;
import io.delayline.ops.query.find.ParkedMessageLookup.ParkedState;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides the state of one message. The verdict depends only on the {@link MessageFacts}, and is
 * final. The rule asks for the cheapest facts first, and for none that it does not need.
 *
 * <p>SQS cannot be searched, so a message that is due soon and found nowhere else is assumed to be
 * in the delay queue.
 */
final class MessageStateRule {
  /** Allows for clock skew and for messages received shortly before the lead time. */
  private static final Duration LEAD_MARGIN = Duration.ofSeconds(5);

  /** The last retry, which writes the dead letter, comes some time after the grace period. */
  private static final Duration RETRY_MARGIN = Duration.ofMinutes(2);

  /**
   * @param due exact, if the sources show more than the second
   * @param stored the message as the table has it
   * @param notes what limits the verdict
   */
  record Verdict(
      MessageSearchEvidence evidence,
      Instant due,
      Optional<DelayedMessage> stored,
      Optional<MessageFacts> replacement,
      List<String> notes) {}

  private final MessageFacts facts;
  private final IdFacts shared;
  private final Config config;
  private final Instant now;
  private final List<String> checked = new ArrayList<>(List.of("the table"));
  private final List<String> notes = new ArrayList<>();
  private Instant due;
  private Optional<MatchingRow> row = Optional.empty();

  private MessageStateRule(MessageFacts facts) {
    this.facts = facts;
    this.shared = facts.shared;
    this.config = shared.sources.config();
    this.now = shared.now;
    this.due = facts.id.due();
  }

  static Verdict decide(MessageFacts facts) {
    var rule = new MessageStateRule(facts);
    MessageSearchEvidence found = rule.locate();
    Optional<MessageFacts> next = rule.replacement(found);
    Instant unseenDue = found instanceof CancelledUpTo cancel ? cancel.exactDue() : null;
    return new Verdict(
        next.isPresent() ? new Moved(next.get().id.due(), stateOf(next.get()), unseenDue) : found,
        rule.due,
        rule.row.map(MatchingRow::message),
        next,
        rule.notes);
  }

  /** Looks only one move ahead, because a chain of moves can be long. */
  private static MessageState stateOf(MessageFacts replacement) {
    var rule = new MessageStateRule(replacement);
    MessageSearchEvidence found = rule.locate();
    return rule.replacement(found).isPresent() ? MessageState.MOVED : found.state();
  }

  private Optional<MessageFacts> replacement(MessageSearchEvidence found) {
    IdState.Moves move =
        switch (found) {
          case RecordCancelled(var origin, var written) ->
              facts.firstMove(due, Optional.of(new RecordPosition(written, origin)));
          case CancelledUpTo(_, var named) ->
              facts.firstMove(Objects.requireNonNullElse(named, due), Optional.empty());
          default -> new IdState.Moves(List.of(), false, Optional.empty());
        };
    move.warning().ifPresent(notes::add);
    return move.replacements().stream().findFirst().map(facts::replacedBy);
  }

  private MessageSearchEvidence locate() {
    if (facts.isCancelled()) {
      boolean hasUnknownOrder = facts.hasUnknownOrder();
      if (hasUnknownOrder && !isPast()) {
        notes.add(MessageStatusText.UNKNOWN_ORDER);
      }
      Optional<MessageSearchEvidence> letter =
          hasUnknownOrder && isPast() ? rejected(false) : Optional.empty();
      return letter.orElseGet(() -> RecordCancelled.at(facts.message.orElseThrow().position()));
    }
    if (facts.series().flatMap(series -> series.upcoming(now)).filter(due::isAfter).isPresent()) {
      return planned();
    }
    ParkedState table = facts.parked();
    row = table.active();
    due = row.map(found -> found.message().due()).orElse(due);
    table
        .cancelled()
        .filter(cancel -> !cancel.due().equals(due))
        .ifPresent(cancel -> notes.add(MessageStatusText.cancelWithoutEffect(cancel.due())));
    if (row.isPresent() && !row.get().isPromoted()) {
      return purged(true).orElse(parked(row.get()));
    }
    if (facts.series().isPresent() && !isStored() && due.isAfter(now)) {
      return planned();
    }
    return delivered()
        .or(this::held)
        .or(() -> rejected(false))
        .or(() -> cancelled(table))
        .orElseGet(this::inferred);
  }

  private MessageSearchEvidence planned() {
    return purged(false)
        .orElse(new LaterOccurrence(facts.series().orElseThrow().position().origin()));
  }

  private InTable parked(MatchingRow found) {
    Instant promotion = found.queuedWith().minus(config.shortDelay().shortDelayMax());
    return new InTable(found.key(), promotion, !promotion.isAfter(now), found.slice());
  }

  /** The first unclaimed occurrence is stored, unless an outage has skipped it for a later one. */
  private boolean isStored() {
    return row.isPresent()
        || facts
            .series()
            .map(series ->
                due.equals(series.state().claimed())
                    || series.unclaimed().filter(due::equals).isPresent()
                    || series.overdue(now).filter(due::equals).isPresent())
            .orElse(facts.isInIndex());
  }

  private boolean isPast() {
    return due.isBefore(now.plusSeconds(1));
  }

  private Optional<MessageSearchEvidence> delivered() {
    KafkaFacts.Deliveries scan = isPast() ? facts.deliveries().orElse(null) : null;
    if (scan == null) {
      return Optional.empty();
    }
    List<TargetRecord> own = scan.of(facts.id);
    String source = "topic " + shared.key.topic();
    if (!own.isEmpty()) {
      return Optional.of(new InTarget(own));
    } else if (scan.isComplete()) {
      checked.add(source);
    } else {
      notes.add(MessageStatusText.timedOut(source));
    }
    return Optional.empty();
  }

  private Optional<MessageSearchEvidence> held() {
    boolean isNear = due.isBefore(now.plus(config.shortDelay().lead()).plus(LEAD_MARGIN));
    ReplicaQueryResult replicas = isNear ? facts.replicas().orElse(null) : null;
    if (replicas == null) {
      return Optional.empty();
    } else if (replicas.holder().isPresent()) {
      return purged(false)
          .or(() -> targetMissing(true))
          .or(() -> replicas.holder().map(OnReplica::new));
    } else if (replicas.warnings().isEmpty()) {
      checked.add("the replicas");
    }
    notes.addAll(replicas.warnings());
    return Optional.empty();
  }

  /**
   * Finds the latest dead letter. A resent one settles the state only of its own record, because
   * its copy can have the same id and due time.
   */
  private Optional<MessageSearchEvidence> rejected(boolean includeResent) {
    Optional<String> origin = facts.position().map(at -> at.origin().toString());
    return shared
        .deadLetters()
        .flatMap(listing ->
            (includeResent || origin.isPresent() ? listing.all() : listing.notResent())
                .reversed().stream()
                    .filter(letter ->
                        origin
                            .map(letter.origin()::equals)
                            .orElseGet(() ->
                                letter.target().equals(shared.key.topic())
                                    && letter.matches(facts.id)))
                    .findFirst()
                    .map(letter -> DeadLettered.of(letter, listing)));
  }

  /** Applies to a message that may have been sent again, so that no single record stands for it. */
  private Optional<MessageSearchEvidence> cancelled(ParkedState table) {
    if (isStored()) {
      return Optional.empty();
    }
    Optional<IndexedMessage> copy = facts.cancelledCopy();
    var cancel =
        table
            .cancelled()
            .filter(each -> each.matches(due) && facts.position().isEmpty())
            .orElse(null);
    // A copy with a short delay is not in the table, and may not be in the id index.
    if ((cancel != null || copy.isPresent())
        && facts.message.isEmpty()
        && Duration.between(now, due).abs().compareTo(config.shortDelay().shortDelayMax()) < 0
        && facts.wasSentAgain()) {
      return Optional.empty();
    }
    if (cancel == null) {
      return table.dropped().or(() -> copy.map(IndexedMessage::position)).map(RecordCancelled::at);
    }
    boolean isSeen =
        table.dueTimes().contains(cancel.due())
            || copy.filter(each -> each.due().equals(cancel.due())).isPresent();
    due = isSeen ? cancel.due() : due;
    return Optional.of(new CancelledUpTo(cancel.upTo().timestamp(), isSeen ? null : cancel.due()));
  }

  /** Decides for a message that has been neither seen on its way nor seen to end. */
  private MessageSearchEvidence inferred() {
    // A short delay goes to the queue even while promotion lags.
    boolean isShort = due.isBefore(now.plus(config.shortDelay().shortDelayMax()));
    boolean isSeen = isStored() || facts.position().isPresent();
    boolean isQueued = isSeen || (due.isAfter(now) && (isShort || facts.mayBeQueued()));
    boolean waits = (isQueued || !shared.isIndexed()) && waitsForCancels();
    return purged(waits)
        .or(() -> targetMissing(isStored() || facts.message.isPresent()))
        .orElseGet(() ->
            isQueued || waits
                ? new InQueue(inference(), isPast(), waits)
                : rejected(true).orElseGet(this::absent));
  }

  private QueueInference inference() {
    if (row.isPresent()) {
      return QueueInference.PROMOTED_ROW;
    } else if (isStored()) {
      return QueueInference.ID_INDEX;
    }
    return facts.position().isPresent() ? QueueInference.DELAY_TOPIC : QueueInference.DUE_TIME;
  }

  private Absent absent() {
    if (shared.deadLetters().filter(DeadLetterListing::complete).isPresent()) {
      checked.add(MessageStatusText.DEAD_LETTERS);
    }
    if (facts.series().isPresent()) {
      notes.add(MessageStatusText.SKIPPED_OCCURRENCE);
    }
    return new Absent(List.copyOf(checked), isPast(), !shared.likelyMistakes().isEmpty());
  }

  /**
   * No replica lists the messages that wait for unread cancels, so this is inferred: the message
   * can be cancelled, its second is open, and a replica reports a wait of its target. An open
   * second alone proves nothing, because a watermark rises only when a message needs it.
   */
  private boolean waitsForCancels() {
    boolean hasGeneratedId =
        RecordOrigin.parse(facts.id.delayId())
            .filter(at -> config.topics().delayTopics().contains(at.topic()))
            .isPresent();
    return config.cancellation().mode().honoursMarkers()
        && !due.isAfter(now)
        && !hasGeneratedId
        && facts.position().stream()
            .allMatch(at -> CancellationCheck.allowsCancel(at.timestamp(), due))
        && shared.isOpen(due)
        && shared.kafka.replicasWaitForCancels();
  }

  private Optional<Instant> written() {
    return facts
        .message
        .map(each -> each.position().timestamp())
        .or(() -> row.map(found -> found.message().source().timestamp()));
  }

  /**
   * @param isWaiting whether the message is known not to have been delivered. Otherwise, one that
   *     was due long before a purge was delivered, even if its topic has lost it.
   */
  private Optional<MessageSearchEvidence> purged(boolean isWaiting) {
    KnownPurges purges = shared.sources.arrivals().purges();
    purges.note().ifPresent(notes::add);
    String topic = shared.key.topic();
    Optional<Instant> written = written();
    for (PurgeRule rule : purges.rules().rules()) {
      if (rule.covers(topic, written.orElse(rule.writtenFrom()), due)
          && (isWaiting || due.plus(config.rules().targetGrace()).isAfter(rule.createdAt()))) {
        // Only the delay topic has the timestamp of a message that is neither parked nor indexed.
        Optional<Boolean> isCovered =
            written.isPresent() ? Optional.of(true) : facts.isWrittenIn(rule);
        if (isCovered.isEmpty()) {
          notes.add(MessageStatusText.mayBePurged(rule));
        } else if (isCovered.get()) {
          return Optional.of(new Purged(rule.id(), due.isBefore(now)));
        }
      }
    }
    Optional<PurgeRule> ended =
        written.filter(_ -> !isWaiting).flatMap(time -> purges.rules().findEnded(topic, time, due));
    ended.map(MessageStatusText::purgeHasEnded).ifPresent(notes::add);
    return ended.map(rule -> new Purged(rule.id(), due.isBefore(now)));
  }

  /** The relay retries a due message for {@code DELAYLINE_TARGET_GRACE} if its topic is missing. */
  private Optional<MessageSearchEvidence> targetMissing(boolean isSeen) {
    if (due.isAfter(now) || !shared.kafka.isTargetMissing()) {
      return Optional.empty();
    }
    Duration grace = config.rules().targetGrace();
    Instant oldest = now.minus(grace).minus(RETRY_MARGIN);
    Optional<Instant> written = isSeen ? written() : facts.writtenSince(oldest);
    boolean isConfirmed = isSeen || written.isPresent();
    Instant start = written.filter(due::isBefore).orElse(due);
    // If the grace period is over, the topic may have been deleted after the delivery.
    return (isConfirmed || !shared.isIndexed()) && !start.isBefore(oldest)
        ? Optional.of(new TargetMissing(shared.key.topic(), start.plus(grace), isConfirmed))
        : Optional.empty();
  }
}
