package io.delayline.feature.tier;

import io.delayline.model.SliceReference;
import io.delayline.runtime.Tuning;
import java.util.List;

/**
 * Decides which references share an SQS message. One replica holds all their records in memory.
 * Larger messages give fuller bundles and fewer rows, but more duplicates after a crash.
 *
 * @param maxFootprint the memory that a replica has for slices, in bytes
 * @param messageBytes the delay queue's size limit
 */
public record SliceReferenceBatcher(SliceSchedule schedule, long maxFootprint, int messageBytes) {
  /** An upper bound on the Base64 size of a reference without its filter. */
  private static final int REFERENCE_BYTES = 224;

  /** Whether a further slice may share a message with these. */
  public boolean canJoin(List<SliceReference> joined, SliceReference next) {
    if (joined.isEmpty()) {
      return true;
    }
    SliceReference first = joined.getFirst();
    boolean mixed = schedule.isMixed(first);
    long footprint = next.footprint() + joined.stream().mapToLong(SliceReference::footprint).sum();
    return mixed == schedule.isMixed(next)
        && (mixed || schedule.windowOf(first.firstDue()) == schedule.windowOf(next.firstDue()))
        && joined.size() < Math.min(Tuning.MESSAGE_SLICES, messageBytes / REFERENCE_BYTES)
        && footprint <= (mixed ? maxFootprint : Math.min(maxFootprint, Tuning.WINDOW_FOOTPRINT));
  }
}
