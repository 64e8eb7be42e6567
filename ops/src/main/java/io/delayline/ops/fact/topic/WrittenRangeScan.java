package io.delayline.ops.fact.topic;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.Scan;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads the messages of a purge's range from the delay topics, which costs no AWS call. Producers
 * choose the timestamps, so the scan continues past the range while it has time.
 */
public record WrittenRangeScan(Cluster cluster, SettingsTimeline settings, InstantSource wall) {
  /**
   * How much of the range a scan has seen.
   *
   * @param complete whether it reached the end of every delay topic
   * @param mayBeDeleted whether retention may have deleted records of the range
   * @param offsets the number of offsets in the range, for all targets; 0 for a complete scan
   */
  public record ScanCoverage(boolean complete, boolean mayBeDeleted, long offsets) {}

  /** Passes on each valid message in the range, including replacements and retries. */
  public ScanCoverage run(PurgeRange range, Duration time, Consumer<DelayedMessage> sink) {
    return run(range, time, sink, _ -> false);
  }

  /** Also passes on the messages of the target's later records that {@code later} accepts. */
  public ScanCoverage run(
      PurgeRange range,
      Duration time,
      Consumer<DelayedMessage> sink,
      Predicate<SourceRecord> later) {
    Set<String> topics = settings.config().topics().delayTopics();
    var sizes = new PartitionSizes();
    boolean complete =
        cluster.forEach(
            Scan.of(topics).since(range.writtenFrom()).within(time.dividedBy(topics.size())),
            record -> {
              sizes.add(record);
              Instant written = record.timestamp();
              if (range.contains(written)
                  || (written.isAfter(range.writtenTo()) && later.test(record))) {
                settings
                    .decodeAccepted(record)
                    .messageToDeliver()
                    .filter(message -> message.target().topic().equals(range.topic()))
                    .ifPresent(sink);
              }
            });
    List<PartitionRange> ranges = cluster.ranges(topics);
    var retention = new TopicRetention(cluster, wall);
    return new ScanCoverage(
        complete,
        !retention.mayHaveDeletedSince(ranges, range.writtenFrom(), sizes).isEmpty(),
        complete
            ? 0
            : offsetSum(ranges, range.writtenTo().plusMillis(1))
                - offsetSum(ranges, range.writtenFrom()));
  }

  private long offsetSum(List<PartitionRange> ranges, Instant time) {
    Map<SourcePartition, RecordPosition> firsts =
        cluster.firstSince(ranges.stream().map(PartitionRange::partition).toList(), time);
    return ranges.stream()
        .mapToLong(each -> {
          RecordPosition first = firsts.get(each.partition());
          return first == null ? each.end() : first.origin().offset();
        })
        .sum();
  }
}
