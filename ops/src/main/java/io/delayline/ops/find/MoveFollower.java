package io.delayline.ops.find;

import io.delayline.model.MessageId;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reports a cancelled message as moved if a replacement has cancelled it, and adds the replacements
 * that the result does not have yet.
 *
 * @param search finds the state of a replacement
 */
record MoveFollower(IdState state, Function<CancelCause.Replacement, FindResult> search) {

  /** Bounds the output for a message that was moved again and again. The last move is shown. */
  private static final int MAX_ADDED = 10;

  FindResult apply(FindResult result) {
    List<MessageStatus> listed = result.messages();
    List<MessageStatus> messages = new ArrayList<>(listed);
    Set<FindWarning> warnings = new LinkedHashSet<>(result.warnings());
    for (int i = 0; i < listed.size(); i++) {
      MessageStatus status = listed.get(i);
      if (status.state() != MessageState.CANCELLED) {
        continue;
      }
      IdState.Moves moves =
          state.movesOf(idOf(status), positionOf(status), next -> find(messages, next).isPresent());
      moves.warning().map(FindWarning::of).ifPresent(warnings::add);
      List<CancelCause.Replacement> chain = moves.replacements();
      if (!chain.isEmpty()) {
        messages.set(i, moved(status, chain.getFirst(), add(chain, messages, warnings)));
      }
    }
    return FindResult.of(messages, warnings);
  }

  /** Adds the replacements to the messages, and returns the state of the first. */
  private MessageState add(
      List<CancelCause.Replacement> chain,
      List<MessageStatus> messages,
      Set<FindWarning> warnings) {
    Optional<MessageStatus> listed = find(messages, chain.getLast());
    MessageStatus last = listed.orElseGet(() -> locate(chain.getLast(), warnings));
    for (int i = 0; i < Math.min(chain.size(), MAX_ADDED) - 1; i++) {
      MessageState next = i + 2 == chain.size() ? last.state() : MessageState.MOVED;
      messages.add(moved(locate(chain.get(i), warnings), chain.get(i + 1), next));
    }
    if (chain.size() > MAX_ADDED) {
      warnings.add(
          FindWarning.of(
              "The message was moved %d times. Not all moves are shown.".formatted(chain.size())));
    }
    if (listed.isEmpty()) {
      messages.add(last);
    }
    return chain.size() == 1 ? last.state() : MessageState.MOVED;
  }

  private MessageStatus locate(CancelCause.Replacement replacement, Set<FindWarning> warnings) {
    FindResult found = search.apply(replacement);
    warnings.addAll(found.warnings());
    return found.messages().getFirst();
  }

  /**
   * Finds a replacement among the listed messages. Positions are compared too, because a message
   * that was moved back has the same due time as its cancelled original.
   */
  private static Optional<MessageStatus> find(
      List<MessageStatus> messages, CancelCause.Replacement wanted) {
    return messages.reversed().stream()
        .filter(status ->
            wanted.id().due().equals(status.due()) && wanted.id().delayId().equals(status.id()))
        .filter(status ->
            status.state() != MessageState.CANCELLED
                || positionOf(status).equals(wanted.position()))
        .findFirst();
  }

  private static MessageStatus moved(
      MessageStatus status, CancelCause.Replacement to, MessageState next) {
    return status.with(new MessageSearchEvidence.Moved(to.id().due(), next, unseenDue(status)));
  }

  private static MessageId idOf(MessageStatus status) {
    return new MessageId(
        Objects.requireNonNull(status.id()),
        Objects.requireNonNullElse(unseenDue(status), Objects.requireNonNull(status.due())));
  }

  private static @Nullable Instant unseenDue(MessageStatus status) {
    return status.evidence() instanceof MessageSearchEvidence.CancelledUpTo(_, var named)
        ? named
        : null;
  }

  private static Optional<RecordPosition> positionOf(MessageStatus status) {
    return status.evidence() instanceof MessageSearchEvidence.RecordCancelled(var at, var written)
        ? Optional.of(new RecordPosition(written, at))
        : Optional.empty();
  }
}
