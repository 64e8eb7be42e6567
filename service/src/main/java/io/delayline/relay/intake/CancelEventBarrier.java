package io.delayline.relay.intake;

import java.util.Optional;

/**
 * Defers settling a cancel record's offset until its result event is published or dropped. Unlike a
 * {@code CompletableFuture}, it propagates exceptions from the deferred action. Thread-safe.
 */
final class CancelEventBarrier {
  private boolean isOpen;
  private Optional<Runnable> deferred = Optional.empty();

  /** Returns an open barrier, for records without a result event. */
  static CancelEventBarrier alreadyOpen() {
    CancelEventBarrier barrier = new CancelEventBarrier();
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
