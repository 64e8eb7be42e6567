package io.delayline.ops.query.find;

import io.delayline.model.MessageId;
import io.delayline.model.RejectReason;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.MessageView;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.id.EventHistory;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdState;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.query.find.MessageSearchEvidence.Absent;
import io.delayline.ops.query.find.MessageSearchEvidence.DeadLettered;
import io.delayline.ops.query.find.MessageSearchEvidence.InTarget;
import io.delayline.ops.query.find.MessageStateRule.Verdict;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assembles the result for an id: the selected messages, their replacements, and what the target
 * and the dead-letter topics add. It lists verdicts and never changes one.
 */
final class FindReport {
  private static final int MAX_LETTER_NOTES = 5;
  private static final int NEXT_OCCURRENCES = 3;

  /** A message in one of these states is not delivered, whatever became of further records. */
  private static final Set<MessageState> DROPPED =
      Set.of(MessageState.CANCELLED, MessageState.MOVED, MessageState.PURGED);

  private static final Set<MessageState> PENDING =
      Set.of(MessageState.PLANNED, MessageState.PARKED, MessageState.QUEUED, MessageState.HELD);

  /**
   * @param written orders the entries that are added to the selected messages
   */
  private record Entry(MessageStatus status, Optional<Instant> written) {}

  private final IdFacts id;
  private final Map<MessageFacts, Verdict> verdicts = new ConcurrentHashMap<>();
  private final Set<MessageFacts> shown = new LinkedHashSet<>();
  private final List<Entry> entries = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();

  FindReport(IdFacts id) {
    this.id = id;
  }

  /** Adds messages, and after them their replacements. */
  FindReport withMessages(List<MessageFacts> messages) {
    List<MessageFacts> first = limited(messages);
    entries.addAll(entriesOf(first));
    first.forEach(message -> entries.addAll(entriesOf(movesOf(message))));
    return this;
  }

  /** Adds messages that the id index omits. They never displace one that it has. */
  FindReport withShortDelays(List<MessageFacts> messages) {
    entriesOf(limited(messages)).reversed().forEach(this::insert);
    return this;
  }

  private List<MessageFacts> limited(List<MessageFacts> messages) {
    if (messages.size() > IdFacts.MAX_MESSAGES) {
      notes.add(MessageStatusText.onlyTheLast(IdFacts.MAX_MESSAGES));
    }
    return messages.stream().limit(IdFacts.MAX_MESSAGES).toList();
  }

  private Verdict verdictOf(MessageFacts message) {
    Verdict verdict = verdicts.get(message);
    if (verdict == null) {
      verdict = MessageStateRule.decide(message);
      verdicts.put(message, verdict);
    }
    return verdict;
  }

  /** Leaves out the messages that are shown already. */
  private List<Entry> entriesOf(List<MessageFacts> messages) {
    List<MessageFacts> added = messages.stream().filter(shown::add).toList();
    List<Entry> found = ConcurrentReads.map(added, this::entryOf);
    added.forEach(message -> notes.addAll(verdictOf(message).notes()));
    return found;
  }

  private Entry entryOf(MessageFacts message) {
    Verdict verdict = verdictOf(message);
    MessageView view =
        message
            .content(verdict.stored())
            .map(record -> MessageView.of(record, id.options.payload()))
            .orElse(null);
    var status =
        new MessageStatus(
            verdict.evidence().state(),
            id.key.topic(),
            message.id.delayId(),
            verdict.due(),
            view,
            verdict.evidence());
    return new Entry(
        status, message.message.map(each -> each.position().timestamp()).or(status::written));
  }

  /** Returns the first replacements of a message that are not shown yet, and its last one. */
  private List<MessageFacts> movesOf(MessageFacts message) {
    List<MessageFacts> chain = new ArrayList<>();
    Deadline deadline = Deadline.after(IdState.MAX_FOLLOW_TIME);
    Optional<MessageFacts> next = verdictOf(message).replacement();
    while (next.isPresent() && !shown.contains(next.get()) && !chain.contains(next.get())) {
      chain.add(next.get());
      if (deadline.hasPassed()) {
        notes.add(IdState.MOVES_TIMED_OUT);
        break;
      }
      next = verdictOf(next.get()).replacement();
    }
    if (chain.size() > IdFacts.MAX_MESSAGES) {
      notes.add(MessageStatusText.manyMoves(chain.size()));
      chain.subList(IdFacts.MAX_MESSAGES - 1, chain.size() - 1).clear();
    }
    return chain;
  }

