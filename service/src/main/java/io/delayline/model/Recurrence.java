package io.delayline.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The due times of a series. They follow from its definition alone, never from a clock, so every
 * replica computes the same ones.
 *
 * @param rule the times before spread is added
 * @param spread the offset that is added to every time of the rule
 * @param earliest no occurrence is due before this time
 * @param ends no occurrence is due at or after this time
 */
public record Recurrence(Rule rule, Duration spread, Instant earliest, Optional<Instant> ends) {
  /** An endless sequence of times, in millisecond precision. */
  public sealed interface Rule permits Interval, CronSchedule {
    /** Returns the first time of the sequence that is later than the given one. */
    Instant after(Instant time);

    /** Returns whether two consecutive times can be further apart than the limit. */
    boolean hasPauseLongerThan(Duration limit);
  }

  /** The start and every multiple of the period after it. */
  public record Interval(Instant start, Duration period) implements Rule {
    @Override
    public Instant after(Instant time) {
      return time.isBefore(start)
          ? start
          : start.plus(period.multipliedBy(start.until(time).dividedBy(period) + 1));
    }

    @Override
    public boolean hasPauseLongerThan(Duration limit) {
      return period.compareTo(limit) > 0;
    }
  }

  /** Returns an interval with another first due time. A cron schedule stays as it is. */
  public Recurrence startingAt(Instant first) {
    return rule instanceof Interval interval
        ? new Recurrence(new Interval(first.minus(spread), interval.period()), spread, first, ends)
        : this;
  }

  /** Returns the first due time; empty if the series ends before it. */
  public Optional<Instant> first() {
    return after(Instant.MIN);
  }

  /**
   * Returns the first due time that is later than the given time; empty if the series has ended.
   */
  public Optional<Instant> after(Instant time) {
    Instant from = time.isBefore(earliest) ? earliest.minusNanos(1) : time;
    Instant due = rule.after(from.minus(spread)).plus(spread);
    return ends.isEmpty() || due.isBefore(ends.get()) ? Optional.of(due) : Optional.empty();
  }

  /** Returns whether the rule has this due time, even before the start or after the end. */
  public boolean matches(Instant due) {
    return rule.after(due.minus(spread).minusNanos(1)).plus(spread).equals(due);
  }

  /** Returns the same times as if the series had no end. */
  public Recurrence endless() {
    return new Recurrence(rule, spread, earliest, Optional.empty());
  }

  /** Returns the first due time that is not before the given time; empty if there is none. */
  public Optional<Instant> from(Instant time) {
    return after(time.minusMillis(1));
  }

  /** Returns the due times after the given time, in order. Without an end, the stream has none. */
  public Stream<Instant> allAfter(Instant time) {
    return Stream.iterate(
        after(time).orElse(null), Objects::nonNull, due -> after(due).orElse(null));
  }

  /** Counts the due times that are later than {@code from} and before {@code to}, up to a limit. */
  public long countBetween(Instant from, Instant to, long limit) {
    return allAfter(from).limit(limit).takeWhile(to::isAfter).count();
  }
}
