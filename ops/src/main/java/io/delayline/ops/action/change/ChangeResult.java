package io.delayline.ops.action.change;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a cancel or a reschedule.
 *
 * @param request the position of the request in its delay topic; null if none was sent
 * @param movedTo the due time of the replacement, if one was scheduled
 * @param lastDue if a series has ended, no occurrence that is due after this time is delivered
 * @param detail the consequence in sentences
 * @param alreadyMoved whether nothing was found because an earlier request has moved the message
 */
public record ChangeResult(
    ChangeOutcome outcome,
    @Nullable RecordOrigin request,
    List<AffectedMessage> messages,
    @Nullable Instant movedTo,
    @Nullable Instant lastDue,
    String detail,
    boolean alreadyMoved) {
  static final String ALREADY_CANCELLED = "ALREADY_CANCELLED";
  static final String LATE_TIMESTAMP =
      "The message's timestamp is less than 5 s before its due time, so it cannot be cancelled."
          + " Correct the producer's timestamps.";

  /** One message that the request applied to, with its original due time. */
  public record AffectedMessage(String id, Instant due, ChangeOutcome outcome) {
    /** Whether it was still to come. Under lag, an overdue message waits and can be cancelled. */
    boolean wasPendingAt(RecordPosition request) {
      return outcome.isSuccess() || due.isAfter(request.timestamp());
    }
  }

  private ChangeResult(
      ChangeOutcome outcome,
      @Nullable RecordOrigin request,
      List<AffectedMessage> messages,
      @Nullable Instant movedTo,
      @Nullable Instant lastDue,
      String detail) {
    this(outcome, request, messages, movedTo, lastDue, detail, false);
  }

  static ChangeResult of(ChangeOutcome outcome, @Nullable RecordOrigin request, String detail) {
    return new ChangeResult(outcome, request, List.of(), null, null, detail);
  }

  /**
   * Summarizes a decided request. Past uses of an id count only if no message was still to come.
   */
  static ChangeResult decided(
      RecordPosition request, List<AffectedMessage> messages, @Nullable Instant movedTo) {
    if (messages.isEmpty()) {
      return new ChangeResult(
          ChangeOutcome.NOT_FOUND,
          request.origin(),
          messages,
          movedTo,
          null,
          "The id index has no pending message with this id. Check the topic and the id. The"
              + " request still cancels one that was written earlier and is read later, but none"
              + " with a delay under 5 s or from before the index was enabled.");
    }
    ChangeOutcome outcome =
        messages.stream()
            .filter(message -> message.wasPendingAt(request))
            .map(AffectedMessage::outcome)
            .map(each -> each.isSuccess() && movedTo != null ? ChangeOutcome.MOVED : each)
            .reduce((one, other) -> one.isSuccess() ? other : one)
            .orElse(ChangeOutcome.TOO_LATE);
    return new ChangeResult(
        outcome, request.origin(), messages, movedTo, null, consequence(outcome, movedTo));
  }

  /** Reports that nothing is pending because an earlier request cancelled this message. */
  static ChangeResult cancelledEarlier(@Nullable RecordOrigin request, String id, Instant due) {
    return new ChangeResult(
        ChangeOutcome.NOT_FOUND,
        request,
        List.of(new AffectedMessage(id, due, ChangeOutcome.CANCELLED)),
        null,
        null,
        "The message was already cancelled or replaced, and will not be delivered at " + due + ".");
  }

  /** Reports that the request names the former due time of a message. */
  static ChangeResult movedEarlier(
      @Nullable RecordOrigin request, MessageId from, MessageId to, Instant now) {
    String moved = "The message was moved from %s to %s".formatted(from.due(), to.due());
    if (!to.due().isAfter(now)) {
      return of(ChangeOutcome.TOO_LATE, request, moved + ", which is past. Nothing was changed.");
    }
    String id = to.delayId().equals(from.delayId()) ? "" : " and the id " + to.delayId();
    return movedEarlier(
        request, moved + ", so nothing was changed. Try again with its new due time" + id + ".");
  }

  static ChangeResult movedEarlier(@Nullable RecordOrigin request, String detail) {
    return new ChangeResult(ChangeOutcome.NOT_FOUND, request, List.of(), null, null, detail, true);
  }

  static ChangeResult stopped(
      @Nullable RecordOrigin request, List<AffectedMessage> others, Instant lastDue) {
    return new ChangeResult(
        ChangeOutcome.STOPPED,
        request,
        others,
        null,
        lastDue,
        "The series is stopped. " + promise(lastDue));
  }

  static ChangeResult endedEarlier(@Nullable RecordOrigin request, Instant lastDue) {
    return new ChangeResult(
        ChangeOutcome.NOT_FOUND,
        request,
        List.of(),
        null,
        lastDue,
        "The series had already ended. " + promise(lastDue));
  }

  private static String promise(Instant lastDue) {
    return "No occurrence that is due after " + lastDue + " is delivered.";
  }

  /** Tells a repeated request from one with a wrong id, which both find no pending message. */
  @JsonProperty
  public boolean alreadyCancelled() {
    return outcome == ChangeOutcome.NOT_FOUND && (!messages.isEmpty() || lastDue != null);
  }

  /** Returns the name of the outcome, {@code ALREADY_CANCELLED} or {@code ALREADY_MOVED}. */
  public String label() {
    return alreadyCancelled() ? ALREADY_CANCELLED : alreadyMoved ? "ALREADY_MOVED" : outcome.name();
  }

  private static String consequence(ChangeOutcome outcome, @Nullable Instant movedTo) {
    if (outcome.isSuccess()) {
      return movedTo == null
          ? "The message will not be delivered."
          : "The message is now due at "
              + movedTo
              + ". A stored handle with another due time does not cancel it.";
    }
    return "A message was not cancelled. It was or will be delivered at its original time, unless"
        + " it expires or is rejected."
        + (movedTo == null ? "" : " Its replacement is also scheduled, for " + movedTo + ".");
  }

  /**
   * Whether the result holds even if earlier records of the request's partition are unread. One
   * that has found nothing pending does not, because the message may be among those records.
   */
  boolean holdsDespiteUnreadRecords(RecordPosition sent) {
    return switch (outcome) {
      case NOT_FOUND -> false;
      case TOO_LATE -> messages.stream().anyMatch(message -> message.wasPendingAt(sent));
      default -> true;
    };
  }

  /** Combines the results of two cancels. The first that has failed gives the outcome. */
  ChangeResult and(ChangeResult next) {
    ChangeResult main = outcome.isSuccess() ? next : this;
    return new ChangeResult(
        main.outcome,
        main.request,
        Stream.concat(messages.stream(), next.messages.stream()).toList(),
        null,
        null,
        main.detail,
        main.alreadyMoved);
  }

  ChangeResult withNote(String note) {
    return new ChangeResult(
        outcome, request, messages, movedTo, lastDue, detail + " " + note, alreadyMoved);
  }

  /** Whether the request has met no trace of a message, so that its topic or id may be wrong. */
  boolean isUnknown() {
    return outcome == ChangeOutcome.UNCONFIRMED || label().equals(ChangeOutcome.NOT_FOUND.name());
  }

  /** Starts the detail with the likely causes. */
  ChangeResult withCauses(List<String> causes) {
    String text =
        Stream.concat(causes.stream(), Stream.of(detail)).collect(Collectors.joining(" "));
    return new ChangeResult(outcome, request, messages, movedTo, lastDue, text, alreadyMoved);
  }

  /**
   * Summarizes a replacement, which copies one message and cancels the others.
   *
   * @param copied the index of the copied message; -1 if it is not among them
   */
  static ChangeResult replaced(
      RecordPosition request, List<AffectedMessage> messages, int copied, Instant movedTo) {
    List<AffectedMessage> all = new ArrayList<>(messages);
    if (copied >= 0 && all.get(copied).outcome().isSuccess()) {
      all.set(
          copied,
          new AffectedMessage(all.get(copied).id(), all.get(copied).due(), ChangeOutcome.MOVED));
    }
    ChangeResult result = decided(request, all, movedTo);
    return all.stream().anyMatch(message -> message.outcome() == ChangeOutcome.CANCELLED)
        ? result.withNote(
            "The id had several pending messages. Only the latest was copied, and the others were"
                + " cancelled.")
        : result;
  }
}
