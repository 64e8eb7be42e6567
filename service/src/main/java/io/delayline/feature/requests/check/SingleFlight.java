package io.delayline.feature.requests.check;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one thread at a time do blocking work that several threads need. The other threads wait for
 * that work and share its failure, so that an outage costs them one timeout in total. Thread-safe.
 */
public final class SingleFlight {
  /** Arbitrary: the end of the work always ends the sleep. */
  private static final Duration MAX_SLEEP = Duration.ofSeconds(10);

  private static final class Flight {
    final List<Sleeper> waiting = new ArrayList<>();
    volatile @Nullable RuntimeException failure;
  }

  private final Supplier<Sleeper> sleepers;
  private volatile @Nullable Flight running;

  public SingleFlight(Supplier<Sleeper> sleepers) {
    this.sleepers = sleepers;
  }

  /** Runs the work, or waits for another thread's work, until the condition holds. */
  public void runUntil(BooleanSupplier isDone, Runnable work) {
    while (!isDone.getAsBoolean()) {
      Sleeper sleeper = sleepers.get();
      Flight flight;
      boolean first;
      synchronized (this) {
        Flight current = running;
        first = current == null;
        flight = current == null ? new Flight() : current;
        flight.waiting.add(sleeper);
        running = flight;
      }
      if (first) {
        run(flight, isDone, work);
      } else {
        await(flight, sleeper);
      }
    }
  }

  private void run(Flight flight, BooleanSupplier isDone, Runnable work) {
    try {
      if (!isDone.getAsBoolean()) {
        work.run();
      }
    } catch (RuntimeException e) {
      flight.failure = e;
      throw e;
    } finally {
      synchronized (this) {
        running = null;
      }
      flight.waiting.stream().skip(1).forEach(Sleeper::wake);
    }
  }

  private void await(Flight flight, Sleeper sleeper) {
    while (flight.equals(running)) {
      sleepWithinCall(sleeper, MAX_SLEEP);
    }
    RuntimeException failure = flight.failure;
    if (failure != null) {
      throw failure;
    }
  }

  /** Sleeps during a call to the table. An interrupt makes that call fail. */
  public static void sleepWithinCall(Sleeper sleeper, Duration duration) {
    try {
      sleeper.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ServiceUnavailableException("The call was interrupted by a shutdown.", e);
    }
  }
}
