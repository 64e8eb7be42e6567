package io.delayline.ops.base;

import io.delayline.model.DurationFormat;
import io.delayline.model.PrintableText;
import io.delayline.ops.base.SignedDurationException.Suggestion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A due time that an operator has typed. A delivery cannot be undone, so the commands and the
 * console say what the time means, and accept one in the past only on request.
 */
public record NewDueTime(Instant time, Instant now) {
  /** Allows for typing, and for the clocks of two machines. */
  private static final Duration TOLERANCE = Duration.ofMinutes(1);

  /**
   * Parses a timestamp, or a duration from now.
   *
   * @param present the message's due time so far, if it is known
   * @throws IllegalArgumentException if the text is invalid
   */
  public static NewDueTime parse(String text, @Nullable Instant present, Instant now) {
    refuseSign(text, present);
    return new NewDueTime(TimeArguments.future(text, now), now);
  }

  /** Throws for a duration such as {@code +2h}, which may be meant to postpone a message. */
  public static void refuseSign(String text, @Nullable Instant present) {
    if (!text.startsWith("+") && !text.startsWith("-")) {
      return;
    }
    String amount = text.substring(1).strip();
    Optional<Duration> duration = DurationFormat.parse(amount);
    if (duration.isEmpty()) {
      return;
    }
    boolean isLater = text.startsWith("+");
    String direction = isLater ? "later" : "earlier";
    List<Suggestion> suggestions = new ArrayList<>();
    suggestions.add(new Suggestion(amount, amount + " from now"));
    String exact = "the date and time";
    if (present != null) {
      exact = present.plus(duration.get().multipliedBy(isLater ? 1 : -1)).toString();
      suggestions.add(new Suggestion(exact, "%s %s than before".formatted(amount, direction)));
    }
    throw new SignedDurationException(
        "%s has a sign, but a duration always counts from now. For %2$s from now, write %2$s. To make a message %2$s %3$s, write %4$s."
            .formatted(PrintableText.quoted(text), amount, direction, exact),
        suggestions);
  }

  /** Whether the time is over a minute past. */
  public boolean isPast() {
    return time.isBefore(now.minus(TOLERANCE));
  }

  /**
   * Returns the time.
   *
   * @param consent how the operator asks for a delivery at once, such as "add --deliver-now"
   * @throws IllegalArgumentException if it is past, and the operator has not asked for that
   */
  public Instant confirmed(boolean deliverNow, String consent) {
    if (isPast() && !deliverNow) {
      throw new IllegalArgumentException(
          "The time %s was %s, which means a delivery at once. Nothing was changed. Correct the time, or %s."
              .formatted(time, describe(null), consent));
    }
    return time;
  }

  /** Returns words such as "2 h from now, 3 h earlier than before". */
  public String describe(@Nullable Instant present) {
    String fromNow = distance(now, "now", " ago", " from now");
    return present == null
        ? fromNow
        : fromNow
            + ", "
            + distance(present, "the same as before", " earlier than before", " later than before");
  }

  private String distance(Instant from, String same, String before, String after) {
    Duration span = Duration.between(from, time).abs();
    // Only the two largest units are shown, and the smaller of them is rounded.
    long unit = span.toDays() > 0 ? 3_600 : span.toHours() > 0 ? 60 : 1;
    Duration rounded = Duration.ofSeconds(span.plusMillis(unit * 500).toSeconds() / unit * unit);
    List<String> parts =
        new ArrayList<>(
            List.of(
                rounded.toDays() + " d",
                rounded.toHoursPart() + " h",
                rounded.toMinutesPart() + " min",
                rounded.toSecondsPart() + " s"));
    parts.removeIf(part -> part.startsWith("0 "));
    return parts.isEmpty()
        ? same
        : String.join(" ", parts) + (time.isBefore(from) ? before : after);
  }
}
