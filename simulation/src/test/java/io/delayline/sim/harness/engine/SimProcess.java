package io.delayline.sim.harness.engine;

/**
 * One replica process, from start to exit. Its threads run only while it is alive and not paused.
 */
public final class SimProcess {
  private final String name;
  private final SimWallClock clock;
  private boolean alive = true;
  private boolean stopping;
  private long pausedUntil;

  public SimProcess(String name, SimWallClock clock) {
    this.name = name;
    this.clock = clock;
  }

  public String name() {
    return name;
  }

  public SimWallClock clock() {
    return clock;
  }

  public boolean alive() {
    return alive;
  }

  /** SIGTERM. */
  public void stop() {
    stopping = true;
  }

  public boolean stopping() {
    return stopping;
  }

  /** Halts all threads of the process immediately. */
  public void end() {
    alive = false;
  }

  /** SIGSTOP now, and SIGCONT at the given scheduler time. */
  public void pauseUntil(long when) {
    pausedUntil = Math.max(pausedUntil, when);
  }

  public long pausedUntil() {
    return pausedUntil;
  }

  @Override
  public String toString() {
    return name;
  }
}
