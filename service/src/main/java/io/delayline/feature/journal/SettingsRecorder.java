package io.delayline.feature.journal;

import io.delayline.feature.journal.JournalEntry.Settings;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * Keeps the replicas' settings in the journal. Later replicas take their defaults from these
 * entries, so a replica writes its entry before it acts on it; {@link RunningSettingsRecorder}
 * corrects the latest entry if that replica does not stay. Every method throws {@link
 * io.delayline.model.ServiceUnavailableException} if a call fails, and can be repeated.
 */
public record SettingsRecorder(JournalStore store, InstantSource wall) {
  /** Returns the entries, oldest first. */
  public List<Settings> history() {
    return store.read(Settings.class, Instant.EPOCH);
  }

  /**
   * Makes these values the latest entry, even after an entry from a faster clock.
   *
   * @param isUnused whether the table has no checkpoint
   */
  public void record(Map<String, String> values, boolean isUnused) {
    List<Settings> history = history();
    if (history.isEmpty()) {
      store.put(new Settings(now(), values, isUnused));
    } else if (!history.getLast().values().equals(values)) {
      long afterLast = history.getLast().at().toEpochMilli() + 1;
      store.put(
          new Settings(Instant.ofEpochMilli(Math.max(wall.millis(), afterLast)), values, false));
    }
  }

  /**
   * Gives a table that has lost its journal these values, so that it keeps running with them.
   *
   * @return the oldest entry
   */
  public Settings restore(Map<String, String> values) {
    List<Settings> history = history();
    if (!history.isEmpty()) {
      return history.getFirst();
    }
    var restored = new Settings(now(), values, false);
    store.put(restored);
    return restored;
  }

  private Instant now() {
    return Instant.ofEpochMilli(wall.millis());
  }
}
