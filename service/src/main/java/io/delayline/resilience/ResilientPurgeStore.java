package io.delayline.resilience;

import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.health.ExternalCall;

/**
 * Retries and monitors the calls for the purge rules. A write returns {@code false} if an earlier
 * attempt took effect without a response.
 */
public record ResilientPurgeStore(PurgeStore delegate, StoreCaller table) implements PurgeStore {
  @Override
  public PurgeRules read() {
    return table.get(ExternalCall.READ_PURGES, delegate::read);
  }

  @Override
  public boolean replace(PurgeRules next) {
    return table.get(ExternalCall.WRITE_PURGES, () -> delegate.replace(next));
  }
}
