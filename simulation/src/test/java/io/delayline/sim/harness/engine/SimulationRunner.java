package io.delayline.sim.harness.engine;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Runs simulations on virtual threads, and detects hangs. */
public final class SimulationRunner {
  /** How long simulated time may stand still. A whole run can take longer on a busy machine. */
  private static final Duration HANG_TIMEOUT = Duration.ofMinutes(10);

  private static final Logger REPLICA_LOGGER = replicaLogger();

  /** Test classes run concurrently, and the last to finish restores logging. */
  private static final AtomicInteger muteCount = new AtomicInteger();

  private SimulationRunner() {}

  /** SLF4J returns substitute loggers while another thread is initializing it. */
  private static Logger replicaLogger() {
    while (!(LoggerFactory.getLogger("io.delayline") instanceof Logger logger)) {
      Thread.onSpinWait();
    }
    return logger;
  }

  public static void muteLogs() {
    muteCount.incrementAndGet();
    REPLICA_LOGGER.setLevel(Level.OFF);
  }

  public static void restoreLogs() {
    if (muteCount.decrementAndGet() == 0) {
      REPLICA_LOGGER.setLevel(null); // inherit the configured level
    }
  }

  public static <T> T withoutLogs(Supplier<T> action) {
    muteLogs();
    try {
      return action.get();
    } finally {
      restoreLogs();
    }
  }

  /** Runs a simulation. Throws an {@link AssertionError} if it throws or hangs. */
  public static <T> T run(EventScheduler scheduler, Supplier<T> simulation) {
    AtomicReference<@Nullable T> result = new AtomicReference<>();
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    Thread thread =
        Thread.startVirtualThread(() -> {
          try {
            result.set(simulation.get());
          } catch (Throwable e) {
            failure.set(e);
          }
        });
    await(scheduler, thread);
    Throwable thrown = failure.get();
    T value = result.get();
    if (thrown != null || value == null) {
      throw new AssertionError("the simulation failed: " + thrown, thrown);
    }
    return value;
  }

  private static void await(EventScheduler scheduler, Thread thread) {
    try {
      long seen = scheduler.now();
      while (!thread.join(HANG_TIMEOUT) && scheduler.now() > seen) {
        seen = scheduler.now();
      }
      if (thread.isAlive()) {
        SimThread current = scheduler.current();
        throw new AssertionError(
            "hangs at "
                + scheduler.instant()
                + " in "
                + (current == null ? "the engine" : Arrays.toString(current.stackTrace())));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }
}
