package io.delayline.ops.action.resend;

import io.delayline.model.RecordOrigin;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.ResendMarkers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The result of a resend, or of its dry run.
 *
 * @param selected the matching dead letters that were neither resent nor dismissed, without
 *     duplicates
 * @param sent how many of them are now marked as resent
 * @param withdrawn how many of them were cancelled, replaced, stopped or purged, and are dismissed
 * @param failures those that were not sent, or that would not be
 * @param due when the others arrive
 * @param warnings what the operator may not expect, such as the cause of a withdrawal
 */
public record ResendResult(
    int selected,
    int alreadyResent,
    int sent,
    int withdrawn,
    List<ResendFailure> failures,
    ResendDueTimes due,
    List<String> warnings) {
  private static final int MAX_LISTED_POSITIONS = 10;

  /** A dead letter that was not resent, and why. */
  public record ResendFailure(RecordOrigin position, String error) {}

  /** The result of a dry run that has checked nothing. */
  static ResendResult unchecked(DeadLetterListing listing) {
    int selected = ResendMarkers.withoutDuplicates(listing.open()).size();
    var due = new ResendDueTimes(0, 0, null, null);
    return new ResendResult(selected, listing.resent().size(), 0, 0, List.of(), due, List.of());
  }

  ResendResult withNothingSent() {
    return new ResendResult(selected, alreadyResent, 0, withdrawn, failures, due, warnings);
  }

  static ResendResult of(
      DeadLetterListing listing,
      List<PlannedResend> plan,
      ResendRecordBuilder builder,
      Map<RecordOrigin, String> errors,
      Map<RecordOrigin, List<Instant>> dueTimes,
      Instant now) {
    List<PlannedResend> done =
        plan.stream().filter(resend -> !errors.containsKey(resend.letter().position())).toList();
    List<PlannedResend> sent = done.stream().filter(resend -> !resend.isWithdrawn()).toList();
    List<String> warnings = describeWithdrawals(done);
    if (listing.open().isEmpty() && !listing.dismissed().isEmpty()) {
      warnings.add(
          "Dismissed dead letters are not resent. Undo the dismissal first, with dismiss --undo or"
              + " Reopen in the console.");
    }
    int duplicates = listing.open().size() - plan.size();
    if (duplicates > 0) {
      warnings.add("Duplicates of other dead letters, which are sent once: " + duplicates + ".");
    }
    warn(
        "The resend turns these into ordinary messages that replace nothing, because it is not"
            + " known when they were written",
        sent,
        resend ->
            resend.letter().record().isRequest()
                && !resend.letter().record().isDefinition()
                && resend.upTo().isEmpty()
                && !builder.isApplied(resend.letter()),
        warnings);
    return new ResendResult(
        plan.size(),
        listing.resent().size(),
        sent.size(),
        done.size() - sent.size(),
        errors.entrySet().stream()
            .map(error -> new ResendFailure(error.getKey(), error.getValue()))
            .toList(),
        ResendDueTimes.of(
            sent.stream()
                .flatMap(
                    each -> dueTimes.getOrDefault(each.letter().position(), List.of()).stream())
                .toList(),
            now),
        warnings);
  }

  private static List<String> describeWithdrawals(List<PlannedResend> plan) {
    List<String> lines = new ArrayList<>();
    int count = 0;
    for (PlannedResend resend : plan) {
      RecordOrigin at = resend.letter().position();
      for (Withdrawal withdrawal : resend.withdrawals()) {
        if (withdrawal instanceof Withdrawal.Found(String cause)
            && ++count <= MAX_LISTED_POSITIONS) {
          lines.add(
              resend.isWithdrawn()
                  ? "%s was withdrawn by %s, so the resend dismisses it.".formatted(at, cause)
                  : "A message in %s was withdrawn by %s, and is left out.".formatted(at, cause));
        }
      }
    }
    if (count > MAX_LISTED_POSITIONS) {
      lines.add("%,d more messages were withdrawn.".formatted(count - MAX_LISTED_POSITIONS));
    }
    return lines;
  }

  private static void warn(
      String text, List<PlannedResend> sent, Predicate<PlannedResend> applies, List<String> to) {
    warning(text, sent.stream().filter(applies).map(PlannedResend::letter).toList())
        .ifPresent(to::add);
  }

  /** Appends the first positions to a text; empty if there are no dead letters. */
  private static Optional<String> warning(String text, List<DeadLetterMetadata> letters) {
    int more = letters.size() - MAX_LISTED_POSITIONS;
    return letters.stream()
        .limit(MAX_LISTED_POSITIONS)
        .map(letter -> letter.position().toString())
        .reduce((first, next) -> first + ", " + next)
        .map(positions -> text + ": " + positions + (more > 0 ? " and " + more + " more." : "."));
  }

  /** Returns this result with further warnings in front. */
  ResendResult withWarnings(List<String> earlier) {
    List<String> all = Stream.concat(earlier.stream(), warnings.stream()).toList();
    return new ResendResult(selected, alreadyResent, sent, withdrawn, failures, due, all);
  }
}
