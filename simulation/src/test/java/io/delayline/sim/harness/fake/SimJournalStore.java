package io.delayline.sim.harness.fake;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.time.Instant;
import java.util.List;

/**
 * The replicas' access to the journal. No delivery depends on these calls, so they take no time and
 * draw no random numbers. They fail only by a fault that is certain, such as an outage.
 */
public record SimJournalStore(SimEnvironment env) implements JournalStore {
  @Override
  public void put(JournalEntry entry) {
    reachJournal().put(entry);
  }

  @Override
  public <T extends JournalEntry> List<T> read(Class<T> kind, Instant since) {
    return reachJournal().read(kind, since);
  }

  private JournalStore reachJournal() {
    if (env.faults().failsNextCall(RemoteOperation.USE_JOURNAL)) {
      throw new ServiceUnavailableException(RemoteOperation.USE_JOURNAL + ": outage");
    }
    return env.table().journal();
  }
}
