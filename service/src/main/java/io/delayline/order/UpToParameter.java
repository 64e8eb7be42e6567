package io.delayline.order;

import io.delayline.model.RecordOrigin;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The suffix {@code ; up-to=<timestamp> <origin>} of {@code delay-cancel} and {@code
 * delay-replaces}. It makes a copy of a request cancel only what its original would have cancelled.
 *
 * <p>It is not a header of its own, because a replica that does not know a header rejects the
 * replacement when it is due, which can be long after a rollback.
 *
 * @param value the header's value without the suffix
 */
public record UpToParameter(String value, Optional<RecordPosition> upTo) {
  private static final String SEPARATOR = "; up-to=";
  private static final Pattern ORDER = Pattern.compile("(\\d{1,15}) (\\S{1,300})");

  /** Splits a header's value. A malformed suffix stays in the value, which makes that invalid. */
  public static UpToParameter parse(String text) {
    int start = text.lastIndexOf(SEPARATOR);
    Matcher parts = ORDER.matcher(start < 0 ? "" : text.substring(start + SEPARATOR.length()));
    Optional<RecordPosition> upTo =
        (parts.matches() ? RecordOrigin.parse(parts.group(2)) : Optional.<RecordOrigin>empty())
            .map(origin ->
                new RecordPosition(Instant.ofEpochMilli(Long.parseLong(parts.group(1))), origin));
    return new UpToParameter(upTo.isPresent() ? text.substring(0, start) : text, upTo);
  }

  /** Returns a header's value with this limit in place of any earlier one. */
  public static String limit(String text, RecordPosition upTo) {
    return parse(text).value + SEPARATOR + upTo.timestamp().toEpochMilli() + " " + upTo.origin();
  }
}
