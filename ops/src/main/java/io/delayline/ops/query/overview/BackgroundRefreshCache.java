package io.delayline.ops.query.overview;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads a service in the background, on demand and at most once per period unless a read fails.
 * Callers never wait, and their number does not change the read cost. Thread-safe.
 */
final class BackgroundRefreshCache<T> {
  static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  /** An older result was read before the last tab closed, and must not be shown as live. */
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private final String name;
  private final Supplier<T> reader;
  private final Function<T, Duration> periodAfter;
  private final InstantSource clock;
  private final Executor executor;

  private ValueOrError<T> latest = ValueOrError.pending();
  private Instant startedAt = Instant.EPOCH;
  private Duration period = RETRY_DELAY;
  private boolean isReading;

  /**
   * @param periodAfter gives the period that follows a value
   */
  BackgroundRefreshCache(
      String name,
      Supplier<T> reader,
      Function<T, Duration> periodAfter,
      InstantSource clock,
      Executor executor) {
    this.name = name;
    this.reader = reader;
    this.periodAfter = periodAfter;
    this.clock = clock;
    this.executor = executor;
  }

  synchronized ValueOrError<T> get() {
    Duration age = Duration.between(startedAt, clock.instant());
    if (isReading && age.compareTo(TIMEOUT) > 0) {
      latest =
          ValueOrError.failed(
              "%s has not responded for %d s. Check that the console can reach it."
                  .formatted(name, age.toSeconds()));
    } else if (!isReading && age.compareTo(latest.error() == null ? period : RETRY_DELAY) >= 0) {
      if (age.compareTo(MAX_AGE) > 0) {
        latest = ValueOrError.pending();
      }
      isReading = true;
      startedAt = clock.instant();
      executor.execute(this::read);
    }
    return latest;
  }

  private void read() {
    try {
      complete(ValueOrError.of(reader.get()));
    } catch (RuntimeException e) {
      complete(ValueOrError.failed("%s cannot be read. %s".formatted(name, e.getMessage())));
    }
  }

  private synchronized void complete(ValueOrError<T> result) {
    latest = result;
    period = result.optional().map(periodAfter).orElse(RETRY_DELAY);
    isReading = false;
  }
}
