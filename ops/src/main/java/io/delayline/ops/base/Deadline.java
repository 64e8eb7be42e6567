package io.delayline.ops.base;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.locks.LockSupport;

/** A time limit on the monotonic clock. */
public record Deadline(long startNanos, Duration limit) {
  public static final Duration UNLIMITED = ChronoUnit.FOREVER.getDuration();

  public static Deadline after(Duration limit) {
    return new Deadline(System.nanoTime(), limit);
  }

  public boolean hasPassed() {
    return !remaining().isPositive();
  }

  /** Waits until the limit has passed. It ignores interrupts, so the limit must be short. */
  public void await() {
    while (!hasPassed()) {
      LockSupport.parkNanos(remaining().toNanos());
    }
  }

  private Duration remaining() {
    return limit.minusNanos(System.nanoTime() - startNanos);
  }
}
