package io.delayline.ops.find;

import io.delayline.ops.client.MessageView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Explains a message's state in sentences. The first line starts with the state. */
public final class MessageStatusText {
  private MessageStatusText() {}

  /** Returns unescaped lines. */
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
      case MessageSearchEvidence.RecordCancelled(var origin, _) ->
          List.of("CANCELLED: the record at " + origin + " will never be delivered");
      case MessageSearchEvidence.CancelledUpTo(var upTo, var due) ->
          ifDueAt(due, "CANCELLED at " + upTo + ": records written up to then are not delivered");
      case MessageSearchEvidence.Moved moved -> moved(moved);
      case MessageSearchEvidence.Purged purged -> purged(purged);
      case MessageSearchEvidence.DeadLettered letter -> rejected(letter);
      case MessageSearchEvidence.Absent(var checked, boolean overdue) ->
          List.of(notFound(status), advice(status, checked, overdue));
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
        "PARKED in " + place + ", row " + parked.row() + ", due " + message.due(),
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
    MessageState state = moved.movedState();
    String line =
        "MOVED to "
            + moved.movedTo()
            + (state == null ? "" : "; that message is " + state.name().replace('_', ' '));
    return ifDueAt(moved.exactDue(), line);
  }

  private static List<String> rejected(MessageSearchEvidence.DeadLettered letter) {
    return letter.at() == null
        ? List.of(
            "REJECTED: " + letter.code(),
            letter.detail(),
            "This is inferred from the record's headers. Its dead letter was resent, or was not"
                + " found.")
        : List.of(
            "REJECTED at %s: %s, %s".formatted(letter.at(), letter.code(), letter.position()),
            letter.detail());
  }

  private static List<String> purged(MessageSearchEvidence.Purged purged) {
    String state = "PURGED by purge " + purged.purge();
    return purged.overdue()
        ? List.of(state + ": the message is past its due time and is not delivered")
        : List.of(
            state + ": the message is dropped when it is due",
            "To restore the purge's messages: delayline purge undo " + purged.purge());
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
    if (status.due() == null && !checked.contains(MessageFinder.ID_INDEX)) {
      return "Check the target and the id, or add --due: the target has no id index, and Kafka may"
          + " have deleted the record.";
    }
    if (status.due() == null) {
      return "Check the target and the id. Add --due if the message was just sent, had a delay"
          + " under 5 s, or is older than the id index.";
    }
    return overdue
        ? "Check the id and the due time, and run 'delayline backlog' to see any lag. The target"
            + " may also have deleted the delivered record."
        : "Check the id and the due time. If the message was just sent, try again: while DynamoDB"
            + " is slow, it can take 15 minutes to appear.";
  }
}
