package io.delayline.sim.harness.engine;

import java.time.Duration;
import java.time.Instant;

/** A machine's wall clock, which can be skewed and survives process restarts. */
public final class SimWallClock {
  private final EventScheduler scheduler;
  private Duration skew;
  private long setAt;

  public SimWallClock(EventScheduler scheduler, Duration skew) {
    this.scheduler = scheduler;
    this.skew = skew;
  }

  Instant wall() {
    return scheduler.instant().plus(skew);
  }

  public Duration skew() {
    return skew;
  }

  /** Sets the offset from true time. */
  public void skew(Duration set) {
    skew = set;
    setAt = scheduler.now();
  }

  /** Whether the clock was set within this time. */
  public boolean setWithin(Duration time) {
    return setAt > 0 && scheduler.now() - setAt <= time.toNanos();
  }
}
