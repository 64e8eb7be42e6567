package io.delayline.ops.recovery.context;

import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.topic.GroupOffsets;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.GroupCommit;
import io.delayline.ops.source.PartitionRange;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Where intake continues after a recovery: at the group's commits, or where the recovery sets those
 * that have expired. Any thread may ask, but none while {@link #read} or {@link #raiseExpired}
 * runs.
 */
public final class RecoveryOffsets {
  private final Cluster cluster;
  private final Collection<String> topics;
  private final Instant damagedAt;
  private final Set<String> heldTopics;
  private Map<SourcePartition, PartitionRange> ranges = Map.of();
  private Map<SourcePartition, GroupCommit> commits = Map.of();

  /** The offsets that the recovery sets. */
  private final Map<SourcePartition, Long> expired = new HashMap<>();

  /**
   * Reads nothing yet.
   *
   * @param damagedAt where expired offsets are set
   * @param heldTopics the topics whose offsets have expired, even if the group has some in others
   */
  public RecoveryOffsets(
      Cluster cluster, Collection<String> delayTopics, Instant damagedAt, Set<String> heldTopics) {
    this.cluster = cluster;
    this.topics = delayTopics;
    this.damagedAt = damagedAt;
    this.heldTopics = heldTopics;
  }

  /** Reads the committed offsets and the end offsets, to which the other methods refer. */
  public void read() {
    GroupOffsets group = GroupOffsets.read(cluster, topics);
    ranges = group.ranges();
    commits = cluster.commits(); // Those of any topic can show that a replica has run.
    expired.clear();
    ranges.values().stream()
        .filter(range -> !group.commits().containsKey(range.partition()))
        .filter(
            range -> group.commits().isEmpty() || heldTopics.contains(range.partition().topic()))
        .forEach(range -> expired.put(range.partition(), range.end()));
    if (haveExpired()) {
      // The end offsets were read first, so a record that is written meanwhile is not skipped.
      cluster
          .firstSince(List.copyOf(expired.keySet()), damagedAt)
          .forEach(
              (partition, first) -> expired.merge(partition, first.origin().offset(), Math::min));
    }
  }

  /** Whether the group has committed other offsets since {@link #read}. */
  public boolean haveMoved() {
    return !cluster.commits().equals(commits);
  }

  /** Whether this record of a delay topic was written after {@link #read}. */
  public boolean isNew(SourceRecord record) {
    PartitionRange range = ranges.get(SourcePartition.of(record.origin()));
    return range == null || record.origin().offset() >= range.end();
  }

  /**
   * Returns the time since which the latest offset commits rule out an irregular record. Empty
   * unless every commit carries such a time, and has passed every record that is not {@linkplain
   * #isNew new}.
   */
  public Optional<Instant> regularSince() {
    Map<SourcePartition, GroupCommit> latest = cluster.commits();
    Instant since =
        ranges.values().stream()
            .filter(range -> range.end() > 0)
            .map(range ->
                Optional.ofNullable(latest.get(range.partition()))
                    .filter(commit -> commit.offsets().next() >= range.end())
                    .flatMap(GroupCommit::regularSince)
                    .orElse(Instant.MAX))
            .max(Comparator.naturalOrder())
            .orElse(Instant.EPOCH);
    return Optional.of(since).filter(Instant.MAX::isAfter);
  }

  /**
   * Whether the next replica skips this record of a delay topic. Trusts metadata that a replica
   * might ignore, which can only cause a duplicate.
   */
  public boolean isSettled(SourceRecord record) {
    SourcePartition partition = SourcePartition.of(record.origin());
    Long restored = expired.get(partition);
    GroupCommit commit = commits.get(partition);
    return restored != null
        ? record.origin().offset() < restored
        : commit != null && commit.hasSettled(record);
  }

  /**
   * Whether the group has lost the offsets of a topic. Its records before the damage then count as
   * settled, and {@link #commitExpired} makes that true.
   */
  public boolean haveExpired() {
    return !expired.isEmpty();
  }

  /** Lets the records before this offset count as settled too, if its offset has expired. */
  public void raiseExpired(SourcePartition partition, long offset) {
    expired.computeIfPresent(partition, (_, earlier) -> Math.max(earlier, offset));
  }

  public void commitExpired() {
    cluster.commit(Map.copyOf(expired));
  }
}
