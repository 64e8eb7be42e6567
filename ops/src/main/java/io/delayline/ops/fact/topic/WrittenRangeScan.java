package io.delayline.ops.fact.topic;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.consumer.ConsumerRecordMapper;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.settings.SettingsHistory;
import io.delayline.ops.source.TopicScanner;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;

/**
 * Reads the messages of a purge's range from the delay topics, which costs no AWS call. Producers
 * choose the timestamps, so the scan continues past the range while it has time.
 */
public record WrittenRangeScan(DeploymentClient client, PurgeRange range, Duration time) {
  /**
   * How much of the range a scan has seen.
   *
   * @param complete whether it reached the end of every delay topic
   * @param mayBeDeleted whether retention may have deleted records of the range
   * @param offsets the number of offsets in the range, for all targets
   */
  public record ScanCoverage(boolean complete, boolean mayBeDeleted, long offsets) {
    private ScanCoverage and(ScanCoverage other) {
      return new ScanCoverage(
          complete && other.complete, mayBeDeleted || other.mayBeDeleted, offsets + other.offsets);
    }
  }

  /** Passes on each valid message in the range, including replacements and retries. */
  public ScanCoverage run(Consumer<DelayedMessage> sink) {
    return run(sink, _ -> false);
  }

  /** Also passes on the target's later messages whose headers {@code later} accepts. */
  public ScanCoverage run(Consumer<DelayedMessage> sink, Predicate<Headers> later) {
    List<String> topics = List.copyOf(client.config().topics().delayTopics());
    return topics.stream()
        .map(topic -> scan(topic, time.dividedBy(topics.size()), sink, later))
        .reduce(new ScanCoverage(true, false, 0), ScanCoverage::and);
  }

  private ScanCoverage scan(
      String topic, Duration limit, Consumer<DelayedMessage> sink, Predicate<Headers> later) {
    RecordDecoder decoder = client.config().recordDecoder();
    SettingsHistory history = client.settingsHistory();
    try (var consumer = OperatorClients.consumer(client.kafka())) {
      boolean complete =
          new TopicScanner(consumer, topic)
              .read(
                  Optional.of(range.writtenFrom()),
                  TopicScanner.ScanLimit.of(limit),
                  record -> {
                    Instant written = Instant.ofEpochMilli(record.timestamp());
                    if (range.contains(written)
                        || (written.isAfter(range.writtenTo()) && later.test(record.headers()))) {
                      decode(ConsumerRecordMapper.of(record), decoder, history)
                          .filter(message -> message.target().topic().equals(range.topic()))
                          .ifPresent(sink);
                    }
                    return true;
                  });
      var ends = consumer.endOffsets(consumer.assignment());
      var starts = consumer.beginningOffsets(ends.keySet());
      var first = consumer.offsetsForTimes(at(ends, range.writtenFrom()));
      var after = consumer.offsetsForTimes(at(ends, range.writtenTo().plusMillis(1)));
      var coverage = new ScanCoverage(complete, false, 0);
      for (var end : ends.entrySet()) {
        long from = offset(first, end);
        boolean deleted = from > 0 && from == starts.getOrDefault(end.getKey(), 0L);
        coverage = coverage.and(new ScanCoverage(true, deleted, offset(after, end) - from));
      }
      return coverage;
    }
  }

  /** The replicas may have accepted a record that the command's own settings reject. */
  private static Optional<DelayedMessage> decode(
      SourceRecord record, RecordDecoder own, SettingsHistory history) {
    DecodedRecord decoded = own.decode(record, record.timestamp());
    return decoded instanceof DecodedRecord.Rejected
        ? history.decode(record).flatMap(DecodedRecord::messageToDeliver)
        : decoded.messageToDeliver();
  }

  private static Map<TopicPartition, Long> at(Map<TopicPartition, Long> partitions, Instant time) {
    return partitions.keySet().stream()
        .collect(Collectors.toMap(partition -> partition, _ -> time.toEpochMilli()));
  }

  private static long offset(
      Map<TopicPartition, OffsetAndTimestamp> found, Map.Entry<TopicPartition, Long> end) {
    OffsetAndTimestamp offset = found.get(end.getKey());
    return offset == null ? end.getValue() : offset.offset();
  }
}
