package io.delayline.ops.recovery.context;

import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.GroupCommit;
import io.delayline.ops.source.PartitionRange;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Where intake continues after a recovery: at the group's commits, or where the recovery sets those
 * that have expired. Kafka cannot tell expired offsets from those that were never committed. Both
 * count as expired until {@link #markUnread} says otherwise. Any thread may ask, but none while a
 * method changes the offsets.
 */
public final class RecoveryOffsets {
  private final Cluster cluster;
  private final Collection<String> topics;
  private final Instant damagedAt;
  private final Map<String, FormerOffsets> former;
  private Map<SourcePartition, PartitionRange> ranges = Map.of();
  private Map<SourcePartition, GroupCommit> commits = Map.of();

  /** The offsets that the recovery sets. */
  private final Map<SourcePartition, Long> expired = new HashMap<>();

  /** The partitions that the table shows to have unread records from before the damage. */
  private final Set<SourcePartition> behind = new HashSet<>();

  /**
   * Reads nothing yet.
   *
   * @param damagedAt where expired offsets are set
   * @param former the topics without offsets in which the table shows that the group has had some
   */
  public RecoveryOffsets(
      Cluster cluster,
      Collection<String> delayTopics,
      Instant damagedAt,
      Map<String, FormerOffsets> former) {
    this.cluster = cluster;
    this.topics = delayTopics;
    this.damagedAt = damagedAt;
    this.former = former;
  }

  /** Reads the committed offsets and the end offsets, to which the other methods refer. */
  public void read() {
    commits = cluster.commits(); // Those of any topic can show that a replica has run.
    List<PartitionRange> all = cluster.ranges(topics);
    ranges = all.stream().collect(Collectors.toMap(PartitionRange::partition, range -> range));
    expired.clear();
    behind.clear();
    boolean hasOffsets = ranges.keySet().stream().anyMatch(commits::containsKey);
    for (String topic : topics) {
      Optional<FormerOffsets> known = Optional.ofNullable(former.get(topic));
      List<PartitionRange> lacking =
          all.stream()
              .filter(range -> range.partition().topic().equals(topic))
              .filter(range -> !commits.containsKey(range.partition()))
              .toList();
      if (lacking.stream().anyMatch(range -> range.end() > 0)
          && (!hasOffsets || known.filter(it -> it.isHeldSince(damagedAt)).isPresent())) {
        expire(lacking, known);
      }
    }
  }

  private void expire(List<PartitionRange> ofOneTopic, Optional<FormerOffsets> known) {
    Instant readUntil = known.map(it -> it.readUntil(damagedAt)).orElse(damagedAt);
    for (PartitionRange range : ofOneTopic) {
      SourcePartition partition = range.partition();
      boolean isUnread =
          known.filter(it -> it.hadNotBegun(partition.partition(), damagedAt)).isPresent();
      expired.put(partition, isUnread ? range.begin() : range.end());
      if (isUnread || readUntil.isBefore(damagedAt)) {
        behind.add(partition);
      }
    }
    // The end offsets were read first, so a record that is written meanwhile is not skipped.
    cluster
        .firstSince(ofOneTopic.stream().map(PartitionRange::partition).toList(), readUntil)
        .forEach(
            (partition, first) -> expired.merge(partition, first.origin().offset(), Math::min));
  }

  /** Returns the topics that count as expired, although the table knows of no offsets in them. */
  public Set<String> presumedExpired() {
    return expired.keySet().stream()
        .map(SourcePartition::topic)
        .filter(topic -> !former.containsKey(topic))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Leaves a topic without offsets, so that the replicas read it from its beginning. */
  public void markUnread(String topic) {
    expired.keySet().removeIf(partition -> partition.topic().equals(topic));
  }

  /** Whether the table shows that a partition has unread records from before the damage. */
  public boolean isBehind(SourcePartition partition) {
    return behind.contains(partition);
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
