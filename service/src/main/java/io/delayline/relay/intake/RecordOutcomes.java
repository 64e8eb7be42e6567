package io.delayline.relay.intake;

import io.delayline.model.SendOutcome;
import io.delayline.runtime.Backoff;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Ends every step of every kind of record: settles the record, schedules its retry, or drops it
 * because its partition is revoked. Nothing else releases a record's memory. The caller must not
 * use a record after passing it here. Thread-safe.
 */
record RecordOutcomes(
    IntakeMemoryManager memory, DispatchRetryQueue retries, InstantSource wall, Duration leadTime) {
  private static final Backoff RETRY_BACKOFF =
      new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));

  /** Starts a step, or drops the record and returns false if a revocation forbids the step. */
  boolean begin(InFlightRecord record, RecordState step) {
    boolean begun = record.tryEnter(step);
    if (!begun) {
      drop(record);
    }
    return begun;
  }

  void settleOrRetry(InFlightRecord record, SendOutcome outcome) {
    if (outcome instanceof SendOutcome.Settled) {
      memory.release(record);
      record.settle();
    } else {
      retry(record);
    }
  }

  /** Retries with backoff. */
  void retry(InFlightRecord record) {
    record.countFailure();
    retryAfter(record, retryDelay(record));
  }

  void retryAfter(InFlightRecord record, Duration delay) {
    if (record.isOwned()) {
      record.enter(RecordState.WAITING);
      retries.add(record, delay);
    } else {
      drop(record);
    }
  }

  /** Returns the records to dispatch again, because their backoff has elapsed. */
  List<InFlightRecord> takeDue() {
    List<InFlightRecord> due = new ArrayList<>();
    for (InFlightRecord record : retries.takeDue()) {
      if (record.isOwned()) {
        due.add(record);
      } else {
        drop(record);
      }
    }
    return due;
  }

  /** Leaves the record to the next owner, which reads it from Kafka again. */
  void drop(InFlightRecord record) {
    record.step().abandon();
    memory.release(record);
    record.enter(RecordState.WAITING);
    record.enter(RecordState.DROPPED);
  }

  /** Shortens the backoff where necessary for the record to reach the delivery timer on time. */
  private Duration retryDelay(InFlightRecord record) {
    Duration backoff = RETRY_BACKOFF.delay(record.failures());
    if (!record.canDeliverDirectly()) {
      return backoff;
    }
    Duration untilLeadTime =
        Duration.between(wall.instant(), record.message().due().minus(leadTime));
    if (untilLeadTime.isPositive()) {
      return Collections.min(List.of(untilLeadTime, backoff));
    }
    return record.isEvicted() ? backoff : Duration.ZERO;
  }
}
