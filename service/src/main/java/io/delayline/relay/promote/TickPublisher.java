package io.delayline.relay.promote;

import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Sends a tick at startup and at the start of each period. All replicas send identical ticks, and
 * FIFO deduplication keeps one.
 */
public final class TickPublisher implements LoopStep {
  /** Sleeps are short because the wall clock may jump. */
  private static final Duration MAX_SLEEP = Duration.ofSeconds(1);

  private final TickQueue queue;
  private final TickPeriod period;
  private final InstantSource wallClock;
  private final ClockSkewMonitor skewMonitor;
  private final Sleeper sleeper;
  private final PromoteMetrics metrics;
  private @Nullable Instant posted;

  public TickPublisher(
      TickQueue queue,
      TickPeriod period,
      InstantSource wallClock,
      ClockSkewMonitor skewMonitor,
      Sleeper sleeper,
      PromoteMetrics metrics) {
    this.queue = queue;
    this.period = period;
    this.wallClock = wallClock;
    this.skewMonitor = skewMonitor;
    this.sleeper = sleeper;
    this.metrics = metrics;
  }

  /** The tick for the period that contains the instant. */
  public static TickQueue.OutgoingTick tick(TickPeriod period, Instant now) {
    return new TickMessage.Tick(period.startOf(now)).encode();
  }

  @Override
  public boolean runOnce() throws InterruptedException {
    if (skewMonitor.isTrusted()) {
      Instant start = period.startOf(wallClock.instant());
      if (!start.equals(posted)) {
        post(start);
      }
    }
    Duration left = Duration.between(wallClock.instant(), period.nextStart(wallClock.instant()));
    sleeper.sleep(left.compareTo(MAX_SLEEP) < 0 ? left : MAX_SLEEP);
    return true;
  }

  private void post(Instant start) {
    switch (queue.send(new TickMessage.Tick(start).encode())) {
      case SendOutcome.Settled _ -> {
        posted = start;
        metrics.tickSent(wallClock.instant());
      }
      case SendOutcome.Retriable(String cause, boolean unknown, _, _) ->
          throw new ServiceUnavailableException(
              "Sending a tick to the tick queue failed: " + cause);
      case SendOutcome.PermanentFailure(var why) ->
          throw new ServiceUnavailableException("The tick queue rejected a tick: " + why.detail());
    }
  }
}
