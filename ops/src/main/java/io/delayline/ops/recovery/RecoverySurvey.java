package io.delayline.ops.recovery;

import io.delayline.cancel.RecordWriteOrder;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RowPartitionKey;
import io.delayline.park.RowKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Counts the missing messages for the plan, and notes which sources have them. It sees the table's
 * rows while the inventory is incomplete, so it subtracts the inventory last. Thread-safe.
 */
final class RecoverySurvey {
  private final RecoveryContext context;
  private final MissingMessages missing;
  private final PositionSet messages = new PositionSet();
  private final PositionSet possibleDuplicates = new PositionSet();
  private final PositionSet unverified = new PositionSet();
  private final AtomicLong reread = new AtomicLong();
  private final AtomicReference<Instant> firstInTopic = new AtomicReference<>(Instant.MAX);
  private final Set<RowPartitionKey> tablePartitions = ConcurrentHashMap.newKeySet();
  private volatile boolean copyHasMessages;

  RecoverySurvey(RecoveryContext context, MissingMessages missing) {
    this.context = context;
    this.missing = missing;
  }

  void onTable(DelayedMessage message, RowKey row) {
    if (add(message)) {
      tablePartitions.add(row.key());
    }
  }

  void onCopy(DelayedMessage message) {
    if (add(message)) {
      copyHasMessages = true;
    }
  }

  void onRecord(SourceReader.TopicRecord record) {
    if (missing.in(record).filter(this::add).isPresent()) {
      firstInTopic.accumulateAndGet(
          record.source().timestamp(), BinaryOperator.minBy(Comparator.naturalOrder()));
    }
    // The replicas may have read beyond the last record that is known to be handled.
    if (context.kafka().haveOffsetsExpired()
        && !record.settled()
        && record.decoded().messageToDeliver().isPresent()) {
      reread.incrementAndGet();
    }
  }

  /**
   * A surviving delay queue has the messages that are due soon, and those that overflowed to it
   * since the damage.
   */
  private boolean add(DelayedMessage message) {
    if (!missing.isMissing(message)) {
      return false;
    }
    RecordWriteOrder position = RecordWriteOrder.of(message.source());
    messages.add(position);
    if (missing.results().isUnverifiable(message)) {
      unverified.add(position);
    }
    if (context.isDueSoon(message) || message.source().timestamp().isAfter(context.cutoff())) {
      possibleDuplicates.add(position);
    }
    return true;
  }

  long messages() {
    return messages.countWithout(missing.inventory().messages);
  }

  long possibleDuplicates() {
    return possibleDuplicates.countWithout(missing.inventory().messages) + reread.get();
  }

  /** The missing messages that their targets may have received and deleted again. */
  long unverified() {
    return unverified.countWithout(missing.inventory().messages);
  }

  /** The table's partitions whose promoted rows may have missing messages. */
  Stream<RowPartitionKey> tablePartitions() {
    return tablePartitions.stream().sorted(Comparator.comparingLong(RowPartitionKey::second));
  }

  boolean copyHasMessages() {
    return copyHasMessages;
  }

  /** The earliest timestamp of the delay topics' missing messages. */
  Optional<Instant> firstInTopic() {
    return Optional.of(firstInTopic.get()).filter(time -> !time.equals(Instant.MAX));
  }
}
