package io.delayline.resilience;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.health.ExternalCall;
import java.time.Instant;
import java.util.List;

/** Retries and monitors the calls for the journal. */
public record ResilientJournalStore(JournalStore delegate, StoreCaller table)
    implements JournalStore {
  @Override
  public void put(JournalEntry entry) {
    table.run(ExternalCall.WRITE_JOURNAL, () -> delegate.put(entry));
  }

  @Override
  public <T extends JournalEntry> List<T> read(Class<T> kind, Instant since) {
    return table.get(ExternalCall.READ_JOURNAL, () -> delegate.read(kind, since));
  }
}
