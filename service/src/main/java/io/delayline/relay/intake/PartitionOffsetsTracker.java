package io.delayline.relay.intake;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes the committable {@link PartitionOffsets} of one partition. Deferrable records and the
 * others each arrive in offset order, but the others may be far ahead. Not thread-safe.
 */
final class PartitionOffsetsTracker {
  private final CommitTracker deferrable = new CommitTracker();
  private final CommitTracker others = new CommitTracker();

  /** What the previous owner settled. The next one must learn it too. */
  private SettledRanges inherited = SettledRanges.NONE;

  /** Returns whether the group's consumer had already passed this offset. */
  boolean hasPassed(long offset) {
    return deferrable.hasPassed(offset);
  }

  void markPolled(long offset, boolean isDeferrable) {
    // An unreadable record is polled even if the read-ahead has passed it.
    (isDeferrable || others.hasPassed(offset) ? deferrable : others).markPolled(offset);
    advance(PartitionOffsets.at(offset + 1));
  }

  void markReadAhead(long offset) {
    others.markPolled(offset);
  }

  void markSettled(long offset) {
    deferrable.markSettled(offset);
    others.markSettled(offset);
  }

  void advance(PartitionOffsets positions) {
    deferrable.advance(positions.next());
    others.advance(positions.readAhead());
    inherited = positions.settled().end() > 0 ? positions.settled() : inherited;
  }

  /**
   * Returns the offsets to commit, or empty until a position is known. Includes the settled ranges
   * inherited from the previous owner, because a commit without them would erase them.
   */
  Optional<PartitionOffsets> committable() {
    long readAhead = others.committable().orElse(-1);
    long next = Math.min(readAhead, deferrable.committable().orElse(-1));
    SettledRanges settled = inherited.end() > next ? inherited : SettledRanges.NONE;
    return next < 0
        ? Optional.empty()
        : Optional.of(new PartitionOffsets(next, readAhead, settled));
  }

  /** Like {@link #committable}, with the settled records beyond those offsets. */
  Optional<PartitionOffsets> handOver() {
    long position = deferrable.position();
    var polled = new TreeMap<>(deferrable.polled());
    others
        .polled()
        .headMap(position)
        .forEach((offset, settled) -> polled.merge(offset, settled, Boolean::logicalAnd));
    var own = new SettledRanges(ranges(polled), ranges(others.polled().tailMap(position)));
    return committable()
        .map(to ->
            new PartitionOffsets(to.next(), to.readAhead(), own.union(inherited, to).fitted()));
  }

  /** Joins consecutive settled records. An offset between them has no record left to handle. */
  private static List<Long> ranges(SortedMap<Long, Boolean> polled) {
    List<Long> bounds = new ArrayList<>();
    boolean inRange = false;
    for (var record : polled.entrySet()) {
      if (record.getValue() && inRange) {
        bounds.set(bounds.size() - 1, record.getKey() + 1);
      } else if (record.getValue()) {
        bounds.addAll(List.of(record.getKey(), record.getKey() + 1));
      }
      inRange = record.getValue();
    }
    return bounds;
  }

  void markCommitted(PartitionOffsets offsets) {
    deferrable.markCommitted(offsets.settled().polled());
    others.markCommitted(offsets.settled().polled());
    others.markCommitted(offsets.settled().readAhead());
    deferrable.markCommitted(offsets.next());
    others.markCommitted(offsets.readAhead());
  }

  /** Returns the next offsets to read. */
  PartitionOffsets positions() {
    return new PartitionOffsets(deferrable.position(), others.position());
  }

  /** Returns whether the group's consumer has yet to reach the read-ahead position. */
  boolean isReadAhead() {
    return others.position() > deferrable.position();
  }

  boolean hasUncommittedDeferrable() {
    return deferrable.uncommitted() > 0;
  }

  int uncommitted() {
    return deferrable.uncommitted() + others.uncommitted();
  }

  int settledUncommitted() {
    return deferrable.settledUncommitted() + others.settledUncommitted();
  }
}
