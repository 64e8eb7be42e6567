package io.delayline.ops.recovery.survey;

import io.delayline.codec.WaitingDeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.source.table.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks for proof that a message must not be delivered again. Thread-safe. */
final class MessageEvidence {
  /** What the evidence shows of a single message that is not stored. */
  enum Verdict {
    /** The message was delivered, rejected or cancelled, or it was due before the cutoff. */
    FINISHED,
    MISSING,
    /** The message is not in its target, but the target may have deleted it after its delivery. */
    UNVERIFIED,
    /** The message and its chunks are missing. */
    WITHOUT_CONTENT
  }

  private final SearchScope scope;
  private final RecoveryContext context;
  private final RowContents contents;
  private final PastResults results;
  private final List<Withdrawals> cancels;

  MessageEvidence(
      RecoveryContext context,
      Optional<Table> table,
      SearchScope scope,
      RowContents contents,
      PastResults results) {
    this.context = context;
    this.scope = scope;
    this.contents = contents;
    this.results = results;
    this.cancels =
        Stream.concat(table.stream(), context.copy().stream()).map(context::withdrawals).toList();
  }

  /**
   * @param earlier the message with each earlier due time that a replica may have given it
   */
  Verdict judge(DelayedMessage message, List<DelayedMessage> earlier) {
    if (WaitingDeadLetter.is(message)) {
      return results.wasNeverDeadLetter(message.source()) ? Verdict.MISSING : Verdict.FINISHED;
    }
    if (!context.isAfterCutoff(message)) {
      return Verdict.FINISHED;
    }
    List<DelayedMessage> forms = Stream.concat(Stream.of(message), earlier.stream()).toList();
    if (forms.stream().anyMatch(results::wasDelivered)) {
      return Verdict.FINISHED;
    }
    Optional<DelayedMessage> whole = contents.withPayload(message);
    // A full comparison normally uses the markers from its scan, because lookups would keep the
    // stopped replicas waiting.
    boolean looksUp = !earlier.isEmpty() || whole.isEmpty() || scope instanceof SearchScope.Running;
    if (looksUp && forms.stream().anyMatch(this::isCancelled)) {
      return Verdict.FINISHED;
    }
    if (whole.isEmpty()) {
      return results.hasDeadLetterAt(message.source().origin())
          ? Verdict.FINISHED
          : Verdict.WITHOUT_CONTENT;
    }
    if (results.isDeadLetter(whole.get().source())) {
      return Verdict.FINISHED;
    }
    return forms.stream().anyMatch(results::isUnverifiable) ? Verdict.UNVERIFIED : Verdict.MISSING;
  }

  boolean isCancelled(DelayedMessage message) {
    return cancels.stream().anyMatch(table -> table.isKnownCancelled(message));
  }
}
