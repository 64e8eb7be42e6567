package io.delayline.ops.cli;

import io.delayline.model.Header;
import io.delayline.ops.action.send.ScheduleHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that spread a record's due time, or repeat the record as a series. */
final class RepeatOptions {
  @Option(
      names = "--spread",
      paramLabel = "DURATION",
      description =
          "Add an offset within this window, from 1s to 1d. It depends on the target and the id.")
  private @Nullable String spread;

  @Option(
      names = "--every",
      paramLabel = "DURATION",
      description =
          "Repeat at this interval, at least 10s. Needs --id, and replaces a series with that id."
              + " --for or --until sets the start. The record can have up to 64 KiB.")
  private @Nullable String every;

  @Option(
      names = "--cron",
      paramLabel = "EXPRESSION",
      description =
          "Like --every, but at the times of five cron fields: '0 9 * * MON-FRI'. L is the last day"
              + " of the month, MON#1 its first Monday, and FRIL its last Friday.")
  private @Nullable String cron;

  @Option(
      names = "--zone",
      paramLabel = "REGION",
      description = "The time zone of --cron, such as Europe/Berlin. Default: UTC.")
  private @Nullable String zone;

  @Option(
      names = "--ends",
      paramLabel = "TIME",
      description =
          "No occurrence is due at or after this time, written as for --until. Default: never.")
  private @Nullable String ends;

  /**
   * Returns the headers of the options that were given.
   *
   * @throws IllegalArgumentException if the relay could not parse a value
   */
  List<Header> headers() {
    Map<String, @Nullable String> values = new HashMap<>();
    values.put("spread", spread);
    values.put("every", every);
    values.put("cron", cron);
    values.put("zone", zone);
    values.put("ends", ends);
    return ScheduleHeaders.override(List.of(), values::get);
  }

  /**
   * Throws {@link IllegalArgumentException} if an option lacks another that no input can supply.
   */
  void requireComplete(boolean hasId) {
    if (zone != null && cron == null) {
      throw new IllegalArgumentException(
          "--zone applies only to --cron. Add that option, or remove --zone.");
    } else if (ends != null && every == null && cron == null) {
      throw new IllegalArgumentException(
          "--ends applies only to a series. Add --every or --cron, or remove --ends.");
    } else if (!hasId && (every != null || cron != null)) {
      throw new IllegalArgumentException("A series needs --id, by which you replace or stop it.");
    }
  }
}
