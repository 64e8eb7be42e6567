package io.delayline.ops.query.find;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.ops.base.MessageView;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Words the states of messages and the warnings of a search. */
public final class MessageStatusText {
  static final String UNKNOWN_ORDER =
      "Its request is in another partition, and may have been sent before it. It therefore becomes"
          + " a dead letter at its due time (ORDER_UNKNOWN). Give all records of an id the same"
          + " key.";

  static final String ID_INDEX = "the id index";
  static final String DEAD_LETTERS = "the dead-letter topics";
  static final String SKIPPED_OCCURRENCE =
      "After an outage, a series skips the occurrences that it has missed.";
  static final String DELAY_TOPICS = "the delay topics";
  static final String DELAY_TOPICS_TIMED_OUT =
      "The search of the delay topics reached its time limit. Continue with 'delayline find"
          + " --since'.";

  private MessageStatusText() {}

  /** Returns unescaped lines, the first of which starts with the state. */
  public static List<String> lines(MessageStatus status) {
    return switch (status.evidence()) {
      case MessageSearchEvidence.InTable parked ->
          parked(parked, Objects.requireNonNull(status.message()));
      case MessageSearchEvidence.LaterOccurrence(var origin) ->
          List.of(
              "PLANNED by the series at "
                  + origin
                  + ": stored once the occurrence before it is delivered");
      case MessageSearchEvidence.InQueue queued ->
          queued.waitsForCancels() ? waiting(status) : queued(queued);
      case MessageSearchEvidence.TargetMissing(var topic, var rejectedAfter, boolean confirmed) ->
          List.of(
              "Waiting: topic " + topic + " does not exist",
              "%s is rejected with TARGET_UNKNOWN after %s, unless you create the topic: delayline add-topic %s"
                  .formatted(
                      confirmed ? "The message" : "If the message was sent, it",
                      rejectedAfter,
                      topic));
      case MessageSearchEvidence.OnReplica(var replica) ->
          List.of("HELD by the replica at " + replica + " until it is due");
      case MessageSearchEvidence.InTarget(var deliveries) -> delivered(deliveries);
      case MessageSearchEvidence.DeletedFromTarget(var topic) ->
          List.of(
              "DELIVERED, presumably: topic %s no longer has all records of that time"
                  .formatted(topic),
              "This is inferred: no cancel or dead letter was found, and nothing shows that the"
                  + " message still waits.");
      case MessageSearchEvidence.Unread(var source) ->
          List.of(
              "UNKNOWN: the message is past its due time, but %s could not be searched"
                  .formatted(source));
      case MessageSearchEvidence.RecordCancelled(var origin, _) ->
          List.of("CANCELLED: the record at " + origin + " will never be delivered");
      case MessageSearchEvidence.CancelledUpTo(var upTo, var due) ->
          ifDueAt(due, "CANCELLED at " + upTo + ": records written up to then are not delivered");
      case MessageSearchEvidence.Moved moved -> moved(moved);
      case MessageSearchEvidence.Purged purged -> purged(purged);
      case MessageSearchEvidence.DeadLettered letter -> rejected(letter);
      case MessageSearchEvidence.Absent(var checked, boolean overdue, boolean isExplained) ->
          isExplained
              ? List.of(notFound(status))
              : List.of(notFound(status), advice(status, checked, overdue));
      case MessageSearchEvidence.NoRecord(var position, boolean partitionExists) ->
          List.of(
              partitionExists
                  ? "There is no record at "
                      + position
                      + ". The offset is wrong, or retention has deleted the record."
                  : "There is no partition %d of %s."
                      .formatted(position.partition(), position.topic()));
    };
  }

  private static List<String> parked(MessageSearchEvidence.InTable parked, MessageView message) {
    String place = parked.slice() == null ? "the table" : parked.slice().toString();
    return List.of(
        parked.inferred()
            ? "PARKED in the table or the S3 tier, due %s (inferred from the id index, because many messages are due then)"
                .formatted(message.due())
            : "PARKED in " + place + ", row " + parked.row() + ", due " + message.due(),
        "written to %s at %s".formatted(message.origin(), message.written()),
        parked.promotionOverdue()
            ? "promotion was expected at the first tick after "
                + parked.promotesAfter()
                + "; check promotion lag with 'delayline inspect --control'"
            : "moves to the delay queue at the first tick after " + parked.promotesAfter());
  }

  private static List<String> ifDueAt(@Nullable Instant exactDue, String state) {
    return exactDue == null
        ? List.of(state)
        : List.of(
            state,
            "This holds only if the message is due at exactly %s. The message itself was not seen."
                .formatted(exactDue));
  }

  private static List<String> moved(MessageSearchEvidence.Moved moved) {
    String line =
        "MOVED to %s; that message is %s"
            .formatted(moved.movedTo(), moved.movedState().name().replace('_', ' '));
    return ifDueAt(moved.exactDue(), line);
  }

  private static List<String> rejected(MessageSearchEvidence.DeadLettered letter) {
    if (letter.at() == null) {
      return List.of(
          "REJECTED: " + letter.code(),
          letter.detail(),
          "This is inferred from the record's headers. Its dead letter was not found.");
    }
    String state =
        letter.resent()
            ? "; the dead letter was resent"
            : letter.dismissed() ? "; the dead letter is dismissed" : "";
    return List.of(
        "REJECTED at %s: %s, %s%s".formatted(letter.at(), letter.code(), letter.position(), state),
        detailOf(letter.detail(), letter.resent()));
  }

  /** The relay's text ends with what to do, often to send the record again. */
  private static String detailOf(String detail, boolean isResent) {
    return isResent ? "Do not send it again. Before the resend, its error was: " + detail : detail;
  }

