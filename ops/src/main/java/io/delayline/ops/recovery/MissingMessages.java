package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.cancel.RecordWriteOrder;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SliceReference;
import io.delayline.series.Occurrence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides which messages must still be delivered but are not waiting in the table. The delay queue
 * cannot be searched, so those that wait there are included. Thread-safe.
 *
 * @param loss present if only a lost queue is searched for
 */
record MissingMessages(
    RecoveryContext context,
    Optional<LostQueue> loss,
    TableInventory inventory,
    RowContents contents,
    PastResults results) {

  /** Returns the messages of a row of the copy, or of one that the inventory does not hold. */
  List<DelayedMessage> in(ScannedItem.Row row) {
    Optional<SliceReference> slice = RowContents.sliceOf(row);
    boolean isLost =
        slice.filter(each -> loss.stream().anyMatch(queue -> queue.isLost(each))).isPresent();
    Instant dueUntil = isLost ? Instant.MAX : inventory.dueUntil();
    return contents.messages(row, context.cutoff(), dueUntil).orElse(List.of()).stream()
        .filter(message -> !message.due().isAfter(dueUntil))
        .toList();
  }

  /** An unsettled definition counts, because its first occurrence may be long past. */
  Optional<DelayedMessage> in(SourceReader.TopicRecord record) {
    return record
        .decoded()
        .messageToDeliver()
        .filter(message -> record.settled() || Occurrence.is(message))
        .filter(message -> !message.due().isAfter(inventory.dueUntil()))
        .filter(_ -> loss.stream().noneMatch(queue -> queue.wasWrittenAfterLoss(record.source())))
        .filter(_ -> !results.wasRejected(record.source()));
  }

  /** Whether a single message is missing, as far as the inventory is complete. */
  boolean isMissing(DelayedMessage message) {
    return !Occurrence.is(message)
        && isRecent(message)
        && !inventory.messages.contains(RecordWriteOrder.of(message.source()))
        && !results.wasDelivered(message)
        && contents
            .withPayload(message)
            .filter(whole -> !results.isDeadLetter(whole.source()))
            .isPresent();
  }

  /** A message can be written after its due time. A timestamp in the future says nothing. */
  private boolean isRecent(DelayedMessage message) {
    Instant written = message.source().timestamp();
    return !message.due().isBefore(context.cutoff())
        || (!written.isBefore(context.cutoff()) && written.isBefore(context.startedAt()));
  }
}
