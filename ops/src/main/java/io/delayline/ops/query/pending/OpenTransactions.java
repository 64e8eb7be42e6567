package io.delayline.ops.query.pending;

import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.topic.IntakeWait;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.Scan;
import io.delayline.ops.source.TopicReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Waits for the open transactions that may hide records of a listing.
 *
 * <p>An uncommitted record is not yet a message. A record that another producer has written behind
 * it is one, although no replica can read it yet. Kafka does not tell a reader which is which,
 * except that the first hidden record begins the transaction. So every later one counts, if the
 * listing would use it.
 *
 * @param limit how long to wait in all
 */
record OpenTransactions(PendingSources sources, PendingFilter filter, Duration limit) {
  private static final Duration INTERVAL = Duration.ofMillis(400);

  /** Returns the topics that still hide such records at the end. */
  List<String> await(Consumer<String> progress) {
    Deadline deadline = Deadline.after(limit, sources.host());
    var topics = sources.config().topics().delayTopics();
    List<PartitionRange> atStart = sources.cluster().ranges(topics);
    List<String> hiding =
        atStart.stream()
            .filter(OpenTransactions::hasRecordsBehind)
            .map(range -> range.partition().topic())
            .distinct()
            .filter(topic -> hidesWantedRecord(topic, atStart))
            .toList();
    if (hiding.isEmpty()) {
      return hiding;
    }
    progress.accept("waiting for a producer's transaction in " + String.join(", ", hiding));
    while (!hiding.isEmpty() && !deadline.hasPassed()) {
      Deadline.after(INTERVAL, sources.host()).await();
      hiding = stillHiding(atStart, sources.cluster().ranges(hiding));
    }
    if (hiding.isEmpty()) {
      // The replicas must apply the cancels among the records.
      Duration time = SearchRange.min(limit, TopicSearch.INTAKE_TIME);
      new IntakeWait(sources.cluster(), topics, sources.host()).await(time, time, progress);
    }
    return hiding;
  }

  private static boolean hasRecordsBehind(PartitionRange range) {
    return range.stableEnd() + 1 < range.end();
  }

  /** Also returns true if there are too many hidden records to read in time. */
  private boolean hidesWantedRecord(String topic, List<PartitionRange> ranges) {
    Map<SourcePartition, Long> starts = new HashMap<>();
    ranges.forEach(
        range -> starts.put(range.partition(), Math.min(range.stableEnd() + 1, range.end())));
    Map<SourcePartition, Long> ends = new HashMap<>();
    ranges.forEach(range -> ends.put(range.partition(), range.end()));
    Instant dueBefore = filter.end(sources.wall().instant().plus(limit));
    try (TopicReader reader = sources.cluster().uncommittedReader()) {
      return !reader.scan(
          Scan.of(topic).from(starts).within(limit),
          record ->
              record.origin().offset() >= ends.getOrDefault(SourcePartition.of(record.origin()), 0L)
                  || !isWanted(record, dueBefore));
    }
  }

  private boolean isWanted(SourceRecord record, Instant dueBefore) {
    var decoded = sources.settings().decode(record);
    return TopicSearch.requestTarget(decoded).filter(filter::hasTopic).isPresent()
        || decoded
            .messageToDeliver()
            .filter(message -> filter.hasTopic(message.target().topic()) && filter.hasKey(record))
            .filter(message -> message.due().isBefore(dueBefore))
            .isPresent();
  }

  /** A transaction that has begun since the start hides nothing that the listing must have. */
  private static List<String> stillHiding(List<PartitionRange> atStart, List<PartitionRange> now) {
    Map<SourcePartition, Long> stableEnds = new HashMap<>();
    now.forEach(range -> stableEnds.put(range.partition(), range.stableEnd()));
    return atStart.stream()
        .filter(OpenTransactions::hasRecordsBehind)
        .filter(range -> stableEnds.getOrDefault(range.partition(), range.end()) + 1 < range.end())
        .map(range -> range.partition().topic())
        .distinct()
        .toList();
  }
}
