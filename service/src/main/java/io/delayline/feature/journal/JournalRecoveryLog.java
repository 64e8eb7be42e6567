package io.delayline.feature.journal;

import io.delayline.relay.RecoveryLog;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Reads and writes the journal entries that the relay must wait for.
 *
 * @param settings the values that this replica runs with
 */
public record JournalRecoveryLog(
    JournalStore store, Supplier<Map<String, String>> settings, InstantSource wall)
    implements RecoveryLog {
  /** A recovery relies on this entry, so a failed write postpones the checkpoint. */
  @Override
  public void beforeFirstCheckpoint() {
    store.put(new JournalEntry.CheckpointCreated(wall.instant()));
    new SettingsRecorder(store, wall).restore(settings.get());
  }

  @Override
  public boolean wasQueueLostAfter(Instant time) {
    return !store.read(JournalEntry.QueueLost.class, time).isEmpty();
  }
}
