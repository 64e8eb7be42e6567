package io.delayline.relay.queue;

import java.time.Instant;

/** Feeds samples to a {@link QueueLagTracker}. */
public final class QueueLagFixture {
  private QueueLagFixture() {}

  /** Records the receive of a bundle that has been visible for a minute. */
  public static void behind(QueueLagTracker lag, Instant now) {
    Instant woke = now.minusSeconds(60);
    lag.received(new DelayQueue.ReceivedMessage("m", "r", "", 1, woke), woke);
  }
}
