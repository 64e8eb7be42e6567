package io.delayline.runtime;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether the local clock can be trusted. Compares it with the {@code Date} header of AWS
 * responses to detect skew, and with the monotonic clock to detect a step before the new time is
 * used.
 *
 * <p>A response yields only a range for the time at AWS: the header is truncated to seconds, and it
 * was set at an unknown moment of the call. The monitor intersects these ranges on the monotonic
 * clock. The clock counts as skewed once the whole range is beyond the limit, so long polls and
 * pauses cause no false alarms, and until the whole range is within the limit again. While the
 * range includes the limit, {@link #capped} keeps deliveries within it. Thread-safe.
 */
public final class ClockSkewMonitor {
  private static final Logger log = LoggerFactory.getLogger(ClockSkewMonitor.class);

  /** A {@code Date} header carries no fraction of the second (RFC 9110). */
  private static final Duration DATE_RESOLUTION = Duration.ofSeconds(1);

  /** How far the clock of one AWS server may lag that of another. */
  private static final Duration SERVER_TOLERANCE = Duration.ofMillis(10);

  /** The monotonic clock is assumed to drift by at most one part in this many. */
  private static final long DRIFT_DIVISOR = 10_000;

  /**
   * The longest call that verifies the clock by itself. A slower one could hide seconds of skew.
   */
  private static final Duration MAX_VERIFYING_CALL = Duration.ofSeconds(1);

  private static final String UNVERIFIED =
      "the clock is unverified because no AWS call has completed within 1 s";

  /** A reading of the wall clock between two of the monotonic clock. */
  private record ClockSample(long before, Instant wall, long after) {}

  /** The bounds of the time at AWS when the monotonic clock read {@code nanos}. */
  private record ServerTimeRange(Instant earliest, Instant latest, long nanos) {
    Instant earliestAt(long time) {
      return earliest.plusNanos(time - nanos);
    }

    Instant latestAt(long time) {
      return latest.plusNanos(time - nanos);
    }

    /** Ignores an older range that contradicts this one, as it does after a suspend of the host. */
    ServerTimeRange narrowedBy(ServerTimeRange older) {
      long drift = (nanos - older.nanos()) / DRIFT_DIVISOR;
      Instant from = Collections.max(List.of(earliest, older.earliestAt(nanos - drift)));
      Instant to = Collections.min(List.of(latest, older.latestAt(nanos + drift)));
      return from.isAfter(to) ? this : new ServerTimeRange(from, to, nanos);
    }
  }

  private final InstantSource wall;
  private final LongSupplier nanos;
  private final Duration maxSkew;
  private final Duration stepThreshold;

  private ClockSample last;
  private long steppedAt;
  private boolean stepped;
  private boolean unverified = true;
  private boolean isTrusted = true;
  private Duration skew = Duration.ZERO;
  private volatile @Nullable ServerTimeRange serverRange;

  /**
   * @param nanos the monotonic clock, as {@link System#nanoTime}
   * @param maxSkew the largest tolerated skew; a jump of more than half of it counts as a step
   */
  public ClockSkewMonitor(InstantSource wall, LongSupplier nanos, Duration maxSkew) {
    this.wall = wall;
    this.nanos = nanos;
    this.maxSkew = maxSkew;
    this.stepThreshold = maxSkew.dividedBy(2);
    this.last = read();
  }

  /** Returns the start time of a call, to pass to {@link #observe}. */
  public long begin() {
    return nanos.getAsLong();
  }

  /**
   * Records the date of a response, unless its call began before the last step.
   *
   * @param date truncated to whole seconds
   * @param startNanos the result of {@link #begin}
   */
  public synchronized void observe(Instant date, long startNanos) {
    detectStep();
    if (stepped && startNanos - steppedAt < 0) {
      return;
    }
    stepped = false;
    Duration call = Duration.ofNanos(last.after() - startNanos);
    Instant latest = date.plus(DATE_RESOLUTION).plus(SERVER_TOLERANCE).plus(call);
    var response = new ServerTimeRange(date, latest, last.after());
    ServerTimeRange known = serverRange;
    ServerTimeRange range = known == null ? response : response.narrowedBy(known);
    serverRange = range;
    updateTrust(range, call);
  }

  private void updateTrust(ServerTimeRange range, Duration call) {
    Duration min = Duration.between(range.latestAt(last.after()), last.wall());
    Duration max = Duration.between(range.earliestAt(last.before()), last.wall());
    skew = closestToZero(min, max);
    if (!isTolerated(skew)) {
      unverified = false;
      pause(describeSkew("the services' clocks"));
    } else if ((isTolerated(min) && isTolerated(max))
        || (unverified && call.compareTo(MAX_VERIFYING_CALL) <= 0)) {
      unverified = false;
      resume();
    } else if (unverified) {
      pause(UNVERIFIED);
    }
  }

  private boolean isTolerated(Duration difference) {
    return difference.abs().compareTo(maxSkew) <= 0;
  }

  /** Checks whether the wall clock has stepped since the previous check. */
  public synchronized void detectStep() {
    ClockSample now = read();
    Duration passed = Duration.between(last.wall(), now.wall());
    Duration step =
        closestToZero(
            passed.minusNanos(now.after() - last.before()),
            passed.minusNanos(now.before() - last.after()));
    last = now;
    if (step.abs().compareTo(stepThreshold) > 0) {
      stepped = true;
      unverified = true;
      steppedAt = now.after();
      skew = skew.plus(step);
      pause(describeSkew("its own monotonic clock (a step)"));
    }
  }

  /** Checks for a step, then returns whether the clock is trusted. */
  public synchronized boolean isTrusted() {
    detectStep();
    return isTrusted;
  }

  /** A lower bound on the time at AWS. Empty before the first response. */
  public Optional<Instant> serverTime() {
    return Optional.ofNullable(serverRange).map(range -> range.earliestAt(nanos.getAsLong()));
  }

  /**
   * Caps a reading of the wall clock, so that it is certainly no further ahead of AWS's time than
   * the skew limit. A correct clock is unaffected if the limit covers the resolution of the dates
   * and the duration of one call.
   */
  public Instant capped(Instant localNow) {
    return serverTime().map(time -> time.plus(maxSkew)).filter(localNow::isAfter).orElse(localNow);
  }

  /** The reason why the clock makes the replica unready, if it does. */
  public Optional<String> unreadyReason() {
    if (isTrusted()) {
      return Optional.empty();
    }
    return Optional.of(skew().isZero() ? UNVERIFIED : describeSkew("the services' clocks"));
  }

  private synchronized String describeSkew(String other) {
    return "the clock is %d ms %s %s"
        .formatted(skew.abs().toMillis(), skew.isNegative() ? "behind" : "ahead of", other);
  }

  /** Local time minus AWS time; zero if within the measurement error. */
  public synchronized Duration skew() {
    return skew;
  }

  private ClockSample read() {
    return new ClockSample(nanos.getAsLong(), wall.instant(), nanos.getAsLong());
  }

  private void pause(String reason) {
    if (isTrusted) {
      isTrusted = false;
      log.error(
          "Processing is paused: {}. Check the host's time synchronization and its latency to AWS.",
          reason);
    }
  }

  private void resume() {
    if (!isTrusted) {
      isTrusted = true;
      log.info("The clock agrees with AWS. Processing continues.");
    }
  }

  private static Duration closestToZero(Duration min, Duration max) {
    if (min.isPositive()) {
      return min;
    }
    return max.isNegative() ? max : Duration.ZERO;
  }
}
