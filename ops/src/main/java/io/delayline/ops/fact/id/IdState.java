package io.delayline.ops.fact.id;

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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * The messages of an id, and what has become of each. The markers of a message are read once, when
 * they are first needed. Thread-safe.
 */
public final class IdState {

  /** Limits the time for following moves. Without the id index, each move needs a scan of Kafka. */
  public static final Duration MAX_FOLLOW_TIME = Duration.ofSeconds(30);

  public static final String MOVES_TIMED_OUT =
      "Following its moves reached the time limit. Search for its id without a due time.";
  private static final String NO_REQUEST = "The request that cancelled it was not found.";

  private final IdSelector selector;
  private final List<IndexedMessage> messages;
  private final boolean isFromIndex;
  private final List<StoredSeries> definitions;
  private final Withdrawals withdrawals;
  private final CancelCauseLookup causes;
  private final Map<IndexedMessage, Boolean> isCancelled = new ConcurrentHashMap<>();

  IdState(
      IdSelector selector,
      List<IndexedMessage> messages,
      boolean isFromIndex,
      List<StoredSeries> definitions,
      Withdrawals withdrawals,
      CancelCauseLookup causes) {
    this.selector = selector;
    this.messages = messages;
    this.isFromIndex = isFromIndex;
    this.definitions = definitions;
    this.withdrawals = withdrawals;
    this.causes = causes;
  }

  IdState withMessages(List<IndexedMessage> found) {
    return new IdState(selector, found, false, definitions, withdrawals, causes);
  }

  public IdSelector selector() {
    return selector;
  }

  public boolean isFromIndex() {
    return isFromIndex;
  }

  public boolean isKnown() {
    return !messages.isEmpty();
  }

  /**
   * Returns the selected messages, latest first. If the whole id is selected, they include its
   * latest series definition.
   */
  public List<IndexedMessage> messages() {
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
  public boolean isCancelled(IndexedMessage message) {
    Boolean known = isCancelled.get(message);
    if (known == null) {
      known = withdrawals.isCancelled(message);
      isCancelled.put(message, known);
    }
    return known;
  }

  /**
   * Returns the verdict on the latest pending message, or else on the latest one. It follows moves
   * to their end, and reads Kafka only to explain a cancel that named a due time.
   */
  public IdVerdict verdict(Instant now) {
    if (selector.isWholeId() && series().filter(each -> each.isStoppable(now)).isPresent()) {
      return new IdVerdict.SeriesRunning();
    }
    List<IndexedMessage> active = active();
    for (IndexedMessage message : active) {
      if (message.due().isAfter(now)) {
        return new IdVerdict.Pending(message.subject().id());
      }
    }
    if (messages.isEmpty()) {
      return selector.messageId().flatMap(this::ofUnseen).orElse(new IdVerdict.Unknown());
    }
    IndexedMessage latest =
        selector.due() == null || active.isEmpty() ? messages.getFirst() : active.getFirst();
    MessageId id = latest.subject().id();
    if (isDefinition(latest)) {
      return new IdVerdict.SeriesEnded(series().map(StoredSeries::lastDue).orElse(now));
    } else if (!isCancelled(latest)) {
      return new IdVerdict.PastDue(id);
    }
    // A replacement would itself be the latest message of the whole id.
    return selector.isWholeId() ? new IdVerdict.Cancelled(id) : followMoves(id);
  }

  /**
   * Judges a message that was not found by its cancel marker. Without the id index, the marker can
   * be the only trace of the message.
   */
  private Optional<IdVerdict> ofUnseen(MessageId id) {
    return withdrawals
        .markers()
        .latestCancel(selector.topic(), id)
        .filter(cancel -> cancel.matches(id.due()))
        .map(cancel -> followMoves(new MessageId(id.delayId(), cancel.due())));
  }

  /** Follows a cancelled message to its last replacement. */
  private IdVerdict followMoves(MessageId id) {
    Set<CancelCause.Replacement> seen = new HashSet<>();
    Deadline deadline = Deadline.after(MAX_FOLLOW_TIME);
    IdVerdict step = afterCancel(id, Optional.empty());
    while (step instanceof IdVerdict.Moved(var from, var next)) {
      if (!seen.add(next)) {
        step = undecided(from, NO_REQUEST);
      } else if (!hasMarker(new CancelKey(selector.topic(), next.id()), next.position())) {
        // A message that was moved back to this time is in SQS, which cannot be searched.
        return next.id().equals(id) ? new IdVerdict.Unknown() : new IdVerdict.Moved(id, next);
      } else if (deadline.hasPassed()) {
        step = undecided(next.id(), MOVES_TIMED_OUT);
      } else {
        step = byRequest(next.id(), next.position());
      }
    }
    return step instanceof IdVerdict.CancelledOrMoved(_, String warning)
        ? new IdVerdict.CancelledOrMoved(id, warning)
        : step;
  }

  /**
   * Says whether a cancelled message was moved, and looks no further than its first replacement.
   *
   * @param position empty for the latest record with this id and due time
   */
  public IdVerdict afterCancel(MessageId cancelled, Optional<RecordPosition> position) {
    return byRequest(
        cancelled,
        position.or(() ->
            messages.stream()
                .filter(each -> each.subject().id().equals(cancelled))
                .findFirst()
                .map(IndexedMessage::position)));
  }

  private IdVerdict byRequest(MessageId id, Optional<RecordPosition> position) {
    try {
      return switch (causes.find(new CancelKey(selector.topic(), id), position).orElse(null)) {
        case CancelCause.Cancel _ -> new IdVerdict.Cancelled(id);
        case CancelCause.Replacement next -> new IdVerdict.Moved(id, next);
        case null -> undecided(id, NO_REQUEST);
      };
    } catch (ConfigurationException | ServiceUnavailableException e) {
      return undecided(id, "Reading the request that cancelled it failed: " + e.getMessage());
    }
  }

  private static IdVerdict undecided(MessageId id, String reason) {
    return new IdVerdict.CancelledOrMoved(
        id,
        "The message that was due at %s may have been moved to another time. %s"
            .formatted(id.due(), reason));
  }

  private boolean hasMarker(CancelKey subject, Optional<RecordPosition> position) {
    return position.isPresent()
        ? isCancelled(new IndexedMessage(subject, position.get()))
        : !withdrawals.markers().markersOf(subject, position).isEmpty();
  }
}
