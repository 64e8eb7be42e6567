package io.delayline.feature.journal;

import io.delayline.relay.RecoveryLog;
import java.time.Instant;
import java.time.InstantSource;

/** Reads and writes the journal entries that the relay must wait for. */
public record JournalRecoveryLog(JournalStore store, JournalWriter writer, InstantSource wall)
    implements RecoveryLog {
  /** A recovery relies on this entry, so a failed write postpones the checkpoint. */
  @Override
  public void beforeFirstCheckpoint() {
    store.put(new JournalEntry.CheckpointCreated(wall.instant()));
    writer.foundEmptyTable();
  }

  @Override
  public boolean wasQueueLostAfter(Instant time) {
    return !store.read(JournalEntry.QueueLost.class, time).isEmpty();
  }
}
