package io.delayline.sim.used;

import io.delayline.ops.query.find.MessageState;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.used.PlannedMessage.Fate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives the right answer to each question from the history alone, and checks the history against
 * what has happened. Answers that are all right also agree with each other.
 */
record AnswerOracle(History history) {
  /** Returns the messages that have arrived although they were withdrawn, or the reverse. */
  List<String> unplannedOutcomes() {
    return history.messages().stream()
        .filter(message -> !message.hasEndedAsPlanned())
        .map(message -> "has not ended as planned: " + message)
        .toList();
  }

  /** No fault is under way at an inspection, so no note is expected. Call it after the run. */
  Stream<Disagreement> check(Answer answer) {
    List<String> missing = new ArrayList<>(expected(answer));
    List<String> surplus = new ArrayList<>(answer.statements());
    surplus.removeIf(missing::remove);
    return Stream.concat(
        Stream.of(new Disagreement(answer, missing, surplus))
            .filter(_ -> !missing.isEmpty() || !surplus.isEmpty()),
        answer.notes().stream().map(note -> new Disagreement(answer, List.of(), List.of(note))));
  }

  private List<String> expected(Answer answer) {
    Instant at = answer.at();
    List<PlannedMessage> subject = answer.subject();
    return switch (answer.question()) {
      case FIND_BY_ID, FIND_BY_DUE_TIME, FIND_BY_POSITION ->
          subject.stream().map(each -> each.name() + " " + stateOf(each, at)).toList();
      case PENDING -> listed(subject, at).map(PlannedMessage::name).toList();
      case EXPORT ->
          listed(subject, at)
              .map(each -> Answer.name(each.ownId.orElse(each.id()), each.due))
              .toList();
      case BACKLOG -> count(listed(subject, at).count() + purgedUntilDue(subject, at).count());
      case CANCEL -> List.of(cancelResult(subject, at));
      case SEND_IF_ABSENT -> count(isAbsent(subject, at) ? 1 : 0);
      case SEND_IF_PENDING ->
          count(listed(subject, at).filter(each -> canBeReplaced(each, at)).count());
      case SEND_EXPORT -> count(0);
    };
  }

  private static List<String> count(long number) {
    return List.of(Long.toString(number));
  }

  private MessageState stateOf(PlannedMessage message, Instant at) {
    Fate fate = message.fateAt(at);
    if (fate != Fate.PENDING) {
      return MessageState.valueOf(fate.name());
    } else if (message.isOccurrence() && !history.isNextOccurrence(message, at)) {
      return MessageState.PLANNED;
    }
    return history.wasParked(message, at) ? MessageState.PARKED : MessageState.QUEUED;
  }

  /** A series stands in a list with its first pending occurrence. */
  private static Stream<PlannedMessage> listed(List<PlannedMessage> messages, Instant at) {
    Set<TrackedRecord> seen = new HashSet<>();
    return messages.stream()
        .filter(each -> each.fateAt(at) == Fate.PENDING && seen.add(each.record));
  }

  /** A purge can be undone, so the backlog counts these messages, and a cancel applies to them. */
  private static Stream<PlannedMessage> purgedUntilDue(List<PlannedMessage> messages, Instant at) {
    return messages.stream().filter(each -> each.fateAt(at) == Fate.PURGED && each.due.isAfter(at));
  }

  private static String cancelResult(List<PlannedMessage> ofId, Instant at) {
    PlannedMessage last = ofId.getLast();
    if (Stream.concat(listed(ofId, at), purgedUntilDue(ofId, at)).findAny().isPresent()) {
      return last.isOccurrence() ? "STOPPED" : "CANCELLED";
    } else if (last.fateAt(at) == Fate.CANCELLED) {
      return "ALREADY_CANCELLED";
    }
    return last.isValid() ? "TOO_LATE" : "NOT_FOUND";
  }

  /** A replacement of a single message needs the 30 s of a timely cancel. */
  private static boolean canBeReplaced(PlannedMessage message, Instant at) {
    return message.isOccurrence() || message.due.isAfter(at.plusSeconds(30));
  }

  /** An id is free if the relay has accepted nothing with it, or all of that was purged. */
  private static boolean isAbsent(List<PlannedMessage> ofId, Instant at) {
    return ofId.stream().allMatch(each -> !each.isValid() || each.fateAt(at) == Fate.PURGED);
  }
}
