package io.delayline.relay.park;

import io.delayline.model.Bundle;
import io.delayline.runtime.FailureAllowance;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A token bucket of DynamoDB write units. The rate falls when the table throttles or times out,
 * rises while writes succeed, and is unchanged while no call completes. Never blocks. Thread-safe.
 */
public final class AdaptiveRateLimiter {
  /** Write units per second: DynamoDB's default quota for one table. */
  static final double MAX_RATE = 40_000;

  /** Low enough for the smallest table, and high enough to detect recovery. */
  static final double MIN_RATE = 10;

  private static final double DECREASE_FACTOR = 0.7;
  private static final double INCREASE_PER_SECOND = 1.1;

  /** Caps the increase from one success, however long the limiter was idle. */
  private static final double MAX_SECONDS_PER_SUCCESS = 1;

  /** Failures within this window come from concurrent calls and lower the rate once. */
  private static final Duration DECREASE_WINDOW = Duration.ofMillis(200);

  private static final int UNIT_BYTES = 1024;

  /** The typical size of a row's attribute names, keys and numbers. */
  public static final int ITEM_OVERHEAD_BYTES = 200;

  private final LongSupplier nanos;
  private final FailureAllowance allowance = new FailureAllowance(2);
  private double rate = MAX_RATE;
  private double tokens = MAX_RATE;
  private long refilledAt;
  private long changedAt;
  private long slowedAt;

  public AdaptiveRateLimiter(LongSupplier nanos) {
    this.nanos = nanos;
    this.refilledAt = nanos.getAsLong();
    this.changedAt = refilledAt;
    this.slowedAt = refilledAt - DECREASE_WINDOW.toNanos();
  }

  /** The write units to put or delete a bundle's row: the item size in KiB, rounded up. */
  public static int writeUnits(Bundle bundle) {
    return (bundle.size() + ITEM_OVERHEAD_BYTES + UNIT_BYTES - 1) / UNIT_BYTES;
  }

  /** Acquires the units if any token is left. A large request may make the balance negative. */
  public synchronized boolean tryAcquire(int units) {
    refill();
    if (tokens <= 0) {
      return false;
    }
    tokens -= units;
    return true;
  }

  /**
   * Records a throttled or failed call. Failures of up to a third of the calls are ignored: a lower
   * rate does not cure sporadic failures, so the rate would fall to its minimum.
   */
  public synchronized void recordFailure() {
    if (allowance.tolerateFailure()) {
      return;
    }
    refill();
    long now = nanos.getAsLong();
    if (now - slowedAt >= DECREASE_WINDOW.toNanos()) {
      rate = Math.max(MIN_RATE, rate * DECREASE_FACTOR);
      tokens = Math.min(tokens, rate);
      slowedAt = now;
    }
    changedAt = now;
  }

  /** Records a call in which no entry had a retriable failure. */
  public synchronized void recordSuccess() {
    allowance.recordSuccess();
    refill();
    double seconds = Math.min(MAX_SECONDS_PER_SUCCESS, (refilledAt - changedAt) / 1e9);
    rate = Math.min(MAX_RATE, rate * Math.pow(INCREASE_PER_SECOND, seconds));
    changedAt = refilledAt;
  }

  /** The current limit in write units per second. */
  public synchronized double rate() {
    return rate;
  }

  private void refill() {
    long now = nanos.getAsLong();
    double seconds = (now - refilledAt) / 1e9;
    refilledAt = now;
    tokens = Math.min(rate, tokens + rate * seconds);
  }
}
