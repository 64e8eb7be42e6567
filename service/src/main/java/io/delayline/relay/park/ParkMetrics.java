package io.delayline.relay.park;

import io.delayline.model.SendOutcome;
import io.delayline.relay.RelayListener;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

/** Counts what parking does, and reports parked rows to the listener. */
public final class ParkMetrics {
  final Counter lateWrites;
  private final Counter overflowed;
  private final Counter rows;
  private final Counter records;
  private final Counter possibleDuplicates;
  private final RelayListener listener;

  private final boolean countsRecords;

  public ParkMetrics(MeterRegistry registry, RelayListener listener) {
    this(registry, listener, true);
  }

  /** Returns metrics for the new rows of records that were already counted as parked. */
  public static ParkMetrics forRecordsParkedBefore(MeterRegistry registry) {
    return new ParkMetrics(registry, RelayListener.NONE, false);
  }

  private ParkMetrics(MeterRegistry registry, RelayListener listener, boolean countsRecords) {
    this.countsRecords = countsRecords;
    this.listener = listener;
    this.overflowed = registry.counter(MeterNames.OVERFLOW);
    this.lateWrites = registry.counter(MeterNames.LANDED);
    this.rows = registry.counter(MeterNames.ROWS_WRITTEN);
    this.records = registry.counter(MeterNames.PARKED);
    this.possibleDuplicates = registry.counter(MeterNames.REDELIVERED);
  }

  /** Counts records that were enqueued by their writer and may also have been promoted. */
  void possibleDuplicates(int count) {
    possibleDuplicates.increment(count);
  }

  /** Counts rows whose write DynamoDB acknowledged, whether or not they stay in the table. */
  void written(int count) {
    rows.increment(count);
  }

  /** Counts the send of a row that belongs in the table. */
  void overflowed(SendOutcome sent) {
    overflowed.increment(sent instanceof SendOutcome.Acknowledged ? 1 : 0);
  }

  void parked(ParkedRow row) {
    records.increment(countsRecords ? row.count() : 0);
    listener.parked(row.bundle());
  }
}
