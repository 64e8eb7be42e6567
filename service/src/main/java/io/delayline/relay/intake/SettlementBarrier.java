package io.delayline.relay.intake;

import java.util.Optional;

/**
 * Defers settling a record's offset until its {@link IntakeStep} has reported the result. Unlike a
 * {@code CompletableFuture}, it propagates exceptions from the deferred action. Thread-safe.
 */
final class SettlementBarrier {
  private boolean isOpen;
  private Optional<Runnable> deferred = Optional.empty();

  /** Returns an open barrier, for records with nothing to report. */
  static SettlementBarrier alreadyOpen() {
    SettlementBarrier barrier = new SettlementBarrier();
    barrier.isOpen = true;
    return barrier;
  }

  synchronized boolean isOpen() {
    return isOpen;
  }

  void open() {
    Optional<Runnable> waiting;
    synchronized (this) {
      isOpen = true;
      waiting = deferred;
      deferred = Optional.empty();
    }
    waiting.ifPresent(Runnable::run);
  }

  /** Runs the action as soon as the barrier is open. At most one action can be waiting. */
  void whenOpen(Runnable action) {
    synchronized (this) {
      if (!isOpen) {
        deferred = Optional.of(action);
        return;
      }
    }
    action.run();
  }
}
