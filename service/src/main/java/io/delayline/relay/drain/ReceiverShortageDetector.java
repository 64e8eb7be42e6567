package io.delayline.relay.drain;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides whether a queue needs more receivers. More receivers than necessary would take messages
 * one at a time, which multiplies the billed receives and deletes.
 *
 * <p>SQS promises neither full batches nor any order. A short batch therefore proves nothing, and
 * neither do recent messages: older ones may be waiting behind them. While receives keep returning
 * messages without waiting, a backlog is assumed again after a short pause, so that the additional
 * receivers find those older messages. Thread-safe.
 */
final class ReceiverShortageDetector {
  /** How long a backlog is assumed after its last sign: ten calls of 20 ms. */
  private static final Duration BACKLOG_TIME = Duration.ofMillis(200);

  private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

  /** A queue is busy once this many receives in a row have not waited. */
  private static final int BUSY_RECEIVES = 10;

  private final LongSupplier nanos;
  private long backlogEnd;
  private long receivesWithoutWait;

  ReceiverShortageDetector(LongSupplier nanos) {
    this.nanos = nanos;
    this.backlogEnd = nanos.getAsLong();
  }

  /** Records a receive that waited for messages, or found SQS saturated. */
  synchronized void slowReceive() {
    receivesWithoutWait = 0;
  }

  /**
   * Records a receive that returned messages at once, and returns whether there is a backlog.
   *
   * @param behind whether the batch was full, or one of its messages may have waited in SQS
   */
  synchronized boolean fastReceive(boolean behind) {
    long now = nanos.getAsLong();
    receivesWithoutWait++;
    boolean probe =
        receivesWithoutWait >= BUSY_RECEIVES && now - backlogEnd >= PROBE_INTERVAL.toNanos();
    if (behind || probe) {
      backlogEnd = now + BACKLOG_TIME.toNanos();
    }
    return now - backlogEnd < 0;
  }
}
