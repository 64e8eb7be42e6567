package io.delayline.relay.queue;

import io.delayline.model.Route;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * Measures how long bundles stay visible in SQS before this replica receives them. Promotion uses
 * it as back-pressure, so that overdue rows do not delay records that are due now. Thread-safe.
 */
public final class QueueLagTracker {
  /** Above the latency of a receive, and well below the 2 s lateness target. */
  private static final Duration LAG_THRESHOLD = Duration.ofMillis(500);

  /** Allows for the latency of a response and for a small clock error. */
  private static final Duration PROMPT_LAG = Duration.ofMillis(200);

  /** Older samples are ignored. */
  private static final Duration MAX_SAMPLE_AGE = Duration.ofSeconds(2);

  /** With more lag than this, a message that only waits in SQS can soon be taken for lost. */
  private static final Duration BACKLOG_LAG = Duration.ofSeconds(30);

  private final InstantSource wall;
  private final LongSupplier nanos;
  private final Duration lead;
  private boolean behind;
  private long measuredAt;
  private long backlogUntil;

  public QueueLagTracker(InstantSource wall, LongSupplier nanos, Duration lead) {
    this.wall = wall;
    this.nanos = nanos;
    this.lead = lead;
    this.backlogUntil = nanos.getAsLong();
  }

  /**
   * Samples the lag of a received bundle. It became visible at the start of its lead time, rounded
   * to whole seconds after the send, or immediately if it was sent later. Redelivered and early
   * bundles are ignored, because the time at which they became visible is unknown.
   *
   * @return whether the bundle is known to have been received as soon as it became visible
   */
  public boolean received(ReceivedMessage incoming, Instant due) {
    Instant sent = incoming.sentAt();
    Instant leadStart = due.minus(lead);
    Instant rounded = sent.plusSeconds(Route.delaySeconds(due, sent, lead));
    Instant visible = rounded.isAfter(leadStart) ? rounded : leadStart;
    Duration lag = Duration.between(visible, wall.instant());
    if (incoming.receiveCount() > 1) {
      return false;
    }
    if (!lag.isNegative()) {
      synchronized (this) {
        behind = lag.compareTo(LAG_THRESHOLD) > 0;
        measuredAt = nanos.getAsLong();
        if (lag.compareTo(BACKLOG_LAG) > 0) {
          backlogUntil = measuredAt + MAX_SAMPLE_AGE.toNanos();
        }
      }
    }
    return lag.abs().compareTo(PROMPT_LAG) <= 0;
  }

  /**
   * Notes that a long poll had to wait for its messages, which shows that the queue had no backlog.
   * Any lag of those messages can only come from a difference between the clocks of the sender and
   * this replica.
   */
  public synchronized void pollWaited() {
    behind = false;
  }

  /** Whether the latest sample is recent and above the threshold. */
  public synchronized boolean isBehind() {
    return behind && nanos.getAsLong() - measuredAt < MAX_SAMPLE_AGE.toNanos();
  }

  /** Whether any recent bundle had waited for half a minute. SQS returns them in any order. */
  public synchronized boolean hasBacklog() {
    return nanos.getAsLong() - backlogUntil < 0;
  }
}
