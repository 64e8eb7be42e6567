package io.delayline.feature.journal;

import io.delayline.relay.RelayListener;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Remembers when this replica last handled an <em>irregular</em> record: one that may be in the
 * delay queue although its timestamp and its due time suggest otherwise. Offset commits carry that
 * time, because the journal would lack it if the table is down and the replica crashes.
 * Thread-safe.
 */
public final class IrregularRecords implements RelayListener {
  /** A regular record's timestamp is at most this long before the time at which it is read. */
  public static final Duration MAX_AGE = Duration.ofMinutes(1);

  /** A regular record's timestamp is at most this long after the time at which it is read. */
  public static final Duration MAX_LEAD = Duration.ofSeconds(5);

  private final JournalWriter journal;
  private final InstantSource wall;
  private final AtomicLong lastMillis = new AtomicLong();

  public IrregularRecords(JournalWriter journal, InstantSource wall) {
    this.journal = journal;
    this.wall = wall;
  }

  @Override
  public void recordRead(Instant timestamp) {
    long age = wall.millis() - timestamp.toEpochMilli();
    if (age > MAX_AGE.toMillis() || -age > MAX_LEAD.toMillis()) {
      lastMillis.accumulateAndGet(wall.millis(), Math::max);
      journal.recordRead(timestamp);
    }
  }

  @Override
  public void overflowed() {
    lastMillis.accumulateAndGet(wall.millis(), Math::max);
    journal.overflowed();
  }

  /** Returns the epoch if there was no irregular record. */
  public Instant last() {
    return Instant.ofEpochMilli(lastMillis.get());
  }
}
