package io.delayline.ops.query.find;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.delayline.model.ObjectRange;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a search observed about a message. */
public sealed interface MessageSearchEvidence {
  /**
   * The message is parked until the first tick after {@code promotesAfter}.
   *
   * @param slice its place in the S3 tier; null if it is in the row itself
   * @param inferred whether the rows were not read, so that its row and slice are not certain
   */
  record InTable(
      RowPartitionKey row,
      Instant promotesAfter,
      boolean promotionOverdue,
      @Nullable ObjectRange slice,
      boolean inferred)
      implements MessageSearchEvidence {}

  /** The message is an occurrence that its series stores after delivering the one before. */
  record LaterOccurrence(RecordOrigin origin) implements MessageSearchEvidence {}

  /**
   * The message was found nowhere else. SQS cannot be searched, so this is inferred.
   *
   * @param waitsForCancels whether it is overdue because the replicas have yet to read the cancels
   *     that were written in time
   */
  record InQueue(QueueInference inferredFrom, boolean overdue, boolean waitsForCancels)
      implements MessageSearchEvidence {}

  /** Why a message is taken to be in the delay queue. */
  enum QueueInference {
    PROMOTED_ROW,
    ID_INDEX,
    DELAY_TOPIC,
    DUE_TIME
  }

  /**
   * The message is due, and the relay retries it because its target topic does not exist.
   *
   * @param rejectedAfter when it becomes a dead letter
   * @param confirmed false if the message itself was not seen
   */
  record TargetMissing(String missingTopic, Instant rejectedAfter, boolean confirmed)
      implements MessageSearchEvidence {}

  /** The message is in the delivery timer of the replica at this {@code host:port}. */
  record OnReplica(String replica) implements MessageSearchEvidence {}

  /** The target topic has the message. Every delivery after the first is a duplicate. */
  record InTarget(List<TargetRecord> deliveries) implements MessageSearchEvidence {}

  /** Nothing shows that the message still waits, and its target has deleted records of its time. */
  record DeletedFromTarget(String deletedFrom) implements MessageSearchEvidence {}

  /** The message is past its due time, and a source that would show its end could not be read. */
  record Unread(String unread) implements MessageSearchEvidence {}

  /** One delivery. */
  record TargetRecord(RecordOrigin position, Instant at, long latenessMillis, Instant written) {}

  /** A cancel covers this very record. */
  record RecordCancelled(RecordOrigin origin, Instant written) implements MessageSearchEvidence {
    static RecordCancelled at(RecordPosition position) {
      return new RecordCancelled(position.origin(), position.timestamp());
    }
  }

  /**
   * A cancel covers the records with this id and due time that were written up to a time.
   *
   * @param exactDue null if such a record was seen; otherwise the due time that the cancel names
   */
  record CancelledUpTo(Instant writtenUpTo, @Nullable Instant exactDue)
      implements MessageSearchEvidence {}

  /**
   * A replacement has cancelled the message.
   *
   * @param movedState the state of the replacement
   * @param exactDue null if the message was seen; otherwise the due time that the request names
   */
  record Moved(Instant movedTo, MessageState movedState, @Nullable Instant exactDue)
      implements MessageSearchEvidence {}

  /**
   * A purge covers the record, and the search found no delivery.
   *
   * @param overdue whether the due time has passed, after which an undo cannot restore the message
   */
  record Purged(String purge, boolean overdue) implements MessageSearchEvidence {}

  /**
   * The record was rejected. Position and time are null if that follows from its headers alone.
   *
   * @param resent whether an operator has sent a copy of the dead letter
   */
  record DeadLettered(
      String code,
      String detail,
      @Nullable RecordOrigin position,
      @Nullable Instant at,
      boolean resent,
      boolean dismissed)
      implements MessageSearchEvidence {
    static DeadLettered of(DeadLetterMetadata letter, DeadLetterListing listing) {
      return new DeadLettered(
          letter.code(),
          letter.detail(),
          letter.position(),
          letter.time(),
          listing.resent().contains(letter.position()),
          listing.dismissed().contains(letter.position()));
    }
  }

  /**
   * None of the checked sources has the message.
   *
   * @param isExplained whether a warning names the likely cause
   */
  record Absent(List<String> checked, boolean overdue, @JsonIgnore boolean isExplained)
      implements MessageSearchEvidence {}

  /** The delay topic has no record at the position. */
  record NoRecord(RecordOrigin position, boolean partitionExists)
      implements MessageSearchEvidence {}

  default MessageState state() {
    return switch (this) {
      case LaterOccurrence _ -> MessageState.PLANNED;
      case InTable _ -> MessageState.PARKED;
      case InQueue _ -> MessageState.QUEUED;
      case TargetMissing missing ->
          missing.confirmed() ? MessageState.QUEUED : MessageState.NOT_FOUND;
      case OnReplica _ -> MessageState.HELD;
      case InTarget _, DeletedFromTarget _ -> MessageState.DELIVERED;
      case Unread _ -> MessageState.UNKNOWN;
      case RecordCancelled _, CancelledUpTo _ -> MessageState.CANCELLED;
      case Moved _ -> MessageState.MOVED;
      case Purged _ -> MessageState.PURGED;
      case DeadLettered _ -> MessageState.REJECTED;
      case Absent _, NoRecord _ -> MessageState.NOT_FOUND;
    };
  }
}
