package io.delayline.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs blocking calls on several threads. Waits in a {@link Sleeper}, so the simulation can run it.
 */
public final class ParallelCalls {
  private static final Duration MAX_SLEEP = Duration.ofSeconds(1);

  /** A call that may block. */
  public interface BlockingCall<T, R> {
    R apply(T input) throws InterruptedException;
  }

  private ParallelCalls() {}

  /**
   * Returns one result per input, in order.
   *
   * @param aborted the result of a call that threw, was interrupted, or could not start during a
   *     shutdown
   */
  public static <T, R> List<R> map(
      Host host, int concurrency, List<T> inputs, BlockingCall<T, R> call, R aborted)
      throws InterruptedException {
    var executor = new BoundedExecutor(host.threads(), concurrency);
    return map(host.newSleeper(), executor, inputs, call, aborted);
  }

  /** Like the other {@code map}, with an executor that limits the concurrency. */
  public static <T, R> List<R> map(
      Sleeper sleeper, Executor executor, List<T> inputs, BlockingCall<T, R> call, R aborted)
      throws InterruptedException {
    List<R> results =
        Collections.synchronizedList(new ArrayList<>(Collections.nCopies(inputs.size(), aborted)));
    AtomicInteger remaining = new AtomicInteger(inputs.size());

    for (int i = 0; i < inputs.size(); i++) {
      int index = i;
      Runnable task =
          () -> {
            try {
              results.set(index, call.apply(inputs.get(index)));
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            } finally {
              if (remaining.decrementAndGet() == 0) {
                sleeper.wake();
              }
            }
          };
      try {
        executor.execute(task);
      } catch (RejectedExecutionException e) {
        remaining.decrementAndGet();
      }
    }
    while (remaining.get() > 0) {
      sleeper.sleep(MAX_SLEEP);
    }
    return results;
  }
}
