package io.delayline.ops.recovery;

import io.delayline.cancel.RecordWriteOrder;
import io.delayline.headers.DecodedRecord;
import io.delayline.intake.SourcePartition;
import io.delayline.model.SourceRecord;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Moves expired offsets from the time of the damage to the last record that the replicas are known
 * to have handled. A replica would judge those records again by today's settings, so it could
 * deliver a dead letter, or give a retry another due time. The recovery restores the ones that are
 * missing instead.
 */
final class ExpiredOffsets {
  private final RecoveryContext context;
  private final TableInventory inventory;
  private final PastResults results;
  private final Map<SourcePartition, Long> lastHandled = new ConcurrentHashMap<>();

  /** Records settle out of order, and only a replica can make a dead letter of an invalid one. */
  private final Map<SourcePartition, Long> firstToReject = new ConcurrentHashMap<>();

  /**
   * @param inventory must be complete
   */
  ExpiredOffsets(RecoveryContext context, TableInventory inventory, PastResults results) {
    this.context = context;
    this.inventory = inventory;
    this.results = results;
  }

  void skipHandledRecords() {
    new SourceReader(context, _ -> true)
        .readTopics("Looking for the last offsets", Optional.of(context.damagedAt()), this::visit);
    lastHandled.forEach((partition, last) ->
        context
            .kafka()
            .raiseExpiredOffset(
                partition,
                Math.min(last + 1, firstToReject.getOrDefault(partition, Long.MAX_VALUE))));
  }

  private void visit(SourceReader.TopicRecord record) {
    SourceRecord source = record.source();
    var partition = SourcePartition.of(source.origin());
    if (wasHandled(record)) {
      lastHandled.merge(partition, source.origin().offset(), Math::max);
    } else if (record.decoded() instanceof DecodedRecord.Rejected
        && results.wasNeverDeadLetter(source)) {
      firstToReject.merge(partition, source.origin().offset(), Math::min);
    }
  }

  /** Index entries and markers prove nothing, because an interrupted recovery writes them too. */
  private boolean wasHandled(SourceReader.TopicRecord record) {
    return results.isDeadLetter(record.source())
        || inventory.messages.contains(RecordWriteOrder.of(record.source()))
        || record.decoded().messageToDeliver().filter(results::wasDelivered).isPresent();
  }
}
