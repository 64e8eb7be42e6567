package io.delayline.loadtest.drill;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** One drill's turn to load a machine that it shares with other drills. */
final class LoadTurn {
  private final Semaphore machine;
  private final AtomicBoolean isHeld = new AtomicBoolean();

  /** The drills that share the semaphore take turns. */
  LoadTurn(Semaphore machine) {
    this.machine = machine;
  }

  /** For a drill that runs alone. It never waits. */
  static LoadTurn alone() {
    return new LoadTurn(new Semaphore(1));
  }

  /** Waits for the turn, which the drill must not hold. */
  void take() {
    machine.acquireUninterruptibly();
    isHeld.set(true);
  }

  /** Does nothing unless the drill holds the turn. */
  void release() {
    if (isHeld.getAndSet(false)) {
      machine.release();
    }
  }
}
