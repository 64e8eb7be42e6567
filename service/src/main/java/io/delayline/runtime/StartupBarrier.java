package io.delayline.runtime;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Holds back a loop step until the items that it needs have been read from the table. It waits only
 * briefly for the items without which the step still works correctly.
 */
public final class StartupBarrier implements LoopStep {
  /** Long enough to create the checkpoint and read it back. */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final LoopStep step;
  private final BooleanSupplier required;
  private final BooleanSupplier ready;
  private final LongSupplier nanos;
  private OptionalLong firstRunAt = OptionalLong.empty();
  private volatile boolean started;

  /**
   * The timeout begins with the first run, because the loops that read the items start only then.
   *
   * @param required awaited without a limit
   * @param ready awaited until the timeout
   * @param nanos a monotonic clock, such as {@link System#nanoTime}
   */
  public StartupBarrier(
      LoopStep step, BooleanSupplier required, BooleanSupplier ready, LongSupplier nanos) {
    this.step = step;
    this.required = required;
    this.ready = ready;
    this.nanos = nanos;
  }

  @Override
  public boolean runOnce() throws InterruptedException {
    started = started || ((ready.getAsBoolean() || hasTimedOut()) && required.getAsBoolean());
    return started && step.runOnce();
  }

  private synchronized boolean hasTimedOut() {
    long now = nanos.getAsLong();
    firstRunAt = OptionalLong.of(firstRunAt.orElse(now));
    return now - firstRunAt.getAsLong() >= TIMEOUT.toNanos();
  }
}