  /**
   * Adds what the id index leaves out of a whole id: deliveries after a very short delay, and
   * records that intake has rejected, such as the retry after the last one.
   */
  FindReport withUnindexedRecords() {
    if (id.state.series().isEmpty()
        && entries.stream().anyMatch(each -> each.status().evidence() instanceof InTarget)) {
      entriesOf(otherDeliveries()).forEach(this::insert);
    }
    boolean isAlone = entries.isEmpty();
    if (isAlone || mayArrive()) {
      Set<String> origins = id.origins();
      Predicate<DeadLetterMetadata> isListed =
          letter ->
              isOwn(letter)
                  && !origins.contains(letter.origin())
                  && !letter.record().isCancel()
                  && (isAlone || !letter.record().isRequest());
      if (isAlone) {
        id.deadLetters().seek(List.of(DeadLetterSearch.NEWEST), isListed);
      }
      DeadLetterListing listing = nearbyDeadLetters();
      unshown(listing).stream()
          .filter(isListed)
          .limit(IdFacts.MAX_MESSAGES)
          .forEach(letter ->
              insert(
                  new Entry(
                      withoutDue(DeadLettered.of(letter, listing)), Optional.of(letter.time()))));
    }
    return this;
  }

  /** The id's other records are most likely rejected when its latest message is written or due. */
  private DeadLetterListing nearbyDeadLetters() {
    id.deadLetters()
        .sample(
            shown.stream()
                .max(
                    Comparator.comparing(each ->
                        each.message
                            .map(found -> found.position().timestamp())
                            .orElse(Instant.MIN)))
                .stream()
                .flatMap(each ->
                    Stream.concat(
                        each.position().map(RecordPosition::timestamp).stream(),
                        Stream.of(each.id.due())))
                .filter(id.now::isAfter)
                .toList());
    return id.deadLetters().listing();
  }

  private List<MessageFacts> otherDeliveries() {
    Set<MessageId> known =
        Stream.concat(
                id.state.messages().stream().map(each -> each.subject().id()),
                shown.stream().map(each -> each.id))
            .map(IdSelector::toSecond)
            .collect(Collectors.toCollection(HashSet::new));
    return id.deliveries.messages().stream()
        .filter(each -> known.add(IdSelector.toSecond(each)))
        .limit(IdFacts.MAX_MESSAGES)
        .map(id::of)
        .toList();
  }

  /** Puts an entry before the first that was written earlier. */
  private void insert(Entry entry) {
    Instant written = entry.written().orElse(Instant.MIN);
    long later =
        entries.stream()
            .takeWhile(each -> each.written().orElse(Instant.MIN).isAfter(written))
            .count();
    entries.add((int) later, entry);
  }

  private boolean isOwn(DeadLetterMetadata letter) {
    return letter.target().equals(id.key.topic())
        && letter.id().equals(TerminalText.line(id.key.delayId()));
  }

  /**
   * Returns the id's dead letters whose records no entry shows, newest first. The relay can write a
   * dead letter twice, so this keeps only the newest copy.
   */
  private List<DeadLetterMetadata> unshown(DeadLetterListing listing) {
    Set<String> known =
        listing.all().stream()
            .filter(this::isShown)
            .map(letter -> letter.record().hash())
            .collect(Collectors.toCollection(HashSet::new));
    return listing.all().reversed().stream()
        .filter(letter -> isOwn(letter) && known.add(letter.record().hash()))
        .toList();
  }

  private boolean isShown(DeadLetterMetadata letter) {
    return entries.stream()
        .anyMatch(each ->
            each.status().evidence() instanceof DeadLettered found
                && letter.position().equals(found.position()));
  }

  private boolean mayArrive() {
    return entries.stream().anyMatch(each -> !DROPPED.contains(each.status().state()));
  }

  private MessageStatus withoutDue(MessageSearchEvidence evidence) {
    return MessageStatus.withoutDue(id.key.topic(), id.state.selector().delayId(), evidence);
  }

  /** Says where the search has looked, if it has found nothing. */
  FindReport orAbsent(List<String> checked) {
    if (entries.isEmpty()) {
      List<String> all = new ArrayList<>(checked);
      if (id.deadLetters().hasReadAll()) {
        all.add(MessageStatusText.DEAD_LETTERS);
      }
      entries.add(
          new Entry(
              withoutDue(new Absent(all, false, !id.likelyMistakes().isEmpty())),
              Optional.empty()));
    }
    return this;
  }

