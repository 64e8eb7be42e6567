package io.delayline.ops.find;

import io.delayline.marker.CancelKey;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * Reports a cancelled message as moved if a replacement has cancelled it, and adds the replacement.
 *
 * @param search finds the state of a replacement
 */
record MoveFollower(
    CancelCauseLookup causes, BiFunction<CancelKey, Optional<RecordPosition>, FindResult> search) {

  /** Bounds the calls for a message that was moved again and again. */
  private static final int MAX_ADDED = 10;

  FindResult apply(FindResult result) {
    List<MessageStatus> messages = new ArrayList<>(result.messages());
    Set<String> warnings = new LinkedHashSet<>(result.warnings());
    for (int i = 0; i < messages.size(); i++) {
      MessageStatus status = messages.get(i);
      if (status.state() == MessageState.CANCELLED
          && causeOf(status, warnings) instanceof CancelCause.Replacement(var due, var position)) {
        Instant unseenDue =
            status.evidence() instanceof MessageSearchEvidence.CancelledUpTo(_, var named)
                ? named
                : null;
        messages.set(i, status.with(new MessageSearchEvidence.Moved(due, null, unseenDue)));
        warnings.remove(MessageSearch.PRODUCED_AGAIN); // It would be taken for the replacement.
        if (replacement(messages, i).isEmpty()
            && messages.size() < result.messages().size() + MAX_ADDED) {
          FindResult added = search.apply(keyOf(status, due), position);
          messages.addAll(added.messages());
          warnings.addAll(added.warnings());
        }
      }
    }
    return FindResult.of(
        IntStream.range(0, messages.size()).mapToObj(i -> withMovedState(messages, i)).toList(),
        warnings);
  }

  private CancelCause causeOf(MessageStatus cancelled, Set<String> warnings) {
    Instant due = Objects.requireNonNull(cancelled.due());
    Optional<RecordPosition> position = Optional.empty();
    if (cancelled.evidence()
        instanceof MessageSearchEvidence.RecordCancelled(var at, var written)) {
      position = Optional.of(new RecordPosition(written, at));
    } else if (cancelled.evidence() instanceof MessageSearchEvidence.CancelledUpTo(_, var named)
        && named != null) {
      due = named;
    }
    String reason = "The request that cancelled it was not found.";
    try {
      Optional<CancelCause> cause = causes.find(keyOf(cancelled, due), position);
      if (cause.isPresent()) {
        return cause.get();
      }
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      reason = "Reading the request that cancelled it failed: " + e.getMessage();
    }
    warnings.add(
        "The message that was due at %s may have been moved to another time. %s"
            .formatted(due, reason));
    return new CancelCause.Cancel();
  }

  private static CancelKey keyOf(MessageStatus status, Instant due) {
    String id = Objects.requireNonNull(status.id());
    return new CancelKey(Objects.requireNonNull(status.topic()), new MessageId(id, due));
  }

  private static MessageStatus withMovedState(List<MessageStatus> messages, int index) {
    MessageStatus status = messages.get(index);
    if (status.evidence() instanceof MessageSearchEvidence.Moved(var to, _, var exactDue)) {
      MessageState state = replacement(messages, index).map(MessageStatus::state).orElse(null);
      return status.with(new MessageSearchEvidence.Moved(to, state, exactDue));
    }
    return status;
  }

  /**
   * Finds the replacement of the message at this index. Searches backwards first, because a list of
   * an id's messages has the replacement just before the message that it replaces.
   */
  private static Optional<MessageStatus> replacement(List<MessageStatus> messages, int index) {
    Instant due = ((MessageSearchEvidence.Moved) messages.get(index).evidence()).movedTo();
    return Stream.concat(
            messages.subList(0, index).reversed().stream(), messages.stream().skip(index + 1L))
        .filter(other -> due.equals(other.due()))
        .findFirst();
  }
}
