package io.delayline.ops.recovery;

import io.delayline.cancel.RecordWriteOrder;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;

/**
 * Finds stored messages whose records the delay topics lack. Kafka reports no deletion for a topic
 * that was recreated or truncated, so such a message is the only sign of it. Thread-safe.
 */
final class TopicCoverage {
  private final RecoveryContext context;
  private final Instant readFrom;
  private final PositionSet stored = new PositionSet();
  private final PositionSet read = new PositionSet();
  private final Map<String, Instant> firstByTopic = new ConcurrentHashMap<>();

  /**
   * @param readFrom the timestamp from which the delay topics are read
   */
  TopicCoverage(RecoveryContext context, Instant readFrom) {
    this.context = context;
    this.readFrom = readFrom;
  }

  /** Takes a message that was stored before the delay topics were read. */
  void onStored(DelayedMessage message) {
    if (!message.source().timestamp().isBefore(readFrom)) {
      stored.add(RecordWriteOrder.of(message.source()));
    }
  }

  void onRecord(SourceRecord record) {
    read.add(RecordWriteOrder.of(record));
    firstByTopic.merge(
        record.origin().topic(),
        record.timestamp(),
        BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  /** Returns the time before which records may be missing; empty if there is no sign of that. */
  Optional<Instant> completeSince() {
    return stored
        .without(read)
        .pages()
        .filter(page -> context.config().topics().delayTopics().contains(page.topic()))
        .map(page ->
            Collections.max(
                List.of(page.end(), firstByTopic.getOrDefault(page.topic(), context.startedAt()))))
        .max(Comparator.naturalOrder());
  }
}
