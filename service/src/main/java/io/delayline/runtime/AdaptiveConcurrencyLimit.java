package io.delayline.runtime;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * How many calls may run at once. More calls do not make a saturated service faster: they wait
 * there until they time out, and repeating a timed-out send creates duplicates.
 *
 * <p>The limit starts at its minimum. It rises by one with each fast call that used over half of
 * it, and halves with each slow call. Thread-safe.
 */
public final class AdaptiveConcurrencyLimit {
  /** The limit can double within one round trip, which must not make the calls slow. */
  public static final Duration FAST_CALL = Duration.ofMillis(500);

  /** A third of the shortest call timeout. */
  private static final Duration SLOW_CALL = Duration.ofSeconds(1);

  /** No call to AWS is this fast. */
  private static final Duration NO_CALL = Duration.ofNanos(200_000);

  private final int min;
  private final int max;
  private final LongSupplier nanos;
  private int limit;
  private int running;

  public AdaptiveConcurrencyLimit(int min, int max, LongSupplier nanos) {
    this.min = min;
    this.max = max;
    this.nanos = nanos;
    this.limit = min;
  }

  public synchronized int get() {
    return limit;
  }

  /** Makes a call and adapts the limit to its latency. The caller enforces the limit. */
  public <T> T measure(Supplier<T> call) {
    return measure(call, Duration.ZERO);
  }

  private <T> T measure(Supplier<T> call, Duration shortestCall) {
    boolean limitInUse = begin();
    long start = nanos.getAsLong();
    try {
      return call.get();
    } finally {
      long latency = nanos.getAsLong() - start;
      end(latency, limitInUse && latency >= shortestCall.toNanos());
    }
  }

  /**
   * Like {@link #measure}, for a task that may need no call. Many such tasks would raise the limit
   * until the calls of the others time out.
   *
   * @return the nanoseconds that the task took
   */
  long measureTask(Runnable task) {
    long start = nanos.getAsLong();
    return measure(
        () -> {
          task.run();
          return nanos.getAsLong() - start;
        },
        NO_CALL);
  }

  private synchronized boolean begin() {
    running++;
    return running * 2 > limit;
  }

  private synchronized void end(long latencyNanos, boolean limitInUse) {
    running--;
    if (latencyNanos >= SLOW_CALL.toNanos()) {
      limit = Math.max(min, limit / 2);
    } else if (limitInUse && latencyNanos < FAST_CALL.toNanos()) {
      limit = Math.min(max, limit + 1);
    }
  }
}
