package io.delayline.ops.cli;

import io.delayline.model.Header;
import io.delayline.ops.action.send.DueHeaders;
import io.delayline.ops.base.TimeArguments;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The mutually exclusive options that set a record's due time. */
final class DueTimeOptions {
  @Option(
      names = "--for",
      paramLabel = "DURATION",
      description = "Due this long after it is sent: 250ms, 5s, 30m, 12h, 7d or PT30M.")
  private @Nullable String duration;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description =
          "Due at this time: RFC 3339 with an offset (2028-01-01T00:00:00Z), epoch milliseconds"
              + " or 'in 2h'.")
  private @Nullable String time;

  @Option(
      names = "--level",
      paramLabel = "N",
      description = "Delay level, from 1. By default there are 18 levels, from 1s to 2h.")
  private @Nullable Integer level;

  /**
   * Returns null if no option was given.
   *
   * @throws IllegalArgumentException if the relay could not parse the value
   */
  @Nullable Header header() {
    if (duration != null) {
      return DueHeaders.after(duration);
    }
    if (time != null) {
      return DueHeaders.at(absolute(time));
    }
    return level == null ? null : DueHeaders.level(level.toString());
  }

  Optional<Instant> until() {
    return Optional.ofNullable(time).map(text -> TimeArguments.absolute(absolute(text)));
  }

  /** Resolves a time relative to now, which the header cannot express. */
  private static String absolute(String text) {
    return TimeArguments.requireOneMeaning(text).isPresent()
        ? text
        : TimeArguments.future(text, Instant.now()).truncatedTo(ChronoUnit.MILLIS).toString();
  }
}
