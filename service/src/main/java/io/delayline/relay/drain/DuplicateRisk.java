package io.delayline.relay.drain;

/**
 * Whether the unsettled records of a bundle may already exist elsewhere. The risk only rises, in
 * declaration order, and carries over to later leases on the bundle.
 */
enum DuplicateRisk {
  /** Every attempt so far is known to have had no effect. */
  NONE,

  /** A send had an unknown outcome, or another replica has received the bundle. */
  MAYBE_DELIVERED,

  /**
   * Requeueing or parking had an unknown outcome. The bundle is not requeued again, because every
   * attempt during an SQS outage could add another duplicate.
   */
  MAYBE_REQUEUED;

  DuplicateRisk max(DuplicateRisk other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
