package io.delayline.resilience;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.health.ExternalCall;
import java.util.List;

/** Retries and monitors the calls for the backlog counts. */
public record ResilientBacklogStore(BacklogStore delegate, StoreCaller table)
    implements BacklogStore {
  /** A write whose response was lost counts twice. The counts are estimates. */
  @Override
  public void add(List<BacklogMinute> minutes) {
    table.run(ExternalCall.WRITE_BACKLOG, () -> delegate.add(minutes));
  }

  @Override
  public List<BacklogMinute> read(long from, long to) {
    return table.get(ExternalCall.READ_BACKLOG, () -> delegate.read(from, to));
  }
}
