package io.delayline.ops.fact.topic;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.GroupCommit;
import io.delayline.ops.source.PartitionRange;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How far the replicas had read the delay topics at one moment. A record that was read by then is
 * in the table or in SQS, or has left the relay, so take this before reading the table.
 *
 * @param commits omits the partitions whose offset was never committed or has expired
 */
public record GroupOffsets(
    Map<SourcePartition, PartitionRange> ranges, Map<SourcePartition, GroupCommit> commits) {

  public static GroupOffsets read(Cluster cluster, Collection<String> delayTopics) {
    Map<SourcePartition, GroupCommit> commits = new HashMap<>(cluster.commits());
    Map<SourcePartition, PartitionRange> ranges = new LinkedHashMap<>();
    cluster.ranges(delayTopics).forEach(range -> ranges.put(range.partition(), range));
    commits.keySet().retainAll(ranges.keySet());
    return new GroupOffsets(ranges, commits);
  }

  /** Returns the offset at which the next replica begins in each partition. */
  public Map<SourcePartition, Long> unreadFrom() {
    return ranges.keySet().stream().collect(Collectors.toMap(each -> each, this::unreadFrom));
  }

  public long unreadFrom(SourcePartition partition) {
    PartitionRange range = ranges.get(partition);
    GroupCommit commit = commits.get(partition);
    return range == null
        ? 0
        : Math.clamp(commit == null ? 0 : commit.offsets().next(), range.begin(), range.end());
  }

  /** Returns the offset of each partition's first record since a time, or else its end. */
  public Map<SourcePartition, Long> offsetsAt(Cluster cluster, Instant time) {
    Map<SourcePartition, Long> offsets = new HashMap<>();
    ranges.forEach((partition, range) -> offsets.put(partition, range.end()));
    cluster
        .firstSince(ranges.keySet(), time)
        .forEach(
            (partition, first) -> offsets.merge(partition, first.origin().offset(), Math::min));
    return offsets;
  }

  /** Whether the committed offset had not passed this record. It may have been read ahead. */
  public boolean isUnread(RecordOrigin origin) {
    return origin.offset() >= unreadFrom(SourcePartition.of(origin));
  }

  /** Returns an upper bound on the number of unread records in a partition. */
  public long lag(PartitionRange range) {
    return range.end() - unreadFrom(range.partition());
  }
}