  /** Returns when the first message was written, if that is known. */
  Optional<Instant> written() {
    return entries.getFirst().written();
  }

  /**
   * @param since where the history starts, unless the options say otherwise
   */
  FindResult build(Optional<StoredSeries> series, EventHistory history, Optional<Instant> since) {
    List<MessageStatus> messages = distinctMessages();
    boolean found = messages.stream().anyMatch(each -> each.state() != MessageState.NOT_FOUND);
    List<String> warnings = new ArrayList<>();
    if (messages.stream().allMatch(each -> each.evidence() instanceof Absent)) {
      warnings.addAll(id.likelyMistakes());
    } else if (messages.stream().anyMatch(FindReport::needsTarget) && id.kafka.isTargetMissing()) {
      warnings.add(MessageStatusText.missingBeforeDue(id.key.topic()));
    }
    if (mayArrive()) {
      noteDeadLetters(nearbyDeadLetters());
    }
    if (id.deliveries.isPartial()) {
      notes.add(
          MessageStatusText.partlyRead(id.deliveries.source(), "further deliveries of the id"));
    }
    if (mayArrive() && id.deadLetters().isPartial()) {
      notes.add(
          MessageStatusText.partlyRead(
              MessageStatusText.DEAD_LETTERS, "further dead letters of the id"));
    }
    warnings.addAll(id.kafka.warnings());
    warnings.addAll(notes);
    if (id.options.history()) {
      warnings.addAll(
          history.read(
              id.sources.cluster(),
              id.sources.config(),
              Optional.ofNullable(id.options.since()).or(() -> since),
              id.sources.ids().scanTime()));
    }
    return new FindResult(
        found,
        series.map(each -> id.sources.ids().series().view(each, NEXT_OCCURRENCES)).orElse(null),
        messages,
        history.events(),
        warnings.stream().distinct().toList());
  }

  private static boolean needsTarget(MessageStatus status) {
    return PENDING.contains(status.state())
        && !(status.evidence() instanceof MessageSearchEvidence.TargetMissing);
  }

  /** Only the table tells apart the records that have the same id and due time. */
  private List<MessageStatus> distinctMessages() {
    Map<List<?>, MessageStatus> distinct = new LinkedHashMap<>();
    for (Entry entry : entries) {
      MessageStatus status = entry.status();
      var record = status.state() == MessageState.PARKED ? status.message() : null;
      if (distinct.putIfAbsent(
                  Arrays.asList(status.id(), status.due(), status.evidence(), record), status)
              != null
          && PENDING.contains(status.state())) {
        notes.add(MessageStatusText.severalRecords(status));
      }
    }
    return List.copyOf(distinct.values());
  }

  /** A replacement that was written twice has replaced itself, which is no move to show. */
  FindReport withoutRepeatedMoves() {
    List<Entry> repeated =
        entries.stream().filter(each -> isReplacedByItsCopy(each.status())).toList();
    repeated.forEach(each -> notes.add(MessageStatusText.replacedByCopy(each.status())));
    entries.removeAll(repeated);
    return this;
  }

  private boolean isReplacedByItsCopy(MessageStatus status) {
    return movesNowhere(status)
        && entries.stream()
            .map(Entry::status)
            .anyMatch(other ->
                !movesNowhere(other)
                    && Objects.equals(other.id(), status.id())
                    && Objects.equals(other.due(), status.due()));
  }

  private static boolean movesNowhere(MessageStatus status) {
    return status.evidence() instanceof MessageSearchEvidence.Moved moved
        && moved.movedTo().equals(status.due());
  }

  /** Names the resent dead letters, the rejected requests, and the end of the retries. */
  private void noteDeadLetters(DeadLetterListing listing) {
    List<DeadLetterMetadata> letters = unshown(listing);
    letters.stream()
        .filter(listing::isResent)
        .limit(MAX_LETTER_NOTES)
        .forEach(letter -> notes.add(MessageStatusText.resentDeadLetter(letter)));
    letters.stream()
        .filter(letter -> !listing.isResent(letter))
        .filter(letter ->
            letter.record().isRequest()
                || letter.code().equals(RejectReason.RETRIES_EXHAUSTED.name()))
        .limit(MAX_LETTER_NOTES)
        .forEach(letter ->
            notes.add(
                MessageStatusText.otherDeadLetter(
                    letter, listing.dismissed().contains(letter.position()))));
  }
}
