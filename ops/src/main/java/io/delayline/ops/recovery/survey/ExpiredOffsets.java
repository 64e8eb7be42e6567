package io.delayline.ops.recovery.survey;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.RecoveryOffsets;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Moves expired offsets from the time of the damage past the records that the replicas are known to
 * have handled, and past those that today's settings give another due time. A replica would judge
 * them again, so it could deliver a dead letter, or deliver a retry early. The recovery restores
 * the ones that are missing instead.
 */
final class ExpiredOffsets {
  private final RecoveryContext context;
  private final TableInventory inventory;
  private final PastResults results;
  private final UnreadTopics unread;
  private final Map<SourcePartition, Findings> partitions = new ConcurrentHashMap<>();

  /**
   * The offsets that decide where a partition resumes. Records settle out of order, and only a
   * replica can make a dead letter, so it must read an invalid record that may have none.
   */
  private static final class Findings {
    private long afterHandled;
    private long afterChanged;
    private long firstWithoutDeadLetter = Long.MAX_VALUE;
    private long firstPerhapsWithout = Long.MAX_VALUE;

    synchronized void handled(long offset) {
      afterHandled = Math.max(afterHandled, offset + 1);
    }

    synchronized void changed(long offset) {
      afterChanged = Math.max(afterChanged, offset + 1);
    }

    synchronized void invalid(long offset, boolean neverDeadLetter) {
      firstPerhapsWithout = Math.min(firstPerhapsWithout, offset);
      if (neverDeadLetter) {
        firstWithoutDeadLetter = Math.min(firstWithoutDeadLetter, offset);
      }
    }

    /**
     * Returns the offset at which the partition resumes. A record whose due time has changed does
     * not prove that a replica has read that far. The offset therefore passes such a record only if
     * every invalid record before it is known to have a dead letter.
     *
     * @param isBehind whether it would also pass unread messages that the recovery does not restore
     */
    synchronized long next(boolean isBehind) {
      return Math.max(
          Math.min(afterHandled, firstWithoutDeadLetter),
          isBehind ? 0 : Math.min(afterChanged, firstPerhapsWithout));
    }
  }

  /**
   * @param inventory must be complete
   */
  ExpiredOffsets(RecoveryContext context, TableInventory inventory, PastResults results) {
    this.context = context;
    this.inventory = inventory;
    this.results = results;
    this.unread = new UnreadTopics(context, this::wasHandled);
  }

  /**
   * Returns a question for the operator, if nothing shows whether the replicas have read a topic.
   */
  Optional<String> settle() {
    RecoveryOffsets offsets = context.offsets();
    var reader = new SourceReader(context, _ -> true);
    reader.readTopics(
        "Looking for the last offsets", Optional.of(context.damagedAt()), this::visit);
    partitions.forEach((partition, findings) ->
        offsets.raiseExpired(partition, findings.next(offsets.isBehind(partition))));
    return unread.apply(reader);
  }

  private void visit(SourceReader.TopicRecord record) {
    SourceRecord source = record.source();
    long offset = source.origin().offset();
    Findings findings =
        partitions.computeIfAbsent(SourcePartition.of(source.origin()), _ -> new Findings());
    if (wasHandled(record)) {
      unread.onHandled(source.origin().topic());
      findings.handled(offset);
    } else if (record.decoded() instanceof DecodedRecord.Rejected) {
      findings.invalid(offset, results.wasNeverDeadLetter(source));
    } else if (hasAnotherDueTimeToday(record)) {
      findings.changed(offset);
    }
  }

  private boolean hasAnotherDueTimeToday(SourceReader.TopicRecord record) {
    if (!SourceReader.takesDelayFromSettings(record.source())) {
      return false;
    }
    DecodedRecord today =
        context.settings().ownDecoder().decodeSettled(record.source(), context.startedAt());
    return Stream.concat(
                Stream.of(today, record.decoded())
                    .flatMap(each -> each.messageToDeliver().stream()),
                record.earlier().stream())
            .map(DelayedMessage::due)
            .distinct()
            .count()
        > 1;
  }

  /** Index entries and markers prove nothing, because an interrupted recovery writes them too. */
  private boolean wasHandled(SourceReader.TopicRecord record) {
    return results.isDeadLetter(record.source())
        || inventory.messages.contains(RecordPosition.of(record.source()))
        || record.decoded().messageToDeliver().filter(results::wasDelivered).isPresent();
  }
}
