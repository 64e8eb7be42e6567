package io.delayline.feature.backlog;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the first due second that probably has more cancels than the replicas can read in time. */
public final class CancelForecast {
  /** The most cancels of one second that up to 20 replicas read in time. */
  private static final long LIMIT = 300_000;

  private static final long MINUTE = 60;

  private CancelForecast() {}

  /**
   * Describes that second.
   *
   * @param minutes in ascending order
   */
  public static Optional<String> warning(List<BacklogMinute> minutes, Instant now) {
    Map<Long, Long> counts =
        minutes.stream()
            .collect(Collectors.toMap(BacklogMinute::start, BacklogMinute::cancelled, Long::sum));
    return minutes.stream()
        .filter(minute -> minute.start() + MINUTE > now.getEpochSecond())
        .filter(minute -> minute.cancelled() > LIMIT && inBusiestSecond(minute, counts) > LIMIT)
        .findFirst()
        .map(CancelForecast::describe);
  }

  /**
   * The counts are by minute, and steady traffic hides the due seconds of a burst. A minute far
   * above both neighbours is therefore assumed to have its excess in one second.
   */
  private static long inBusiestSecond(BacklogMinute minute, Map<Long, Long> counts) {
    long around =
        Math.max(
            counts.getOrDefault(minute.start() - MINUTE, 0L),
            counts.getOrDefault(minute.start() + MINUTE, 0L));
    long seconds = Math.max(1, minute.dueSeconds().count());
    long excess = around > 0 && minute.cancelled() > 2 * around ? minute.cancelled() - around : 0;
    return Math.max(minute.cancelled() / seconds, excess);
  }

  private static String describe(BacklogMinute minute) {
    return String.format(
        Locale.ROOT,
        "The minute from %s has %,d cancels, probably more than %,d of them for one second. Every"
            + " replica must read them, so the remaining messages of that second and target can be"
            + " late. To avoid that, purge those messages and send them again for another"
            + " second. See 'Many cancels' in"
            + " docs/operator/purge.md.",
        Instant.ofEpochSecond(minute.start()),
        minute.cancelled(),
        LIMIT);
  }
}
