package io.delayline.sim.harness.fake;

import io.delayline.adapter.aws.dynamodb.ItemSizes;
import io.delayline.feature.purge.PurgeMonitor;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.RemoteOperation;

/** One replica process's access to the purge rules, with simulated latency and faults. */
public record SimPurgeStore(RemoteCallSimulator calls) implements PurgeStore {
  @Override
  public PurgeRules read() {
    return calls.read(
        RemoteOperation.READ_PURGES, PARTITION_KEY, this::visibleRules, ItemSizes::purges);
  }

  private PurgeRules visibleRules() {
    SimEnvironment env = calls.env();
    if (env.isDisabled(Safeguard.PURGE_REFRESH)) {
      return PurgeRules.NONE;
    }
    return env.isDisabled(Safeguard.READ_BEFORE_DROP)
        ? new PurgeRules(
            1, env.purges().rulesAt(env.scheduler().instant().minus(PurgeMonitor.REFRESH_INTERVAL)))
        : env.table().purges().read();
  }

  @Override
  public boolean replace(PurgeRules next) {
    throw new IllegalStateException("only an operator changes the purge rules");
  }
}
