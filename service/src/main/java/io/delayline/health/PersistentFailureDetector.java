package io.delayline.health;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides from recent results whether one call to one resource fails persistently. It does if:
 *
 * <ul>
 *   <li>an attempt failed, and none has succeeded in the 15 s since that attempt began;
 *   <li>attempts are in flight, and none has returned for 20 s; or
 *   <li>at least half of the entries failed in each of the last two 10 s windows.
 * </ul>
 *
 * <p>Times are monotonic nanoseconds. Not thread-safe.
 */
final class PersistentFailureDetector {
  private static final long PERSISTENT_AFTER = Duration.ofSeconds(15).toNanos();

  /** Longer than the timeout of every call, including long polls. */
  private static final long HUNG_AFTER = Duration.ofSeconds(20).toNanos();

  /**
   * A call may never be repeated, so its failure has to expire. This period bridges calls that are
   * made once a minute, and is too short for a single failure to raise the three-minute alarm.
   */
  private static final long EXPIRY = Duration.ofSeconds(90).toNanos();

  /** For a rare call that fails again after its failure expired: long enough to raise the alarm. */
  private static final long RARE_CALL_EXPIRY = Duration.ofMinutes(5).toNanos();

  /** Longer than the longest retry backoff of 30 s, so that readiness does not flap. */
  private static final long OUTAGE_EXPIRY = Duration.ofSeconds(35).toNanos();

  /** At a failure rate of 20 %, one call in 15,000 begins this many consecutive failures. */
  private static final int REPEATED = 6;

  private static final long WINDOW = Duration.ofSeconds(10).toNanos();

  /** Fewer calls do not distinguish a high failure rate from chance. */
  private static final int MIN_CALLS_IN_WINDOW = 10;

  /**
   * A persistent failure.
   *
   * @param symptom a predicate such as {@code has failed for 20 s}
   * @param outage whether retries have confirmed that no call succeeds
   */
  record Failure(String symptom, String cause, boolean outage) {}

  private int inFlight;
  private long waitingSince;

  private long consecutiveFailures;
  private long firstFailureAt;
  private long lastFailureAt;
  private long expiry = EXPIRY;
  private boolean onlyEntrySpecific;
  private String cause = "";

  private long windowStart;
  private int callsInWindow;
  private double failuresInWindow;
  private int badWindows;

  PersistentFailureDetector(long now) {
    windowStart = now;
  }

  void begin(long now) {
    if (inFlight++ == 0) {
      waitingSince = now;
    }
  }

  void end(CallResult result, long begunAt, long now) {
    inFlight--;
    waitingSince = now;
    if (result.entries() == 0) {
      return;
    }
    advanceWindow(now);
    callsInWindow++;
    failuresInWindow += (double) result.failedEntries() / result.entries();
    if (result.failedEntries() > 0) {
      cause = result.cause();
    }
    if (result.failedEntries() < result.entries()) {
      succeeded();
    } else {
      failed(result, begunAt, now);
    }
  }

  private void succeeded() {
    if (consecutiveFailures > 0 && lastFailureAt - firstFailureAt >= WINDOW) {
      badWindows = 0; // An outage has ended; its failures say nothing about the current rate.
    }
    consecutiveFailures = 0;
  }

  private void failed(CallResult result, long begunAt, long now) {
    if (consecutiveFailures++ == 0) {
      firstFailureAt = begunAt;
      expiry = EXPIRY;
      onlyEntrySpecific = true;
    } else if (now - lastFailureAt >= EXPIRY) {
      expiry = RARE_CALL_EXPIRY;
    }
    lastFailureAt = now;
    onlyEntrySpecific &= result.entrySpecific();
  }

  private void advanceWindow(long now) {
    long windows = (now - windowStart) / WINDOW;
    if (windows > 0) {
      boolean bad = callsInWindow >= MIN_CALLS_IN_WINDOW && 2 * failuresInWindow >= callsInWindow;
      badWindows = bad && windows == 1 ? badWindows + 1 : 0;
      windowStart += windows * WINDOW;
      callsInWindow = 0;
      failuresInWindow = 0;
    }
  }

  Optional<Failure> persistentFailure(long now) {
    if (inFlight > 0 && now - waitingSince >= HUNG_AFTER) {
      return Optional.of(
          new Failure("has hung for " + seconds(now - waitingSince), "no response", true));
    }
    boolean repeated =
        consecutiveFailures >= REPEATED && lastFailureAt - firstFailureAt >= PERSISTENT_AFTER;
    if (failedWithin(expiry, now)
        && now - firstFailureAt >= PERSISTENT_AFTER
        && (repeated || !onlyEntrySpecific)) {
      boolean outage = repeated && failedWithin(OUTAGE_EXPIRY, now);
      return Optional.of(
          new Failure("has failed for " + seconds(now - firstFailureAt), cause, outage));
    }
    advanceWindow(now);
    return badWindows >= 2
        ? Optional.of(
            new Failure("has failed for at least half of its recent requests", cause, false))
        : Optional.empty();
  }

  /** Whether the only sign of a failure is one throttled call, which ended before this time. */
  boolean wasThrottledOnceBefore(long time) {
    return consecutiveFailures == 1
        && inFlight == 0
        && badWindows == 0
        && time - lastFailureAt > 0
        && FailureAdvice.of(cause) == FailureAdvice.THROTTLED;
  }

  boolean failedWithin(long period, long now) {
    return consecutiveFailures > 0 && now - lastFailureAt < period;
  }

  /** Whether the last call failed, but too long ago to be reported. */
  boolean hasExpired(long now) {
    return consecutiveFailures > 0 && !failedWithin(expiry, now);
  }

  /** Whether the history has no attempt in flight and no recent failure. */
  boolean isIdle(long now) {
    advanceWindow(now);
    return inFlight == 0 && !failedWithin(expiry, now) && failuresInWindow == 0 && badWindows == 0;
  }

  private static String seconds(long nanos) {
    return Duration.ofNanos(nanos).toSeconds() + " s";
  }
}
