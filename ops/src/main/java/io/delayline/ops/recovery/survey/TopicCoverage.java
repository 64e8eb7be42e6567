package io.delayline.ops.recovery.survey;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.fact.settings.SettingsJournal;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.source.table.Table;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Finds signs that a delay topic was recreated or truncated, for which Kafka reports no deletion:
 * the replicas have noted another log, or a stored message has no record. Thread-safe.
 */
final class TopicCoverage {
  /** A replica notes the log that it reads within this time after its settings. */
  private static final Duration FIRST_LOG_TIME = Duration.ofMinutes(1);

  private final RecoveryContext context;
  private final Optional<Table> table;
  private final Instant readFrom;
  private final PositionSet stored = new PositionSet();
  private final PositionSet read = new PositionSet();
  private final Map<String, Instant> firstByTopic = new ConcurrentHashMap<>();

  /**
   * @param readFrom the timestamp from which the delay topics are read
   */
  TopicCoverage(RecoveryContext context, Optional<Table> table, Instant readFrom) {
    this.context = context;
    this.table = table;
    this.readFrom = readFrom;
  }

  /** Takes a message that was stored before the delay topics were read. */
  void onStored(DelayedMessage message) {
    if (!message.source().timestamp().isBefore(readFrom)) {
      stored.add(RecordPosition.of(message.source()));
    }
  }

  void onRecord(SourceRecord record) {
    read.add(RecordPosition.of(record));
    firstByTopic.merge(
        record.origin().topic(),
        record.timestamp(),
        BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  /** Returns the time before which records may be missing; empty if there is no sign of that. */
  Optional<Instant> completeSince() {
    return Stream.concat(
            stored
                .without(read)
                .pages()
                .filter(page -> isDelayTopic(page.topic()))
                .map(page ->
                    Collections.max(
                        List.of(
                            page.end(),
                            firstByTopic.getOrDefault(page.topic(), context.startedAt())))),
            Stream.concat(table.stream(), context.copy().stream()).flatMap(this::logChanges))
        .max(Comparator.naturalOrder());
  }

  /**
   * Returns the times at which the log of a delay topic changed. The first log that a table records
   * does not count as a change, although it can have a start time after an upgrade.
   */
  private Stream<Instant> logChanges(Table source) {
    return source.stores().markerStore().readTopicLogs().stream()
        .filter(log -> isDelayTopic(log.topic()))
        .map(DelayTopicLog::since)
        .filter(since ->
            SettingsJournal.read(source.stores().journal())
                .beginsBefore(since.minus(FIRST_LOG_TIME)));
  }

  private boolean isDelayTopic(String topic) {
    return context.config().topics().delayTopics().contains(topic);
  }
}
