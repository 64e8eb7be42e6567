package io.delayline.feature.journal;

import io.delayline.model.ServiceUnavailableException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** An in-memory {@link JournalStore}. Unlike the table, it does not round times to milliseconds. */
public final class FakeJournalStore implements JournalStore {
  private final Set<JournalEntry> entries = new LinkedHashSet<>();
  private boolean unavailable;
  private Runnable duringPut = () -> {};

  /** Runs an action before the next write takes effect. */
  synchronized void duringNextPut(Runnable action) {
    duringPut = action;
  }

  synchronized void unavailable(boolean value) {
    unavailable = value;
  }

  public synchronized void clear() {
    entries.clear();
  }

  /** The entries of all kinds, in the order of their first write. */
  public synchronized List<JournalEntry> all() {
    return List.copyOf(entries);
  }

  @Override
  public synchronized void put(JournalEntry entry) {
    Runnable action = duringPut;
    duringPut = () -> {};
    action.run();
    check();
    entries.add(entry);
  }

  @Override
  public synchronized <T extends JournalEntry> List<T> read(Class<T> kind, Instant since) {
    check();
    return entries.stream()
        .filter(entry -> kind.isInstance(entry) && !entry.at().isBefore(since))
        .sorted(Comparator.comparing(JournalEntry::at))
        .map(kind::cast)
        .toList();
  }

  private void check() {
    if (unavailable) {
      throw new ServiceUnavailableException("the table is unavailable");
    }
  }
}
