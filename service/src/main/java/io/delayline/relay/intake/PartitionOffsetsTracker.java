package io.delayline.relay.intake;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes the committable {@link PartitionOffsets} of one partition. Deferrable records and the
 * others each arrive in offset order, but the others may be far ahead. A deferrable record that the
 * read-ahead handles counts among the others. Not thread-safe.
 */
final class PartitionOffsetsTracker {
  private final CommitTracker deferrable = new CommitTracker();
  private final CommitTracker others = new CommitTracker();
  private final OvertakingRanges overtaking = new OvertakingRanges();

  /** What the previous owner settled. The next one must learn it too. */
  private SettledRanges inherited = SettledRanges.NONE;

  /** Returns whether the group's consumer had already passed this offset. */
  boolean hasPassed(long offset) {
    return deferrable.hasPassed(offset);
  }

  void markPolled(long offset, boolean isDeferrable) {
    // An unreadable record is polled even if the read-ahead has passed it.
    (isDeferrable || others.hasPassed(offset) ? deferrable : others).markPolled(offset);
    overtaking.onPolled(offset);
    advance(PartitionOffsets.at(offset + 1));
  }

  /** Returns whether polling must skip an offset, because the read-ahead has handled its record. */
  boolean hasOvertaken(long offset) {
    return !hasPassed(offset) && overtaking.contains(offset);
  }

  boolean mayOvertake(String target) {
    return overtaking.admits(target, deferrable.position());
  }

  /** Notes a deferrable record that the read-ahead has reached, and whether it handles it. */
  void markDeferrable(String target, long offset, boolean overtakes) {
    if (overtakes) {
      overtaking.add(offset);
    } else {
      overtaking.defer(target, offset);
    }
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

  /** Returns the offset to commit, or -1 until a position is known. */
  long firstUnsettled() {
    return Math.min(others.committable().orElse(-1), deferrable.committable().orElse(-1));
  }

  /**
   * Returns the offsets to commit, or empty until a position is known. Includes the settled ranges
   * inherited from the previous owner, because a commit without them would erase them.
   */
  Optional<PartitionOffsets> committable() {
    long next = firstUnsettled();
    if (next < 0) {
      return Optional.empty();
    }
    var to = new PartitionOffsets(next, others.committable().orElseThrow());
    var own = new SettledRanges(overtaking.settled(to.readAhead(), List.of()), List.of());
    SettledRanges settled = inherited.end() > next ? inherited : SettledRanges.NONE;
    return Optional.of(
        new PartitionOffsets(
            next, to.readAhead(), own.end() > next ? own.union(settled, to).fitted() : settled));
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
    List<Long> unsettled =
        others.polled().entrySet().stream()
            .filter(each -> !each.getValue())
            .map(Map.Entry::getKey)
            .toList();
    var overtaken = new SettledRanges(overtaking.settled(Long.MAX_VALUE, unsettled), List.of());
    return committable()
        .map(to ->
            new PartitionOffsets(
                to.next(), to.readAhead(), own.union(overtaken, to).union(inherited, to).fitted()));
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
    overtaking.markCommitted(offsets.next());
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
