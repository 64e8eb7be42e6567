package io.delayline.ops.fact.deadletter;

import io.delayline.model.PrintableText;
import io.delayline.model.RecordOrigin;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A dead letter's place in a listing, written {@code EPOCH_MILLIS/POSITION}. New dead letters do
 * not shift it.
 */
public record DeadLetterCursor(Instant time, RecordOrigin position)
    implements Comparable<DeadLetterCursor> {
  private static final Pattern FORM = Pattern.compile("(-?\\d{1,18})/(.+)");
  private static final Comparator<DeadLetterCursor> ORDER =
      Comparator.comparing(DeadLetterCursor::time)
          .thenComparing(cursor -> cursor.position().topic())
          .thenComparingInt(cursor -> cursor.position().partition())
          .thenComparingLong(cursor -> cursor.position().offset());

  public static DeadLetterCursor of(DeadLetterMetadata letter) {
    return new DeadLetterCursor(letter.time(), letter.position());
  }

  public static DeadLetterCursor parse(String text) {
    Matcher parts = FORM.matcher(text);
    Optional<RecordOrigin> position =
        parts.matches() ? RecordOrigin.parse(parts.group(2)) : Optional.empty();
    if (position.isEmpty()) {
      throw new IllegalArgumentException(
          PrintableText.quoted(text) + " is not a page token. Use the token of the previous page.");
    }
    return new DeadLetterCursor(
        Instant.ofEpochMilli(Long.parseLong(parts.group(1))), position.get());
  }

  @Override
  public int compareTo(DeadLetterCursor other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return time.toEpochMilli() + "/" + position;
  }
}
