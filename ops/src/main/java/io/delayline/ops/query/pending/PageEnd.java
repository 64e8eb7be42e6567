package io.delayline.ops.query.pending;

import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Tells when enough messages precede a position, so that a search can leave it out. To bound its
 * memory, it counts the messages of a large page in groups, each at its latest position.
 */
final class PageEnd {

  private static final long MAX_GROUPS = 10_000;

  private final long groupSize;
  private final long groups;
  private final PriorityQueue<PendingCursor> latestFirst =
      new PriorityQueue<>(Comparator.reverseOrder());
  private PendingCursor latestOfGroup = PendingCursor.FIRST;
  private long added;
  private volatile @Nullable PendingCursor end;

  PageEnd(long messages) {
    this.groupSize = Math.ceilDiv(messages, MAX_GROUPS);
    this.groups = Math.ceilDiv(messages, groupSize);
  }

  synchronized void add(PendingCursor position) {
    latestOfGroup = SearchRange.max(latestOfGroup, position);
    if (++added % groupSize == 0) {
      latestFirst.add(latestOfGroup);
      latestOfGroup = PendingCursor.FIRST;
      if (latestFirst.size() > groups) {
        latestFirst.remove();
      }
      end = latestFirst.size() == groups ? latestFirst.element() : null;
    }
  }

  boolean isBefore(PendingCursor position) {
    PendingCursor known = end;
    return known != null && known.isBefore(position);
  }
}
