package io.delayline.ops.base;

import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** A time limit on a monotonic clock. */
public record Deadline(Host host, long startNanos, Duration limit) {
  public static final Duration UNLIMITED = ChronoUnit.FOREVER.getDuration();

  private static final Host SYSTEM = Host.real();

  /** A limit on the time for work. To wait, use the other method, so that a test can skip it. */
  public static Deadline after(Duration limit) {
    return after(limit, SYSTEM);
  }

  public static Deadline after(Duration limit, Host host) {
    return new Deadline(host, host.nanos().getAsLong(), limit);
  }

  public boolean hasPassed() {
    return !remaining().isPositive();
  }

  /** Waits until the limit has passed. It defers interrupts, so the limit must be short. */
  public void await() {
    boolean wasInterrupted = false;
    for (Duration left = remaining(); left.isPositive(); left = remaining()) {
      try {
        host.newSleeper().sleep(left);
      } catch (InterruptedException _) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration remaining() {
    return limit.minusNanos(host.nanos().getAsLong() - startNanos);
  }
}
