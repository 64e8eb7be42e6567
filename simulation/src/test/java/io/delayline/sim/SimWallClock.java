package io.delayline.sim;

import java.time.Duration;
import java.time.Instant;

/** A machine's wall clock, which can be skewed and survives process restarts. */
final class SimWallClock {
  private final EventScheduler scheduler;
  private Duration skew;
  private long setAt;

  SimWallClock(EventScheduler scheduler, Duration skew) {
    this.scheduler = scheduler;
    this.skew = skew;
  }

  Instant wall() {
    return scheduler.instant().plus(skew);
  }

  Duration skew() {
    return skew;
  }

  /** Sets the offset from true time. */
  void skew(Duration set) {
    skew = set;
    setAt = scheduler.now();
  }

  /** Whether the clock was set within this time. */
  boolean setWithin(Duration time) {
    return setAt > 0 && scheduler.now() - setAt <= time.toNanos();
  }
}
