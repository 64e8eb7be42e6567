package io.delayline.sim.used;

import io.delayline.model.PrintableText;
import io.delayline.sim.used.Answer.Question;
import io.delayline.sim.used.PlannedMessage.Fate;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The faults that the commands are known to have. Each explains one kind of disagreement, and only
 * if the history has its cause. Remove an entry with its fault, and add none for a new one.
 */
enum KnownFault {
  /**
   * {@code export} calls itself incomplete for a withdrawn message that was due 30 to 60 minutes
   * ago.
   */
  WITHDRAWN_COUNTS_AS_OVERDUE,

  /**
   * {@code export} distrusts a target with a size limit, although its records have only aged out.
   */
  AGED_OUT_COUNTS_AS_LOST,

  /** A listing calls itself incomplete because another team has a transaction open. */
  OPEN_TRANSACTION,

  /** {@code backlog} omits each series whose next occurrence is skipped. */
  SKIP_HIDES_SERIES,

  /** {@code send --if-absent} skips an id whose messages were all purged. */
  PURGED_ID_IS_KNOWN,

  /** {@code send --if-absent} doubles the messages of an export that have no id of their own. */
  GENERATED_ID_IS_ABSENT,

  /** {@code send --if-absent} refuses the line of an export that skips an occurrence. */
  SKIP_IS_A_BAD_LINE,

  /** {@code find} calls a delivered message queued once it has aged out of its target. */
  AGED_OUT_COUNTS_AS_QUEUED,

  /** {@code find --due} calls a moved message rejected if its replacement by a delay was. */
  MOVED_COUNTS_AS_REJECTED;

  private static final Set<Question> FINDS =
      EnumSet.of(Question.FIND_BY_ID, Question.FIND_BY_DUE_TIME, Question.FIND_BY_POSITION);

  static Optional<KnownFault> of(Disagreement found, History history) {
    return Stream.of(values()).filter(fault -> fault.explains(found, history)).findFirst();
  }

  private boolean explains(Disagreement found, History history) {
    Answer answer = found.answer();
    Instant at = answer.at();
    return switch (this) {
      case WITHDRAWN_COUNTS_AS_OVERDUE ->
          withdrawnAndDue(answer, 30)
              .anyMatch(each ->
                  found.isNote(
                      Question.EXPORT,
                      "Messages for %s have been overdue for a long time"
                          .formatted(each.target())));
      case AGED_OUT_COUNTS_AS_LOST -> isAgedOutNote(found);
      case OPEN_TRANSACTION ->
          history.hasOpenTransactionAt(at)
              && Stream.of(Question.PENDING, Question.EXPORT)
                  .anyMatch(question ->
                      found.isNote(
                          question,
                          "The last records of the topic delay are missing, because a producer's"
                              + " transaction is open."));
      case SKIP_HIDES_SERIES ->
          found.isOffBy(
              Question.BACKLOG,
              -skips(answer).filter(each -> history.isNextOccurrence(each, at)).count());
      case PURGED_ID_IS_KNOWN ->
          found.isOffBy(Question.SEND_IF_ABSENT, -1)
              && answer.subject().stream().allMatch(each -> each.fateAt(at) == Fate.PURGED);
      case GENERATED_ID_IS_ABSENT ->
          found.isOffBy(
              Question.SEND_EXPORT,
              answer.subject().stream()
                  .filter(each -> each.ownId.isEmpty() && each.fateAt(at) == Fate.PENDING)
                  .count());
      case SKIP_IS_A_BAD_LINE ->
          skips(answer)
              .anyMatch(each ->
                  found.isNote(
                      Question.SEND_EXPORT,
                      "The id %s is on line ".formatted(PrintableText.quoted(each.id()))));
      case AGED_OUT_COUNTS_AS_QUEUED -> isAgedOutDelivery(found);
      case MOVED_COUNTS_AS_REJECTED -> isRejectedReplacement(found, history);
    };
  }

  /** The withdrawn messages that were due in the last hour, and at least some minutes ago. */
  private static Stream<PlannedMessage> withdrawnAndDue(Answer answer, int minutes) {
    Instant at = answer.at();
    return answer.subject().stream()
        .filter(
            each -> EnumSet.of(Fate.CANCELLED, Fate.MOVED, Fate.PURGED).contains(each.fateAt(at)))
        .filter(each -> each.due.isAfter(at.minus(Duration.ofHours(1))))
        .filter(each -> each.due.isBefore(at.minus(Duration.ofMinutes(minutes))));
  }

  /** The skipped occurrences of running series that are still to come. */
  private static Stream<PlannedMessage> skips(Answer answer) {
    Instant at = answer.at();
    return answer.subject().stream()
        .filter(each ->
            each.isOccurrence() && each.due.isAfter(at) && each.fateAt(at) == Fate.CANCELLED)
        .filter(skipped ->
            answer.subject().stream()
                .anyMatch(
                    each -> each.record.equals(skipped.record) && each.fateAt(at) == Fate.PENDING));
  }

  private static boolean isAgedOutNote(Disagreement found) {
    Answer answer = found.answer();
    return found.isNote(
            Question.EXPORT, "The topic audit does not show which overdue messages have arrived")
        && answer.subject().stream().anyMatch(each -> History.hasAgedOut(each, answer.at()))
        && withdrawnAndDue(answer, 0).anyMatch(each -> each.target().equals(History.AUDIT));
  }

  private static boolean isRejectedReplacement(Disagreement found, History history) {
    Answer answer = found.answer();
    PlannedMessage moved = answer.subject().getFirst();
    return answer.question() == Question.FIND_BY_DUE_TIME
        && found.missing().equals(List.of(moved.name() + " MOVED"))
        && found.surplus().equals(List.of(moved.name() + " REJECTED"))
        && history.messages().stream()
            .filter(each -> each.id().equals(moved.id()))
            .anyMatch(each -> each.fateAt(answer.at()) == Fate.REJECTED);
  }

  private static boolean isAgedOutDelivery(Disagreement found) {
    Answer answer = found.answer();
    List<String> names =
        answer.subject().stream()
            .filter(each -> History.hasAgedOut(each, answer.at()))
            .map(PlannedMessage::name)
            .toList();
    return FINDS.contains(answer.question())
        && found.missing().equals(names.stream().map(name -> name + " DELIVERED").toList())
        && found.surplus().equals(names.stream().map(name -> name + " QUEUED").toList());
  }
}
