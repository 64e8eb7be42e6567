package io.delayline.sim;

/**
 * One replica process, from start to exit. Its threads run only while it is alive and not paused.
 */
final class SimProcess {
  private final String name;
  private final SimWallClock clock;
  private boolean alive = true;
  private boolean stopping;
  private long pausedUntil;

  SimProcess(String name, SimWallClock clock) {
    this.name = name;
    this.clock = clock;
  }

  String name() {
    return name;
  }

  SimWallClock clock() {
    return clock;
  }

  boolean alive() {
    return alive;
  }

  /** SIGTERM. */
  void stop() {
    stopping = true;
  }

  boolean stopping() {
    return stopping;
  }

  /** Halts all threads of the process immediately. */
  void end() {
    alive = false;
  }

  /** SIGSTOP now, and SIGCONT at the given scheduler time. */
  void pauseUntil(long when) {
    pausedUntil = Math.max(pausedUntil, when);
  }

  long pausedUntil() {
    return pausedUntil;
  }

  @Override
  public String toString() {
    return name;
  }
}
