package io.delayline.relay.intake;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;

/** Records waiting for their next attempt, ordered by monotonic retry time. Thread-safe. */
final class DispatchRetryQueue {
  private record ScheduledRetry(InFlightRecord record, long dueNanos) {}

  private final PriorityQueue<ScheduledRetry> waiting =
      new PriorityQueue<>(Comparator.comparingLong(ScheduledRetry::dueNanos));
  private final LongSupplier nanos;

  DispatchRetryQueue(LongSupplier nanos) {
    this.nanos = nanos;
  }

  synchronized void add(InFlightRecord record, Duration backoff) {
    waiting.add(new ScheduledRetry(record, nanos.getAsLong() + backoff.toNanos()));
  }

  /** Removes the records whose backoff has elapsed, earliest first. */
  synchronized List<InFlightRecord> takeDue() {
    List<InFlightRecord> due = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.element().dueNanos() - nanos.getAsLong() <= 0) {
      due.add(waiting.remove().record());
    }
    return due;
  }
}
