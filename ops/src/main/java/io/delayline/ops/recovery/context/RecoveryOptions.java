package io.delayline.ops.recovery.context;

import java.time.Instant;
import java.util.Optional;

/**
 * What the operator has told a recovery.
 *
 * @param damagedUntil the latest time at which a queue may have been purged or deleted
 * @param unverified empty if the operator has not chosen
 * @param heapBytes the most memory that the recovery can use
 */
public record RecoveryOptions(
    Instant damagedAt, Instant damagedUntil, Optional<Unverified> unverified, long heapBytes) {
  /** What happens to an overdue message whose target cannot show whether it was delivered. */
  public enum Unverified {
    RESTORE,
    SKIP
  }
}
