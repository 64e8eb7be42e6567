package io.delayline.sim.harness.engine;

import io.delayline.runtime.Host;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Runs concurrent code in simulated time, without replicas or services. */
public final class SimThreads {
  private static final Duration LIMIT = Duration.ofDays(1);

  private final EventScheduler scheduler = new EventScheduler(1);
  private final SimHost host =
      new SimHost(
          scheduler,
          new SimProcess("command", new SimWallClock(scheduler, Duration.ZERO)),
          _ -> {});

  public Host host() {
    return host;
  }

  /** The simulated time since the start. */
  public Duration elapsed() {
    return Duration.ofNanos(scheduler.now());
  }

  /** Sleeps on a simulated thread. */
  public void sleep(Duration duration) {
    try {
      host.newSleeper().sleep(duration);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Runs numbered threads until all have ended, and fails if one of them throws. */
  public void run(int threads, IntConsumer body) {
    var running = new AtomicInteger(threads);
    IntStream.range(0, threads)
        .forEach(
            number -> host.thread(() -> body.accept(number)).whenEnded(running::decrementAndGet));
    Runnable schedule =
        () -> {
          while (running.get() > 0) {
            if (elapsed().compareTo(LIMIT) > 0) {
              throw new AssertionError("The threads have not ended after " + LIMIT);
            }
            scheduler.run(scheduler.now() + Duration.ofMillis(100).toNanos());
          }
        };
    CompletableFuture.runAsync(schedule, Thread::startVirtualThread).join();
  }
}
