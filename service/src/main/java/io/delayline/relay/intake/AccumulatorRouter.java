package io.delayline.relay.intake;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.queue.LingeringBatcher.BatchEntry;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Selects the accumulator for a record: urgent or ordinary short delay, parking, or overflow. Each
 * has its own executor, so none queues behind another. Thread-safe.
 */
final class AccumulatorRouter {
  /** Records due within the lead time plus this margin use the short linger time. */
  private static final Duration URGENT_MARGIN = Duration.ofSeconds(3);

  private final BatchAccumulator<QueueWriter.QueueEntry> urgent;
  private final BatchAccumulator<QueueWriter.QueueEntry> shortDelay;
  private final BatchAccumulator<ParkedRow> parked;
  private final BatchAccumulator<ParkedRow> overflowing;
  private final InFlightBudget slots;
  private final Duration urgentWithin;

  AccumulatorRouter(
      BatchSink<QueueWriter.QueueEntry> queueSink,
      BatchSink<ParkedRow> tableSink,
      BatchSink<ParkedRow> overflowSink,
      InFlightBudget slots,
      Duration leadTime,
      SendExecutors executors,
      BiConsumer<List<InFlightRecord>, SendOutcome> onResult) {
    this.slots = slots;
    // A few huge records must not fill the intake budget, and pause polling, while they linger.
    long flushBytes = slots.maxBytes();
    this.urgent = new BatchAccumulator<>(queueSink, onResult, executors.urgent(), flushBytes);
    this.shortDelay =
        new BatchAccumulator<>(queueSink, onResult, executors.shortDelay(), flushBytes);
    this.overflowing =
        new BatchAccumulator<>(
            overflowSink,
            onResult,
            executors.overflow(),
            slots.share(Tuning.EARLY_FLUSH_DIVISOR),
            this::parkIfSlotsAreFree);
    this.parked =
        new BatchAccumulator<>(
            tableSink,
            (records, outcome) -> {
              records.forEach(inFlight -> slots.release(1, inFlight.source().footprint()));
              onResult.accept(records, outcome);
            },
            executors.parked(),
            slots.share(Tuning.EARLY_FLUSH_DIVISOR),
            _ -> false);
    this.urgentWithin = leadTime.plus(URGENT_MARGIN);
  }

  /**
   * Parks a batch of overflow after all if the table has caught up while the batch waited. That
   * saves an SQS round trip per row, and keeps a slow queue from blocking offset commits.
   */
  private boolean parkIfSlotsAreFree(List<BatchEntry<InFlightRecord, ParkedRow>> batch) {
    if (slots.isFull()) {
      return false;
    }
    for (var entry : batch) {
      for (InFlightRecord inFlight : entry.items()) {
        slots.acquire(1, inFlight.source().footprint());
      }
    }
    parked.submit(batch);
    return true;
  }

  /**
   * @param waitsAnyway selects the records that gain nothing from the short linger time
   */
  void addForQueue(
      List<InFlightRecord> records, Instant now, Predicate<DelayedMessage> waitsAnyway) {
    List<InFlightRecord> soon = new ArrayList<>();
    List<InFlightRecord> later = new ArrayList<>();
    for (InFlightRecord record : records) {
      (isUrgent(record, now) && !waitsAnyway.test(record.message()) ? soon : later).add(record);
    }
    urgent.add(soon);
    shortDelay.add(later);
  }

  private boolean isUrgent(InFlightRecord inFlight, Instant now) {
    return inFlight.message().due().isBefore(now.plus(urgentWithin));
  }

  void flush() {
    List.of(urgent, shortDelay, parked, overflowing).forEach(BatchAccumulator::flushNow);
  }

  /** Returns whether all parking slots are in use. */
  boolean isParkingFull() {
    return slots.isFull();
  }

  /**
   * Adds records with long delays.
   *
   * @param overflow sends them to the queue instead of the table
   */
  void addForTable(List<InFlightRecord> records, boolean overflow) {
    if (overflow) {
      overflowing.add(records);
      return;
    }
    records.forEach(inFlight -> slots.acquire(1, inFlight.source().footprint()));
    parked.add(records);
  }
}
