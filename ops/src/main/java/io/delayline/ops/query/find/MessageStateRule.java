package io.delayline.ops.query.find;

import io.delayline.config.Config;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.id.IdVerdict;
import io.delayline.ops.fact.id.ParkedMessageLookup.MatchingRow;
import io.delayline.ops.fact.id.ParkedMessageLookup.ParkedState;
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
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides the state of one message, as a function of its {@link MessageFacts}. It asks for the
 * cheapest facts first, and for none that it does not need.
 *
 * <p>SQS cannot be searched, so a message that is due soon and found nowhere else is assumed to be
 * in the delay queue.
 *
 * @param row empty if the table has no row of the message, or is not needed
 */
record MessageStateRule(MessageFacts facts, Optional<MatchingRow> row) {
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

  /**
   * What some steps of the rule have yielded.
   *
   * @param evidence empty if they have not settled the state
   * @param checked the sources that certainly lack the message
   */
  private record Finding(
      Optional<MessageSearchEvidence> evidence, List<String> checked, List<String> notes) {
    static final Finding NONE = noting(List.of());

    static Finding of(MessageSearchEvidence evidence) {
      return of(Optional.of(evidence));
    }

    static Finding of(Optional<MessageSearchEvidence> evidence) {
      return new Finding(evidence, List.of(), List.of());
    }

    static Finding notIn(String source) {
      return new Finding(Optional.empty(), List.of(source), List.of());
    }

    static Finding noting(List<String> notes) {
      return new Finding(Optional.empty(), List.of(), notes);
    }

    /** Takes the next step, unless the state is settled. */
    Finding or(Supplier<Finding> step) {
      if (evidence.isPresent()) {
        return this;
      }
      Finding next = step.get();
      return new Finding(next.evidence, concat(checked, next.checked), concat(notes, next.notes));
    }
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  static Verdict decide(MessageFacts facts) {
    Verdict own = locate(facts);
    if (own.replacement().isEmpty()) {
      return own;
    }
    // This looks only one move ahead, because a chain of moves can be long.
    MessageFacts replacement = own.replacement().get();
    Verdict next = locate(replacement);
    var moved =
        new Moved(
            replacement.id.due(),
            next.replacement().isPresent() ? MessageState.MOVED : next.evidence().state(),
            own.evidence() instanceof CancelledUpTo cancel ? cancel.exactDue() : null);
    return new Verdict(moved, own.due(), own.stored(), own.replacement(), own.notes());
  }

  /** Gives a moved message the evidence of its cancel. */
  private static Verdict locate(MessageFacts facts) {
    var unread = new MessageStateRule(facts, Optional.empty());
    if (facts.isCancelled()) {
      return unread.verdict(unread.recordCancelled());
    } else if (facts.isAfterUpcomingOccurrence()) {
      return unread.verdict(unread.planned());
    }
    var rule = new MessageStateRule(facts, facts.parked().active());
    return rule.verdict(rule.notCancelled());
  }

  private Verdict verdict(Finding finding) {
    MessageSearchEvidence evidence = finding.evidence().orElseThrow();
    Instant due =
        evidence instanceof CancelledUpTo(_, var named) && named == null
            ? facts.parked().cancelled().orElseThrow().due()
            : due();
    IdVerdict afterCancel =
        switch (evidence) {
          case RecordCancelled(var origin, var written) ->
              facts.afterCancel(due, Optional.of(new RecordPosition(written, origin)));
          case CancelledUpTo(_, var named) ->
              facts.afterCancel(Objects.requireNonNullElse(named, due), Optional.empty());
          default -> null;
        };
    return new Verdict(
        evidence,
        due,
        row.map(MatchingRow::message),
        afterCancel instanceof IdVerdict.Moved(_, var next)
            ? Optional.of(facts.replacedBy(next))
            : Optional.empty(),
        afterCancel instanceof IdVerdict.CancelledOrMoved(_, String warning)
            ? concat(finding.notes(), List.of(warning))
            : finding.notes());
  }

  private IdFacts shared() {
    return facts.shared;
  }

  private Config config() {
    return shared().sources.config();
  }

  private Instant now() {
    return shared().now;
  }

  private Instant due() {
    return row.map(found -> found.message().due()).orElse(facts.id.due());
  }

  private boolean isPast() {
    return due().isBefore(now().plusSeconds(1));
  }

  private Finding recordCancelled() {
    Finding order = Finding.NONE;
    if (facts.hasUnknownOrder()) {
      order = isPast() ? rejected(false) : Finding.noting(List.of(MessageStatusText.UNKNOWN_ORDER));
    }
    return order.or(() -> Finding.of(RecordCancelled.at(facts.message.orElseThrow().position())));
  }

  private Finding notCancelled() {
    List<String> notes =
        facts.parked().cancelled().stream()
            .filter(cancel -> !cancel.due().equals(due()))
            .map(cancel -> MessageStatusText.cancelWithoutEffect(cancel.due()))
            .toList();
    var table = new Finding(Optional.empty(), List.of("the table"), notes);
    if (row.isPresent() && !row.get().isPromoted()) {
      return table.or(() -> purged(true)).or(() -> Finding.of(parked(row.get())));
    } else if (facts.series().isPresent() && !isStored() && due().isAfter(now())) {
      return table.or(this::planned);
    }
    Finding seen =
        table.or(this::delivered).or(this::held).or(() -> rejected(false)).or(this::cancelled);
    return seen.or(() -> inferred(seen.checked()));
  }

  private Finding planned() {
    RecordOrigin definition = facts.series().orElseThrow().position().origin();
    return purged(false).or(() -> Finding.of(new LaterOccurrence(definition)));
  }

  private InTable parked(MatchingRow found) {
    Instant promotion = found.queuedWith().minus(config().shortDelay().shortDelayMax());
    return new InTable(found.key(), promotion, !promotion.isAfter(now()), found.slice());
  }

  /** The first unclaimed occurrence is stored, unless an outage has skipped it for a later one. */
  private boolean isStored() {
    Instant due = due();
    return row.isPresent()
        || facts
            .series()
            .map(series ->
                due.equals(series.state().claimed())
                    || series.unclaimed().filter(due::equals).isPresent()
                    || series.overdue(now()).filter(due::equals).isPresent())
            .orElse(facts.isInIndex());
  }

  private Finding delivered() {
    KafkaFacts.Deliveries scan = isPast() ? facts.deliveries().orElse(null) : null;
    if (scan == null) {
      return Finding.NONE;
    }
    List<TargetRecord> own = scan.of(facts.id);
    String source = "topic " + shared().key.topic();
    if (!own.isEmpty()) {
      return Finding.of(new InTarget(own));
    }
    return scan.isComplete()
        ? Finding.notIn(source)
        : Finding.noting(List.of(MessageStatusText.timedOut(source)));
  }

  private Finding held() {
    boolean isNear = due().isBefore(now().plus(config().shortDelay().lead()).plus(LEAD_MARGIN));
    ReplicaQueryResult replicas = isNear ? facts.replicas().orElse(null) : null;
    if (replicas == null) {
      return Finding.NONE;
    } else if (replicas.holder().isPresent()) {
      return purged(false)
          .or(() -> targetMissing(true))
          .or(() -> Finding.of(new OnReplica(replicas.holder().get())));
    }
    return replicas.warnings().isEmpty()
        ? Finding.notIn("the replicas")
        : Finding.noting(replicas.warnings());
  }

  /**
   * Finds the latest dead letter. A resent one settles the state only of its own record, because
   * its copy can have the same id and due time.
   */
  private Finding rejected(boolean includeResent) {
    Optional<String> origin = facts.position().map(at -> at.origin().toString());
    Predicate<DeadLetterMetadata> isOwn =
        letter ->
            origin
                .map(letter.origin()::equals)
                .orElseGet(
                    () -> letter.target().equals(shared().key.topic()) && letter.matches(facts.id));
    return Finding.of(
        shared()
            .deadLetters()
            .<MessageSearchEvidence>flatMap(listing ->
                (includeResent || origin.isPresent() ? listing.all() : listing.notResent())
                    .reversed().stream()
                        .filter(isOwn)
                        .findFirst()
                        .map(letter -> DeadLettered.of(letter, listing))));
  }

  /** Applies to a message that may have been sent again, so that no single record stands for it. */
  private Finding cancelled() {
    if (isStored()) {
      return Finding.NONE;
    }
    ParkedState table = facts.parked();
    Optional<IndexedMessage> copy = facts.cancelledCopy();
    var cancel =
        table
            .cancelled()
            .filter(each -> each.matches(due()) && facts.position().isEmpty())
            .orElse(null);
    // A copy with a short delay is not in the table, and may not be in the id index.
    if ((cancel != null || copy.isPresent())
        && facts.message.isEmpty()
        && Duration.between(now(), due()).abs().compareTo(config().shortDelay().shortDelayMax()) < 0
        && facts.wasSentAgain()) {
      return Finding.NONE;
    }
    if (cancel == null) {
      return Finding.of(
          table
              .dropped()
              .or(() -> copy.map(IndexedMessage::position))
              .<MessageSearchEvidence>map(RecordCancelled::at));
    }
    boolean isSeen =
        table.dueTimes().contains(cancel.due())
            || copy.filter(each -> each.due().equals(cancel.due())).isPresent();
    return Finding.of(new CancelledUpTo(cancel.upTo().timestamp(), isSeen ? null : cancel.due()));
  }

  /** Decides for a message that has been neither seen on its way nor seen to end. */
  private Finding inferred(List<String> checked) {
    // A short delay goes to the queue even while promotion lags.
    boolean isShort = due().isBefore(now().plus(config().shortDelay().shortDelayMax()));
    boolean isSeen = isStored() || facts.position().isPresent();
    boolean isQueued = isSeen || (due().isAfter(now()) && (isShort || facts.mayBeQueued()));
    boolean waits = (isQueued || !shared().isIndexed()) && waitsForCancels();
    return purged(waits)
        .or(() -> targetMissing(isStored() || facts.message.isPresent()))
        .or(() ->
            isQueued || waits
                ? Finding.of(new InQueue(inference(), isPast(), waits))
                : rejected(true))
        .or(() -> absent(checked));
  }

  private QueueInference inference() {
    if (row.isPresent()) {
      return QueueInference.PROMOTED_ROW;
    } else if (isStored()) {
      return QueueInference.ID_INDEX;
    }
    return facts.position().isPresent() ? QueueInference.DELAY_TOPIC : QueueInference.DUE_TIME;
  }

  private Finding absent(List<String> checked) {
    List<String> all =
        shared().deadLetters().filter(DeadLetterListing::complete).isPresent()
            ? concat(checked, List.of(MessageStatusText.DEAD_LETTERS))
            : checked;
    return new Finding(
        Optional.of(new Absent(all, isPast(), !shared().likelyMistakes().isEmpty())),
        List.of(),
        facts.series().stream().map(_ -> MessageStatusText.SKIPPED_OCCURRENCE).toList());
  }

  /**
   * No replica lists the messages that wait for unread cancels, so this is inferred: the message
   * can be cancelled, its second is open, and a replica reports a wait of its target. An open
   * second alone proves nothing, because a watermark rises only when a message needs it.
   */
  private boolean waitsForCancels() {
    boolean hasGeneratedId =
        RecordOrigin.parse(facts.id.delayId())
            .filter(at -> config().topics().delayTopics().contains(at.topic()))
            .isPresent();
    return config().cancellation().mode().honoursMarkers()
        && !due().isAfter(now())
        && !hasGeneratedId
        && facts.position().stream()
            .allMatch(at -> CancellationCheck.allowsCancel(at.timestamp(), due()))
        && shared().isOpen(due())
        && shared().kafka.replicasWaitForCancels();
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
  private Finding purged(boolean isWaiting) {
    KnownPurges purges = shared().purges();
    Finding found = Finding.noting(purges.note().stream().toList());
    for (PurgeRule rule : purges.rules().rules()) {
      found = found.or(() -> purgedBy(rule, isWaiting));
    }
    return found.or(() ->
        written()
            .filter(_ -> !isWaiting)
            .flatMap(time -> purges.rules().findEnded(shared().key.topic(), time, due()))
            .map(ended ->
                Finding.noting(List.of(MessageStatusText.purgeHasEnded(ended)))
                    .or(() -> droppedBy(ended)))
            .orElse(Finding.NONE));
  }

  private Finding purgedBy(PurgeRule rule, boolean isWaiting) {
    if (!rule.covers(shared().key.topic(), written().orElse(rule.writtenFrom()), due())
        || !(isWaiting || due().plus(config().rules().targetGrace()).isAfter(rule.createdAt()))) {
      return Finding.NONE;
    }
    // Only the delay topic has the timestamp of a message that is neither parked nor indexed.
    return (written().isPresent() ? Optional.of(true) : facts.isWrittenIn(rule))
        .map(isCovered -> isCovered ? droppedBy(rule) : Finding.NONE)
        .orElse(Finding.noting(List.of(MessageStatusText.mayBePurged(rule))));
  }

  private Finding droppedBy(PurgeRule rule) {
    return Finding.of(new Purged(rule.id(), due().isBefore(now())));
  }

  /** The relay retries a due message for {@code DELAYLINE_TARGET_GRACE} if its topic is missing. */
  private Finding targetMissing(boolean isSeen) {
    if (due().isAfter(now()) || !shared().kafka.isTargetMissing()) {
      return Finding.NONE;
    }
    Duration grace = config().rules().targetGrace();
    Instant oldest = now().minus(grace).minus(RETRY_MARGIN);
    Optional<Instant> written = isSeen ? written() : facts.writtenSince(oldest);
    boolean isConfirmed = isSeen || written.isPresent();
    Instant start = written.filter(due()::isBefore).orElse(due());
    // If the grace period is over, the topic may have been deleted after the delivery.
    return (isConfirmed || !shared().isIndexed()) && !start.isBefore(oldest)
        ? Finding.of(new TargetMissing(shared().key.topic(), start.plus(grace), isConfirmed))
        : Finding.NONE;
  }
}
