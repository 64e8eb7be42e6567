package io.delayline.ops.recovery.context;

import io.delayline.feature.journal.JournalEntry.SavedOffsets;
import java.time.Instant;
import java.util.Optional;

/**
 * What the table knows of a delay topic in which the group has had offsets, and now has none.
 *
 * @param lostAfter when the group last read the topic, if a replica has found the offsets lost
 * @param saved the replicas' last copy of the offsets
 */
public record FormerOffsets(Optional<Instant> lostAfter, Optional<SavedOffsets> saved) {
  /** Whether the replicas hold the topic, and still read it at this time. */
  boolean isHeldSince(Instant time) {
    return lostAfter.filter(stop -> !time.isAfter(stop)).isPresent();
  }

  /** Returns the time of the damage, or else the earlier time at which the group stopped. */
  Instant readUntil(Instant damagedAt) {
    return lostAfter.filter(damagedAt::isAfter).orElse(damagedAt);
  }

  /** Whether the group had no offset in a partition yet. A copy from long before cannot tell. */
  boolean hadNotBegun(int partition, Instant damagedAt) {
    return saved
        .filter(copy -> !copy.at().isBefore(readUntil(damagedAt).minus(RecoveryContext.MARGIN)))
        .filter(copy -> !copy.partitions().containsKey(partition))
        .isPresent();
  }
}
