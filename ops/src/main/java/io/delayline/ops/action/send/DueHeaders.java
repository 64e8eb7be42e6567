package io.delayline.ops.action.send;

import io.delayline.model.DurationFormat;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.PrintableText;
import io.delayline.model.WholeNumberParser;
import io.delayline.ops.base.TimeArguments;

/**
 * Builds the header that sets a due time. Each method throws {@link IllegalArgumentException} for
 * text that the relay cannot parse.
 */
public final class DueHeaders {
  private DueHeaders() {}

  public static Header after(String duration) {
    if (DurationFormat.parse(duration).isEmpty()) {
      throw new IllegalArgumentException(
          "%s is not a duration; write it like %s."
              .formatted(PrintableText.quoted(duration), DurationFormat.FORMS));
    }
    return Header.of(HeaderNames.FOR, duration);
  }

  public static Header at(String time) {
    var _ = TimeArguments.absolute(time);
    return Header.of(HeaderNames.UNTIL, time);
  }

  public static Header level(String level) {
    if (WholeNumberParser.parse(level).orElse(0) < 1) {
      throw new IllegalArgumentException(
          PrintableText.quoted(level) + " is not a level; the first level is 1.");
    }
    return Header.of(HeaderNames.LEVEL, level);
  }

  /** Accepts a duration or an instant, except {@code 10:00:00}, which could be either. */
  static Header afterOrAt(String text) {
    return !text.contains(":") && DurationFormat.parse(text).isPresent() ? after(text) : at(text);
  }
}
