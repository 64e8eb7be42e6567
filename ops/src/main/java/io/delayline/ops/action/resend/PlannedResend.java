package io.delayline.ops.action.resend;

import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How one dead letter is resent.
 *
 * @param upTo the position up to which it may cancel messages; empty if that is unknown
 * @param timestamp the timestamp of the original, if it is known
 * @param withdrawals one for each of its messages, in their order; none for a cancel
 */
record PlannedResend(
    DeadLetterMetadata letter,
    Optional<RecordPosition> upTo,
    Optional<Instant> timestamp,
    List<Withdrawal> withdrawals) {

  /** Returns whether the dead letter has messages, and all are withdrawn. */
  boolean isWithdrawn() {
    return !withdrawals.isEmpty()
        && withdrawals.stream().allMatch(Withdrawal.Found.class::isInstance);
  }

  boolean isWithdrawn(int message) {
    return message < withdrawals.size() && withdrawals.get(message) instanceof Withdrawal.Found;
  }
}
