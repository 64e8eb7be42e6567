package io.delayline.ops.query.find;

import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;

/**
 * The messages of an id, and what has become of each. The markers of a message are read once, when
 * they are first needed. Thread-safe.
 */
public final class IdState {

  /** Limits the time for following moves. Without the id index, each move needs a scan of Kafka. */
  private static final Duration MAX_FOLLOW_TIME = Duration.ofSeconds(30);

  private final IdSelector selector;
  private final List<IndexedMessage> messages;
  private final boolean isFromIndex;
  private final List<StoredSeries> definitions;
  private final Withdrawals arrivals;
  private final CancelCauseLookup causes;
  private final Map<IndexedMessage, Boolean> isCancelled = new ConcurrentHashMap<>();

  IdState(
      IdSelector selector,
      List<IndexedMessage> messages,
      boolean isFromIndex,
      List<StoredSeries> definitions,
      Withdrawals arrivals,
      CancelCauseLookup causes) {
    this.selector = selector;
    this.messages = messages;
    this.isFromIndex = isFromIndex;
    this.definitions = definitions;
    this.arrivals = arrivals;
    this.causes = causes;
  }

  IdState withMessages(List<IndexedMessage> found) {
    return new IdState(selector, found, false, definitions, arrivals, causes);
  }

  public IdSelector selector() {
    return selector;
  }

  boolean isFromIndex() {
    return isFromIndex;
  }

  public boolean isKnown() {
    return !messages.isEmpty();
  }

  /**
   * Returns the selected messages, latest first. If the whole id is selected, they include its
   * latest series definition.
   */
  List<IndexedMessage> messages() {
    return messages;
  }

  /** Returns the latest series of the application's id, whether it has ended or not. */
  public Optional<StoredSeries> series() {
    return definitions.stream().findFirst();
  }

  /** Returns the messages that are not cancelled, latest first, including the delivered ones. */
  public List<IndexedMessage> active() {
    return filterByCancelled(false);
  }

  /** Returns the messages that are cancelled or replaced, latest first. */
  public List<IndexedMessage> cancelled() {
    return filterByCancelled(true);
  }

  /** Omits definitions, because a series is stopped in its index entry and not by a marker. */
  private List<IndexedMessage> filterByCancelled(boolean wanted) {
    List<IndexedMessage> all = messages.stream().filter(message -> !isDefinition(message)).toList();
    List<Boolean> flags = ConcurrentReads.map(all, this::isCancelled);
    return IntStream.range(0, all.size())
        .filter(i -> flags.get(i) == wanted)
        .mapToObj(all::get)
        .toList();
  }

  private boolean isDefinition(IndexedMessage message) {
    return message.series() && selector.isWholeId();
  }

  /** Returns whether a marker covers the message, or its series has ended before it. */
  boolean isCancelled(IndexedMessage message) {
    Boolean known = isCancelled.get(message);
    if (known == null) {
      known = arrivals.isCancelled(message);
      isCancelled.put(message, known);
    }
    return known;
  }

  /** Sums up the state. This reads Kafka only to explain a cancel that named a due time. */
  public IdSummary summary(Instant now) {
    if (selector.isWholeId() && series().filter(each -> each.isStoppable(now)).isPresent()) {
      return new IdSummary.SeriesRunning();
    }
    List<IndexedMessage> active = active();
    for (IndexedMessage message : active) {
      if (message.due().isAfter(now)) {
        return new IdSummary.Pending(message.subject().id());
      }
    }
    if (messages.isEmpty()) {
      return selector.messageId().flatMap(this::summaryOfUnseen).orElse(new IdSummary.Unknown());
    }
    IndexedMessage latest =
        selector.due() == null || active.isEmpty() ? messages.getFirst() : active.getFirst();
    MessageId id = latest.subject().id();
    if (isDefinition(latest)) {
      return new IdSummary.SeriesEnded(series().map(StoredSeries::lastDue).orElse(now));
    } else if (!isCancelled(latest)) {
      return new IdSummary.PastDue(id);
    }
    // A replacement would itself be the latest message of the whole id.
    return selector.isWholeId() ? new IdSummary.Cancelled(id) : summaryOfCancelled(id);
  }

  /**
   * Summarizes a message that was not found from its cancel marker. Without the id index, the
   * marker can be the only trace of the message.
   */
  private Optional<IdSummary> summaryOfUnseen(MessageId id) {
    return arrivals
        .markers()
        .latestCancel(selector.topic(), id)
        .filter(cancel -> cancel.matches(id.due()))
        .map(cancel -> summaryOfCancelled(new MessageId(id.delayId(), cancel.due())));
  }

  private IdSummary summaryOfCancelled(MessageId id) {
    Moves moves = movesOf(id, Optional.empty(), _ -> false);
    if (moves.warning().isPresent()) {
      return new IdSummary.CancelledOrMoved(id, moves.warning().get());
    }
    MessageId last = moves.replacements().isEmpty() ? id : moves.replacements().getLast().id();
    if (moves.endsWithCancel()) {
      return new IdSummary.Cancelled(last);
    }
    // A message that was moved back to this time is in SQS, which cannot be searched.
    return last.equals(id) ? new IdSummary.Unknown() : new IdSummary.Moved(id, last);
  }

  /**
   * The replacements of a cancelled message, each of which has replaced the one before it.
   *
   * @param endsWithCancel whether a request is known to have cancelled the last message for good
   * @param warning why there may be further replacements
   */
  record Moves(
      List<CancelCause.Replacement> replacements,
      boolean endsWithCancel,
      Optional<String> warning) {}

  /**
   * Follows a cancelled message to its last replacement.
   *
   * @param position empty for the latest record with this id and due time
   * @param stopAt ends the search early, at a replacement that the caller already knows
   */
  Moves movesOf(
      MessageId cancelled,
      Optional<RecordPosition> position,
      Predicate<CancelCause.Replacement> stopAt) {
    List<CancelCause.Replacement> found = new ArrayList<>();
    var subject = new CancelKey(selector.topic(), cancelled);
    Optional<RecordPosition> at =
        position.or(() ->
            messages.stream()
                .filter(each -> each.subject().id().equals(cancelled))
                .findFirst()
                .map(IndexedMessage::position));
    String reason = "The request that cancelled it was not found.";
    try {
      Deadline deadline = Deadline.after(MAX_FOLLOW_TIME);
      while (true) {
        if (deadline.hasPassed()) {
          reason = MessageStatusText.MOVES_TIMED_OUT;
          break;
        }
        CancelCause cause = causes.find(subject, at).orElse(null);
        if (cause instanceof CancelCause.Cancel) {
          return new Moves(found, true, Optional.empty());
        }
        if (!(cause instanceof CancelCause.Replacement next) || found.contains(next)) {
          break;
        }
        found.add(next);
        subject = new CancelKey(selector.topic(), next.id());
        at = next.position();
        if (stopAt.test(next) || !hasMarker(subject, at)) {
          return new Moves(found, false, Optional.empty());
        }
      }
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      reason = "Reading the request that cancelled it failed: " + e.getMessage();
    }
    return new Moves(
        found,
        false,
        Optional.of(
            "The message that was due at %s may have been moved to another time. %s"
                .formatted(subject.due(), reason)));
  }

  private boolean hasMarker(CancelKey subject, Optional<RecordPosition> position) {
    return position.isPresent()
        ? isCancelled(new IndexedMessage(subject, position.get()))
        : !arrivals.markers().markersOf(subject, position).isEmpty();
  }
}
