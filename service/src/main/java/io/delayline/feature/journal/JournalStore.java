package io.delayline.feature.journal;

import java.time.Instant;
import java.util.List;

/**
 * The port for the journal. Every method is idempotent, and throws {@link
 * io.delayline.model.ServiceUnavailableException} if a call fails. Reads are strongly consistent,
 * and skip malformed items.
 */
public interface JournalStore {
  void put(JournalEntry entry);

  /** Returns the entries of one kind from a time on, oldest first. */
  <T extends JournalEntry> List<T> read(Class<T> kind, Instant since);
}
