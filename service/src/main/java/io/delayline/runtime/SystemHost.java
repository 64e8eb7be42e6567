package io.delayline.runtime;

import java.lang.management.ManagementFactory;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import jdk.management.VirtualThreadSchedulerMXBean;

/** The production {@link Host}: system clocks and real threads. */
final class SystemHost implements Host {
  /** Bounds the memory for stacks. Further urgent tasks get virtual threads instead of waiting. */
  static final int MAX_URGENT_THREADS = 32;

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final ExecutorService urgentThreads =
      new ThreadPoolExecutor(
          0,
          MAX_URGENT_THREADS,
          1,
          TimeUnit.MINUTES,
          new SynchronousQueue<>(),
          Thread.ofPlatform().name("urgent-", 1).daemon().factory(),
          (task, _) -> threads.execute(task));
  private final RandomGenerator random = new SecureRandom();

  @Override
  public InstantSource wall() {
    return InstantSource.system();
  }

  @Override
  public LongSupplier nanos() {
    return System::nanoTime;
  }

  @Override
  public Sleeper newSleeper() {
    return Sleeper.real();
  }

  @Override
  public Executor threads() {
    return threads;
  }

  @Override
  public Executor urgentThreads() {
    return urgentThreads;
  }

  @Override
  public IntSupplier cpuCeiling(int maxCalls) {
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    var load =
        new CarrierLoadLimit(
            nanos(),
            () -> scheduler.getQueuedVirtualThreadCount() / scheduler.getParallelism(),
            delayedExecutor(Duration.ofMillis(200), threads));
    return () -> load.limit(maxCalls);
  }

  @Override
  public Executor delayedExecutor(Duration delay, Executor delegate) {
    return CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, delegate);
  }

  @Override
  public ThreadHandle start(String name, Runnable body) {
    Thread thread = Thread.ofPlatform().name(name).daemon().start(body);
    return new ThreadHandle() {
      @Override
      public boolean await(Duration timeout) throws InterruptedException {
        return thread.join(timeout);
      }

      @Override
      public void interrupt() {
        thread.interrupt();
      }
    };
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void close(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    List<ExecutorService> executors = List.of(threads, urgentThreads);
    executors.forEach(ExecutorService::shutdown);
    for (ExecutorService executor : executors) {
      if (!executor.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        executor.shutdownNow();
      }
    }
  }
}
