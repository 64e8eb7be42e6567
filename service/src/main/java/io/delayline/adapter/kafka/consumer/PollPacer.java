package io.delayline.adapter.kafka.consumer;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Spaces the polls of a consumer that has caught up. A broker answers a fetch as soon as one record
 * arrives, so a steady load would cost a fetch for every few records. {@code fetch.min.bytes} would
 * need a short {@code fetch.max.wait.ms}, which keeps an idle consumer busy. Single-threaded.
 */
final class PollPacer {
  static final Duration INTERVAL = Duration.ofMillis(25);

  /** This many records are worth a fetch. */
  static final int ENOUGH_RECORDS = 100;

  private final LongSupplier nanos;
  private long nextPollAt;

  PollPacer(LongSupplier nanos) {
    this.nanos = nanos;
    this.nextPollAt = nanos.getAsLong();
  }

  /** Returns how long to wait before a poll with this timeout. */
  long pauseNanos(Duration timeout, BooleanSupplier hasCaughtUp) {
    long pause = Math.min(nextPollAt - nanos.getAsLong(), timeout.toNanos());
    return pause > 0 && hasCaughtUp.getAsBoolean() ? pause : 0;
  }

  void onPolled(int records) {
    boolean pauses = records > 0 && records < ENOUGH_RECORDS;
    nextPollAt = nanos.getAsLong() + (pauses ? INTERVAL.toNanos() : 0);
  }
}
