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
import io.delayline.ops.fact.topic.OutwardSearch;
import io.delayline.ops.fact.withdrawal.KnownPurges;
import io.delayline.ops.query.find.MessageSearchEvidence.Absent;
import io.delayline.ops.query.find.MessageSearchEvidence.CancelledUpTo;
import io.delayline.ops.query.find.MessageSearchEvidence.DeadLettered;
import io.delayline.ops.query.find.MessageSearchEvidence.DeletedFromTarget;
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
import io.delayline.ops.query.find.MessageSearchEvidence.Unread;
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

  private static final String REPLICAS = "the replicas";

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
    // A replacement that was written twice has replaced itself.
    for (int i = 0;
        i < IdFacts.MAX_MESSAGES
            && next.replacement().filter(each -> each.id.equals(replacement.id)).isPresent();
        i++) {
      next = locate(next.replacement().orElseThrow());
    }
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
      order =
          isPast() ? soughtDeadLetter() : Finding.noting(List.of(MessageStatusText.UNKNOWN_ORDER));
    }
    return order.or(() -> Finding.of(RecordCancelled.at(facts.message.orElseThrow().position())));
  }

  private Finding soughtDeadLetter() {
    shared().deadLetters().seek(facts.placesAmongDeadLetters(), isOwnDeadLetter());
    return rejected(false);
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
    return new InTable(
        found.key(), promotion, !promotion.isAfter(now()), found.slice(), found.isAssumed());
  }

  private boolean isStored() {
    return row.isPresent() || facts.isAccepted(due());
  }

  private boolean isSeen() {
    return isStored() || facts.position().isPresent();
  }

  private Finding delivered() {
    searchOutputs();
    DeliverySearch target = shared().deliveries;
    if (!isPast()) {
      return Finding.NONE;
    } else if (!target.of(facts.id).isEmpty()) {
      target.sample(facts.placeInTarget());
      return Finding.of(new InTarget(target.of(facts.id)));
    }
    return target.hasReadAll(facts.placeInTarget()) ? Finding.notIn(target.source()) : Finding.NONE;
  }

  /**
   * Searches the target and the dead letters in turns, each time further from the due time. Only a
   * message that nothing else explains needs both to be read to their end.
   */
  private void searchOutputs() {
    DeliverySearch target = shared().deliveries;
    Predicate<DeadLetterMetadata> isOwn = isOwnDeadLetter();
    boolean searchesTarget = isPast();
    boolean searchesLetters = true;
    for (long reach = OutwardSearch.FIRST_REACH;
        searchesTarget || searchesLetters;
        reach *= OutwardSearch.GROWTH) {
      searchesTarget = searchesTarget && target.step(facts.id, facts.placeInTarget(), reach);
      if (!target.of(facts.id).isEmpty()) {
        return;
      }
      searchesLetters =
          searchesLetters
              && shared().deadLetters().step(facts.placesAmongDeadLetters(), reach, isOwn);
      if ((searchesTarget || searchesLetters) && isWithdrawn()) {
        return;
      }
      searchesTarget =
          searchesTarget && !isFinallyRejected(isOwn) && !(isSeen() && mayHaveAgedOut());
    }
  }

  /** The copy of a resent dead letter can have arrived at any later time. */
  private boolean isFinallyRejected(Predicate<DeadLetterMetadata> isOwn) {
    DeadLetterListing listing = shared().deadLetters().listing();
    List<DeadLetterMetadata> own = listing.all().stream().filter(isOwn).toList();
    return !own.isEmpty() && own.stream().noneMatch(listing::isResent);
  }

  /** Whether the relay has dropped the message, and the id index knows of no other copy. */
  private boolean isWithdrawn() {
    if (facts.cancelledCopy().isPresent()) {
      return shared().state.isFromIndex() && !facts.hasUnknownOrder();
    }
    return written()
        .flatMap(time -> shared().purges().rules().find(shared().key.topic(), time, due()))
        .filter(purge -> purge.createdAt().plus(RETRY_MARGIN).isBefore(facts.leaves()))
        .isPresent();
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
        ? Finding.notIn(REPLICAS)
        : Finding.noting(replicas.warnings());
  }

  /**
   * Finds the latest dead letter. A resent one settles the state only of its own record, because
   * its copy can have the same id and due time.
   */
  private Finding rejected(boolean includeResent) {
    DeadLetterListing listing = shared().deadLetters().listing();
    return Finding.of(
        (includeResent || facts.position().isPresent() ? listing.all() : listing.notResent())
            .reversed().stream()
                .filter(isOwnDeadLetter())
                .findFirst()
                .<MessageSearchEvidence>map(letter -> DeadLettered.of(letter, listing)));
  }

  private Predicate<DeadLetterMetadata> isOwnDeadLetter() {
    if (facts.position().isPresent()) {
      String origin = facts.position().get().origin().toString();
      return letter -> letter.origin().equals(origin);
    }
    // A letter that states no due time can be any record of the id, such as a later replacement.
    Optional<String> copy = facts.cancelledCopy().map(each -> each.position().origin().toString());
    boolean hasCancel = facts.parked().cancelled().filter(each -> each.matches(due())).isPresent();
    return letter ->
        letter.target().equals(shared().key.topic())
            && letter.matches(facts.id)
            && (letter.due().isPresent()
                || copy.map(letter.origin()::equals)
                    .orElse(!hasCancel || !letter.record().isRequest()));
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
    boolean isSeen = isSeen();
    boolean isQueued = isSeen || (due().isAfter(now()) && (isShort || facts.mayBeQueued()));
    boolean waits = (isQueued || !shared().isIndexed()) && waitsForCancels();
    return purged(waits)
        .or(() -> targetMissing(isStored() || facts.message.isPresent()))
        .or(() -> isSeen && !waits && isPast() ? leftUnseen(checked) : Finding.NONE)
        .or(() ->
            isQueued || waits
                ? Finding.of(new InQueue(inference(), isPast(), waits))
                : rejected(true))
        .or(() -> absent(checked));
  }

  /** An overdue message is in the queue only if the places that it leaves for would show it. */
  private Finding leftUnseen(List<String> checked) {
    DeliverySearch target = shared().deliveries;
    if (!shared().kafka.isReachable()) {
      return Finding.NONE;
    } else if (target.hasFailed() || shared().deadLetters().hasFailed()) {
      return Finding.of(
          new Unread(target.hasFailed() ? target.source() : MessageStatusText.DEAD_LETTERS));
    }
    // Compaction removes records of any age, but the relay may still be retrying a recent one.
    boolean mayBeGone =
        mayHaveAgedOut()
            || (wasDueBefore(config().rules().targetGrace())
                && target.isCompacted()
                && !isOpenToCancels());
    if (mayBeGone && checked.contains(REPLICAS)) {
      return Finding.of(new DeletedFromTarget(shared().key.topic()));
    }
    return checked.contains(target.source())
        ? Finding.NONE
        : Finding.of(new Unread(target.source()));
  }

  private boolean mayHaveAgedOut() {
    return wasDueBefore(Duration.ZERO)
        && shared().deliveries.mayHaveDeleted(facts.leaves())
        && !isOpenToCancels();
  }

  private boolean wasDueBefore(Duration time) {
    return facts.leaves().plus(time).plus(RETRY_MARGIN).isBefore(now());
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
        shared().deadLetters().hasReadAll()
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
    return isOpenToCancels() && shared().kafka.replicasWaitForCancels();
  }

  /** Such a message has certainly not left. */
  private boolean isOpenToCancels() {
    boolean hasGeneratedId =
        RecordOrigin.parse(facts.id.delayId())
            .filter(at -> config().topics().delayTopics().contains(at.topic()))
            .isPresent();
    return config().cancellation().mode().honoursMarkers()
        && !due().isAfter(now())
        && !hasGeneratedId
        && facts.position().stream()
            .allMatch(at -> CancellationCheck.allowsCancel(at.timestamp(), due()))
        && shared().isOpen(due());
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
