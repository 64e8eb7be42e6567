package io.delayline.runtime;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The only source of time, threads and randomness for a replica, so that the simulation can run it
 * deterministically.
 */
public interface Host {
  /** The wall clock, which may jump. */
  InstantSource wall();

  /** The monotonic clock, as {@link System#nanoTime}. */
  LongSupplier nanos();

  /** Creates a sleeper for one thread. */
  Sleeper newSleeper();

  /** Runs each task on its own virtual thread. */
  Executor threads();

  /**
   * Like {@link #threads}, for the reads that a delivery waits for. On one vCPU, all virtual
   * threads share one carrier, which a backlog of intake can occupy for seconds.
   */
  default Executor urgentThreads() {
    return threads();
  }

  /**
   * Like {@link #threads}, for at most this many calls at once, and fewer while the service is slow
   * or CPU is short.
   */
  default BoundedExecutor bulkExecutor(int maxCalls) {
    var limit = new AdaptiveConcurrencyLimit(Tuning.MIN_BULK_CALLS, maxCalls, nanos());
    return BoundedExecutor.adaptive(threads(), limit, cpuCeiling(maxCalls));
  }

  /** How many of {@code maxCalls} the CPU allows at the moment. */
  default IntSupplier cpuCeiling(int maxCalls) {
    return () -> maxCalls;
  }

  /** Hands each task to another executor after a delay. */
  Executor delayedExecutor(Duration delay, Executor delegate);

  /** Runs each task after a delay, even if the host has closed. The tasks must not block. */
  default Executor timer(Duration delay) {
    return delayedExecutor(delay, Runnable::run);
  }

  /** Starts a long-lived thread. */
  ThreadHandle start(String name, Runnable body);

  /** A thread-safe source of jitter that differs between replicas. */
  RandomGenerator random();

  /** Rejects new tasks and waits for running tasks until the timeout. */
  void close(Duration timeout) throws InterruptedException;

  interface ThreadHandle {
    /** Waits for the thread to end; returns false on timeout. */
    boolean await(Duration timeout) throws InterruptedException;

    void interrupt();
  }

  /** Returns a host backed by the system clocks and real threads. */
  static Host real() {
    return new SystemHost();
  }
}
