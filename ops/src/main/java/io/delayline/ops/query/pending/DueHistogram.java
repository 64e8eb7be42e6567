package io.delayline.ops.query.pending;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogSummary;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The counted records of a time range, in buckets of equal length. Empty buckets are included.
 * Minutes whose records are all due count as empty.
 *
 * @param atLeast whether the count ran out of time, so that each bucket may have more
 * @param hasSeries whether a series runs, for the selected target or for any. The buckets have only
 *     its next occurrence.
 * @param note explains how the records were counted
 * @param warnings why the search for one target's messages may have missed some
 */
public record DueHistogram(
    Instant from,
    Instant to,
    long stepSeconds,
    List<DueBucket> buckets,
    boolean atLeast,
    boolean hasSeries,
    String note,
    List<String> warnings) {
  private static final int MAX_BUCKETS = 1_500;

  /** One bucket, with its busiest minute, which is null if the bucket is empty. */
  public record DueBucket(
      Instant start,
      long records,
      long bytes,
      long cancelled,
      long peakMinuteRecords,
      @Nullable Instant peakMinute) {
    private DueBucket plus(BacklogMinute minute) {
      return new DueBucket(
          start,
          records + minute.records(),
          bytes + minute.bytes(),
          cancelled + minute.cancelledRecords(),
          Math.max(peakMinuteRecords, minute.records()),
          minute.records() > peakMinuteRecords
              ? Instant.ofEpochSecond(minute.start())
              : peakMinute);
    }
  }

  static DueHistogram read(
      BiFunction<Long, Long, List<BacklogMinute>> counts,
      Instant from,
      Instant to,
      Duration step,
      Instant now) {
    if (!step.isPositive() || !step.equals(step.truncatedTo(ChronoUnit.MINUTES))) {
      throw new IllegalArgumentException("The histogram's step must be a whole number of minutes.");
    }
    Instant first = from.truncatedTo(ChronoUnit.MINUTES);
    if (!to.isAfter(from)
        || Duration.between(first, to).compareTo(step.multipliedBy(MAX_BUCKETS)) > 0) {
      throw new IllegalArgumentException(
          "The range from %s to %s must have 1 to %d steps.".formatted(from, to, MAX_BUCKETS));
    }
    List<DueBucket> buckets = new ArrayList<>();
    for (Instant start = first; start.isBefore(to); start = start.plus(step)) {
      buckets.add(new DueBucket(start, 0, 0, 0, 0, null));
    }
    Instant end = buckets.getLast().start().plus(step);
    for (BacklogMinute minute : counts.apply(first.getEpochSecond(), end.getEpochSecond())) {
      int index = (int) Math.floorDiv(minute.start() - first.getEpochSecond(), step.toSeconds());
      if (index >= 0
          && index < buckets.size()
          && minute.dueSeconds().anyMatch(second -> second >= now.getEpochSecond())) {
        buckets.set(index, buckets.get(index).plus(minute));
      }
    }
    return new DueHistogram(
        first,
        end,
        step.toSeconds(),
        buckets,
        false,
        false,
        BacklogSummary.ACCURACY_NOTE,
        List.of());
  }

  DueHistogram withSeries(boolean isAnyRunning) {
    return new DueHistogram(from, to, stepSeconds, buckets, atLeast, isAnyRunning, note, warnings);
  }

  /** Marks this histogram as the result of a search for one target's messages. */
  DueHistogram searched(List<String> problems) {
    return new DueHistogram(
        from,
        to,
        stepSeconds,
        buckets,
        PendingCounter.ranOutOfTime(problems),
        hasSeries,
        "The messages of one target are read and counted when you ask. A series counts once.",
        List.copyOf(problems));
  }
}
