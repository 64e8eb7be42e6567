package io.delayline.sim.harness.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A replica thread that runs only when the scheduler resumes it, and yields whenever it blocks. A
 * thread of a killed process is never resumed, so not even its finally blocks run.
 */
public final class SimThread {
  private final EventScheduler scheduler;
  private final @Nullable SimProcess process;
  private final StepListener steps;
  private final Thread thread;
  private final List<Runnable> whenEnded = new ArrayList<>();
  private String name = "";
  private volatile boolean go;
  private boolean started;
  private boolean ended;
  private boolean waiting;
  private boolean interruptible;
  private boolean interrupted;
  private long waits;

  /** Called before each step of a replica thread. May kill the process. */
  public interface StepListener {
    void before(SimProcess process);
  }

  /**
   * Creates a thread that starts after a dispatch delay.
   *
   * @param process the owning process; null for a thread outside the replicas
   */
  SimThread(
      EventScheduler scheduler, @Nullable SimProcess process, StepListener steps, Runnable body) {
    this.scheduler = scheduler;
    this.process = process;
    this.steps = steps;
    this.thread = Thread.ofVirtual().unstarted(() -> run(body));
    scheduler.at(scheduler.soon(), this::step);
  }

  private void run(Runnable body) {
    try {
      body.run();
    } catch (Throwable e) {
      scheduler.fail(e);
    } finally {
      ended = true;
      whenEnded.forEach(Runnable::run);
      scheduler.yieldControl();
    }
  }

  /**
   * Runs the thread now, or when its paused process resumes. Does nothing if the process is dead.
   */
  private void step() {
    if (process != null) {
      if (process.alive() && process.pausedUntil() > scheduler.now()) {
        scheduler.at(process.pausedUntil() + scheduler.random().nextInt(1_000_000), this::step);
        return;
      }
      if (process.alive()) {
        steps.before(process);
      }
      if (!process.alive()) {
        return;
      }
    }
    scheduler.runUntilBlocked(this);
  }

  void resume() {
    if (started) {
      go = true;
      LockSupport.unpark(thread);
    } else {
      started = true;
      thread.start();
    }
  }

  /** The number of the next wait, to be given to {@link #wake}. */
  public long nextWait() {
    return waits + 1;
  }

  /**
   * Blocks until woken. Must be called on this thread.
   *
   * @param mayBeInterrupted whether an interrupt also ends the wait, leaving the interrupt flag set
   */
  public void await(boolean mayBeInterrupted) {
    if (Thread.interrupted()) { // or the real park below would return at once
      interrupted = true;
    }
    waits++;
    waiting = true;
    interruptible = mayBeInterrupted;
    if (interrupted && interruptible) {
      scheduler.at(scheduler.soon(), wakeOf(waits));
    }
    scheduler.yieldControl();
    while (!go) {
      LockSupport.park(this);
    }
    go = false;
    if (interrupted) {
      interrupted = false;
      Thread.currentThread().interrupt();
    }
  }

  /** Like {@link #await}, but interruptible and with a deadline in scheduler time. */
  void awaitUntil(long when) {
    scheduler.at(when, wakeOf(nextWait()));
    await(true);
  }

  private Runnable wakeOf(long wait) {
    return () -> wake(wait);
  }

  /** Ends a wait, if it has not ended yet. */
  public void wake(long wait) {
    if (waiting && waits == wait) {
      waiting = false;
      step();
    }
  }

  void interrupt() {
    interrupted = true;
    if (waiting && interruptible) {
      scheduler.at(scheduler.soon(), wakeOf(waits));
    }
  }

  /** The name of the thread's loop; empty for a task. */
  public String name() {
    return name;
  }

  void name(String loop) {
    name = loop;
  }

  boolean ended() {
    return ended;
  }

  void whenEnded(Runnable then) {
    whenEnded.add(then);
  }

  StackTraceElement[] stackTrace() {
    return thread.getStackTrace();
  }
}
