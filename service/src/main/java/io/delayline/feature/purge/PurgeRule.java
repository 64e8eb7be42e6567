package io.delayline.feature.purge;

import java.time.Instant;

/**
 * Selects the messages for one target whose record timestamp is in a range.
 *
 * @param writtenFrom inclusive
 * @param writtenTo inclusive
 * @param createdAt when an operator stored the rule
 * @param expiresAt later than the due time of every message that waited when the rule was stored
 */
public record PurgeRule(
    String id,
    String target,
    Instant writtenFrom,
    Instant writtenTo,
    Instant createdAt,
    Instant expiresAt) {

  /** Compares the expiry with the due time, so that the answer does not depend on a clock. */
  public boolean covers(String topic, Instant written, Instant due) {
    return !written.isAfter(writtenTo)
        && !written.isBefore(writtenFrom)
        && target.equals(topic)
        && due.isBefore(expiresAt);
  }

  /** Returns this rule as it is kept after an undo at this time, or after its expiry. */
  public PurgeRule endedAt(Instant time) {
    return time.isBefore(expiresAt)
        ? new PurgeRule(id, target, writtenFrom, writtenTo, createdAt, time)
        : this;
  }
}
