package io.delayline.sim.harness.engine;

import io.delayline.runtime.Sleeper;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Sleeps in simulated time. */
public final class SimSleeper implements Sleeper {
  private final EventScheduler scheduler;
  private @Nullable SimThread waiting;
  private boolean woken;

  public SimSleeper(EventScheduler scheduler) {
    this.scheduler = scheduler;
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("sleep interrupted");
    }
    if (!woken && duration.isPositive()) {
      SimThread thread = scheduler.running();
      waiting = thread;
      thread.awaitUntil(Math.max(scheduler.now() + duration.toNanos(), scheduler.soon()));
      waiting = null;
    }
    woken = false;
    if (Thread.interrupted()) {
      throw new InterruptedException("sleep interrupted");
    }
  }

  @Override
  public void wake() {
    SimThread thread = waiting;
    if (!woken && thread != null) {
      long wait = thread.nextWait() - 1;
      scheduler.at(scheduler.soon(), () -> thread.wake(wait));
    }
    woken = true;
  }
}
