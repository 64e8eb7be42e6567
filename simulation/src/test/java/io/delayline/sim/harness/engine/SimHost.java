package io.delayline.sim.harness.engine;

import io.delayline.runtime.Host;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** Provides one process with simulated clocks, threads and randomness. */
public final class SimHost implements Host {
  private final EventScheduler scheduler;
  private final SimProcess process;
  private final SimThread.StepListener steps;
  private final Random random;
  private final long booted;
  private final Set<SimThread> tasks = new LinkedHashSet<>();
  private boolean closed;

  public SimHost(EventScheduler scheduler, SimProcess process, SimThread.StepListener steps) {
    this.scheduler = scheduler;
    this.process = process;
    this.steps = steps;
    this.random = new Random(scheduler.random().nextLong());
    this.booted = scheduler.random().nextLong(); // a monotonic clock has an arbitrary origin
  }

  @Override
  public InstantSource wall() {
    return process.clock()::wall;
  }

  @Override
  public LongSupplier nanos() {
    return () -> booted + scheduler.now();
  }

  @Override
  public Sleeper newSleeper() {
    return new SimSleeper(scheduler);
  }

  @Override
  public Executor threads() {
    return this::execute;
  }

  private void execute(Runnable task) {
    if (closed) {
      throw new RejectedExecutionException("closed");
    }
    SimThread thread = thread(task);
    tasks.add(thread);
    thread.whenEnded(() -> tasks.remove(thread));
  }

  /** Starts a thread that {@link #close} does not wait for. */
  public SimThread thread(Runnable body) {
    return new SimThread(scheduler, process, steps, body);
  }

  @Override
  public Executor delayedExecutor(Duration delay, Executor then) {
    return task -> scheduler.after(delay, () -> thread(() -> submitUnlessClosed(task, then)));
  }

  private static void submitUnlessClosed(Runnable task, Executor then) {
    try {
      then.execute(task);
    } catch (RejectedExecutionException e) {
      // The real host also drops the task.
    }
  }

  @Override
  public ThreadHandle start(String name, Runnable body) {
    SimThread thread = thread(body);
    thread.name(name);
    return new ThreadHandle() {
      @Override
      public boolean await(Duration timeout) throws InterruptedException {
        return SimHost.this.await(List.of(thread), timeout);
      }

      @Override
      public void interrupt() {
        thread.interrupt();
      }
    };
  }

  private boolean await(List<SimThread> threads, Duration timeout) throws InterruptedException {
    Sleeper pause = newSleeper();
    long end = scheduler.now() + timeout.toNanos();
    threads.forEach(thread -> thread.whenEnded(pause::wake));
    while (!threads.stream().allMatch(SimThread::ended)) {
      long left = end - scheduler.now();
      if (left <= 0) {
        return false;
      }
      pause.sleep(Duration.ofNanos(left));
    }
    return true;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void close(Duration timeout) throws InterruptedException {
    closed = true;
    List<SimThread> left = new ArrayList<>(tasks);
    if (!await(left, timeout)) {
      left.forEach(SimThread::interrupt);
    }
  }
}