  private static List<String> purged(MessageSearchEvidence.Purged purged) {
    String state = "PURGED by purge " + purged.purge();
    return purged.overdue()
        ? List.of(state + ": the message is past its due time and is not delivered")
        : List.of(
            state + ": the message is dropped when it is due",
            "To restore the purge's messages, unless you sent them again: delayline purge undo "
                + purged.purge());
  }

  private static List<String> waiting(MessageStatus status) {
    return List.of(
        "WAITING%s until the replicas have read the cancels that were written in time"
            .formatted(status.isSeen() ? "" : ", if it was sent,"),
        "The message is overdue. It is delivered when the replicas have caught up, unless they find"
            + " a cancel for it. The console and the replicas' log name the cause of the lag.");
  }

  private static List<String> queued(MessageSearchEvidence.InQueue queued) {
    String where = "IN THE DELAY QUEUE, or with a replica";
    String condition = queued.overdue() ? ", if it was not delivered since" : "";
    return switch (queued.inferredFrom()) {
      case PROMOTED_ROW -> List.of(where + ": promoted from the table" + condition);
      case ID_INDEX -> List.of(where + ": accepted and not parked" + condition);
      case DELAY_TOPIC -> List.of(where + ": written to the delay topic" + condition);
      case DUE_TIME ->
          List.of(
              where + ", if it was sent: it is due soon",
              "This is inferred: SQS queues cannot be searched.");
    };
  }

  private static List<String> delivered(List<MessageSearchEvidence.TargetRecord> deliveries) {
    List<String> lines = new ArrayList<>();
    for (var delivery : deliveries) {
      lines.add(
          "%s at %s, %d ms after it was due: %s"
              .formatted(
                  lines.isEmpty() ? "DELIVERED" : "duplicate",
                  delivery.at(),
                  delivery.latenessMillis(),
                  delivery.position()));
    }
    return lines;
  }

  private static String notFound(MessageStatus status) {
    if (status.id() == null) {
      return "NOT FOUND: the search found no such message.";
    }
    return "NOT FOUND: the search found no message for target %s with the id '%s'%s."
        .formatted(
            status.topic(),
            status.id(),
            status.due() == null ? "" : " that is due at " + status.due());
  }

  private static String advice(MessageStatus status, List<String> checked, boolean overdue) {
    if (status.due() == null && !checked.contains(ID_INDEX)) {
      return "Check the target and the id, or add --due: the target has no id index, and Kafka may"
          + " have deleted the record.";
    }
    if (status.due() == null) {
      return "Check the target and the id. If the message had a delay under 5 s, or is older than"
          + " the id index, add --due or --since: only the newest records of the delay"
          + " topics were searched.";
    }
    return overdue
        ? "Check the id and the due time, and run 'delayline backlog' to see any lag. The target"
            + " may also have deleted the delivered record."
        : "Check the id and the due time. If the message was just sent, try again: while DynamoDB"
            + " is slow, it can take 15 minutes to appear.";
  }

  static String missingBeforeDue(String topic) {
    return "Topic %s does not exist. Unless it is created, the message becomes a dead letter."
        .formatted(topic);
  }

  static String noKafka(String cause) {
    return "Topics and replicas were not checked: " + cause;
  }

  static String unchecked(String source, String cause) {
    return "Could not check " + source + ": " + cause;
  }

  static String timedOut(String source) {
    return unchecked(
        source,
        "the scan reached its time limit. Use the command 'delayline find', which has no limit.");
  }

  static String partlyRead(String source, String missed) {
    return "Only part of %s was read, so %s may be missing. 'delayline find --since' reads the rest."
        .formatted(source, missed);
  }

  static String unreadRecord(String cause) {
    return "Could not read the record from its delay topic: " + cause;
  }

  static String cancelWithoutEffect(Instant due) {
    return "A cancel names the due time %s. It has no effect on a message that is due in another millisecond."
        .formatted(due);
  }

  static String mayBePurged(PurgeRule rule) {
    return "Purge %s drops the message if it was written from %s to %s."
        .formatted(rule.id(), rule.writtenFrom(), rule.writtenTo());
  }

  static String purgeHasEnded(PurgeRule rule) {
    return "The purge ended at %s. The message arrives only if it was still waiting then."
        .formatted(rule.expiresAt());
  }

  static String onlyTheLast(int count) {
    return "Only the last %d messages with this id are shown. Find an earlier one by its due time."
        .formatted(count);
  }

  static String manyMoves(int count) {
    return "The message was moved %d times. Not all moves are shown.".formatted(count);
  }

  static String severalRecords(MessageStatus status) {
    return "Several records have the id %s and the due time %s. They are shown as one message."
        .formatted(status.id(), status.due());
  }

  static String replacedByCopy(MessageStatus status) {
    return "The message that is due at %s was replaced by one with the same due time, as when a move is written twice. Only the last one is shown."
        .formatted(status.due());
  }

  static String resentDeadLetter(DeadLetterMetadata letter) {
    return "A record with the id %s was rejected at %s with %s, and has been resent (%s)."
        .formatted(letter.id(), letter.time(), letter.code(), letter.position());
  }

  static String otherDeadLetter(DeadLetterMetadata letter, boolean isDismissed) {
    RejectedRecord record = letter.record();
    return "A %s for the id %s was rejected at %s with %s (%s%s). %s"
        .formatted(
            record.isCancel() ? "cancel" : record.isRequest() ? "replacement" : "retry",
            letter.id(),
            letter.time(),
            letter.code(),
            letter.position(),
            isDismissed ? ", dismissed" : "",
            letter.detail());
  }
}
