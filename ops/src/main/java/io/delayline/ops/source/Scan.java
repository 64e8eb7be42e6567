package io.delayline.ops.source;

import io.delayline.model.SourcePartition;
import io.delayline.ops.base.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The records that a scan visits. It ends at the offsets that a topic has when it reaches it.
 *
 * @param since the timestamp to seek to in partitions that {@code offsets} omits; empty for their
 *     beginning
 * @param ends unless empty, the only partitions to read, each with its exclusive end
 * @param newestOffsets the most offsets to read at the end of each partition
 * @param timeLimit for each topic, and counted from its first record, so that a slow connection
 *     still yields a result
 */
public record Scan(
    List<String> topics,
    Optional<Instant> since,
    Map<SourcePartition, Long> offsets,
    Map<SourcePartition, Long> ends,
    long newestOffsets,
    Duration timeLimit) {

  /** All records of the topics. */
  public static Scan of(Collection<String> topics) {
    return new Scan(
        List.copyOf(topics),
        Optional.empty(),
        Map.of(),
        Map.of(),
        Long.MAX_VALUE,
        Deadline.UNLIMITED);
  }

  public static Scan of(String topic) {
    return of(List.of(topic));
  }

  public Scan since(Instant time) {
    return since(Optional.of(time));
  }

  public Scan since(Optional<Instant> time) {
    return new Scan(topics, time, offsets, ends, newestOffsets, timeLimit);
  }

  public Scan from(Map<SourcePartition, Long> first) {
    return new Scan(topics, since, Map.copyOf(first), ends, newestOffsets, timeLimit);
  }

  public Scan until(Map<SourcePartition, Long> exclusive) {
    return new Scan(topics, since, offsets, Map.copyOf(exclusive), newestOffsets, timeLimit);
  }

  /** Returns the offset before which a partition is read; 0 if it is left out. */
  long endOf(SourcePartition partition) {
    return ends.isEmpty() ? Long.MAX_VALUE : ends.getOrDefault(partition, 0L);
  }

  public Scan newest(long count) {
    return new Scan(topics, since, offsets, ends, count, timeLimit);
  }

  public Scan within(Duration limit) {
    return new Scan(topics, since, offsets, ends, newestOffsets, limit);
  }
}
